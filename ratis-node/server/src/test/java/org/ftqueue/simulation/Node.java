package org.ftqueue.simulation;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.NodeId;
import org.ftqueue.api.Outcome;
import org.ftqueue.config.RaftConfig;
import org.ftqueue.internal.env.Clock;
import org.ftqueue.internal.env.OutputBudget;
import org.ftqueue.observe.EventLog;
import org.ftqueue.ordering.ChunkName;
import org.ftqueue.ordering.Chunks;
import org.ftqueue.ordering.OrderingEngine;
import org.ftqueue.ordering.leader.FullLeader;
import org.ftqueue.ordering.leader.LeaderRuntime;
import org.ftqueue.ordering.leader.LeaderServices;
import org.ftqueue.ordering.leader.ScheduleRunner;
import org.ftqueue.ordering.space.HeapBudget;
import org.ftqueue.ordering.space.LogBudget;
import org.ftqueue.ordering.space.SnapshotSchedule;
import org.ftqueue.ordering.space.SnapshotWriter;
import org.ftqueue.report.Leadership;
import org.ftqueue.statemachine.Replica;
import org.ftqueue.statemachine.queue.RandomCommands;

/** One process of a node, from its start to its crash: the product's classes, with events in place of threads. */
final class Node implements OrderingEngine, Clock {
    final NodeId id;
    final Disk disk;
    final Replica replica;
    final LeaderServices services;

    private final World world;
    private final Cluster cluster;
    private final SnapshotSchedule snapshotSchedule;
    private final SnapshotWriter snapshotWriter;
    private final FullLeader fullLeader;

    /** The callbacks of unanswered requests, by their serial numbers. */
    private final Map<Long, Consumer<Outcome>> unanswered = new TreeMap<>();

    private long requests;
    private boolean running = true;
    private boolean inPager;
    private long clockErrorMillis;

    Node(World world, Cluster cluster, NodeId id, Disk disk) {
        this.world = world;
        this.cluster = cluster;
        this.id = id;
        this.disk = disk;
        RaftConfig config = world.conditions.raft();
        Executor background = thread();
        Executor pager = thread();
        this.replica = new Replica(background, world::nanos, new StoredChunks());
        replica.limitGroupReferences(1024L * world.conditions.groupReferenceKibibytes());
        LeaderRuntime runtime = new LeaderRuntime(
                this,
                thread(),
                task -> pager.execute(() -> runInPager(task)),
                background,
                this::after,
                nanos -> {},
                (why, cause) -> {
                    throw new AssertionError(why, cause);
                });
        this.services = new LeaderServices(
                id,
                config,
                replica,
                disk.space,
                world.conditions.heap(),
                new OutputBudget(1 << 30),
                this,
                cluster.logOf(this),
                runtime,
                new EventLog(id));
        this.snapshotSchedule = new SnapshotSchedule(
                config,
                disk.space,
                new LogBudget(1L << 30),
                SnapshotSchedule.ahead(id),
                replica::heldBytes,
                disk::chunkBytes,
                this);
        this.snapshotWriter = new SnapshotWriter(snapshotSchedule, disk, this, thread(), new SnapshotEvents());
        this.fullLeader = new FullLeader(this);
        disk.restore(replica);
        world.afterMillis(world.dice.below(100), this::startTimers);
    }

    private void startTimers() {
        ScheduleRunner schedules = new ScheduleRunner(this, replica::schedules, this, warning -> {});
        world.every(ScheduleRunner.LOOK_MILLIS, this::isRunning, schedules::look);
        world.every(LeaderServices.LOG_LOOK_MILLIS, this::isRunning, this::lookAtLog);
        world.every(LeaderServices.PAGE_MILLIS, this::isRunning, services::page);
        world.every(LeaderServices.EXPIRY_MILLIS, this::isRunning, services::expireSessions);
        world.every(1_000, this::isRunning, this::lookAtDisk);
    }

    /** Returns an executor that keeps the order of its tasks, and is randomly slower or faster than the others. */
    private Executor thread() {
        Deque<Runnable> tasks = new ArrayDeque<>();
        return task -> {
            tasks.add(task);
            after(() -> tasks.remove().run(), world.dice.below(300_000));
        };
    }

    private void after(Runnable task, long nanos) {
        world.afterNanos(nanos, () -> {
            if (running) {
                task.run();
            }
        });
    }

    private void runInPager(Runnable task) {
        inPager = true;
        task.run();
        inPager = false;
    }

    void lookAtLog() {
        if (accepting()) {
            services.stamps().leads(leadership().term(), replica.stampNanos());
        }
        services.keepLogMoving(false, accepting(), false);
    }

