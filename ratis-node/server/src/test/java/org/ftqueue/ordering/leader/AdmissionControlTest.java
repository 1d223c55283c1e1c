package org.ftqueue.ordering.leader;

import static org.assertj.core.api.Assertions.assertThat;
import static org.ftqueue.ordering.space.DiskSpace.MEBIBYTE;

import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.ftqueue.api.ChatCommand;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.Item;
import org.ftqueue.api.Label;
import org.ftqueue.api.LoginId;
import org.ftqueue.api.Machine;
import org.ftqueue.api.NodeId;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Position;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.Reason;
import org.ftqueue.api.RequestId;
import org.ftqueue.api.SessionId;
import org.ftqueue.api.UserName;
import org.ftqueue.internal.wire.ChatCodec;
import org.ftqueue.internal.wire.queue.QueueOps;
import org.ftqueue.ordering.Backlog;
import org.ftqueue.ordering.Claim;
import org.ftqueue.ordering.SpaceOwner;
import org.ftqueue.ordering.StateMemory;
import org.ftqueue.ordering.leader.admission.AdmissionControl;
import org.ftqueue.ordering.leader.admission.EntryAdmission;
import org.ftqueue.ordering.space.DiskSpace;
import org.ftqueue.ordering.space.HeapBudget;
import org.ftqueue.ordering.space.ItemMemory;
import org.ftqueue.ordering.space.MajoritySpace;
import org.ftqueue.ordering.space.PressureGauge;
import org.ftqueue.report.LargestQueues;
import org.junit.jupiter.api.Test;

class AdmissionControlTest {
    private static final NodeId N1 = new NodeId("n1");
    private static final SessionId SESSION = new SessionId(new Position(5, 0));
    private static final LoginId LOGIN = new LoginId(1, new Position(6, 0), 7);
    private static final QueueRef QUEUE = QueueRef.of(1);

    private static final List<Envelope> ADDING = List.of(
            Envelope.schedule(new byte[0]),
            queue(new QueueCommand.Create(Label.of("jobs"))),
            queue(new QueueCommand.Push(QUEUE, List.of(Item.of(1)))),
            chat(new ChatCommand.CreateAccount(UserName.parse("alice"), Optional.empty())),
            chat(new ChatCommand.Send(LOGIN, UserName.parse("bob").key(), "hello")));

    private static final List<Envelope> TAKING = List.of(
            Envelope.open(),
            Envelope.keepAlive(SESSION),
            Envelope.close(SESSION),
            Envelope.digest(),
            Envelope.read(Machine.QUEUE, QueueOps.encode(new QueueCommand.Query.Top(QUEUE, false))),
            queue(new QueueCommand.Pop(QUEUE, 1, false)),
            queue(new QueueCommand.Purge(QUEUE)),
            queue(new QueueCommand.Destroy(QUEUE, false)),
            chat(new ChatCommand.LogIn(1, 7, Optional.empty())),
            chat(new ChatCommand.LogOut(LOGIN)),
            chat(new ChatCommand.Acknowledge(LOGIN, 9)));

    private long freeMebibytes = 1_000;
    private long heldMebibytes;
    private boolean sessionsHoldMost;

    private MajoritySpace followers = MajoritySpace.UNKNOWN;
    private final PressureGauge gauge = new PressureGauge(
            N1,
            new DiskSpace(100_000 * MEBIBYTE, 64 * MEBIBYTE, () -> freeMebibytes * MEBIBYTE),
            new ItemMemory(0, new HeapBudget(1_000 * MEBIBYTE)),
            new ItemsOnly(),
            () -> followers,
            () -> false);
    private final AdmissionControl admission = new AdmissionControl(N1, gauge::measure, gauge.state(), () -> 0);

    /** A state of nothing but items; {@link HeapAdmissionTest} has real ones. */
    private final class ItemsOnly implements StateMemory {
        @Override
        public Usage usage() {
            return new Usage(
                    heldMebibytes * MEBIBYTE, 0, 0, 0, 1, true, new Backlog.Memory(0, false, false, false, false));
        }

        @Override
        public Share shareOfCaller(Envelope request) {
            return new Share(0, 0);
        }

        @Override
        public boolean wasExecuted(Envelope command) {
            return false;
        }

        @Override
        public long acknowledgedBytes(Envelope command) {
            return 0;
        }

        @Override
        public long addedBytes(Envelope request) {
            return 0;
        }

        @Override
        public List<Claim> claims(Envelope request) {
            return ADDING.contains(request) ? List.of(Claim.withoutQueue(Claim.Purpose.DATA)) : List.of();
        }

        @Override
        public Supplier<SpaceOwner.Largest> largestOwners() {
            SpaceOwner secret = new SpaceOwner(
                    Optional.of(Label.of("secret")), List.of(SpaceOwner.Part.inHeap(SpaceOwner.Kind.ITEMS, 1)));
            SpaceOwner owner = sessionsHoldMost ? SpaceOwner.shared(SpaceOwner.Kind.SESSIONS, 300 * MEBIBYTE) : secret;
            return () -> new SpaceOwner.Largest(
                    owner,
                    owner,
                    SpaceOwner.SmallQueues.NONE,
                    SpaceOwner.SmallQueues.NONE,
                    new LargestQueues(List.of(), List.of()));
        }

