package org.ftqueue.statemachine.queue;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.Item;
import org.ftqueue.api.ItemFilter;
import org.ftqueue.api.ItemPage;
import org.ftqueue.api.Label;
import org.ftqueue.api.LeasedItem;
import org.ftqueue.api.Machine;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Position;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueCommand.Query;
import org.ftqueue.api.QueueLimits;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.Reason;
import org.ftqueue.api.RequestId;
import org.ftqueue.api.SessionId;
import org.ftqueue.internal.cluster.Level;
import org.ftqueue.internal.wire.queue.ItemCodec;
import org.ftqueue.internal.wire.queue.QueueOps;
import org.ftqueue.internal.wire.queue.QueueReplies;
import org.ftqueue.internal.wire.queue.SettingTable;
import org.ftqueue.internal.wire.queue.SettingValues;
import org.ftqueue.ordering.Backlog;
import org.ftqueue.ordering.Claim;
import org.ftqueue.statemachine.Rig;
import org.ftqueue.statemachine.machine.StateMachine.Reading;
import org.ftqueue.statemachine.queue.state.QueueChanges;
import org.ftqueue.statemachine.queue.view.Traffic;

/** One queue of a machine, with a leader that spills and loads between the entries as {@code Pager} does. */
final class PagedQueue implements QueueChanges {
    static final QueueRef JOBS = QueueRef.of(1);
    static final long HOUR_MILLIS = 3_600_000;
    private static final int MOST_ROUNDS = 10_000;
    private static final long ITEM_MEMORY = 4 << 20;

    final HeapChunks chunks = new HeapChunks();
    private Level level;
    QueueStateMachine machine;
    long nowNanos;
    int wakeUps;
    long peakBytes;
    long loadedBytes;

    /** How often a request had to wait for a load. */
    int waits;

    PagedQueue() {
        this(Level.NEWEST);
    }

    PagedQueue(Level level) {
        this.level = level;
        machine = newMachine();
        apply(Rig.create("jobs"));
        apply(new QueueCommand.SetLimits(QueueLimits.OF_NEW_CLUSTER));
    }

    private QueueStateMachine newMachine() {
        QueueStateMachine fresh = new QueueStateMachine(this, Traffic.UNSEEN, chunks);
        fresh.setLevel(level);
        return fresh;
    }

    @Override
    public void itemsArrived(int queueId) {
        wakeUps++;
    }

    @Override
    public void queueDestroyed(int queueId) {}

    void set(QueueRef queue, String setting, Object value) {
        apply(SettingTable.change(queue, Optional.empty(), new SettingValues(Map.of(setting, value))));
    }

    void raiseLevel() {
        setLevel(Level.NEWEST);
    }

    void setLevel(Level other) {
        level = other;
        machine.setLevel(level);
    }

    void countAnew() {
        waits = 0;
        chunks.readBytes.set(0);
    }

    /** Does what an idle leader without memory for items would, until nothing is left to do. */
    void tidyAndSpillAll() {
        for (int round = 0; round < MOST_ROUNDS; round++) {
            List<Backlog.Load> loads =
                    machine.backlog().view().tidy(ITEM_MEMORY / 4, 4 << 10, Long.MAX_VALUE, id -> false, true);
            loads.forEach(this::load);
            int before = chunks.stored.size();
            spill(1 << 30, 0);
            if (loads.isEmpty() && chunks.stored.size() == before) {
                return;
            }
        }
        throw new AssertionError("tidying does not end");
    }

