package org.ftqueue.it.load.job;

import java.util.List;
import java.util.Optional;
import org.ftqueue.api.Lease;
import org.ftqueue.it.check.Result;
import org.ftqueue.it.check.work.JobOperation.ShowItem;
import org.ftqueue.it.check.work.WorkOperation.Take;

/**
 * Fixed operations on a queue of their own. They leave work half done before the first fault, and complete it after the last. So each
 * run has every case of the claims, and their state meets every fault. The checks judge the answers; a script does not.
 */
abstract class Script {
    final JobClient client;
    final int queue;

    Script(JobClient client, int queue) {
        this.client = client;
        this.queue = queue;
    }

    abstract void beforeFaults();

    /** Leaves no lease or limit that would keep the queue from being drained. */
    abstract void afterFaults();

    /** Leases the next job for longer than any run; empty if the queue delivers none. */
    final Optional<Result.Delivery> take() {
        return client.insist(new Take(List.of(queue), 1, Lease.MAX_MILLIS, true))
                .map(given -> ((Result.Given) given).deliveries().get(0));
    }

    /** Acknowledges a job with a result, and reads that. */
    final void finish(Result.Delivery job) {
        client.insist(client.newResult(job.lease()));
        show(job);
    }

    final void show(Result.Delivery job) {
        client.insist(new ShowItem(queue, job.id().orElseThrow()));
    }
}
