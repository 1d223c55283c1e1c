package org.ftqueue.simulation;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.ftqueue.Dice;
import org.ftqueue.api.Item;
import org.ftqueue.api.Label;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueOptions;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.Rate;
import org.ftqueue.api.ScheduleDefinition;
import org.ftqueue.api.Timetable;
import org.ftqueue.ordering.ChunkList;
import org.ftqueue.ordering.StateMemory;
import org.ftqueue.ordering.space.DiskSpace;
import org.ftqueue.simulation.Conditions.Jobs;
import org.ftqueue.statemachine.Replica;
import org.ftqueue.statemachine.Rig;
import org.ftqueue.statemachine.queue.FollowingModel;

/** One run: load with faults, then calm, then time without requests, then draining. Used once. */
final class Run {
    private static final long LONGEST_PRODUCTION_MILLIS = 15_000;

    /** Longer than a lease, and than a delay with a short time to live after it. */
    static final long QUIET_MILLIS = 55_000;

    private static final int BYTES_PER_TIMED_ITEM = 48;
    private static final int BYTES_PER_LEASE = 1_500;
    private static final int BYTES_PER_FAIR_GROUP = 400;

    /** A short key in two trees, and the index entry of its item. */
    private static final int BYTES_PER_UNIQUE_KEY = 250;

    /** The reference to a pack of dead letters of one group, which is the largest kind. */
    private static final int BYTES_PER_CHUNK = 400;

    /** For queues and groups. */
    private static final int OTHER_HEAP_BYTES = 192 << 10;

    private static final int EMPTY_HEAP_BYTES = 64 << 10;

    /** Longer than the cluster remembers an SQS token. */
    private static final long FORGETTING_MILLIS = 20 * 60_000;

    final World world;
    final Referee referee;
    final Cluster cluster;
    private final Conditions conditions;
    private final FollowingModel model;
    private final Client operator;
    private final List<Actor> actors = new ArrayList<>();
    private String phase = "start";

    /**
     * What a run has shown.
     *
     * @param fingerprint of all entries and answers
     */
    record Result(
            Conditions conditions, Map<Check, String> violations, Set<String> reached, long entries, int fingerprint) {}

    static Run of(long seed) {
        // With dice of their own, so that a seed without fair queues is the same run whatever is drawn for them.
        return of(seed, Tenants.draw(new Dice(~seed)));
    }

    static Run of(long seed, Tenants tenants) {
        Dice dice = new Dice(seed);
        return new Run(dice, Conditions.draw(dice, tenants));
    }

    Run(Dice dice, Conditions conditions) {
        this.conditions = conditions;
        this.world = new World(dice, conditions);
        this.referee = new Referee(world);
        this.model = referee.model;
        this.cluster = new Cluster(world, referee);
        this.operator = newClient();
    }

    /** Reports the state once in each simulated second. That does not change the run. */
    void traceTo(Consumer<String> lines) {
        world.observeEachSecond(() -> lines.accept("%d s, %s, entry %d, %s; %s"
                .formatted(world.millis() / 1_000, phase, referee.lastIndex(), cluster.foremost(), model)));
    }

    Result complete() {
        try {
            found();
            SmallQueue early = new SmallQueue(world, cluster, operator, Label.of("small1"));
            SmallQueue late = new SmallQueue(world, cluster, operator, Label.of("small2"));
            BatchUser batches = new BatchUser(world, operator, model);
            WaysOut waysOut = new WaysOut(world, cluster, operator);
            load();
            calm(waysOut);
            early.use();
            batches.closeAll();
            letTimePass();
            batches.checkTimeLimit();
            late.use();
            drain(batches);
            recover();
        } catch (World.Stop stop) {
            world.violated(stop.check, stop.getMessage());
        } catch (RuntimeException | AssertionError e) {
            StringWriter trace = new StringWriter();
            e.printStackTrace(new PrintWriter(trace));
            world.violated(Check.ANSWERS, trace.toString());
        }
        return new Result(conditions, world.violations, world.reached, referee.lastIndex(), referee.fingerprint());
    }

    private Client newClient() {
        return new Client(world, cluster, referee);
    }

