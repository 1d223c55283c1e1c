package org.ftqueue.simulation;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Reason;
import org.ftqueue.api.SessionId;
import org.ftqueue.internal.wire.queue.QueueOps;
import org.ftqueue.ordering.Backlog;
import org.ftqueue.ordering.ChunkName;
import org.ftqueue.ordering.OrderedEntry;
import org.ftqueue.ordering.ReplicatedStateMachine;
import org.ftqueue.ordering.space.DiskSpace;
import org.ftqueue.ordering.space.HeapBudget;
import org.ftqueue.schedule.Step;
import org.ftqueue.statemachine.queue.FollowingModel;
import org.jspecify.annotations.Nullable;

/** Watches each entry being applied. It compares the first replica with the model, and all others and all replays with the first. */
final class Referee {
    private static final int ENTRIES_BETWEEN_DIGESTS = 256;

    /** Is reached when any node has used so much of its heap limit or of its disk. */
    static final String QUARTER_USED = "quarter of the space used";

    final FollowingModel model;
    private final World world;

    /** For each entry, a hash of its bytes and its answers. */
    private final List<Long> hashes = new ArrayList<>();

    private final Map<Long, byte[]> digests = new TreeMap<>();
    private final Map<SessionId, Executed> lastOfSession = new TreeMap<>();

    /** The state of the newest digest. It stays frozen while entries are applied, as for a slow snapshot. */
    private ReplicatedStateMachine.@Nullable Frozen kept;

    private boolean modelled = true;
    private boolean judging = true;

    private record Executed(long number, Outcome outcome) {}

    Referee(World world) {
        this.world = world;
        this.model = new FollowingModel(world.conditions.groupReferenceKibibytes() < 1_024, world.reached);
    }

    /** Has the node apply an entry, and checks its answers and its size. */
    void apply(Node node, OrderedEntry entry, ReplicatedStateMachine.Answers waiting) {
        boolean first = entry.index() > lastIndex();
        if (first) {
            model.follow(node.replica.backlog());
        }
        Watched answers = new Watched(entry, first, waiting);
        node.replica.deliver(entry, answers);
        if (first) {
            hashes.add(answers.hash);
        } else if (hashes.get((int) entry.index() - 1) != answers.hash) {
            throw new World.Stop(Check.REPLICAS, node.id + " gives other answers to entry " + entry.index());
        }
        if (entry.index() % ENTRIES_BETWEEN_DIGESTS == 0) {
            compareDigest(node);
        }
        checkBounds(node);
    }

    /** Compares the node's state with that of any node that was compared at the same entry. */
    void compareDigest(Node node) {
        long index = node.replica.deliveredIndex();
        ReplicatedStateMachine.Frozen frozen = node.replica.freeze();
        if (!digests.containsKey(index)) {
            checkKept();
            kept = frozen;
        }
        checkOwners(node);
        byte[] digest = frozen.contentDigest();
        if (!Arrays.equals(digest, digests.computeIfAbsent(index, absent -> digest))) {
            throw new World.Stop(Check.REPLICAS, node.id + " has another state after entry " + index);
        }
    }

    private void checkOwners(Node node) {
        long owned = node.replica
                .owners()
                .get()
                .mapToLong(owner -> owner.bytes(true))
                .sum();
        if (owned != node.replica.heldBytes()) {
            world.violated(Check.OWNERS, "the owners have " + owned + " of " + node.replica.heldBytes() + " bytes");
        }
    }

    private void checkKept() {
        if (kept != null && !Arrays.equals(kept.contentDigest(), digests.get(kept.index()))) {
            throw new World.Stop(Check.REPLICAS, "the state that was frozen at entry " + kept.index() + " has changed");
        }
    }

    private void checkBounds(Node node) {
        HeapBudget heap = world.conditions.heap();
        long heldBytes = node.replica.heldBytes();
        if (heldBytes >= heap.firstLimitBytes()) {
            world.reached.add(heldBytes >= heap.secondLimitBytes() ? "second heap limit" : "first heap limit");
        }
        if (node.disk.space.level() != DiskSpace.Level.ENOUGH) {
            world.reached.add("disk limit");
        }
        if (4 * heldBytes >= heap.firstLimitBytes() || 4 * node.disk.usedBytes() >= world.conditions.diskBytes()) {
            world.reached.add(QUARTER_USED);
        }
        if (heldBytes > heap.maxHeapBytes() || node.disk.space.freeBytes() < 0) {
            throw new World.Stop(Check.BOUNDS, "heap or disk overflow on " + node);
        }
    }

