package org.ftqueue.edge;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.Item;
import org.ftqueue.api.Label;
import org.ftqueue.api.Machine;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Position;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.Reason;
import org.ftqueue.api.RequestId;
import org.ftqueue.api.SessionId;
import org.ftqueue.internal.cluster.Level;
import org.ftqueue.internal.wire.queue.QueueOps;
import org.junit.jupiter.api.Test;

/** Who leads orders nothing that some node of the cluster may not know. */
class LevelCheckTest {
    private static final byte[] MOVE =
            QueueOps.encode(new QueueCommand.Move(QueueRef.of(Label.of("a")), QueueRef.of(Label.of("b")), 1));
    private static final byte[] POP = QueueOps.encode(new QueueCommand.Pop(QueueRef.of(1), 1, false));
    private static final byte[] OF_TOMORROW = {126};

    private static Outcome.Rejected refusal(byte[] command, Level level) {
        RequestId id = new RequestId(new SessionId(new Position(1, 0)), 1);
        return (Outcome.Rejected) new LevelCheck(() -> Optional.ofNullable(level))
                .refusal(Envelope.command(Machine.QUEUE, id, 0, command));
    }

    @Test
    void whatIsAboveTheLevelHasToWaitForIt() {
        Outcome.Rejected refusal = refusal(MOVE, Level.FIRST);
        assertThat(refusal.reason()).isEqualTo(Reason.NOT_YET);
        assertThat(refusal.position()).isEmpty();
        assertThat(refusal.hint())
                .isEqualTo("'move' begins at level 2, and this cluster is at level 1; once all its"
                        + " nodes run FTQueue 0.11.0 or newer, 'ftq cluster upgrade' raises it");
        assertThat(refusal(MOVE, Level.NEWEST)).isNull();
        assertThat(refusal(POP, Level.FIRST)).isNull();
    }

    @Test
    void aPushIsToldFromOneWithADelay() {
        List<byte[]> items = List.of(Item.of(1));
        QueueCommand later = new QueueCommand.Push(QueueRef.of(1), items, PushOptions.NONE.delayedBy(1));
        assertThat(refusal(QueueOps.encode(new QueueCommand.Push(QueueRef.of(1), items)), Level.FIRST))
                .isNull();
        assertThat(refusal(QueueOps.encode(later), Level.FIRST).hint())
                .startsWith("'push' with a delay or a key begins at level 2, ");
    }

    /** A replica of the first release cannot read the entry, and stops. */
    @Test
    void nothingForAccessControlIsOrderedAtTheFirstLevelWhateverItIs() {
        SessionId session = new SessionId(new Position(1, 0));
        for (Envelope.Kind kind : Envelope.Kind.values()) {
            for (byte[] command : List.of(new byte[0], new byte[] {1}, OF_TOMORROW)) {
                long number = kind == Envelope.Kind.COMMAND ? 1 : 0;
                Envelope strange = new Envelope(kind, Machine.ACCESS, session, number, 0, 0, command);
                assertThat(new LevelCheck(() -> Optional.of(Level.FIRST)).refusal(strange))
                        .isInstanceOfSatisfying(
                                Outcome.Rejected.class,
                                refusal -> assertThat(refusal.hint()).startsWith("access control begins at level 2, "));
            }
        }
    }

    /** It would take a moment only, and the client must not hear that its cluster is too old. */
    @Test
    void whileTheClusterBeginsItIsAskedAgain() {
        assertThat(refusal(MOVE, null).reason()).isEqualTo(Reason.NO_LEADER);
        assertThat(refusal(POP, null).reason()).isEqualTo(Reason.NO_LEADER);
    }

    /** At the first level replicas answer to it, as those of the first release do, which may lead as well. */
    @Test
    void whatNobodyKnowsStaysOutOfTheOrderFromTheSecondLevelOn() {
        assertThat(refusal(OF_TOMORROW, Level.FIRST)).isNull();
        assertThat(refusal(OF_TOMORROW, Level.NEWEST).reason()).isEqualTo(Reason.MALFORMED);
        assertThat(refusal(new byte[0], Level.NEWEST).reason()).isEqualTo(Reason.MALFORMED);
    }
}