        @Override
        public boolean mayKnow(Envelope request, Label queue) {
            return false;
        }

        @Override
        public Supplier<List<SessionId>> idleSessions(long keepBytes, int most) {
            return List::of;
        }
    }

    private Optional<Outcome> refusal(Envelope envelope) {
        EntryAdmission entry = admission.begin();
        EntryAdmission.Decision decision = entry.decide(envelope);
        entry.release();
        assertThat(decision).isNotInstanceOf(EntryAdmission.Defer.class);
        return decision instanceof EntryAdmission.Refuse refuse ? Optional.of(refuse.outcome()) : Optional.empty();
    }

    @Test
    void whileTheFollowersHaveNoSpaceOnlyWhatAddsIsRefused() {
        followers = new MajoritySpace(Optional.of("the followers are full"), -1, 0, -2, true);

        assertThat(ADDING)
                .allSatisfy(request -> assertThat(refusal(request))
                        .contains(Outcome.rejected(
                                Reason.NO_SPACE, "the followers are full; it rejects requests that add data")));
        assertThat(TAKING).allSatisfy(request -> assertThat(refusal(request)).isEmpty());
    }

    @Test
    void pushesWaitWhenTheyHaveTakenWhatTheLastReportsAllow() {
        Envelope push = queue(new QueueCommand.Push(QUEUE, List.of(new byte[1_000])));
        followers = new MajoritySpace(Optional.empty(), 1_500, 0, 0, true);

        assertThat(refusal(push)).isEmpty();
        assertThat(refusal(push)).isEmpty();
        assertThat(refusal(push))
                .get()
                .isInstanceOfSatisfying(
                        Outcome.Rejected.class,
                        busy -> assertThat(busy.reason()).isEqualTo(Reason.BUSY));
        assertThat(TAKING).allSatisfy(request -> assertThat(refusal(request)).isEmpty());

        long added = admission.addedBytes();
        followers = new MajoritySpace(Optional.empty(), added, 0, 0, true);
        assertThat(refusal(push)).isEmpty();
    }

    private static Envelope queue(QueueCommand command) {
        return Envelope.command(Machine.QUEUE, new RequestId(SESSION, 1), 0, QueueOps.encode(command));
    }

    private static Envelope chat(ChatCommand command) {
        return Envelope.command(Machine.CHAT, new RequestId(SESSION, 1), 0, ChatCodec.encode(command));
    }

    @Test
    void withRoomEverythingGoesIn() {
        assertRefused(List.of(), "");
        assertThat(gauge.measure().shortage()).isEmpty();
    }

    @Test
    void withLittleDiskWhatAddsIsRefused() {
        freeMebibytes = 40;
        assertRefused(
                ADDING,
                "node n1 has 40 MiB of free disk space and needs a reserve of 64 MiB; it rejects requests that add data");
        assertThat(gauge.measure().disk().loggableBytes()).isPositive();

        freeMebibytes = 64;
        assertRefused(List.of(), "");
    }

    @Test
    void theEndOfTheDiskIsForConsumersAndThenForPurges() {
        freeMebibytes = 31;
        assertThat(TAKING).allSatisfy(envelope -> assertThat(refusal(envelope)).isEmpty());
        assertThat(gauge.measure().disk().full()).isTrue();

        freeMebibytes = 15;
        assertThat(TAKING.stream().filter(envelope -> refusal(envelope).isEmpty()))
                .usingRecursiveFieldByFieldElementComparator()
                .containsExactly(
                        Envelope.open(),
                        Envelope.close(SESSION),
                        queue(new QueueCommand.Purge(QUEUE)),
                        queue(new QueueCommand.Destroy(QUEUE, false)));

        freeMebibytes = 7;

        assertThat(TAKING).allSatisfy(envelope -> assertThat(refusal(envelope)).isPresent());
        assertThat(gauge.measure().disk().loggableBytes()).isNegative();
    }

    @Test
    void withAFullHeapWhatAddsIsRefused() {
        heldMebibytes = 450;
        assertRefused(
                ADDING,
                "node n1 has 450 MiB of items, messages and answers in a heap of 1000; it rejects requests that add data");

        heldMebibytes = 600;
        assertRefused(
                ADDING,
                "node n1 has 600 MiB of items, messages and answers in a heap of 1000; it rejects requests that add data");

        heldMebibytes = 449;
        assertRefused(List.of(), "");
    }

    @Test
    void aHolderThatIsNoQueueIsNamedToEveryCaller() {
        heldMebibytes = 450;
        sessionsHoldMost = true;

        assertThat(refusal(ADDING.get(1)))
                .get()
                .asString()
                .contains("; sessions hold most, 300 MiB of heap; 'ftq session list'");
    }

    private void assertRefused(List<Envelope> refused, String why) {
        for (Envelope envelope : refused) {
            assertThat(refusal(envelope)).contains(Outcome.rejected(Reason.NO_SPACE, why));
        }
        assertThat(TAKING).allSatisfy(envelope -> assertThat(refusal(envelope)).isEmpty());
        if (refused.isEmpty()) {
            assertThat(ADDING)
                    .allSatisfy(envelope -> assertThat(refusal(envelope)).isEmpty());
        }
    }
}
