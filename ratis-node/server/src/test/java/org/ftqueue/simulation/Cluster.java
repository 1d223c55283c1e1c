package org.ftqueue.simulation;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.NodeId;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Reason;
import org.ftqueue.ordering.Backlog;
import org.ftqueue.ordering.ChunkName;
import org.ftqueue.ordering.OrderedEntry;
import org.ftqueue.ordering.ReplicatedStateMachine;
import org.ftqueue.ordering.SearchResult;
import org.ftqueue.ordering.leader.Batch;
import org.ftqueue.ordering.leader.LeaderLog;
import org.ftqueue.ordering.space.DiskSpace;
import org.ftqueue.ordering.space.MajoritySpace;
import org.ftqueue.report.Leadership;
import org.ftqueue.simulation.Conditions.Fault;
import org.ftqueue.statemachine.Replica;
import org.ftqueue.wire.LogEntryCodec;
import org.jspecify.annotations.Nullable;

/**
 * Three nodes, and a list in place of Raft. An entry is committed when the leader reaches a follower. A new leader has all committed
 * entries, and commits a random prefix of those that were in flight.
 */
final class Cluster {
    static final List<NodeId> IDS = List.of(new NodeId("n1"), new NodeId("n2"), new NodeId("n3"));

    private final World world;
    private final Referee referee;
    private final Map<NodeId, Node> nodes = new TreeMap<>();
    private final Set<NodeId> cutOff = new TreeSet<>();

    /** The entry with index 1 is the first. */
    private final List<byte[]> log = new ArrayList<>();

    private final Deque<Batch> inFlight = new ArrayDeque<>();
    private @Nullable Node leader;
    private long term;
    private long entriesWithRequests;
    private long readBytes;
    private long slowNanos;

    Cluster(World world, Referee referee) {
        this.world = world;
        this.referee = referee;
        IDS.forEach(id -> start(id, new Disk(world, () -> nodes.get(id).replica.heldBytes())));
        world.every(250, () -> true, this::tick);
    }

    private void start(NodeId id, Disk disk) {
        Node node = new Node(world, this, id, disk);
        nodes.put(id, node);
        while (disk.hasEntry(node.replica.deliveredIndex() + 1)) {
            applyNext(node, null);
        }
    }

    private void tick() {
        Node node = anyNode();
        if (leader == null) {
            elect(node);
        } else {
            discardConsumed(leader);
            replicate(leader);
        }
        if (world.strikes(Fault.LEADER_CHANGE, 10)) {
            depose();
        }
        if (world.strikes(Fault.CRASH, 8)) {
            crash(node);
        }
        if (world.strikes(Fault.POWER_CUT, 3)) {
            nodes.values().forEach(this::crash);
        }
        if (!isLeader(node) && world.strikes(Fault.CUT_OFF_FOLLOWER, 10) && cutOff.add(node.id)) {
            world.afterMillis(world.dice.below(3_000), () -> cutOff.remove(node.id));
        }
        if (world.strikes(Fault.WRONG_CLOCKS, 10)) {
            node.setClockError(world.dice.below(4_000) - 2_000L);
        }
    }

    /** A follower whose disk is full asks the leader which of its chunks are consumed. */
    private void discardConsumed(Node from) {
        for (Node follower : followersOf(from)) {
            if (follower.disk.space.level() == DiskSpace.Level.NONE) {
                follower.disk.discardAllBut(from.replica.freeze().chunks());
            }
        }
    }

    private void crash(Node node) {
        if (node.isRunning()) {
            kill(node);
            world.afterMillis(world.dice.below(1_500), () -> restart(node));
        }
    }

    /** Crashes a running node, which stays down until {@link #restart}. */
    void kill(Node node) {
        if (isLeader(node)) {
            depose();
        }
        node.crash();
    }

    /** Starts a new process on the disk of a crashed one. */
    void restart(Node crashed) {
        start(crashed.id, crashed.disk);
    }

