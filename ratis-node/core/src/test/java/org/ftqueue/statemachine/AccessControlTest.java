package org.ftqueue.statemachine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.ftqueue.statemachine.Rig.create;
import static org.ftqueue.statemachine.SessionRulesTest.assertApplied;
import static org.ftqueue.statemachine.SessionRulesTest.assertRejected;

import java.util.List;
import java.util.Optional;
import org.ftqueue.api.AccessCommand;
import org.ftqueue.api.AccessGrant;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.Identity;
import org.ftqueue.api.Item;
import org.ftqueue.api.Label;
import org.ftqueue.api.Machine;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.Reason;
import org.ftqueue.api.RequestId;
import org.ftqueue.api.Rights;
import org.ftqueue.api.SessionId;
import org.ftqueue.internal.cluster.Level;
import org.ftqueue.internal.wire.AccessCodec;
import org.ftqueue.internal.wire.level.CommandLevels;
import org.ftqueue.internal.wire.queue.QueueOps;
import org.ftqueue.internal.wire.queue.QueueReplies;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What a change of rights means for requests before it, after it, and asked again. */
class AccessControlTest {
    private static final Identity ANN = Identity.client("ann");
    private static final Identity BEN = Identity.client("ben");
    private static final Identity N1 = Identity.node("n1");
    private static final QueueRef JOBS = QueueRef.of(Label.of("jobs"));
    private static final QueueCommand POP = new QueueCommand.Pop(JOBS, 1, false);

    private Rig rig = new Rig();

    @BeforeEach
    void aClusterWithAQueue() {
        rig.one(Rig.founding());
        rig.one(Rig.raiseLevel());
        rig.command(rig.open(), 1, 0, create("jobs"));
    }

    private static QueueCommand push(String item) {
        return new QueueCommand.Push(JOBS, List.of(Item.of(item)));
    }

    private Outcome change(Identity caller, AccessCommand command) {
        return rig.by(caller, Rig.request(rig.open(caller), 1, 0, command));
    }

    private static AccessCommand grant(String name, String rights, String pattern) {
        return new AccessCommand.Grant(new AccessGrant(name, Rights.parse(rights), pattern));
    }

    private static AccessCommand revoke(String name, String rights) {
        return new AccessCommand.Revoke(name, Rights.parse(rights), Optional.empty());
    }

    private void enable() {
        assertApplied(change(ANN, grant("ann", "admin", "*")));
        assertApplied(change(ANN, new AccessCommand.Enable()));
    }

    @Test
    void rightsChangeAtTheirPlaceInTheOrder() {
        enable();
        SessionId session = rig.open(BEN);
        assertRejected(Reason.ACCESS_DENIED, rig.by(BEN, Rig.request(session, 1, 0, push("a"))));
        change(ANN, grant("ben", "push", "j*"));
        assertApplied(rig.by(BEN, Rig.request(session, 2, 0, push("b"))));
        change(ANN, revoke("ben", "push"));
        assertRejected(Reason.ACCESS_DENIED, rig.by(BEN, Rig.request(session, 3, 0, push("c"))));
    }

    @Test
    void belowLevelNineTheNarrowRightsAreMalformedAsInEarlierReleases() {
        rig = new Rig();
        rig.one(Rig.founding());
        rig.one(Rig.raiseLevel(Level.EIGHTH));
        enable();
        for (AccessCommand command : List.of(grant("ben", "push,backup", "*"), revoke("ben", "push,backup"))) {
            Outcome.Rejected refusal = (Outcome.Rejected) change(ANN, command);
            assertThat(refusal.reason()).isEqualTo(Reason.MALFORMED);
            assertThat(refusal.hint()).isEqualTo("rights 66 do not exist");
            assertRejected(Reason.ACCESS_DENIED, change(BEN, command));
            Envelope request = Rig.request(SessionId.NONE, 1, 0, command);
            assertThat(((Outcome.Rejected) CommandLevels.notYet(request, "so on")).hint())
                    .isEqualTo("the right 'backup' begins at level 9, and so on");
        }
        assertThat(((Outcome.Rejected) ask(new AccessCommand.Query.ShowAll())).hint())
                .isEqualTo("opcode 70 is no access query");
        assertApplied(change(ANN, grant("ben", "push", "*")));
        assertApplied(change(ANN, new AccessCommand.Revoke("ben", Rights.ALL, Optional.empty())));
    }

    private Outcome ask(AccessCommand.Query query) {
        return rig.by(BEN, Envelope.read(Machine.ACCESS, AccessCodec.encode(query)));
    }

    private List<String> shownBy(AccessCommand.Query query) {
        return AccessCodec.decodeRules(((Outcome.Applied) ask(query)).reply()).grants().stream()
                .map(grant -> grant.rights().toString())
                .toList();
    }

