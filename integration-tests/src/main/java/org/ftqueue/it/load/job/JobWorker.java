package org.ftqueue.it.load.job;

import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.Lease;
import org.ftqueue.it.check.Result;
import org.ftqueue.it.check.work.JobOperation.CloseBatch;
import org.ftqueue.it.check.work.JobOperation.OpenBatch;
import org.ftqueue.it.check.work.JobOptions;
import org.ftqueue.it.check.work.WorkOperation;
import org.ftqueue.it.check.work.WorkOperation.Acknowledge;
import org.ftqueue.it.check.work.WorkOperation.Cancel;
import org.ftqueue.it.check.work.WorkOperation.Checkpoint;
import org.ftqueue.it.check.work.WorkOperation.Extend;
import org.ftqueue.it.check.work.WorkOperation.Form;
import org.ftqueue.it.check.work.WorkOperation.Push;
import org.ftqueue.it.check.work.WorkOperation.Reject;
import org.ftqueue.it.check.work.WorkOperation.Release;
import org.ftqueue.it.check.work.WorkOperation.RetryFromStart;
import org.ftqueue.it.check.work.WorkOperation.Take;
import org.ftqueue.it.check.work.WorkOperation.Transaction;
import org.ftqueue.it.load.UserThreads;

/**
 * Finishes most jobs with a result. It fails some, splits some into further members of their batch, and keeps some beyond their lease.
 * It saves checkpoints, also with a lease that it has lost. It repairs some of its dead letters.
 */
final class JobWorker implements UserThreads.User {
    private static final int SHORTEST_LEASE_MILLIS = 300;
    private static final int LONGEST_LEASE_MILLIS = 1_000;

    private final JobClient client;
    private final JobQueues queues;
    private final Seen<ItemId> ids;
    private final Duration wait;
    private final PriorityQueue<Slow> slow = new PriorityQueue<>(Comparator.comparingLong(Slow::untilNanos));

    private record Slow(Result.Delivery job, long untilNanos) {}

    /** @param wait the longest time that a take waits for a job */
    JobWorker(JobClient client, JobQueues queues, Seen<ItemId> ids, Duration wait) {
        this.client = client;
        this.queues = queues;
        this.ids = ids;
        this.wait = wait;
    }

    @Override
    public void step(SplittableRandom random) {
        while (!slow.isEmpty() && slow.element().untilNanos() < client.now()) {
            Result.Delivery job = slow.remove().job();
            save(job, random);
            settle(job, random);
        }
        int leaseMillis = random.nextInt(SHORTEST_LEASE_MILLIS, LONGEST_LEASE_MILLIS);
        Take take = new Take(
                List.of(queues.followUps(), queues.anySource(random).id()), 1 + random.nextInt(3), leaseMillis, true);
        for (Result.Delivery job : client.work().take(take, wait)) {
            if (random.nextInt(3) == 0) {
                save(job, random);
            }
            if (random.nextInt(8) == 0) {
                slow.add(new Slow(job, client.now() + TimeUnit.MILLISECONDS.toNanos(random.nextInt(3 * leaseMillis))));
            } else {
                settle(job, random);
            }
        }
    }

    private void save(Result.Delivery job, SplittableRandom random) {
        Checkpoint checkpoint = client.newCheckpoint(
                job.lease(), List.of("a", "b", Checkpoint.PROGRESS).get(random.nextInt(3)));
        Optional<String> batch = job.fields().get("in");
        boolean pushes = batch.isPresent() && !checkpoint.isProgress() && random.nextInt(3) == 0;
        client.attempt(pushes ? new Transaction(List.of(checkpoint, member(batch.orElseThrow(), random))) : checkpoint);
    }

    /** Cancels or restarts the job, since the operator seldom meets a running one. Returns the acknowledgement that comes too late. */
    private Acknowledge afterOperator(Result.Delivery job, SplittableRandom random) {
        int queue = job.lease().queueId();
        List<ItemId> id = List.of(job.id().orElseThrow());
        if (random.nextBoolean()) {
            client.attempt(new Cancel(queue, id));
        } else {
            client.attempt(new Release(job.lease(), SHORTEST_LEASE_MILLIS, Form.PLAIN));
            client.attempt(new RetryFromStart(queue, id));
        }
        return client.newResult(job.lease());
    }

    private void settle(Result.Delivery job, SplittableRandom random) {
        Lease lease = job.lease();
        boolean followUp = lease.queueId() == queues.followUps();
        WorkOperation settlement = switch (random.nextInt(16)) {
            case 0 -> new Release(lease, 0, random.nextBoolean() ? Form.UNCOUNTED : Form.PLAIN);
            case 1 -> new Release(lease, random.nextInt(SHORTEST_LEASE_MILLIS), Form.WITH_REASON);
            case 2 -> new Extend(lease, SHORTEST_LEASE_MILLIS);
            case 3, 4 -> followUp ? new Acknowledge(lease) : new Reject(lease, Form.WITH_REASON);
            case 5, 6 -> split(job, random);
            case 7 -> afterOperator(job, random);
            default -> client.newResult(lease);
        };
        if (client.attempt(settlement).isEmpty()) {
            client.attempt(client.newResult(lease));
        } else if (settlement instanceof Reject && random.nextInt(3) == 0) {
            client.repair(lease.queueId(), job.id().orElseThrow(), client::attempt);
        }
        job.id().ifPresent(ids::add);
    }

    /** Acknowledges a job, and adds another to its batch or to a new child of that batch. */
    private Transaction split(Result.Delivery job, SplittableRandom random) {
        Acknowledge done = client.newResult(job.lease());
        Optional<String> batch = job.fields().get("in");
        if (batch.isPresent() && random.nextBoolean()) {
            return new Transaction(List.of(done, member(batch.get(), random)));
        }
        OpenBatch child = queues.newBatch(client.nextValue(), batch);
        return new Transaction(List.of(child, member(child.name(), random), new CloseBatch(child.name()), done));
    }

    private Push member(String batch, SplittableRandom random) {
        int queue = queues.anySource(random).id();
        return client.newJobs(queue, 1, 0, queues.anyGroup(queue, random), JobOptions.NONE.inBatch(batch));
    }

    @Override
    public void close() {
        client.close();
    }
}
