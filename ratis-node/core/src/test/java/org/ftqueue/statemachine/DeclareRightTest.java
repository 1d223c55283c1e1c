package org.ftqueue.statemachine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.ftqueue.statemachine.SessionRulesTest.assertApplied;
import static org.ftqueue.statemachine.SessionRulesTest.assertRejected;

import java.io.IOException;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.ftqueue.api.AccessCommand;
import org.ftqueue.api.AccessGrant;
import org.ftqueue.api.AccessRules;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.Identity;
import org.ftqueue.api.Item;
import org.ftqueue.api.Label;
import org.ftqueue.api.Lease;
import org.ftqueue.api.Machine;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueCommand.Configure;
import org.ftqueue.api.QueueCommand.Query;
import org.ftqueue.api.QueueLimits;
import org.ftqueue.api.QueueOptions;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.Reason;
import org.ftqueue.api.Rights;
import org.ftqueue.api.ScheduleDefinition;
import org.ftqueue.api.SqsCommands.SqsSetQueue;
import org.ftqueue.api.Timetable;
import org.ftqueue.internal.cluster.Level;
import org.ftqueue.internal.wire.AccessCodec;
import org.ftqueue.internal.wire.queue.QueueOps;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What the right {@code declare} allows where that depends on the command's values, and who gets the queue of a relay. */
class DeclareRightTest {
    private static final Identity ADMIN = Identity.client("admin");
    private static final Identity SHOP = Identity.client("shop");
    private static final Identity BILLING = Identity.client("billing");
    private static final QueueRef MAIL = ref("shop.mail");
    private static final String RELAY = relay(1);
    private static final long HOUR = 3_600_000;

    private Rig rig = new Rig();

    @BeforeEach
    void twoTeams() {
        start(Level.NEWEST, "read,push,take,declare");
    }

    private void start(Level level, String rights) {
        rig = new Rig().withTimeOfDay();
        rig.deliver(Rig.founding(), Rig.raiseLevel(level));
        grant("admin", "admin", "*");
        grant("shop", rights, "shop.*");
        grant("billing", rights, "billing.*");
        change(new AccessCommand.Enable());
        assertApplied(send(SHOP, Rig.create("shop.mail")));
    }

    private static QueueRef ref(String label) {
        return QueueRef.of(Label.of(label));
    }

    private static String relay(long number) {
        return "ftq.outbox." + HexFormat.of().toHexDigits(number);
    }

    private void grant(String name, String rights, String pattern) {
        change(new AccessCommand.Grant(new AccessGrant(name, Rights.parse(rights), pattern)));
    }

    private void change(AccessCommand command) {
        assertApplied(rig.by(ADMIN, Rig.request(rig.open(ADMIN), 1, 0, command)));
    }

    private Outcome send(Identity caller, QueueCommand command) {
        return rig.by(caller, Rig.request(rig.open(caller), 1, 0, command));
    }

    private Outcome ask(Identity caller, Query query) {
        return rig.by(caller, Envelope.read(Machine.QUEUE, QueueOps.encode(query)));
    }

    private List<AccessGrant> grants() {
        Envelope show = Envelope.read(Machine.ACCESS, AccessCodec.encode(new AccessCommand.Query.ShowAll()));
        return AccessCodec.decodeRules(((Outcome.Applied) rig.by(ADMIN, show)).reply())
                .grants();
    }

    private static void assertNeeds(String what, Outcome outcome) {
        assertRejected(Reason.ACCESS_DENIED, outcome);
        assertThat(((Outcome.Rejected) outcome).hint()).contains("needs the right " + what);
    }

    private static Configure dropExpired(boolean drop) {
        return new Configure(MAIL, Optional.empty(), Optional.of(drop), OptionalLong.empty(), OptionalLong.empty());
    }

    private static SqsSetQueue retention(String queue, boolean create, String seconds) {
        Map<String, String> period = Map.of("MessageRetentionPeriod", seconds);
        return new SqsSetQueue(Label.of(queue), "", create, period, Optional.empty(), Map.of(), List.of());
    }