    private void lookAtDisk() {
        services.lookAtSpace();
        snapshotSchedule.last(disk.latestBytes());
        snapshotWriter.look(services.shortage().isPresent());
        snapshotWriter.releaseSpace(disk.space.isNearLimit());
        fullLeader
                .successor(services.isDiskFull(), accepting() ? cluster.others(id) : List.of())
                .ifPresent(cluster::handOver);
    }

    /** Tells the services of an entry that the replica has applied. */
    void applied(int envelopes, int entryBytes) {
        snapshotSchedule.applied(entryBytes);
        snapshotWriter.look(services.shortage().isPresent());
        services.applied(envelopes);
    }

    /** Takes a request of a client, which also hears if the node crashes. */
    void request(Envelope envelope, Consumer<Outcome> client) {
        long serial = ++requests;
        unanswered.put(serial, client);
        submit(
                envelope,
                outcome -> Objects.requireNonNull(unanswered.remove(serial), "a request is answered twice")
                        .accept(outcome));
    }

    void crash() {
        running = false;
        disk.loseUnsynced();
        unanswered.values().forEach(client -> client.accept(new Outcome.Unknown("the node has crashed")));
    }

    boolean isRunning() {
        return running;
    }

    void setClockError(long millis) {
        clockErrorMillis = millis;
    }

    @Override
    public long monotonicNanos() {
        return world.nanos();
    }

    @Override
    public long timeOfDayMillis() {
        return RandomCommands.FIRST_DAY_MILLIS + world.millis() + clockErrorMillis;
    }

    @Override
    public void submit(Envelope envelope, Consumer<Outcome> answer) {
        services.submit(envelope, answer);
    }

    @Override
    public Leadership leadership() {
        return cluster.leadership();
    }

    @Override
    public boolean accepting() {
        return cluster.isLeader(this);
    }

    @Override
    public void onLeadershipChange(Runnable listener) {
        throw new UnsupportedOperationException("simulated clients ask the cluster who leads");
    }

    @Override
    public int pending() {
        return services.batcher().pending();
    }

    @Override
    public String toString() {
        HeapBudget heap = world.conditions.heap();
        return "%s: heap %d KiB (limits %d and %d), %s"
                .formatted(
                        id,
                        replica.heldBytes() >> 10,
                        heap.firstLimitBytes() >> 10,
                        heap.secondLimitBytes() >> 10,
                        disk);
    }

    private final class StoredChunks implements Chunks {
        @Override
        public void add(ChunkName name, byte[] bytes) {
            disk.add(name, bytes);
        }

        /** The pager's reads take time. A listing blocks its thread, so its reads end at once. */
        @Override
        public CompletableFuture<byte[]> read(ChunkName name) {
            return read(name, name.length());
        }

        private CompletableFuture<byte[]> read(ChunkName name, int countedBytes) {
            CompletableFuture<byte[]> result = new CompletableFuture<>();
            Runnable read = () -> disk.chunk(name)
                    .ifPresentOrElse(
                            result::complete,
                            () -> result.completeExceptionally(new IOException("there is no chunk " + name)));
            cluster.countRead(countedBytes);
            if (inPager) {
                world.reached.add("chunk loaded");
                after(read, world.dice.below(world.strikes(Conditions.Fault.SLOW_READS, 3) ? 1_500_000_000 : 500_000));
            } else {
                read.run();
            }
            return result;
        }

        @Override
        public CompletableFuture<byte[]> read(ChunkName name, int offset, int length, int crc) {
            return read(name, length).thenApply(bytes -> Arrays.copyOfRange(bytes, offset, offset + length));
        }
    }

    private final class SnapshotEvents implements SnapshotWriter.Listener {
        @Override
        public SnapshotWriter.Cut freeze() {
            return new SnapshotWriter.Cut(leadership().term(), replica.deliveredIndex(), replica.freeze());
        }

        @Override
        public boolean installing() {
            return false;
        }

        @Override
        public void written(long nanos) {
            world.reached.add("snapshot written");
        }

        @Override
        public void neededBehind(long index) {
            disk.purge(index);
        }

        @Override
        public void entryWanted() {
            if (accepting()) {
                services.addEmptyEntry();
            }
        }

        @Override
        public void postponed(String why) {
            world.reached.add("snapshot postponed");
        }

        @Override
        public void damaged(String line) {
            throw new AssertionError(line);
        }

        @Override
        public void failed(String why, Exception cause) {
            throw new AssertionError(why, cause);
        }
    }
}