    private void depose() {
        Node former = leader;
        if (former == null) {
            return;
        }
        leader = null;
        int surviving = world.dice.below(inFlight.size() + 1);
        while (!inFlight.isEmpty()) {
            Batch batch = inFlight.remove();
            world.reached.add(surviving > 0 ? "entry survives its leader" : "entry lost");
            if (surviving-- > 0) {
                log.add(batch.bytes());
            }
            fail(former, batch, new Outcome.Unknown("the node lost its leadership"));
        }
        former.services.batcher().sendSoon();
    }

    private static void fail(Node node, Batch batch, Outcome outcome) {
        batch.fail(outcome);
        node.services.batcher().finished(batch);
    }

    private void elect(Node candidate) {
        if (isReachable(candidate)
                && !followersOf(candidate).isEmpty()
                && candidate.replica.deliveredIndex() == referee.lastIndex()) {
            while (candidate.replica.deliveredIndex() < log.size()) {
                applyNext(candidate, null);
            }
            leader = candidate;
            term++;
            candidate.lookAtLog();
        }
    }

    void handOver(NodeId successor) {
        depose();
        elect(nodes.get(successor));
    }

    private boolean isReachable(Node node) {
        return node.isRunning() && !cutOff.contains(node.id);
    }

    private List<Node> followersOf(Node node) {
        return nodes.values().stream()
                .filter(other -> other != node && isReachable(other))
                .toList();
    }

    private MajoritySpace spaceOfFollowers(Node node) {
        return followersOf(node).stream()
                .map(follower -> follower.disk.space)
                .max(Comparator.comparingLong(DiskSpace::pushableBytes))
                .map(best -> new MajoritySpace(
                        best.pushableBytes() < 0
                                ? Optional.of("no majority of the nodes has free disk space")
                                : Optional.empty(),
                        Long.MAX_VALUE,
                        best.spareBytes(),
                        best.pushableBytes(),
                        true))
                .orElse(new MajoritySpace(Optional.empty(), Long.MAX_VALUE, Long.MAX_VALUE, Long.MAX_VALUE, true));
    }

    /** Returns the log as the services of this node see it. */
    LeaderLog logOf(Node node) {
        return new LeaderLog() {
            @Override
            public void submit(Batch batch) {
                if (!isLeader(node)) {
                    fail(node, batch, Outcome.rejected(Reason.NO_LEADER, "this node does not lead"));
                    return;
                }
                long inTerm = term;
                inFlight.add(batch);
                world.afterNanos(
                        roundTripNanos() + slowNanos + 1_000_000 + world.dice.below(2_000_000),
                        () -> commit(node, inTerm));
            }

            @Override
            public long roundTripNanos() {
                return TimeUnit.MILLISECONDS.toNanos(world.conditions.roundTripMillis());
            }

            @Override
            public long fsyncMillis() {
                return TimeUnit.NANOSECONDS.toMillis(slowNanos);
            }

            @Override
            public MajoritySpace followers() {
                return spaceOfFollowers(node);
            }

            @Override
            public CompletableFuture<SearchResult> search(ChunkName chunk) {
                return CompletableFuture.completedFuture(node.disk
                        .chunk(chunk)
                        .<SearchResult>map(SearchResult.Found::new)
                        .orElseGet(SearchResult.Absent::new));
            }
        };
    }

    private void commit(Node node, long inTerm) {
        if (!isLeader(node) || term != inTerm) {
            return;
        }
        replicate(node);
        if (followersOf(node).stream()
                .noneMatch(follower -> follower.replica.deliveredIndex() == log.size()
                        && hasSpace(follower, inFlight.getFirst().bytes()))) {
            world.afterMillis(100, () -> commit(node, inTerm));
            return;
        }
        Batch batch = inFlight.remove();
        log.add(batch.bytes());
        entriesWithRequests += batch.entry().envelopes().isEmpty() ? 0 : 1;
        applyNext(node, batch);
        replicate(node);
    }

