package org.ftqueue.it.bench;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import org.ftqueue.api.Fairness;
import org.ftqueue.api.GroupOverrides;
import org.ftqueue.api.Label;
import org.ftqueue.api.Lease;
import org.ftqueue.api.NodeId;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Position;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.QueuedItem;
import org.ftqueue.api.Rate;
import org.ftqueue.api.Reason;
import org.ftqueue.client.Answer;
import org.ftqueue.client.FtqClient;
import org.ftqueue.client.Groups;
import org.ftqueue.internal.queue.TakenItem;
import org.ftqueue.internal.wire.queue.DeliveryOps;

/**
 * Measures the heap of 100,000 tenants with 2,000,000 interleaved jobs, and finishes the jobs while the leader dies. Among so many tenants
 * none would reach a limit, so ten busy ones have the first priority: five are held by their limit on leases, and five by a rate.
 */
final class ManyTenants {
    private static final int MAX_LEASED = 2;
    private static final Rate RATE = Rate.perSecond(20);
    private static final int BUSY = 10;
    private static final int WITH_RATE = 5;
    private static final int BUSY_JOB_EVERY = 200;
    private static final int WORKERS = 4;
    private static final int TAKE = 500;

    private final OutageRun run;
    private final FtqClient client;
    private final int tenants;
    private final int jobs;
    private final TenantLedger ledger;
    private final AtomicBoolean leaderKilled = new AtomicBoolean();

    ManyTenants(OutageRun run) {
        this.run = run;
        this.client = run.client();
        this.tenants = BUSY + run.scaled(100_000);
        this.jobs = Math.max(2, run.scaled(2_000_000));
        this.ledger = new TenantLedger(jobs);
    }

    /** Adds its rows, and throws if a job was not finished once or a limit was exceeded. Blocks. */
    void measure() {
        QueueRef queue = TenantSpeed.fairQueue(client, "many");
        Groups groups = client.groups(queue);
        groups.configure(Fairness.Change.NONE.withGroupMaxLeased(MAX_LEASED)).join();
        GroupOverrides first = GroupOverrides.NONE.withPriority(GroupOverrides.FIRST_PRIORITY);
        for (int busy = 0; busy < BUSY; busy++) {
            groups.set(TenantSpeed.tenant(busy), busy < WITH_RATE ? first.withRate(RATE) : first)
                    .join();
        }
        fill(queue);

        long begun = System.nanoTime();
        Batches.run(
                WORKERS,
                WORKERS,
                worker -> CompletableFuture.runAsync(() -> work(queue), task -> new Thread(task).start()));
        double burst = IntStream.range(0, WITH_RATE)
                .mapToDouble(busy -> ledger.largestBurst(busy, RATE))
                .max()
                .orElseThrow();
        long mostLeased = ledger.mostLeased();
        run.row(
                "%,d jobs of %,d tenants, through a leader's death | %.0f s; %,d were not finished once",
                jobs, tenants, OutageRun.secondsSince(begun), ledger.notOnce());
        run.row("most leased jobs of a tenant | %d, with a limit of %d", mostLeased, MAX_LEASED);
        run.row("largest burst above a rate of %s | %.1f jobs, with a limit of %d", RATE, burst, RATE.burst());
        if (ledger.notOnce() > 0 || mostLeased > MAX_LEASED || burst > RATE.burst()) {
            throw new IllegalStateException("a job was lost or repeated, or a limit was exceeded");
        }
        long drained = System.nanoTime();
        run.cluster().nodes().forEach(run.cluster()::awaitCaughtUp);
        run.row("the restarted node has caught up | %.0f s after the last job", OutageRun.secondsSince(drained));
        client.destroy(queue, true).join();
    }

    private int tenantOf(int job) {
        int busyBefore = job / BUSY_JOB_EVERY;
        return job % BUSY_JOB_EVERY == 0 ? busyBefore % BUSY : BUSY + (job - busyBefore - 1) % (tenants - BUSY);
    }

