package org.ftqueue.it.load.job;

import java.util.Optional;
import java.util.stream.Stream;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.it.check.Result;
import org.ftqueue.it.check.work.JobOperation.Call;
import org.ftqueue.it.check.work.JobOperation.ShowQueue;
import org.ftqueue.it.check.work.JobOptions;
import org.ftqueue.it.check.work.WorkOperation;
import org.ftqueue.it.check.work.WorkOperation.Acknowledge;
import org.ftqueue.it.check.work.WorkOperation.Form;
import org.ftqueue.it.check.work.WorkOperation.Release;
import org.ftqueue.it.check.work.WorkOperation.Transaction;

/**
 * Keeps a running job with a remembered call, the jobs of a long transaction, and a job that has asked to be kept, through all faults.
 * Its queue keeps no done items. It needs level 9.
 */
final class StandingCalls extends Script {
    private boolean begun;
    private Optional<Result.Delivery> kept = Optional.empty();
    private Optional<Result.Delivery> running = Optional.empty();

    StandingCalls(JobClient client, int queue) {
        super(client, queue);
    }

    @Override
    void beforeFaults() {
        begun = true;
        client.insist(newJobs(2));
        kept = take();
        kept.ifPresent(this::finishAndKeep);
        Optional<Result.Delivery> lost = take();
        lost.ifPresent(this::call);
        lost.ifPresent(job -> client.insist(new Release(job.lease(), 0, Form.PLAIN)));
        running = take();
        running.ifPresent(this::call);
        lost.ifPresent(this::call);
        client.insist(new Transaction(Stream.generate(() -> newJobs(1))
                .limit(QueueCommand.Transaction.MAX_OPERATIONS + 1L)
                .toList()));
        forgetAtACheckpoint();
    }

    /** After an upgrade, both halves run now. */
    @Override
    void afterFaults() {
        if (!begun) {
            beforeFaults();
        }
        kept.ifPresent(this::show);
        running.ifPresent(this::call);
        forgetAtACheckpoint();
        running.ifPresent(job -> client.insist(new Release(job.lease(), 0, Form.FORGETTING)));
        take().ifPresent(job -> {
            call(job);
            finishAndKeep(job);
        });
        client.insist(new ShowQueue(queue));
    }

    private void forgetAtACheckpoint() {
        running.ifPresent(job -> client.insist(client.newCheckpoint(job.lease(), "a")));
        running.ifPresent(this::call);
    }

    private void call(Result.Delivery job) {
        client.insist(new Call(job.lease(), "mail", client.nextValue()));
    }

    private void finishAndKeep(Result.Delivery job) {
        client.insist(new Acknowledge(job.lease(), Optional.of(client.nextValue()), true));
        show(job);
    }

    private WorkOperation newJobs(int count) {
        return client.newJobs(queue, count, 0, Optional.empty(), JobOptions.NONE);
    }
}
