package org.ftqueue.statemachine.queue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import org.ftqueue.api.Item;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.Label;
import org.ftqueue.api.Lease;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Position;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.Rate;
import org.ftqueue.api.Reason;
import org.ftqueue.internal.cluster.Level;
import org.ftqueue.internal.wire.Golden;
import org.ftqueue.internal.wire.queue.QueueOps;
import org.ftqueue.ordering.Backlog;
import org.ftqueue.ordering.ChunkName;
import org.ftqueue.statemachine.Rig;
import org.ftqueue.statemachine.queue.state.BacklogCommand;
import org.ftqueue.statemachine.queue.store.HeapItemStore;
import org.ftqueue.statemachine.queue.view.Traffic;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Pins chunks, the commands that make and load them, and what snapshots say of them. */
class BacklogFormatTest {

    private static final long STAMP_NANOS = 1_000_000_000;

    private final HeapChunks chunks = new HeapChunks();
    private final QueueStateMachine queues = machine();

    private QueueStateMachine machine() {
        QueueStateMachine machine = new QueueStateMachine(Ignored.CHANGES, Traffic.UNSEEN, chunks);
        machine.setLevel(Level.THIRD);
        return machine;
    }

    @BeforeEach
    void spill() {
        queues.entryBegins(0, 1, RandomCommands.FIRST_DAY_MILLIS);
        queues.timePasses(STAMP_NANOS);
        apply(Rig.create("jobs"));
        push("a", PushOptions.NONE);
        push("x".repeat(65), PushOptions.NONE.delayedBy(60_000));
        push("b", PushOptions.NONE);
        push("c", PushOptions.NONE.withAttribute("a", "1"));
        order("backlog-spill");
        order("backlog-spill-bodies");
    }

    private void push(String item, PushOptions options) {
        apply(new QueueCommand.Push(QueueRef.of(1), List.of(Item.of(item)), options));
    }

    private void apply(QueueCommand command) {
        assertThat(queues.apply(Position.NONE, STAMP_NANOS, QueueOps.encode(command)))
                .isInstanceOf(Outcome.Applied.class);
    }

    private void order(String golden) {
        assertThat(queues.applyToBacklog(Position.NONE, Golden.bytes(golden))).isInstanceOf(Outcome.Applied.class);
    }