    /** At the full size, the first half fills the memory for items. So the heap then grows only by what stays of an item on disk. */
    private void fill(QueueRef queue) {
        NodeId follower = run.cluster().followers().get(0);
        push(queue, 0, jobs / 2, this::tenantOf);
        double half = heapBytes(follower);
        push(queue, jobs / 2, jobs, this::tenantOf);
        double full = heapBytes(follower);
        double ofJob = (full - half) / (jobs - jobs / 2);
        run.row("heap for each further job | %.0f bytes", ofJob);

        QueueRef further = TenantSpeed.fairQueue(client, "further");
        push(further, 0, tenants, job -> job);
        double ofTenant = (heapBytes(follower) - full) / tenants - ofJob;
        run.row("heap for each further tenant, without its job | %.0f bytes", ofTenant);
        client.destroy(further, false).join();
    }

    private void push(QueueRef queue, int from, int to, IntUnaryOperator tenantOf) {
        TenantSpeed.pushInterleaved(run, queue, from, to, tenantOf);
    }

    /** Returns the node's own count, once the pager rests. The live heap varies by tens of MB with the cache of the log. */
    private double heapBytes(NodeId node) {
        run.cluster().awaitCaughtUp(node);
        double counted = run.meter().metric(node, "ftqueue_state_bytes");
        for (double before = -1; before != counted; counted = run.meter().metric(node, "ftqueue_state_bytes")) {
            before = counted;
            LockSupport.parkNanos(Duration.ofSeconds(2).toNanos());
        }
        return counted;
    }

    private void work(QueueRef queue) {
        var take = new QueueCommand.TakeItems(new QueueCommand.Take(List.of(queue), TAKE, Lease.MAX_MILLIS), "bench");
        long progressNanos = System.nanoTime();
        for (int seen = 0; seen < jobs; seen = ledger.finished()) {
            Outcome outcome =
                    client.takeWaiting(take, Duration.ofSeconds(1)).join().outcome();
            if (outcome instanceof Outcome.Applied taken) {
                finish(taken);
            } else if (!(outcome instanceof Outcome.Rejected rejected && rejected.reason() == Reason.QUEUE_EMPTY)) {
                throw new IllegalStateException("a take was not applied: " + outcome);
            }
            if (ledger.finished() > seen) {
                progressNanos = System.nanoTime();
            } else if (System.nanoTime() - progressNanos > OutageRun.TIMEOUT.toNanos()) {
                throw new IllegalStateException("no job is delivered after " + seen + " of " + jobs + ": " + outcome);
            }
        }
    }

    /** The leader dies while this worker holds leases, and the others have requests in flight. */
    private void finish(Outcome.Applied taken) {
        List<TakenItem> items = DeliveryOps.TAKE_ITEMS.decodeReply(taken.reply());
        if (ledger.finished() + items.size() > jobs / 10 && leaderKilled.compareAndSet(false, true)) {
            NodeId leader = run.cluster().awaitLeader();
            run.cluster().kill(leader);
            run.cluster().restart(leader);
        }
        Answer answer = client.submit(new QueueCommand.Transaction(items.stream()
                        .<QueueCommand>map(item -> new QueueCommand.Acknowledge(item.lease()))
                        .toList()))
                .join();
        FtqTarget.requireApplied(answer);
        Position acknowledged = ((Outcome.Applied) answer.outcome()).position();
        for (TakenItem each : items) {
            QueuedItem item = each.item();
            int job = ByteBuffer.wrap(item.body()).getInt();
            Label group = item.group().orElseThrow();
            if (!group.equals(TenantSpeed.tenant(tenantOf(job)))) {
                throw new IllegalStateException("job " + job + " has the group " + group);
            }
            long millis = item.holder()
                    .flatMap(QueuedItem.Holder::since)
                    .orElseThrow()
                    .toEpochMilli();
            ledger.add(job, tenantOf(job), new TenantLedger.Delivery(taken.position(), acknowledged, millis));
        }
    }
}
