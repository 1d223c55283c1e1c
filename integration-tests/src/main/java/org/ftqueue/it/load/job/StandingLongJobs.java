package org.ftqueue.it.load.job;

import java.util.List;
import java.util.Optional;
import org.ftqueue.api.Lease;
import org.ftqueue.it.check.Result;
import org.ftqueue.it.check.work.JobOptions;
import org.ftqueue.it.check.work.WorkOperation;
import org.ftqueue.it.check.work.WorkOperation.Cancel;
import org.ftqueue.it.check.work.WorkOperation.Checkpoint;
import org.ftqueue.it.check.work.WorkOperation.Form;
import org.ftqueue.it.check.work.WorkOperation.Push;
import org.ftqueue.it.check.work.WorkOperation.Release;
import org.ftqueue.it.check.work.WorkOperation.RetryFromStart;
import org.ftqueue.it.check.work.WorkOperation.Transaction;

/** Keeps a cancelled job, a dead letter to repair, and a running one with checkpoints and a stale worker, through all faults. */
final class StandingLongJobs extends Script {
    private Optional<Result.Delivery> dead = Optional.empty();
    private Optional<Result.Delivery> cancelled = Optional.empty();
    private Optional<Result.Delivery> lost = Optional.empty();
    private Optional<Result.Delivery> running = Optional.empty();

    StandingLongJobs(JobClient client, JobQueues queues) {
        super(client, queues.standingLong());
    }

    @Override
    void beforeFaults() {
        client.insist(newJobs(1));
        dead = take();
        dead.ifPresent(job -> {
            client.insist(client.newCheckpoint(job.lease(), "a"));
            client.insist(new WorkOperation.Reject(job.lease(), Form.WITH_REASON));
        });
        client.insist(newJobs(3));
        cancelled = take();
        cancelled.ifPresent(this::cancel);
        cancelled.ifPresent(this::finish);

        Optional<Result.Delivery> done = take();
        done.ifPresent(this::finish);
        done.ifPresent(this::cancel);

        lost = take();
        lost.ifPresent(job -> saveWithPush(job, "a"));
        lost.ifPresent(job -> release(job, 0));
        running = take();
        saveWithBothLeases("b");
    }

    @Override
    void afterFaults() {
        dead.ifPresent(job -> client.repair(queue, job.id().orElseThrow(), client::insist));
        cancelled.ifPresent(this::finish);
        saveWithBothLeases("a");
        running.ifPresent(job -> release(job, 0));
        take().ifPresent(job -> {
            release(job, Lease.MAX_MILLIS);
            client.insist(new RetryFromStart(queue, List.of(job.id().orElseThrow())));
        });
    }

    private void saveWithBothLeases(String name) {
        running.ifPresent(job -> saveWithPush(job, name));
        running.ifPresent(job -> client.insist(client.newCheckpoint(job.lease(), Checkpoint.PROGRESS)));
        lost.ifPresent(job -> saveWithPush(job, name));
    }

    private void saveWithPush(Result.Delivery job, String name) {
        client.insist(new Transaction(List.of(client.newCheckpoint(job.lease(), name), newJobs(1))));
        show(job);
    }

    private void release(Result.Delivery job, long delayMillis) {
        client.insist(new Release(job.lease(), delayMillis, Form.PLAIN));
    }

    private void cancel(Result.Delivery job) {
        client.insist(new Cancel(queue, List.of(job.id().orElseThrow())));
    }

    private Push newJobs(int count) {
        return client.newJobs(queue, count, 0, Optional.empty(), JobOptions.NONE);
    }
}
