package org.ftqueue.internal.worker;

import static org.ftqueue.internal.worker.WorkerFixture.MINUTE;
import static org.ftqueue.internal.worker.WorkerFixture.SECOND;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.ftqueue.Dice;
import org.ftqueue.api.Fairness;
import org.ftqueue.api.Item;
import org.ftqueue.api.ItemState;
import org.ftqueue.api.JobCommand;
import org.ftqueue.api.Label;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueuedItem;

/**
 * One seed of real workers on the real replica, in virtual time. Random jobs meet full targets, missing rights, cancellations, outages,
 * stops, and large requests that wait. Then the faults end, all jobs must finish, and {@link WorkerChecks} judges each.
 */
final class WorkerSimulation {
    private static final int STEPS = 40;
    private static final int MOST_WORKERS = 3;
    private static final int NO_LIMIT = 1_000;
    private static final List<String> TARGETS = List.of("results", "guarded", "receipts");

    /** After its grace period: 5 s for interrupted handlers, 2 s for the cluster, and 1.5 s for Python's session and its clock. */
    private static final long LEAVING_MILLIS = 8_500;

    /** The longest delay of a job that went back from a full target is 10 minutes. */
    private static final long RECOVERY_MILLIS = 20 * MINUTE;

    enum Network {
        /** No request is lost or late, and the leader stays. */
        CALM,
        OUTAGES,
        /** Also loses and refuses requests, answers and connections at random. */
        LOSSY
    }

    enum Groups {
        NONE,
        ORDERED,
        /** The results also go to a fair queue, in the group of their job. */
        FAIR
    }

    /** What a seed chooses for its whole run. {@code maxDeliveries} is 0 for no limit. */
    record Conditions(Network network, Groups groups, int maxDeliveries, boolean heldTakes) {
        static Conditions of(Dice dice) {
            return new Conditions(
                    dice.oneOf(Network.values()),
                    dice.oneOf(Groups.values()),
                    dice.oneOf(0, 1, 2, 4),
                    dice.percent(50));
        }

        boolean isCalm() {
            return network == Network.CALM;
        }
    }

    private final long seed;
    private final Dice dice;
    private final Conditions conditions;
    private final UnreliableCluster cluster;
    private final GuardedQueues queues;
    private final WorkerHistory history;
    private final List<RandomJob> jobs = new ArrayList<>();
    private final List<QueuedItem> cancelled = new ArrayList<>();
    private final List<String> arrived = new ArrayList<>();
    private final Map<Integer, SimulatedWorkers.Settings> started = new LinkedHashMap<>();
    private final Deque<Integer> running = new ArrayDeque<>();

    WorkerSimulation(long seed) {
        this.seed = seed;
        dice = new Dice(seed);
        conditions = Conditions.of(dice);
        cluster = new UnreliableCluster(dice.fork().nextLong());
        queues = new GuardedQueues(cluster);
        history = new WorkerHistory(cluster::nowNanos);
    }

    /** Runs the seed, which can be done once. The history has its violations. */
    WorkerHistory run(SimulatedWorkers.Language language) {
        prepare();
        try (SimulatedWorkers workers = language.join(cluster, history, seed)) {
            startWorker(workers);
            for (int step = 0; step < STEPS; step++) {
                act(workers);
                if (seed % 4 == 3 && step % 10 == 2) {
                    holdALargeResult();
                }
                cluster.pass(dice.oneOf(0, 3, 100, 1_000, 5_000));
            }
            recover();
            stopAll(workers);
            judge(workers);
        } catch (RuntimeException | AssertionError thrown) {
            throw new AssertionError("seed " + seed + " has thrown; repeat it with -Dftq.seed=" + seed, thrown);
        }
        return history;
    }

    Conditions conditions() {
        return conditions;
    }

    int lazyRequests() {
        return cluster.lazy().size();
    }

    private void prepare() {
        history.note(conditions.toString());
        if (conditions.network() != Network.LOSSY) {
            cluster.heal();
        }
        if (conditions.heldTakes()) {
            cluster.holdTakes();
        } else {
            cluster.announceItems();
        }
        queues.create("guarded", "receipts");
        queues.grant("jobs*", "results", "guarded", "receipts");
        queues.allowDeliveries(conditions.maxDeliveries());
        if (conditions.groups() == Groups.FAIR) {
            queues.makeFair("jobs", Fairness.Change.NONE.withGroupMaxLeased(dice.oneOf(0, 1, 2)));
            queues.makeFair("results", Fairness.Change.NONE.withGroupMaxItems(dice.oneOf(1, 2)));
        }
    }

    private void act(SimulatedWorkers workers) {
        switch (dice.below(conditions.isCalm() ? 11 : 14)) {
            case 0, 1, 2, 3 -> push(RandomJob.of("j" + jobs.size(), dice, conditions.maxDeliveries() > 0));
            case 4 -> {
                for (int i = 0; i < 3; i++) {
                    push(RandomJob.plain("j" + jobs.size()));
                    cluster.pass(dice.oneOf(0, 30));
                }
            }
            case 5 -> limitResults(dice.oneOf(1, 2, NO_LIMIT));
            case 6 -> drain();
            case 7 -> allowGuarded(dice.percent(50));
            case 8 -> cancelLeasedJob();
            case 9 -> {
                stopOldestWorker(workers);
                startWorker(workers);
            }
            case 10 -> {
                if (running.size() < MOST_WORKERS) {
                    startWorker(workers);
                }
            }
            case 11 -> {
                history.note("nothing is ordered for a moment");
                cluster.fail();
            }
            case 12 -> expireSessions();
            default -> loseLeader(workers);
        }
    }

