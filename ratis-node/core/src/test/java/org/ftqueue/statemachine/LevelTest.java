package org.ftqueue.statemachine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.ftqueue.statemachine.Rig.create;

import java.nio.ByteBuffer;
import java.util.List;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.Item;
import org.ftqueue.api.Label;
import org.ftqueue.api.Machine;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.Reason;
import org.ftqueue.api.RequestId;
import org.ftqueue.api.SessionId;
import org.ftqueue.internal.LibraryVersions;
import org.ftqueue.internal.cluster.Level;
import org.ftqueue.internal.wire.LevelCodec;
import org.ftqueue.internal.wire.queue.QueueReplies;
import org.ftqueue.ordering.NewerVersionException;
import org.junit.jupiter.api.Test;

/** A replica knows what its cluster can do, and stops where it would have to guess. */
class LevelTest {
    private static final QueueRef FAILED = QueueRef.of(Label.of("failed"));
    private static final QueueRef JOBS = QueueRef.of(Label.of("jobs"));
    private static final byte[] OF_TOMORROW = {126, 1, 2, 3};

    private final Rig rig = new Rig();

    private SessionId begin() {
        rig.one(Rig.founding());
        SessionId session = rig.open();
        rig.command(session, 1, 0, create("failed"));
        rig.command(session, 2, 0, create("jobs"));
        rig.command(session, 3, 0, new QueueCommand.Push(FAILED, List.of(Item.of("a"), Item.of("b"), Item.of("c"))));
        return session;
    }

    private void raise(Level level) {
        assertThat(rig.one(Envelope.raiseLevel(LevelCodec.encode(level)))).isInstanceOf(Outcome.Applied.class);
    }

    private int format() {
        return ByteBuffer.wrap(rig.snapshot()).getInt(4);
    }

    /** A leader of the first release orders it, and its replicas say this; one that moved the items would differ from them. */
    @Test
    void atTheFirstLevelAMoveIsAsUnknownAsToTheFirstRelease() {
        SessionId session = begin();
        Outcome outcome = rig.command(session, 4, 0, new QueueCommand.Move(FAILED, JOBS, 2));
        assertThat(outcome).isInstanceOfSatisfying(Outcome.Rejected.class, refusal -> {
            assertThat(refusal.reason()).isEqualTo(Reason.MALFORMED);
            assertThat(refusal.hint()).isEqualTo("opcode 7 is no queue command");
            assertThat(refusal.position()).isPresent();
        });
        assertThat(rig.command(session, 4, 0, new QueueCommand.Move(FAILED, JOBS, 2)))
                .isEqualTo(outcome);
        assertThat(format()).isEqualTo(2);
    }

    @Test
    void fromTheSecondLevelOnItMoves() throws Exception {
        SessionId session = begin();
        raise(Level.NEWEST);
        Outcome.Applied moved = (Outcome.Applied) rig.command(session, 4, 0, new QueueCommand.Move(FAILED, JOBS, 2));
        assertThat(QueueReplies.decodeNumber(moved.reply())).isEqualTo(2);
        Outcome.Applied items = (Outcome.Applied) rig.command(session, 5, 0, new QueueCommand.Pop(JOBS, 9, false));
        assertThat(QueueReplies.decodeItems(items.reply())).containsExactly(Item.of("a"), Item.of("b"));

        assertThat(format()).isEqualTo(4);
        Rig restored = Rig.restored(rig.snapshot());
        assertThat(restored.host.level()).isEqualTo(Level.NEWEST);
        assertThat(restored.snapshot()).isEqualTo(rig.snapshot());
    }

    @Test
    void theLevelNeverFalls() {
        begin();
        raise(Level.NEWEST);
        raise(Level.FIRST);
        assertThat(rig.host.level()).isEqualTo(Level.NEWEST);
    }

    @Test
    void anUnknownCommandStopsTheReplica() {
        SessionId session = begin();
        Envelope strange = Envelope.command(Machine.QUEUE, new RequestId(session, 4), 0, OF_TOMORROW);
        // At the first level it is what somebody sent by mistake, or a later client to an early leader.
        assertThat(rig.one(strange)).isInstanceOf(Outcome.Rejected.class);
        raise(Level.NEWEST);
        Envelope next = Envelope.command(Machine.QUEUE, new RequestId(session, 5), 0, OF_TOMORROW);
        assertThatThrownBy(() -> rig.one(next))
                .isInstanceOf(NewerVersionException.class)
                .hasMessageContaining(
                        "not known at level " + Level.NEWEST.number() + ": opcode 126 is no queue command");
        assertThatThrownBy(() -> rig.one(Envelope.read(Machine.CHAT, OF_TOMORROW)))
                .isInstanceOf(NewerVersionException.class);
    }

    @Test
    void aLevelOfALaterVersionStopsTheReplica() {
        begin();
        Level later = new Level(Level.NEWEST.number() + 1, "9.1.0");
        assertThatThrownBy(() -> rig.one(Envelope.raiseLevel(LevelCodec.encode(later))))
                .isInstanceOf(NewerVersionException.class)
                .hasMessage("the cluster is at level " + later.number() + " and needs FTQueue 9.1.0 or newer; this is"
                        + " FTQueue " + LibraryVersions.ofClient().orElseThrow());
    }

    @Test
    void aSnapshotOfALaterVersionNamesIt() {
        begin();
        raise(Level.NEWEST);
        byte[] snapshot = rig.snapshot();
        // Behind magic, format and length: the level, and the name of its version.
        byte[] laterLevel = snapshot.clone();
        laterLevel[13]++;
        assertThatThrownBy(() -> Rig.restored(laterLevel))
                .isInstanceOf(NewerVersionException.class)
                .hasMessageStartingWith("the snapshot is at level " + (Level.NEWEST.number() + 1));
        byte[] laterFormat = snapshot.clone();
        laterFormat[7]++;
        assertThatThrownBy(() -> Rig.restored(laterFormat))
                .isInstanceOf(NewerVersionException.class)
                .hasMessageContaining("needs FTQueue " + Level.NEWEST.since() + " or newer");
    }
}