    private void found() {
        operator.send(Rig.founding(), founded -> operator.send(Rig.raiseLevel(), raised -> {}));
        operator.awaitIdle();
        for (int number = 0; number < RandomUser.LAST_GUESSED_ID; number++) {
            operator.insist(new QueueCommand.Create(Label.of(number)));
        }
        operator.insist(new QueueCommand.Create(Worker.RESULTS));
        for (Jobs jobs : conditions.jobs()) {
            operator.insist(new QueueCommand.Create(jobs.queue()));
            operator.insist(
                    new QueueCommand.SetOptions(jobs.ref(), new QueueOptions(jobs.maxDeliveries(), Optional.empty())));
            operator.insist(QueueCommand.Configure.pace(
                    jobs.ref(),
                    jobs.perSecond() == 0 ? Rate.NONE : new Rate(jobs.perSecond(), 1_000),
                    jobs.maxLeased()));
            operator.insist(
                    QueueCommand.Configure.keepDone(jobs.ref(), jobs.tracking().keepDoneMillis()));
            if (!conditions.tenants().late()) {
                conditions.tenants().setUp(jobs.queue()).forEach(operator::insist);
            }
            if (jobs.scheduled()) {
                operator.insist(new QueueCommand.AddSchedule(scheduleOf(jobs), false));
            }
        }
    }

    private static ScheduleDefinition scheduleOf(Jobs jobs) {
        PushOptions options = PushOptions.NONE.expiringAfter(jobs.ttlMillis());
        ScheduleDefinition schedule = new ScheduleDefinition(
                jobs.queue().toString(),
                new Timetable.Every(1_000),
                jobs.queue(),
                Item.of("tick"),
                jobs.groups() == 0 ? options : options.inGroup(Label.of("g0")));
        return jobs.tracking().uniqueKeys() == 0 ? schedule : schedule.unique();
    }

    private void load() {
        phase = "load";
        world.setFaulty(true);
        conditions.jobs().forEach(jobs -> start(new Producer(world, newClient(), jobs)));
        List<Actor> producers = List.copyOf(actors);
        start(new RandomUser(world, newClient()));
        startWorkers(false);
        world.await(LONGEST_PRODUCTION_MILLIS, () -> producers.stream().allMatch(Actor::isStopped));
        if (conditions.tenants().late()) {
            conditions
                    .jobs()
                    .forEach(jobs -> conditions.tenants().setUp(jobs.queue()).forEach(operator::insist));
        }
        startWorkers(true);
        world.pass(world.dice.oneOf(1_000, 4_000, 8_000));
    }

    private void startWorkers(boolean late) {
        for (Jobs jobs : conditions.jobs()) {
            if (jobs.lateWorkers() == late) {
                jobs.workers().forEach(handling -> start(new Worker(world, cluster, referee, jobs, handling)));
            }
        }
    }

    private void start(Actor actor) {
        actors.add(actor);
        actor.proceed();
    }

    private void calm(WaysOut waysOut) {
        phase = "calm";
        world.setFaulty(false);
        waysOut.use(model.largestQueueBut(Set.of()).orElseThrow());
        actors.forEach(Actor::stop);
        actors.forEach(actor -> actor.client.awaitIdle());
        for (Jobs jobs : conditions.jobs()) {
            String name = jobs.queue().toString();
            int runs = model.runsOf(name);
            if (jobs.scheduled()
                    && !world.await(Client.TIMEOUT_MILLIS, () -> model.runsOf(name) > runs || cluster.isFull())) {
                throw cluster.stuck("schedule " + name + " does not run");
            }
        }
        model.scheduleNames().forEach(name -> operator.insist(new QueueCommand.RemoveSchedule(name)));
        world.pass(1_000);
        checkHeapPerItem();
    }

    private void letTimePass() {
        phase = "quiet";
        long before = cluster.foremost().replica.heldBytes();
        long unmovableBefore = unmovableBytes();
        // Pushes are admitted up to the first limit, and leases up to the second.
        long limit = model.leasedItems() > SmallQueue.LEASES
                ? conditions.heap().secondLimitBytes()
                : conditions.heap().firstLimitBytes();
        world.pass(QUIET_MILLIS);
        if (cluster.foremost().replica.heldBytes() > Math.max(before, limit)
                && unmovableBytes() > unmovableBefore + unmovableBefore / 20) {
            world.violated(
                    Check.HEAP_AFTER_TIME,
                    "without requests the state has grown from %d KiB; %s; %s"
                            .formatted(before >> 10, cluster.foremost(), model));
        }
        checkHeapPerItem();
    }

    /** Leaves out the items that the pager may load and spill at any time. */
    private long unmovableBytes() {
        Replica replica = cluster.foremost().replica;
        return replica.heldBytes() - replica.backlog().memory().movableBytes();
    }