    /** A client of 0.9.0 fails at a right that it does not know. */
    @Test
    void onlyTheNewQueryShowsTheNarrowRights() {
        enable();
        assertApplied(change(ANN, grant("ben", "backup,monitor", "*")));
        assertApplied(change(ANN, grant("ben", "push,declare", "jobs")));

        assertThat(shownBy(new AccessCommand.Query.Show())).containsExactly("push");
        assertThat(shownBy(new AccessCommand.Query.ShowAll())).containsExactly("backup,monitor", "push,declare");
    }

    @Test
    void allRightsOfAnEarlierClientIncludeTheNarrowOnes() {
        enable();
        assertApplied(change(ANN, grant("ben", "push,declare,backup,monitor", "*")));
        assertApplied(change(ANN, revoke("ben", "read,push,take,manage,admin")));
        assertRejected(Reason.NO_SUCH_GRANT, change(ANN, revoke("ben", "declare,backup,monitor")));
    }

    /** In one entry, too: a batch has the requests of many. */
    @Test
    void rightsChangeWithinAnEntry() {
        enable();
        SessionId bens = rig.open(BEN);
        SessionId anns = rig.open(ANN);
        Envelope granting = Rig.request(anns, 1, 0, grant("ben", "push", "jobs"));
        List<Outcome> outcomes = rig.deliver(
                Rig.request(bens, 1, 0, push("a")).by(Optional.of(BEN)),
                granting.by(Optional.of(ANN)),
                Rig.request(bens, 2, 0, push("b")).by(Optional.of(BEN)));
        assertRejected(Reason.ACCESS_DENIED, outcomes.get(0));
        assertApplied(outcomes.get(2));
    }

    @Test
    void aRequestAskedAgainGetsItsFirstAnswerWhateverTheRightsAreNow() throws Exception {
        enable();
        change(ANN, grant("ben", "push", "jobs"));
        SessionId session = rig.open(BEN);
        Outcome pushed = rig.by(BEN, Rig.request(session, 1, 0, push("a")));
        Outcome refused = rig.by(BEN, Rig.request(session, 2, 0, POP));
        assertApplied(pushed);
        assertRejected(Reason.ACCESS_DENIED, refused);
        change(ANN, revoke("ben", "push"));
        change(ANN, grant("ben", "take", "jobs"));
        rig = Rig.restored(rig.snapshot());
        assertThat(rig.by(BEN, Rig.request(session, 1, 0, push("a"))))
                .usingRecursiveComparison()
                .isEqualTo(pushed);
        assertThat(rig.by(BEN, Rig.request(session, 2, 0, POP))).isEqualTo(refused);
        assertApplied(rig.by(BEN, Rig.request(session, 3, 0, POP)));
    }

    @Test
    void aSessionIsThereForItsOwnerOnly() throws Exception {
        enable();
        SessionId session = rig.open(ANN);
        assertApplied(rig.by(ANN, Rig.request(session, 1, 0, push("secret"))));
        assertApplied(rig.by(ANN, Rig.request(session, 2, 0, POP)));
        rig = Rig.restored(rig.snapshot());
        for (Identity other : List.of(BEN, N1, Identity.UNKNOWN, Identity.client("n1"))) {
            assertRejected(Reason.SESSION_EXPIRED, rig.by(other, Rig.request(session, 2, 0, POP)));
            assertRejected(Reason.SESSION_EXPIRED, rig.by(other, Envelope.keepAlive(session)));
            assertRejected(Reason.SESSION_EXPIRED, rig.by(other, Envelope.close(session)));
        }
        assertApplied(rig.by(ANN, Envelope.close(session)));
    }

    /** The client goes on where it was; nobody gets by a session's id what he could not get by rights. */
    @Test
    void aSessionFromBeforeIsForThoseWithTheRights() {
        SessionId session = rig.open();
        assertApplied(rig.command(session, 1, 0, push("secret")));
        Outcome popped = rig.command(session, 2, 0, POP);
        enable();
        Envelope again = Rig.request(session, 2, 0, POP);
        assertRejected(Reason.SESSION_EXPIRED, rig.by(BEN, again));
        assertThat(rig.by(ANN, again)).usingRecursiveComparison().isEqualTo(popped);
        assertApplied(rig.by(ANN, Rig.request(session, 3, 0, push("b"))));
    }

    @Test
    void itsItemsAreNotShownUnderAnotherMachineOrForADestroyedQueue() {
        SessionId session = rig.open();
        QueueCommand popById = new QueueCommand.Pop(QueueRef.of(1), 1, false);
        assertApplied(rig.command(session, 1, 0, push("secret")));
        Outcome popped = rig.command(session, 2, 0, popById);
        enable();
        assertApplied(change(ANN, new AccessCommand.GrantChat("ben")));
        Envelope asChat = Envelope.command(Machine.CHAT, new RequestId(session, 2), 0, QueueOps.encode(popById));
        assertRejected(Reason.SESSION_EXPIRED, rig.by(BEN, asChat));

        assertApplied(rig.by(ANN, Rig.request(session, 3, 0, new QueueCommand.Destroy(JOBS, false))));
        Envelope again = Rig.request(session, 2, 0, popById);
        assertRejected(Reason.SESSION_EXPIRED, rig.by(BEN, again));
        assertThat(rig.by(ANN, again)).usingRecursiveComparison().isEqualTo(popped);
    }

