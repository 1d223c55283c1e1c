package org.ftqueue.it.load.job;

import java.util.List;
import java.util.Optional;
import org.ftqueue.it.check.Result;
import org.ftqueue.it.check.work.JobOperation.CloseBatch;
import org.ftqueue.it.check.work.JobOperation.CloseBatchAlways;
import org.ftqueue.it.check.work.JobOperation.OpenBatch;
import org.ftqueue.it.check.work.JobOperation.ShowBatch;
import org.ftqueue.it.check.work.JobOptions;
import org.ftqueue.it.check.work.WorkOperation.Delete;
import org.ftqueue.it.check.work.WorkOperation.Form;
import org.ftqueue.it.check.work.WorkOperation.Release;
import org.ftqueue.it.check.work.WorkOperation.Take;

/** Keeps a result, a job with a unique key, and a closed batch with a done, a failed and a running member through all faults. */
final class StandingJobs extends Script {
    private final OpenBatch batch;
    private Optional<Result.Delivery> done = Optional.empty();
    private Optional<Result.Delivery> lost = Optional.empty();
    private Optional<Result.Delivery> running = Optional.empty();

    StandingJobs(JobClient client, JobQueues queues) {
        super(client, queues.standing());
        this.batch = queues.newBatch(client.nextValue(), Optional.empty(), !queues.blocksBatches());
    }

    @Override
    void beforeFaults() {
        client.insist(batch);
        client.insist(client.newJobs(queue, 3, 0, Optional.empty(), JobOptions.NONE.inBatch(batch.name())));
        client.insist(new CloseBatch(batch.name()));
        take().flatMap(Result.Delivery::id).ifPresent(id -> client.insist(new Delete(queue, List.of(id))));
        // Also before the faults, since a cluster whose disks were full may keep no result afterwards.
        takeTwice();
        finishWithBothLeases();
        done = running;
        takeTwice();
        pushUnique(false);
    }

    @Override
    void afterFaults() {
        done.ifPresent(this::show);
        client.insist(batch);
        client.insist(new ShowBatch(batch.name()));
        finishWithBothLeases();
        if (!batch.always()) {
            client.insist(new ShowBatch(batch.name()));
            client.insist(new CloseBatchAlways(batch.name()));
        }
        client.insist(new Take(List.of(batch.queue()), 1, 0, true));
        pushUnique(false);
        pushUnique(true);
        Optional<Result.Delivery> unique = take();
        pushUnique(false);
        unique.ifPresent(this::finish);
    }

    private void takeTwice() {
        lost = take();
        lost.ifPresent(job -> client.insist(new Release(job.lease(), 0, Form.PLAIN)));
        running = take();
    }

    private void finishWithBothLeases() {
        lost.ifPresent(this::finish);
        running.ifPresent(this::finish);
    }

    private void pushUnique(boolean replace) {
        client.insist(client.newJobs(queue, 1, 0, Optional.empty(), JobOptions.NONE.uniqueBy("standing", replace)));
    }
}