    private void push(RandomJob job) {
        jobs.add(job);
        history.note("push " + job.name());
        queues.add(
                "jobs",
                job.script(),
                conditions.groups() == Groups.NONE
                        ? PushOptions.NONE
                        : PushOptions.NONE.inGroup(Label.of(dice.oneOf("ann", "ben", "cem"))));
    }

    /** Draws nothing, so that the kept seeds stay as they are. */
    private void holdALargeResult() {
        RandomJob job = RandomJob.withALargeResult("j" + jobs.size());
        jobs.add(job);
        history.note("push " + job.name() + ", and large requests wait");
        queues.add("jobs", job.script(), PushOptions.NONE);
        cluster.holdLargeRequests(8 * SECOND);
    }

    private void limitResults(int items) {
        history.note("'results' may hold " + items);
        queues.limit("results", items);
    }

    private void drain() {
        history.note("the targets are drained");
        for (String target : TARGETS) {
            List<String> popped;
            do {
                popped = queues.popAll(GuardedQueues.queue(target));
            } while (arrived.addAll(popped));
        }
    }

    private void allowGuarded(boolean allowed) {
        history.note("'guarded' is " + (allowed ? "granted" : "revoked"));
        if (allowed) {
            queues.grant("guarded");
        } else {
            queues.revoke("guarded");
        }
    }

    private void cancelLeasedJob() {
        List<QueuedItem> leased = queues.items().stream()
                .filter(item -> item.state() == ItemState.LEASED)
                .toList();
        if (!leased.isEmpty()) {
            QueuedItem job = leased.get(dice.below(leased.size()));
            history.note("cancel " + job.id());
            cancelled.add(job);
            queues.apply(new JobCommand.Cancel(UnreliableCluster.QUEUE, List.of(job.id())));
        }
    }

    /** No client can learn the outcome of a command whose answer was lost before. */
    private void expireSessions() {
        if (dice.percent(50)) {
            push(RandomJob.withOnePage("j" + jobs.size()));
            cluster.pass(100);
        }
        history.note("answers are lost");
        cluster.lose(UnreliableCluster.Lost.ANSWERS_TO_COMMANDS);
        cluster.pass(dice.oneOf(0, 1_000, 4_000));
        history.note("the sessions expire");
        cluster.closeUsedSessions();
        cluster.lose(UnreliableCluster.Lost.NOTHING);
    }

    private void loseLeader(SimulatedWorkers workers) {
        history.note("the leader is gone");
        cluster.setLeaderless(true);
        cluster.pass(dice.oneOf(500, 3_000));
        if (dice.percent(30)) {
            stopOldestWorker(workers);
            startWorker(workers);
        }
        cluster.pass(dice.oneOf(0, 3_000, 12_000));
        history.note("the leader is back");
        cluster.setLeaderless(false);
    }

    private void startWorker(SimulatedWorkers workers) {
        var settings = new SimulatedWorkers.Settings(
                List.of("jobs"),
                dice.oneOf(1, 2, 4),
                dice.oneOf(3_000, 10_000, 30_000),
                1_000,
                dice.oneOf(0, 1_000, 20_000),
                conditions.groups() == Groups.FAIR,
                false);
        int worker = started.size();
        history.note("worker " + worker + " starts with " + settings);
        started.put(worker, settings);
        running.add(worker);
        workers.start(worker, settings);
    }

    private void stopOldestWorker(SimulatedWorkers workers) {
        int worker = running.remove();
        history.note("worker " + worker + " is told to stop");
        if (history.hasEnded(worker)) {
            history.violated("worker " + worker + " has ended by itself");
        }
        workers.stop(worker);
        cluster.schedule(started.get(worker).graceMillis() + LEAVING_MILLIS, () -> {
            if (!history.hasEnded(worker)) {
                history.violated("worker " + worker + " has not stopped in time");
            }
        });
    }

    private void recover() {
        history.note("the faults end");
        cluster.heal();
        allowGuarded(true);
        limitResults(NO_LIMIT);
        if (conditions.groups() == Groups.FAIR) {
            queues.makeFair("results", Fairness.Change.NONE.withGroupMaxItems(0));
        }
        if (conditions.groups() == Groups.ORDERED) {
            // Dead letters hold their groups until now.
            queues.apply(QueueCommand.Configure.skipDead(UnreliableCluster.QUEUE, true));
        }
        for (long millis = 0; millis < RECOVERY_MILLIS && hasOpenJobs(); millis += 5 * SECOND) {
            cluster.pass(5 * SECOND);
        }
    }

    private boolean hasOpenJobs() {
        return queues.items().stream().anyMatch(item -> item.state() != ItemState.DEAD);
    }

    private void stopAll(SimulatedWorkers workers) {
        while (!running.isEmpty()) {
            stopOldestWorker(workers);
        }
        // Beyond the longest grace period, and the handlers that ignore their interrupt.
        cluster.pass(40 * SECOND);
        long before = cluster.submittedCommands();
        cluster.pass(MINUTE);
        if (cluster.submittedCommands() > before) {
            history.violated("commands are sent long after the last worker has ended");
        }
    }

    private void judge(SimulatedWorkers workers) {
        drain();
        history.failures().stream()
                // Python's worker says so if it stops while a handler ignores its timeout.
                .filter(why -> !why.contains("ignores its timeout"))
                .forEach(why -> history.violated("a worker has failed: " + why));
        WorkerChecks checks = new WorkerChecks(conditions, history, arrived, workers.corrections());
        List<QueuedItem> left = queues.items();
        for (RandomJob job : jobs) {
            checks.check(job, find(job, left), find(job, cancelled).isPresent());
        }
    }

    private static Optional<QueuedItem> find(RandomJob job, List<QueuedItem> items) {
        return items.stream()
                .filter(item -> Item.text(item.body()).startsWith("job " + job.name() + ";"))
                .findAny();
    }
}
