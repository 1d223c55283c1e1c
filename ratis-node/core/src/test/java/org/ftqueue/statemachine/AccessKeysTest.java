package org.ftqueue.statemachine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.ftqueue.statemachine.Rig.create;
import static org.ftqueue.statemachine.SessionRulesTest.assertApplied;
import static org.ftqueue.statemachine.SessionRulesTest.assertRejected;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.ftqueue.api.AccessCommand;
import org.ftqueue.api.AccessGrant;
import org.ftqueue.api.ChatCommand;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.Identity;
import org.ftqueue.api.Item;
import org.ftqueue.api.KeyInfo;
import org.ftqueue.api.Label;
import org.ftqueue.api.Machine;
import org.ftqueue.api.NamePattern;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.Reason;
import org.ftqueue.api.Rights;
import org.ftqueue.api.SessionId;
import org.ftqueue.internal.wire.AccessCodec;
import org.ftqueue.internal.wire.ChatCodec;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What an access key is good for, and until when. */
class AccessKeysTest {
    private static final Identity N1 = Identity.node("n1");
    private static final Identity ANN = Identity.withKey("ann", id(1));
    private static final String HASH = "ab".repeat(32);
    private static final QueueCommand PUSH =
            new QueueCommand.Push(QueueRef.of(Label.of("jobs")), List.of(Item.of("a")));
    private static final Duration DAY = Duration.ofDays(1);

    private Rig rig = new Rig();
    private SessionId nodes;
    private long number;

    private static String id(int number) {
        return String.format("%08x", number);
    }

    @BeforeEach
    void aClusterWithAQueue() {
        rig.one(Rig.founding());
        rig.one(Rig.raiseLevel());
        rig.command(rig.open(), 1, 0, create("jobs"));
        nodes = rig.open(N1);
    }

    private Outcome change(AccessCommand command) {
        return rig.by(N1, Rig.request(nodes, ++number, number - 1, command));
    }

    private Outcome addKey(int id, Duration lifetime) {
        return change(new AccessCommand.AddKey(id(id), "ann", HASH, 5, lifetime.toMillis()));
    }

    private void enable() {
        assertApplied(change(new AccessCommand.Grant(new AccessGrant("ann", Rights.parse("push,admin"), "*"))));
        assertApplied(change(new AccessCommand.Enable()));
    }

    @Test
    void itsHolderIsKnownByTheName() {
        assertApplied(addKey(1, Duration.ZERO));
        assertThat(rig.host.access().holder(0, id(1), HASH)).isEqualTo(ANN);
        assertThatThrownBy(() -> rig.host.access().holder(0, id(1), "cd".repeat(32)))
                .hasMessage("access key 00000001 has another secret");
        assertThatThrownBy(() -> rig.host.access().holder(0, id(2), HASH))
                .hasMessageStartingWith("there is no access key 00000002 here");
    }

    /** From the same session, as if there were one way to prove a name. */
    @Test
    void aKeyAndACertificateAreTheSameClient() {
        addKey(1, Duration.ZERO);
        addKey(2, Duration.ZERO);
        enable();
        SessionId session = rig.open(ANN);
        assertApplied(rig.by(Identity.client("ann"), Rig.request(session, 1, 0, PUSH)));
        assertApplied(rig.by(Identity.withKey("ann", id(2)), Rig.request(session, 2, 0, PUSH)));
        assertRejected(Reason.SESSION_EXPIRED, rig.by(Identity.client("ben"), Rig.request(session, 3, 0, PUSH)));
    }

    /** Whether or not access control is on, and for chat. */
    @Test
    void aRevokedKeyIsGoodForNothingFromItsPlaceInTheOrderOn() {
        for (boolean enabled : new boolean[] {false, true}) {
            addKey(1, Duration.ZERO);
            if (enabled) {
                enable();
            }
            SessionId session = rig.open(ANN);
            Outcome pushed = rig.by(ANN, Rig.request(session, 1, 0, PUSH));
            assertApplied(pushed);
            assertApplied(change(new AccessCommand.RevokeKey(id(1))));
            assertRejected(Reason.ACCESS_DENIED, rig.by(ANN, Rig.request(session, 2, 1, PUSH)));
            assertRejected(Reason.ACCESS_DENIED, rig.by(ANN, Envelope.open()));
            assertRejected(Reason.ACCESS_DENIED, rig.by(ANN, Envelope.digest()));
            byte[] list = ChatCodec.encode(new ChatCommand.Query.ListAccounts(NamePattern.ALL, Optional.empty(), 10));
            assertRejected(Reason.ACCESS_DENIED, rig.by(ANN, Envelope.read(Machine.CHAT, list)));
        }
        assertRejected(Reason.NO_SUCH_GRANT, change(new AccessCommand.RevokeKey(id(1))));
    }

    /** It was executed, and nobody may be told otherwise. */
    @Test
    void whatWasExecutedGetsItsFirstAnswerAgain() {
        addKey(1, Duration.ZERO);
        enable();
        SessionId session = rig.open(ANN);
        Outcome pushed = rig.by(ANN, Rig.request(session, 1, 0, PUSH));
        change(new AccessCommand.RevokeKey(id(1)));
        assertThat(rig.by(ANN, Rig.request(session, 1, 0, PUSH)))
                .usingRecursiveComparison()
                .isEqualTo(pushed);
    }

    @Test
    void aKeyEndsByReplicatedTime() throws Exception {
        addKey(1, DAY);
        assertThat(rig.host.needsTime()).isTrue();
        SessionId session = rig.open(ANN);
        rig.after(DAY.minusMillis(1));
        assertApplied(rig.by(ANN, Rig.request(session, 1, 0, PUSH)));
        rig.after(Duration.ofMillis(1));
        Rig restored = Rig.restored(rig.snapshot());
        assertThat(restored.snapshot()).isEqualTo(rig.snapshot());
        Outcome refused = rig.by(ANN, Rig.request(session, 2, 1, PUSH));
        assertRejected(Reason.ACCESS_DENIED, refused);
        assertThat(refused.toString()).contains("access key 00000001 of 'ann' has ended");
    }

    @Test
    void adminsSeeThemAll() {
        addKey(1, DAY);
        addKey(2, Duration.ZERO);
        enable();
        Envelope query = Envelope.read(Machine.ACCESS, AccessCodec.encode(new AccessCommand.Query.Keys()));
        Outcome.Applied keys = (Outcome.Applied) rig.by(ANN, query);
        assertThat(AccessCodec.decodeKeys(keys.reply())).extracting(KeyInfo::id).containsExactly(id(1), id(2));
        assertThat(AccessCodec.decodeKeys(keys.reply()).get(0).leftMillis()).hasValue(DAY.toMillis());
        assertRejected(Reason.ACCESS_DENIED, rig.by(Identity.client("ben"), query));
    }

    @Test
    void whereThereAreTooManyOneThatHasEndedMakesRoom() {
        for (int i = 1; i <= KeyInfo.MAX_KEYS; i++) {
            assertApplied(addKey(i, i == 7 ? DAY : Duration.ZERO));
        }
        assertRejected(Reason.LIMIT_EXCEEDED, addKey(0, Duration.ZERO));
        rig.after(DAY);
        assertApplied(addKey(0, Duration.ZERO));
        assertRejected(Reason.NO_SUCH_GRANT, change(new AccessCommand.RevokeKey(id(7))));
        assertRejected(Reason.LIMIT_EXCEEDED, addKey(7, Duration.ZERO));
    }
}
