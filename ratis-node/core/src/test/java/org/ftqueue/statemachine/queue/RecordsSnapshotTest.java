package org.ftqueue.statemachine.queue;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.ftqueue.api.Item;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.Lease;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Position;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueCommand.GiveBack;
import org.ftqueue.api.QueueRef;
import org.ftqueue.internal.cluster.Level;
import org.ftqueue.internal.wire.Golden;
import org.ftqueue.internal.wire.queue.QueueOps;
import org.ftqueue.statemachine.Rig;
import org.junit.jupiter.api.Test;

/** Pins how the records of items are stored. */
class RecordsSnapshotTest {
    private static final QueueRef JOBS = QueueRef.of(1);
    private static final Instant NOW = Instant.parse("2027-01-15T08:00:00Z");
    private static final long STAMP_NANOS = 1_000_000_000;
    private static final int ERA = 0x9f3a1c2e;

    @Test
    void oneItemOfEachKindIsItsGoldenBytes() throws IOException {
        QueueStateMachine queues = atLevelThree();
        queues.entryBegins(1, ERA, NOW.toEpochMilli());
        queues.timePasses(STAMP_NANOS);
        QueueCommand take = new QueueCommand.TakeItems(new QueueCommand.Take(List.of(JOBS), 1, 30_000), "h:7");
        for (QueueCommand command : List.of(
                Rig.create("jobs"),
                push(PushOptions.NONE, "a", "b"),
                push(PushOptions.NONE.withAttribute("a", "1"), "c", "d", "e"),
                push(PushOptions.NONE.expiringAfter(60_000), "f"),
                push(PushOptions.NONE.at(NOW.plusSeconds(3_600)), "g"),
                take,
                new GiveBack(new Lease(1, 0, 1), GiveBack.How.REJECT, 0, "boom"),
                take,
                new GiveBack(new Lease(1, 1, 1), GiveBack.How.UNCOUNTED, 0, ""),
                take,
                new QueueCommand.DeleteItems(JOBS, List.of(new ItemId(1, 3, ERA))),
                new QueueCommand.Configure(
                        JOBS, Optional.empty(), Optional.of(true), OptionalLong.of(100), OptionalLong.empty()),
                new QueueCommand.Pause(JOBS))) {
            assertThat(queues.apply(Position.NONE, STAMP_NANOS, QueueOps.encode(command)))
                    .isInstanceOf(Outcome.Applied.class);
        }
        byte[] golden = Golden.bytes("queues-snapshot-level-3");
        QueueStateMachine restored = atLevelThree();
        restored.restore(new DataInputStream(new ByteArrayInputStream(golden)));

        assertThat(QueueModelTest.write(queues.freeze())).isEqualTo(golden);
        assertThat(QueueModelTest.write(restored.freeze())).isEqualTo(golden);
    }

    private static QueueStateMachine atLevelThree() {
        QueueStateMachine queues = new QueueStateMachine(Ignored.CHANGES);
        queues.setLevel(Level.THIRD);
        return queues;
    }

    private static QueueCommand push(PushOptions options, String... bodies) {
        return new QueueCommand.Push(JOBS, Stream.of(bodies).map(Item::of).toList(), options);
    }
}