    @Test
    void itTurnsTheDroppingOfExpiredJobsOffButNotOn() {
        assertNeeds(
                "'manage' on queue 'shop.mail', since this change drops expired jobs", send(SHOP, dropExpired(true)));
        assertApplied(send(ADMIN, dropExpired(true)));
        assertApplied(send(SHOP, dropExpired(true)));
        assertApplied(send(SHOP, dropExpired(false)));
    }

    @Test
    void itKeepsDoneJobsLongerButNotShorter() {
        assertApplied(send(SHOP, Configure.keepDone(MAIL, HOUR)));
        assertApplied(send(SHOP, Configure.keepDone(MAIL, 2 * HOUR)));
        assertApplied(send(SHOP, Configure.keepDone(MAIL, 2 * HOUR)));
        assertNeeds("'manage'", send(SHOP, Configure.keepDone(MAIL, HOUR)));
        assertNeeds("'manage'", send(SHOP, Configure.keepDone(MAIL, 0)));
    }

    @Test
    void itRemovesNoJobThatAWorkerHasAskedToKeep() {
        assertApplied(send(SHOP, new QueueCommand.Push(MAIL, List.of(Item.of("x")))));
        assertApplied(send(SHOP, new QueueCommand.Take(List.of(MAIL), 1, HOUR)));
        assertApplied(send(SHOP, new QueueCommand.AcknowledgeAndKeep(new Lease(1, 0, 1), Optional.empty())));

        assertNeeds("'manage'", send(SHOP, Configure.keepDone(MAIL, 0)));
        assertNeeds("'manage'", send(SHOP, Configure.keepDone(MAIL, HOUR)));
        assertApplied(send(SHOP, Configure.keepDone(MAIL, 24 * HOUR)));
    }

    @Test
    void itLengthensARetentionPeriodButSetsNone() {
        assertNeeds("'manage'", send(SHOP, retention("shop.mail.dead", true, "60")));
        assertNeeds("'manage'", send(SHOP, retention("shop.mail", false, "1209600")));
        // A queue without a period shows this one.
        assertApplied(send(SHOP, retention("shop.mail", false, "345600")));
        assertApplied(send(ADMIN, retention("shop.mail", false, "600")));
        assertNeeds("'manage'", send(SHOP, retention("shop.mail", false, "60")));
        assertApplied(send(SHOP, retention("shop.mail", false, "6000")));
        assertApplied(send(SHOP, retention("shop.mail", false, "")));
    }

    @Test
    void itSendsDeadLettersToNoOtherTeam() {
        assertApplied(send(SHOP, new QueueCommand.SetOptions(MAIL, deadLetters("shop.failed"))));
        assertNeeds("'push'", send(SHOP, new QueueCommand.SetOptions(MAIL, deadLetters("billing.failed"))));
        assertNeeds("'push'", send(SHOP, new QueueCommand.SetOptions(MAIL, deadLetters(RELAY))));
    }

    private static QueueOptions deadLetters(String label) {
        return new QueueOptions(3, Optional.of(Label.of(label)));
    }

    @Test
    void itEndsNoPauseOfASchedule() {
        var nightly = new ScheduleDefinition("nightly", new Timetable.Every(HOUR), Label.of("shop.mail"), Item.of("x"));
        assertApplied(send(SHOP, new QueueCommand.AddSchedule(nightly, false)));
        assertNeeds("'declare'", send(BILLING, new QueueCommand.RemoveSchedule("nightly")));
        assertApplied(send(SHOP, new QueueCommand.RemoveSchedule("nightly")));
        assertApplied(send(SHOP, new QueueCommand.AddSchedule(nightly, false)));

        assertApplied(send(ADMIN, new QueueCommand.PauseSchedule("nightly")));

        assertNeeds("'manage'", send(SHOP, new QueueCommand.RemoveSchedule("nightly")));
    }