    void restart() {
        try {
            // The largest states do not fit into the heap beside a growing array of their bytes.
            Path snapshot = Files.createTempFile("ftq-paged-", ".snapshot");
            try (var out = new DataOutputStream(new BufferedOutputStream(Files.newOutputStream(snapshot)))) {
                machine.freeze().writeTo(out);
            }
            machine = newMachine();
            try (var in = new DataInputStream(
                    new BufferedInputStream(Files.newInputStream(snapshot, StandardOpenOption.DELETE_ON_CLOSE)))) {
                machine.restore(in);
            }
            machine.restoreTime(nowNanos);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Submits a command until it needs no load. */
    Outcome ask(QueueCommand command) {
        for (int round = 0; round < MOST_ROUNDS; round++) {
            machine.timePasses(nowNanos);
            Outcome outcome = machine.apply(Position.NONE, nowNanos, QueueOps.encode(command));
            page();
            if (!outcome.equals(Backlog.NOT_LOADED)) {
                return outcome;
            }
            waits++;
        }
        throw new AssertionError("no load helps " + command);
    }

    byte[] apply(QueueCommand command) {
        Outcome outcome = ask(command);
        assertThat(outcome).isInstanceOf(Outcome.Applied.class);
        return ((Outcome.Applied) outcome).reply();
    }

    /** Adds entries for as long as the machine asks for them. */
    void runUntilQuiet() {
        for (int round = 0;
                machine.nextDueNanos() <= nowNanos || machine.backlog().memory().manyWait();
                round++) {
            assertThat(round).isLessThan(MOST_ROUNDS);
            machine.timePasses(nowNanos);
            page();
        }
    }

    void page() {
        peakBytes = Math.max(peakBytes, machine.heldBytes());
        Backlog.Memory memory = machine.backlog().memory();
        if (memory.manyWait() || memory.movableBytes() > ITEM_MEMORY) {
            spill(Math.max(0, memory.movableBytes() - ITEM_MEMORY / 2), ITEM_MEMORY / 4);
        }
        for (Backlog.Want want : machine.backlog().takeWants()) {
            machine.backlog().view().load(want, ITEM_MEMORY / 8).forEach(this::load);
        }
    }

    void spill(long freedBytes, long keptBytes) {
        order(machine.backlog().view().spills(freedBytes, 8 << 20, 256 << 10, id -> keptBytes, id -> false));
    }

    void load(Backlog.Load load) {
        loadedBytes += load.bytes();
        order(load.read().get().join().commands());
    }

    void order(List<byte[]> commands) {
        commands.forEach(command ->
                assertThat(machine.applyToBacklog(Position.NONE, command)).isInstanceOf(Outcome.Applied.class));
    }

    /** Pushes the numbers from {@code first} on; without a group if its name is empty. */
    void push(String group, int first, int count) {
        apply(new QueueCommand.Push(
                JOBS,
                IntStream.range(first, first + count).mapToObj(Item::of).toList(),
                group.isEmpty() ? PushOptions.NONE : PushOptions.NONE.inGroup(Label.of(group))));
    }

    static QueueCommand taking(int count) {
        return new QueueCommand.Take(List.of(JOBS), count, HOUR_MILLIS);
    }

    List<LeasedItem> take(int count) {
        Outcome outcome = ask(taking(count));
        if (outcome instanceof Outcome.Rejected refusal) {
            assertThat(refusal.reason()).isEqualTo(Reason.QUEUE_EMPTY);
            return List.of();
        }
        return QueueReplies.decodeLeasedItems(((Outcome.Applied) outcome).reply());
    }

    ItemPage list(Optional<ItemPage.Cursor> from, int count) {
        Query query = new Query.Items(JOBS, ItemFilter.ALL, from, count, 10);
        Outcome outcome = ((Reading.Later) machine.read(Position.NONE, QueueOps.encode(query)))
                .evaluation()
                .get();
        return ItemCodec.decodePage(((Outcome.Applied) outcome).reply());
    }

    void pushLarge(String group) {
        apply(new QueueCommand.Push(
                JOBS,
                List.of(new byte[Item.MAX_BYTES]),
                group.isEmpty() ? PushOptions.NONE : PushOptions.NONE.inGroup(Label.of(group))));
    }

    /** Returns why a take gets nothing. */
    String hint() {
        return ((Outcome.Rejected) ask(taking(1))).hint();
    }

    /** Returns how many waiting consumers a node would wake. */
    long woken() {
        return machine.sizeOf(1).orElseThrow();
    }

    static int number(LeasedItem item) {
        return Item.asInt(item.item()).orElseThrow();
    }

    /** Returns what admission would charge for a command. */
    List<Claim> claims(QueueCommand command) {
        RequestId id = new RequestId(new SessionId(new Position(1, 0)), 1);
        return machine.claims(Envelope.command(Machine.QUEUE, id, 0, QueueOps.encode(command)));
    }
}