    private void judge(Envelope request, Outcome outcome) {
        if (!judging) {
            return;
        }
        if (outcome.equals(Backlog.NOT_LOADED)) {
            world.reached.add("request waits for a load");
        } else if (request.kind() == Envelope.Kind.SCHEDULE) {
            model.scheduled(Step.decode(request.command()));
        } else if (request.kind() == Envelope.Kind.BACKLOG) {
            model.backlogChanged(request.command());
        } else if (request.kind() == Envelope.Kind.READ && modelled) {
            model.read(QueueOps.decodeQuery(request.command()), outcome);
        } else if (request.kind() == Envelope.Kind.COMMAND
                && !request.isAcknowledgement()
                && !Client.isRejected(outcome, Reason.SESSION_EXPIRED)) {
            if (wasExecuted(request)) {
                world.reached.add("retry answered from its session");
                checkAnswer(request, outcome);
            } else {
                if (modelled) {
                    model.apply(QueueOps.decodeCommand(request.command()), outcome);
                }
                lastOfSession.put(request.session(), new Executed(request.number(), outcome));
            }
        }
    }

    /** Leaves the model out, for a run with commands that it does not know. Such a run has no reads and runs no schedule. */
    void dropModel() {
        modelled = false;
    }

    /** Checks only replicas and bounds, for a {@link Script}, which may break the rules of sessions. No {@link Client} works then. */
    void leaveAnswersToTheTest() {
        judging = false;
    }

    boolean wasExecuted(Envelope command) {
        Executed last = lastOfSession.get(command.session());
        return last != null && last.number() >= command.number();
    }

    /** Requires that this is the answer of the command's only execution. */
    void checkAnswer(Envelope command, Outcome outcome) {
        if (!wasExecuted(command) || hash(lastOfSession.get(command.session()).outcome()) != hash(outcome)) {
            throw new World.Stop(
                    Check.ANSWERS, command + " gets an answer that is not that of its execution: " + outcome);
        }
    }

    private static long hash(Outcome outcome) {
        if (outcome instanceof Outcome.Applied applied) {
            return 31L * applied.position().hashCode() + ChunkName.crcOf(applied.reply(), 0, applied.reply().length);
        }
        return outcome.toString().hashCode();
    }

    /** Returns the index of the last entry that any node has applied. */
    long lastIndex() {
        return hashes.size();
    }

    /** Returns a hash of all entries and answers. */
    int fingerprint() {
        return hashes.hashCode();
    }

    private final class Watched implements ReplicatedStateMachine.Answers {
        private final OrderedEntry entry;
        private final boolean first;
        private final ReplicatedStateMachine.Answers waiting;
        private long hash;

        Watched(OrderedEntry entry, boolean first, ReplicatedStateMachine.Answers waiting) {
            this.entry = entry;
            this.first = first;
            this.waiting = waiting;
            this.hash = entry.crc();
        }

        @Override
        public void begin() {
            if (first) {
                model.entryBegins(entry.stampNanos(), entry.dayMillis());
            }
            waiting.begin();
        }

        @Override
        public void now(int ordinal, Outcome outcome) {
            hash = 31 * hash + hash(outcome);
            if (first) {
                judge(entry.envelopes().get(ordinal), outcome);
            }
            waiting.now(ordinal, outcome);
        }

        /** Evaluates at once, since the model cannot be frozen. */
        @Override
        public void later(int ordinal, Supplier<Outcome> evaluation) {
            if (first) {
                Outcome outcome = evaluation.get();
                judge(entry.envelopes().get(ordinal), outcome);
                ReplicatedStateMachine.Scan scan = () -> outcome;
                waiting.later(ordinal, evaluation instanceof ReplicatedStateMachine.Scan ? scan : () -> outcome);
            }
        }
    }
}