    @Test
    void theCreatorOfARelayQueueGetsTheRightsOnThatQueueAlone() throws IOException {
        assertRejected(Reason.NO_SUCH_QUEUE, ask(SHOP, new Query.Details(ref(RELAY))));
        assertRejected(Reason.NO_SUCH_QUEUE, ask(SHOP, new Query.Top(ref(RELAY), false)));
        List<AccessGrant> before = grants();

        assertApplied(send(SHOP, Rig.create(RELAY)));
        rig = Rig.restored(rig.snapshot());

        assertThat(grants())
                .filteredOn(grant -> !before.contains(grant))
                .containsExactly(new AccessGrant("shop", Rights.parse("read,push,take,declare"), RELAY));
        assertApplied(send(SHOP, new QueueCommand.Push(ref(RELAY), List.of(new byte[] {1}))));
        assertNeeds("'manage'", send(SHOP, new QueueCommand.Purge(ref(RELAY))));
    }

    @Test
    void anotherTeamNeitherGetsNorSeesARelayQueue() {
        assertApplied(send(SHOP, Rig.create(RELAY)));
        assertApplied(send(ADMIN, Rig.create(relay(2))));
        grant("shop", "read", relay(3));
        List<AccessGrant> before = grants();

        assertNeeds("'read'", ask(BILLING, new Query.Details(ref(RELAY))));
        assertNeeds("'read'", ask(BILLING, new Query.Top(ref(RELAY), false)));
        for (String label : List.of(RELAY, relay(2), relay(3))) {
            assertRejected(Reason.ACCESS_DENIED, send(BILLING, Rig.create(label)));
        }
        assertApplied(send(ADMIN, new QueueCommand.Destroy(ref(RELAY), false)));
        assertNeeds("'declare'", send(BILLING, Rig.create(RELAY)));
        assertApplied(send(SHOP, Rig.create(RELAY)));

        assertThat(grants()).isEqualTo(before);
    }

    @Test
    void onlyTheLabelOfARelayAndOnlyDeclareGetAGrant() {
        grant("web", "read,push,take", "shop.*");
        List<AccessGrant> before = grants();

        assertNeeds("'declare'", send(Identity.client("web"), Rig.create(RELAY)));
        assertNeeds("'read'", ask(Identity.client("web"), new Query.Details(ref(RELAY))));
        for (String label : List.of("ftq.outbox.*", "ftq.outbox.????????????????", RELAY + ".dead", RELAY + "\n")) {
            assertNeeds("'declare'", send(SHOP, Rig.create(label)));
        }

        assertThat(grants()).isEqualTo(before);
    }

    @Test
    void oneClientDoesNotUseUpTheGrants() {
        for (int number = 0; number < 100; number++) {
            assertApplied(send(SHOP, Rig.create(relay(number))));
        }
        assertRejected(Reason.LIMIT_EXCEEDED, send(SHOP, Rig.create(relay(100))));
        assertApplied(send(BILLING, Rig.create(relay(100))));
    }

    @Test
    void aRelayQueueComesWithItsGrantOrNotAtAll() {
        List<AccessGrant> before = grants();
        assertApplied(send(ADMIN, new QueueCommand.SetLimits(new QueueLimits(1, 10, 1_000))));
        assertRejected(Reason.LIMIT_EXCEEDED, send(SHOP, Rig.create(RELAY)));
        assertThat(grants()).isEqualTo(before);

        assertApplied(send(ADMIN, new QueueCommand.SetLimits(new QueueLimits(9, 10, 1_000))));
        for (int count = before.size(); count < AccessRules.MAX_GRANTS; count++) {
            grant("other", "read", "q" + count);
        }
        assertRejected(Reason.LIMIT_EXCEEDED, send(SHOP, Rig.create(RELAY)));
        assertRejected(Reason.NO_SUCH_QUEUE, ask(ADMIN, new Query.Details(ref(RELAY))));
    }

    @Test
    void belowLevelNineRefusalsNameManageAndARelayNeedsItsGrant() {
        start(Level.EIGHTH, "read,push,take,manage");

        assertNeeds("'read'", ask(SHOP, new Query.Details(ref(RELAY))));
        assertNeeds("'manage'", send(SHOP, Rig.create(RELAY)));
        assertThat(((Outcome.Rejected) send(BILLING, dropExpired(true))).hint())
                .isEqualTo("'billing' needs the right 'manage' on queue 'shop.mail'");
    }
}
