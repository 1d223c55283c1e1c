package org.ftqueue.it.load.work;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import org.ftqueue.api.Lease;
import org.ftqueue.it.check.Ending;
import org.ftqueue.it.check.Result;
import org.ftqueue.it.check.work.WorkOperation;
import org.ftqueue.it.check.work.WorkOperation.Acknowledge;
import org.ftqueue.it.check.work.WorkOperation.Extend;
import org.ftqueue.it.check.work.WorkOperation.Form;
import org.ftqueue.it.check.work.WorkOperation.Push;
import org.ftqueue.it.check.work.WorkOperation.Reject;
import org.ftqueue.it.check.work.WorkOperation.Release;
import org.ftqueue.it.check.work.WorkOperation.Take;
import org.ftqueue.it.check.work.WorkOperation.Transaction;
import org.ftqueue.it.load.UserThreads;

/**
 * Takes work under short leases and does whatever workers do: most of it is done, some is given back, some forgotten, some
 * settled twice, or when the lease is long over. Now and then the worker dies, sometimes with a request on its way.
 */
final class Worker implements UserThreads.User {
    private static final int STEPS_OF_A_LIFE = 40;
    private static final int SHORTEST_LEASE_MILLIS = 500;
    private static final int LONGEST_LEASE_MILLIS = 1_500;

    /** Of every fifth take: such a lease outlives an outage and what comes after it, if the outage does not count. */
    private static final int LONG_LEASE_MILLIS = 5_000;

    private static final int LONGEST_WAIT_MILLIS = 200;

    private final Supplier<RecordedWork> clients;
    private final WorkRecorder recorder;
    private final WorkQueues queues;
    private final Function<SplittableRandom, List<Integer>> served;
    private final Deque<Late> late = new ArrayDeque<>();
    private volatile RecordedWork client;
    private volatile boolean closed;

    /** A lease that is to be settled after its end. */
    private record Late(Lease lease, long atNanos) {}

    /** @param served chooses the queues of each take */
    Worker(
            Supplier<RecordedWork> clients,
            WorkRecorder recorder,
            WorkQueues queues,
            Function<SplittableRandom, List<Integer>> served) {
        this.clients = clients;
        this.recorder = recorder;
        this.queues = queues;
        this.served = served;
        this.client = clients.get();
    }

    @Override
    public void step(SplittableRandom random) throws InterruptedException {
        while (!late.isEmpty() && late.peek().atNanos() < recorder.now()) {
            client.perform(anySettlement(late.remove().lease(), random));
        }
        int leaseMillis = random.nextInt(5) == 0 ? LONG_LEASE_MILLIS : shortLease(random);
        List<Result.Delivery> taken = client.take(
                new Take(served.apply(random), 1 + random.nextInt(3), leaseMillis, random.nextBoolean()),
                Duration.ofMillis(random.nextInt(LONGEST_WAIT_MILLIS)));
        if (random.nextInt(STEPS_OF_A_LIFE) == 0) {
            die(taken, random);
        } else {
            taken.forEach(delivery -> work(delivery.lease(), leaseMillis, random));
        }
    }

    private static int shortLease(SplittableRandom random) {
        return random.nextInt(SHORTEST_LEASE_MILLIS, LONGEST_LEASE_MILLIS);
    }

    private void work(Lease lease, int leaseMillis, SplittableRandom random) {
        int die = random.nextInt(100);
        if (die < 5) {
            return;
        } else if (die < (leaseMillis == LONG_LEASE_MILLIS ? 50 : 15)) {
            long over = TimeUnit.MILLISECONDS.toNanos(leaseMillis + random.nextInt(LONGEST_LEASE_MILLIS));
            late.add(new Late(lease, recorder.now() + over));
            return;
        } else if (die < 25) {
            client.perform(new Extend(lease, shortLease(random)));
        }
        client.perform(die < 45 ? anySettlement(lease, random) : done(lease, random));
        if (die > 95) {
            client.perform(anySettlement(lease, random));
        }
    }

    private WorkOperation anySettlement(Lease lease, SplittableRandom random) {
        Form counted = random.nextBoolean() ? Form.WITH_REASON : Form.PLAIN;
        Form any = counted == Form.WITH_REASON && random.nextBoolean() ? Form.UNCOUNTED : counted;
        return switch (random.nextInt(6)) {
            case 0 -> new Release(lease, 0, any);
            case 1 -> new Release(lease, random.nextInt(LONGEST_LEASE_MILLIS), any);
            case 2 -> new Extend(lease, shortLease(random));
            // A rejected dead letter has nowhere to go, and would wait for longer than a run lasts.
            case 3 -> lease.queueId() == queues.deadLetters() ? new Release(lease, 0, any) : new Reject(lease, counted);
            default -> done(lease, random);
        };
    }

    /** A task has a result, which is there if and only if the task is gone. */
    private WorkOperation done(Lease lease, SplittableRandom random) {
        Acknowledge acknowledge = new Acknowledge(lease);
        if (lease.queueId() != queues.tasks() || random.nextInt(3) == 0) {
            return acknowledge;
        }
        Push result =
                new Push(queues.results(), List.of(recorder.nextValue()), 0, Optional.empty(), Optional.empty(), false);
        return new Transaction(random.nextBoolean() ? List.of(acknowledge, result) : List.of(result, acknowledge));
    }

    /** Whoever comes after it knows nothing of its leases. */
    private void die(List<Result.Delivery> taken, SplittableRandom random) throws InterruptedException {
        late.clear();
        CompletableFuture<Ending> last = taken.isEmpty() || random.nextBoolean()
                ? CompletableFuture.completedFuture(null)
                : client.send(done(taken.get(0).lease(), random));
        TimeUnit.MILLISECONDS.sleep(random.nextInt(5));
        client.close();
        last.join();
        client = clients.get();
        if (closed) {
            client.close();
        }
    }

    @Override
    public void close() {
        closed = true;
        client.close();
    }
}
