package org.ftqueue.statemachine;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.Identity;
import org.ftqueue.api.Machine;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Position;
import org.ftqueue.api.RequestId;
import org.ftqueue.api.SessionId;
import org.ftqueue.internal.cluster.Level;
import org.ftqueue.internal.wire.level.CommandLevels;
import org.ftqueue.ordering.Backlog;
import org.ftqueue.ordering.OrderedEntry;
import org.ftqueue.ordering.ReplicatedStateMachine;
import org.ftqueue.schedule.Planner;
import org.ftqueue.statemachine.ReplicaFuzzing.Action;
import org.ftqueue.statemachine.queue.HeapChunks;
import org.ftqueue.statemachine.queue.RandomCommands;

/**
 * Two replicas that get the same commands. Only the first answers reads and the questions of a leader, and only the second restarts from
 * snapshots. So their answers and contents are equal only if reads change nothing, and snapshots lose nothing.
 */
final class FuzzedReplicas {
    private static final int ALL_BYTES = 1 << 20;
    private static final List<Identity> CALLERS =
            List.of(Identity.node("n1"), Identity.client(RandomAccessCommands.CLIENTS.get(0)));

    private final HeapChunks chunks = new HeapChunks();
    private final Replica first = replica();
    private final Planner planner = new Planner(line -> {});
    private final Map<Identity, RequestId> lastRequests = new HashMap<>();
    private Replica second = replica();
    private ReplicatedStateMachine.Frozen frozen = first.freeze();
    private byte[] frozenBytes = Rig.write(frozen);
    private long stampNanos;

    FuzzedReplicas() {
        order(Rig.founding(), Rig.raiseLevel());
    }

    private Replica replica() {
        return new Replica(Runnable::run, () -> stampNanos, chunks);
    }

    /** Runs a step, whose argument is from 0 to 255. Returns the outcome if the step has ordered a command. */
    Optional<Outcome> run(Action action, int argument, byte[] bytes) throws IOException {
        Machine machine = Machine.values()[argument % 16 % Machine.values().length];
        Identity caller = CALLERS.get(argument / 128);
        switch (action) {
            case COMMAND -> {
                return command(machine, caller, bytes);
            }
            case READ -> read(Envelope.read(machine, bytes).by(Optional.of(caller)));
            case TIME -> pass(1L << (argument % 54));
            case SPILL ->
                first.backlog()
                        .view()
                        .spills(ALL_BYTES, ALL_BYTES, 1 + 4 * argument, id -> 0, id -> false)
                        .forEach(this::page);
            case LOAD ->
                first.backlog()
                        .takeWants()
                        .forEach(want ->
                                first.backlog().view().load(want, argument).forEach(this::load));
            case TIDY ->
                first.backlog()
                        .view()
                        .tidy(ALL_BYTES, 4 + 4 * argument, 0, id -> false, true)
                        .forEach(this::load);
            case SNAPSHOT -> restart();
        }
        return Optional.empty();
    }

    private Optional<Outcome> command(Machine machine, Identity caller, byte[] bytes) {
        RequestId last = lastRequests.get(caller);
        RequestId id = last == null ? new RequestId(open(caller), 1) : new RequestId(last.session(), last.number() + 1);
        Envelope request = Envelope.command(machine, id, id.number() - 1, bytes).by(Optional.of(caller));
        if (!isOrdered(request)) {
            return Optional.empty();
        }
        first.claims(request);
        first.skippedBy(request);
        first.isRetryByToken(request);
        Outcome outcome = order(request).get(0);
        if (first.wasExecuted(request)) {
            lastRequests.put(caller, id);
        } else {
            lastRequests.remove(caller);
        }
        return Optional.of(outcome);
    }

    private SessionId open(Identity caller) {
        order(Envelope.open().by(Optional.of(caller)));
        return new SessionId(new Position(first.deliveredIndex(), 0));
    }

    /** A leader orders only opcodes that it knows. */
    private static boolean isOrdered(Envelope request) {
        return CommandLevels.of(request) <= Level.NEWEST.number();
    }

    private void read(Envelope request) {
        if (isOrdered(request)) {
            Rig.deliver(second, entry());
            Rig.deliver(first, entry(request));
            first.staleRead(
                    request.machine(), request.command(), request.caller().orElseThrow());
        }
    }

    private void pass(long nanos) {
        stampNanos += nanos;
        order();
        planner.steps(first.schedules(), first.dayMillis()).forEach(step -> order(Envelope.schedule(step.encode())));
    }

    private void load(Backlog.Load load) {
        load.read().get().join().commands().forEach(this::page);
    }

    private void page(byte[] command) {
        assertThat(order(Envelope.backlog(command)).get(0)).isInstanceOf(Outcome.Applied.class);
    }

    private List<Outcome> order(Envelope... requests) {
        OrderedEntry entry = entry(requests);
        List<Outcome> outcomes = Rig.deliver(first, entry);
        assertThat(Rig.comparable(Rig.deliver(second, entry))).isEqualTo(Rig.comparable(outcomes));
        return outcomes;
    }

    /** The checksum is constant, because ids depend on it, and a changed step should leave the ids in later steps valid. */
    private OrderedEntry entry(Envelope... requests) {
        long dayMillis = first.takesTimeOfDay() ? RandomCommands.FIRST_DAY_MILLIS + stampNanos / 1_000_000 : 0;
        return new OrderedEntry(first.deliveredIndex() + 1, stampNanos, dayMillis, List.of(requests), 1);
    }

    /** Starts the second replica from its snapshot, checks the invariants, and returns the snapshot. */
    byte[] restart() throws IOException {
        byte[] snapshot = Rig.write(second.freeze());
        second = replica();
        second.restore(new ByteArrayInputStream(snapshot));
        assertThat(Rig.write(frozen)).as("a frozen state never changes").isEqualTo(frozenBytes);
        frozen = first.freeze();
        frozenBytes = Rig.write(frozen);
        assertThat(second.freeze().contentDigest()).as("content").isEqualTo(frozen.contentDigest());
        assertThat(second.figures()).isEqualTo(first.figures());
        assertThat(chunks.stored.keySet().containsAll(frozen.chunks().names()))
                .as("all chunks exist")
                .isTrue();
        assertThat(first.owners().get().mapToLong(owner -> owner.bytes(true)).sum())
                .as("every byte has an owner")
                .isEqualTo(first.heldBytes());
        first.queueOverview(4);
        first.markTraffic();
        return snapshot;
    }
}