    /** A follower accepts no entry that could fill its disk, by itself or with the chunks that it orders. */
    private static boolean hasSpace(Node follower, byte[] entry) {
        Backlog backlog = follower.replica.backlog();
        long spareBytes = follower.disk.space.freeBytes() - follower.disk.space.floorBytes() - entry.length;
        return spareBytes >= backlog.memory().movableBytes() + entry.length
                || spareBytes
                        >= LogEntryCodec.decode(entry).envelopes().stream()
                                .filter(envelope -> envelope.kind() == Envelope.Kind.BACKLOG)
                                .mapToLong(envelope -> backlog.mostSpilledBytes(envelope.command()))
                                .sum();
    }

    private void replicate(Node from) {
        for (Node follower : followersOf(from)) {
            Replica replica = follower.replica;
            if (replica.deliveredIndex() < from.disk.purgedIndex()) {
                follower.disk.install(from.disk);
                follower.disk.restore(replica);
                world.reached.add("snapshot installed");
            }
            while (replica.deliveredIndex() < log.size()
                    && hasSpace(follower, log.get((int) replica.deliveredIndex()))) {
                applyNext(follower, null);
            }
        }
    }

    /** Applies one entry; {@code batch} is null unless requests wait for it on this node. */
    private void applyNext(Node node, @Nullable Batch batch) {
        int index = (int) node.replica.deliveredIndex() + 1;
        byte[] bytes = log.get(index - 1);
        LogEntryCodec.LogEntry entry = batch == null ? LogEntryCodec.decode(bytes) : batch.entry();
        node.disk.append(index, bytes.length);
        referee.apply(
                node,
                new OrderedEntry(index, entry.stampNanos(), entry.dayMillis(), entry.envelopes(), entry.crc()),
                batch == null ? ReplicatedStateMachine.Answers.IGNORED : batch);
        if (batch != null) {
            node.services.batcher().applied(batch);
        }
        node.applied(entry.envelopes().size(), bytes.length);
    }

    /** Passes a request to the leader. The client is called exactly once, unless the product loses the request. */
    void request(Envelope envelope, Consumer<Outcome> client) {
        if (leader == null) {
            client.accept(Outcome.rejected(Reason.NO_LEADER, "there is no leader"));
        } else {
            leader.request(envelope, client);
        }
    }

    /** Adds the time of a slow fsync to each later entry. */
    void slowDownEntries(int millis) {
        slowNanos = TimeUnit.MILLISECONDS.toNanos(millis);
    }

    boolean hasEntryInFlight() {
        return !inFlight.isEmpty();
    }

    boolean isLeader(Node node) {
        return node == leader;
    }

    Leadership leadership() {
        return new Leadership(term, Optional.ofNullable(leader).map(node -> node.id));
    }

    List<NodeId> others(NodeId id) {
        return IDS.stream().filter(other -> !other.equals(id)).toList();
    }

    List<Node> nodes() {
        return List.copyOf(nodes.values());
    }

    Node node(NodeId id) {
        return nodes.get(id);
    }

    Node anyNode() {
        return nodes.get(IDS.get(world.dice.below(IDS.size())));
    }

    /** Returns the leader, or else the node that has applied most. */
    Node foremost() {
        return leader != null
                ? leader
                : Collections.max(nodes.values(), Comparator.comparingLong(node -> node.replica.deliveredIndex()));
    }

    /** Returns whether the heap or any disk is too full for pushes. */
    boolean isFull() {
        return foremost().replica.heldBytes() >= world.conditions.heap().firstLimitBytes()
                || nodes.values().stream().anyMatch(node -> node.disk.space.level() != DiskSpace.Level.ENOUGH);
    }

    /** Returns the end of a run that makes no progress. */
    World.Stop stuck(String what) {
        String uncommitted =
                inFlight.isEmpty() ? "" : "; an entry of " + inFlight.getFirst().bytes().length + " bytes is in flight";
        return new World.Stop(
                isFull() ? Check.PROGRESS_WHEN_FULL : Check.PROGRESS, what + uncommitted + "; " + nodes.values());
    }

    void countRead(int bytes) {
        readBytes += bytes;
    }

    long readBytes() {
        return readBytes;
    }

    long entriesWithRequests() {
        return entriesWithRequests;
    }
}