    /** It was on its way while access control was enabled. */
    @Test
    void aRequestWithoutANameIsNotExecutedAndItsNumberStaysFree() {
        SessionId session = rig.open();
        enable();
        Outcome.Rejected refusal = (Outcome.Rejected) rig.command(session, 1, 0, push("a"));
        assertThat(refusal.reason()).isEqualTo(Reason.NO_LEADER);
        assertThat(refusal.position()).isEmpty();
        byte[] size = QueueOps.encode(new QueueCommand.Query.Size(JOBS));
        assertThat(rig.one(Envelope.read(Machine.QUEUE, size))).isEqualTo(refusal);
        assertApplied(rig.by(ANN, Rig.request(session, 1, 0, push("a"))));
    }

    @Test
    void enablingNeedsANameAndAnAdmin() {
        assertRejected(Reason.NO_ADMIN, change(ANN, new AccessCommand.Enable()));
        assertApplied(change(Identity.UNKNOWN, grant("ann", "admin", "*")));
        assertRejected(Reason.ACCESS_DENIED, change(Identity.UNKNOWN, new AccessCommand.Enable()));
        assertRejected(Reason.NO_ADMIN, change(BEN, new AccessCommand.Enable()));
        assertApplied(change(ANN, new AccessCommand.Enable()));
        assertRejected(Reason.NO_ADMIN, change(ANN, revoke("ann", "admin")));
        assertRejected(Reason.ACCESS_DENIED, change(BEN, new AccessCommand.Disable()));
    }

    /** Whoever has the machine has the certificate of its node. */
    @Test
    void aNodeIsAlwaysAdmin() {
        enable();
        assertApplied(rig.by(N1, Rig.request(rig.open(N1), 1, 0, push("a"))));
        assertApplied(change(N1, grant("ben", "admin", "*")));
        assertApplied(change(N1, new AccessCommand.Disable()));
        assertApplied(rig.command(rig.open(), 1, 0, push("b")));
    }

    @Test
    void digestsAreForAdmins() {
        enable();
        assertRejected(Reason.ACCESS_DENIED, rig.by(BEN, Envelope.digest()));
        assertApplied(rig.by(ANN, Envelope.digest()));
        assertThat(rig.digests).hasSize(1);
    }

    /** Rights go with backups, and replicas compare them. */
    @Test
    void rulesAreInSnapshotsAndDigests() throws Exception {
        byte[] before = rig.host.freeze().contentDigest();
        enable();
        assertThat(rig.host.freeze().contentDigest()).isNotEqualTo(before);
        Rig restored = Rig.restored(rig.snapshot());
        assertThat(restored.snapshot()).isEqualTo(rig.snapshot());
        rig = restored;
        assertRejected(Reason.ACCESS_DENIED, rig.by(BEN, Rig.request(rig.open(BEN), 1, 0, push("a"))));
    }

    @Test
    void thoseWhoAreNoAdminsSeeTheirOwnRights() {
        enable();
        change(ANN, grant("ben", "push", "jobs"));
        byte[] show = AccessCodec.encode(new AccessCommand.Query.Show());
        Outcome.Applied all = (Outcome.Applied) rig.by(ANN, Envelope.read(Machine.ACCESS, show));
        assertThat(AccessCodec.decodeRules(all.reply()).grants()).hasSize(2);
        Outcome.Applied own = (Outcome.Applied) rig.by(BEN, Envelope.read(Machine.ACCESS, show));
        assertThat(AccessCodec.decodeRules(own.reply()).grants())
                .containsExactly(new AccessGrant("ben", Rights.parse("push"), "jobs"));
        Outcome.Applied none = (Outcome.Applied) rig.by(Identity.UNKNOWN, Envelope.read(Machine.ACCESS, show));
        assertThat(AccessCodec.decodeRules(none.reply()).grants()).isEmpty();
    }

    @Test
    void listingsHaveWhatTheCallerMayRead() {
        enable();
        SessionId session = rig.open(ANN);
        rig.by(ANN, Rig.request(session, 1, 0, create("mail")));
        change(ANN, grant("ben", "read", "m*"));
        byte[] list = QueueOps.encode(new QueueCommand.Query.ListQueues("*", 0, 10));
        Outcome.Applied page = (Outcome.Applied) rig.by(BEN, Envelope.read(Machine.QUEUE, list));
        assertThat(QueueReplies.decodePage(page.reply()).queues())
                .extracting(queue -> queue.label().toString())
                .containsExactly("mail");
    }
}