    private void checkHeapPerItem() {
        StateMemory.Usage usage = cluster.foremost().replica.usage();
        ChunkList chunks = cluster.foremost().replica.freeze().chunks();
        // A full chunk is a sixteenth of the memory for items. They must be half full on average.
        long references = Math.min(chunks.names().size(), 2 * 16 * chunks.bytes() / conditions.itemMemoryBytes());
        // Failures are not written while the index takes less heap than the references to their full chunks would.
        long referencesForFailures = 16 * model.failureBytes() / conditions.itemMemoryBytes();
        long allowed = OTHER_HEAP_BYTES
                + Math.max(references, referencesForFailures) * BYTES_PER_CHUNK
                + usage.sessionBytes()
                + usage.tokenBytes()
                + conditions.itemMemoryBytes()
                + BYTES_PER_LEASE * model.leasedItems()
                + BYTES_PER_FAIR_GROUP * model.fairGroups()
                + BYTES_PER_UNIQUE_KEY * model.uniqueKeys()
                + BYTES_PER_TIMED_ITEM * model.timedItems();
        if (usage.heldBytes() > allowed) {
            world.violated(
                    Check.HEAP_PER_ITEM,
                    "the state takes %d KiB, of which %d cannot go to disk and %d are tokens, and %d are allowed; %s; %s"
                            .formatted(
                                    usage.heldBytes() >> 10,
                                    unmovableBytes() >> 10,
                                    usage.tokenBytes() >> 10,
                                    allowed >> 10,
                                    cluster.foremost(),
                                    model));
        }
    }

    private void drain(BatchUser batches) {
        phase = "drain";
        Drain drain = new Drain(world, cluster, referee, operator);
        for (Jobs jobs : conditions.jobs()) {
            drain.list(jobs);
            // A refusal here is no fault by itself: the consumer is only slower then.
            operator.call(QueueCommand.Configure.pace(jobs.ref(), Rate.NONE, 0));
            conditions.tenants().liftLimits(jobs.ref()).forEach(operator::call);
            drain.consume(jobs);
        }
        Set<Label> kept = new TreeSet<>(Set.of(BatchUser.FOLLOW_UPS));
        conditions.jobs().stream()
                .map(Jobs::queue)
                .filter(queue -> model.size(queue) == 0)
                .forEach(kept::add);
        drain.removeAllBut(kept);
        checkEviction();
        conditions.jobs().forEach(drain::listDone);
        batches.checkAllFinished();
        model.unfinishedBatches().forEach(name -> operator.call(new QueueCommand.RemoveBatch(name)));
        drain.removeAllBut(Set.of());
    }

    /** To be called when only done items are left. */
    private void checkEviction() {
        if (conditions.jobs().stream().anyMatch(jobs -> model.doneBytes(jobs.queue()) > 0)
                && !world.await(Client.REFUSAL_MILLIS, () -> !cluster.isFull())) {
            world.violated(Check.EVICTION, "done items keep the cluster full: " + cluster.nodes());
        } else if (world.reached.contains("eviction") && !world.reached.contains(Referee.QUARTER_USED)) {
            world.violated(
                    Check.EVICTION, "done items were evicted, and three quarters of heap and disk were always free");
        }
    }

    private void recover() {
        phase = "empty";
        if (!world.await(FORGETTING_MILLIS, () -> cluster.nodes().stream().allMatch(Run::isEmpty))) {
            world.violated(Check.BOUNDS, "space does not come back without queues: " + cluster.nodes());
        }
        operator.insist(new QueueCommand.Create(Worker.RESULTS));
        operator.insist(new QueueCommand.Push(QueueRef.of(Worker.RESULTS), List.of(Item.of("again"))));
        if (!world.await(
                Client.TIMEOUT_MILLIS,
                () -> cluster.nodes().stream()
                        .allMatch(node -> node.replica.deliveredIndex() == referee.lastIndex()))) {
            throw cluster.stuck("a follower does not catch up");
        }
        cluster.nodes().forEach(referee::compareDigest);
    }

    private static boolean isEmpty(Node node) {
        return !node.disk.hasChunks()
                && node.disk.space.level() == DiskSpace.Level.ENOUGH
                && node.replica.heldBytes() - node.replica.usage().sessionBytes() <= EMPTY_HEAP_BYTES;
    }
}