    @Test
    void chunksAndSnapshotAreTheirGoldenBytes() throws IOException {
        order("backlog-load");
        order("backlog-stall");
        byte[] golden = Golden.bytes("queues-snapshot-chunks");
        QueueStateMachine restored = machine();
        restored.restore(new DataInputStream(new ByteArrayInputStream(golden)));

        assertThat(restored.freeze().chunks().names().stream().map(chunks.stored::get))
                .containsExactly(Golden.bytes("chunk-of-items"), Item.of("x".repeat(65)));
        assertThat(QueueModelTest.write(queues.freeze())).isEqualTo(golden);
        assertThat(QueueModelTest.write(restored.freeze())).isEqualTo(golden);

        order("backlog-load-bodies");
        assertThat(queues.freeze().chunks().names()).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "spill",
                "spill-bodies",
                "load",
                "load-bodies",
                "stall",
                "spill-group",
                "relist",
                "limit-search",
                "evict"
            })
    void aCommandIsWrittenAsItIsReadAndChangesNothingIfItIsCut(String name) throws IOException {
        byte[] command = Golden.bytes("backlog-" + name);
        HeapItemStore store = new HeapItemStore();
        assertThat(BacklogCommand.decode(command, store).encode(store)).isEqualTo(command);

        for (int length = 0; length < command.length; length++) {
            assertMalformed(Arrays.copyOf(command, length));
        }
    }

    @Test
    void groupsAndPaceAreTheirGoldenBytes() throws IOException {
        QueueStateMachine grouped = machine();
        grouped.entryBegins(0, 1, RandomCommands.FIRST_DAY_MILLIS);
        grouped.timePasses(STAMP_NANOS);
        QueueRef jobs = QueueRef.of(1);
        PushOptions inGroup = PushOptions.NONE.inGroup(Label.of("g"));
        for (QueueCommand command : List.of(
                Rig.create("jobs"),
                QueueCommand.Configure.pace(jobs, Rate.perSecond(1), 5),
                new QueueCommand.Push(jobs, List.of(Item.of("a"), Item.of("b"), Item.of("c"), Item.of("d")), inGroup),
                new QueueCommand.Take(List.of(jobs), 1, 30_000),
                new QueueCommand.DeleteItems(jobs, List.of(new ItemId(1, 2, 0))))) {
            assertThat(grouped.apply(Position.NONE, STAMP_NANOS, QueueOps.encode(command)))
                    .isInstanceOf(Outcome.Applied.class);
        }
        assertThat(grouped.applyToBacklog(Position.NONE, Golden.bytes("backlog-spill-group")))
                .isInstanceOf(Outcome.Applied.class);
        byte[] golden = Golden.bytes("queues-snapshot-groups");
        QueueStateMachine restored = machine();
        restored.restore(new DataInputStream(new ByteArrayInputStream(golden)));

        assertThat(QueueModelTest.write(grouped.freeze()))
                .asHexString()
                .isEqualTo(HexFormat.of().withUpperCase().formatHex(golden));
        assertThat(QueueModelTest.write(restored.freeze())).isEqualTo(golden);
    }

    /** The delayed item went to disk at level 3, and so has no note. */
    @Test
    void theIndexOfLevelFourIsItsGoldenBytes() throws IOException {
        assertMalformed(Golden.bytes("backlog-limit-search"));
        queues.setLevel(Level.FOURTH);
        QueueCommand delete = new QueueCommand.DeleteItems(QueueRef.of(1), List.of(new ItemId(1, 2, 0)));
        assertThat(queues.apply(Position.NONE, STAMP_NANOS, QueueOps.encode(delete)))
                .isEqualTo(Backlog.NOT_LOADED);
        queues.backlog()
                .view()
                .load(queues.backlog().takeWants().get(0), 0)
                .get(0)
                .read()
                .get()
                .join()
                .commands()
                .forEach(load -> queues.applyToBacklog(Position.NONE, load));
        apply(delete);
        order("backlog-limit-search");
        apply(Rig.create("b"));
        apply(new QueueCommand.Push(
                QueueRef.of(2), List.of(Item.of("d"), Item.of("e")), PushOptions.NONE.expiringAfter(1)));
        apply(new QueueCommand.TakeItems(new QueueCommand.Take(List.of(QueueRef.of(2)), 2, 1_000), "w"));
        apply(new QueueCommand.GiveBack(new Lease(2, 0, 1), QueueCommand.GiveBack.How.RELEASE, 1_000, "why"));
        queues.applyToBacklog(
                Position.NONE, new BacklogCommand.SpillBodies(2, List.of(0L, 1L)).encode(new HeapItemStore()));

        byte[] golden = Golden.bytes("queues-snapshot-index");
        QueueStateMachine restored = machine();
        restored.setLevel(Level.FOURTH);
        restored.restore(new DataInputStream(new ByteArrayInputStream(golden)));

        assertThat(QueueModelTest.write(queues.freeze())).isEqualTo(golden);
        assertThat(QueueModelTest.write(restored.freeze())).isEqualTo(golden);
        assertThat(chunks.stored.get(restored.freeze().chunks().names().get(2)))
                .isEqualTo(Golden.bytes("chunk-of-failed-items"));
    }

    @Test
    void aDamagedIndexIsReadOrRefused() {
        byte[] golden = Golden.bytes("queues-snapshot-index");
        int lastIndexBytes = 179;
        for (int bit = 0; bit < 8 * lastIndexBytes; bit++) {
            byte[] damaged = golden.clone();
            damaged[golden.length - 1 - bit / 8] ^= (byte) (1 << (bit % 8));
            QueueStateMachine restored = machine();
            restored.setLevel(Level.FOURTH);
            Throwable refusal =
                    catchThrowable(() -> restored.restore(new DataInputStream(new ByteArrayInputStream(damaged))));
            assertThat(refusal == null || refusal instanceof IOException)
                    .as("bit %d: %s", bit, refusal)
                    .isTrue();
        }
    }

    @Test
    void aLoadThatWouldLoseItemsIsRefused() throws IOException {
        HeapItemStore store = new HeapItemStore();
        BacklogCommand.Load load = (BacklogCommand.Load) BacklogCommand.decode(Golden.bytes("backlog-load"), store);

        assertMalformed(
                new BacklogCommand.Load(1, load.chunk(), load.first(), load.last(), load.pack(), List.of(), List.of())
                        .encode(store));
    }

    @Test
    void theBytesOfACommandBoundTheChunksThatItWrites() {
        assertThat(mostSpilledBytes(new BacklogCommand.Spill(1, 2, 3, 4_000, 500)))
                .isEqualTo(4_000 + ChunkName.MAX_BYTES);
        assertThat(mostSpilledBytes(new BacklogCommand.SpillBodies(1, List.of(2L))))
                .isEqualTo(ChunkName.MAX_BYTES);
        assertThat(mostSpilledBytes(new BacklogCommand.SpillGroup(1, Label.of("g"), 2, 3, 500)))
                .isEqualTo(Backlog.UNBOUNDED_BYTES);
        assertThat(mostSpilledBytes(new BacklogCommand.LoadBodies(1, List.of(), List.of())))
                .isZero();
    }

    private static long mostSpilledBytes(BacklogCommand command) {
        return BacklogCommand.mostSpilledBytes(command.encode(new HeapItemStore()));
    }

    @Test
    void nothingIsSpilledBelowLevelThree() {
        queues.setLevel(Level.SECOND);

        assertThat(queues.applyToBacklog(Position.NONE, Golden.bytes("backlog-spill")))
                .isInstanceOf(Outcome.Rejected.class);
    }

    private void assertMalformed(byte[] command) throws IOException {
        byte[] before = QueueModelTest.write(queues.freeze());
        assertThat(((Outcome.Rejected) queues.applyToBacklog(Position.NONE, command)).reason())
                .isEqualTo(Reason.MALFORMED);
        assertThat(QueueModelTest.write(queues.freeze())).isEqualTo(before);
    }
}
