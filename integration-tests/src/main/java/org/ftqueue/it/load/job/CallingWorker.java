package org.ftqueue.it.load.job;

import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import org.ftqueue.api.Lease;
import org.ftqueue.api.QueueOptions;
import org.ftqueue.api.QueueRef;
import org.ftqueue.it.check.Result;
import org.ftqueue.it.check.work.JobOperation.Call;
import org.ftqueue.it.check.work.JobOptions;
import org.ftqueue.it.check.work.WorkOperation.Acknowledge;
import org.ftqueue.it.check.work.WorkOperation.Checkpoint;
import org.ftqueue.it.check.work.WorkOperation.Form;
import org.ftqueue.it.check.work.WorkOperation.Release;
import org.ftqueue.it.check.work.WorkOperation.Take;
import org.ftqueue.it.load.UserThreads;

/** Runs the jobs of a queue of its own. They make remembered calls, fail, save and ask for later retries. It needs level 9. */
final class CallingWorker implements UserThreads.User {
    private static final int LEASE_MILLIS = 500;

    private final JobClient client;
    private final int queue;

    /** Stays after its settlement, so some calls have a lost lease. */
    private Optional<Lease> lease = Optional.empty();

    private boolean running;

    CallingWorker(JobClient client, int queue) {
        this.client = client;
        this.queue = queue;
        client.work()
                .library()
                .setOptions(QueueRef.of(queue), new QueueOptions(0, Optional.empty()))
                .join();
    }

    @Override
    public void step(SplittableRandom random) {
        if (running) {
            lease.ifPresent(held -> work(held, random));
        } else if (lease.isPresent() && random.nextInt(10) == 0) {
            call(lease.orElseThrow());
        } else {
            takeOrPush();
        }
    }

    private void takeOrPush() {
        Optional<Result> given = client.attempt(new Take(List.of(queue), 1, LEASE_MILLIS, true));
        running = given.isPresent();
        if (running) {
            lease = given.map(jobs -> ((Result.Given) jobs).deliveries().get(0).lease());
        } else {
            client.attempt(client.newJobs(queue, 1, 0, Optional.empty(), JobOptions.NONE));
        }
    }

    /** On average a job pushes less than one other, so the queue stays short. */
    private void work(Lease held, SplittableRandom random) {
        int dice = random.nextInt(12);
        running = dice < 6;
        switch (dice) {
            case 0, 1, 2, 3 -> call(held);
            case 4 -> client.attempt(client.newCheckpoint(held, "a"));
            case 5 -> client.attempt(client.newCheckpoint(held, Checkpoint.PROGRESS));
            case 6, 7 -> client.attempt(new Release(held, 0, random.nextInt(4) == 0 ? Form.FORGETTING : Form.PLAIN));
            default -> client.attempt(new Acknowledge(held));
        }
    }

    private void call(Lease held) {
        client.attempt(new Call(held, "mail", client.nextValue()));
    }

    @Override
    public void close() {
        client.close();
    }
}
