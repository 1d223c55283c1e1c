package org.ftqueue.ordering.leader;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.ftqueue.Slow;
import org.ftqueue.api.AccessCommand;
import org.ftqueue.api.AccessGrant;
import org.ftqueue.api.Attributes;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.Fairness;
import org.ftqueue.api.Identity;
import org.ftqueue.api.Label;
import org.ftqueue.api.Lease;
import org.ftqueue.api.LeasedItem;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueCommand.GiveBack;
import org.ftqueue.api.QueueOptions;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.QueuedItem;
import org.ftqueue.api.Reason;
import org.ftqueue.api.Right;
import org.ftqueue.api.Rights;
import org.ftqueue.api.SessionId;
import org.ftqueue.api.SqsCommands;
import org.ftqueue.internal.wire.queue.DeliveryOps;
import org.ftqueue.internal.wire.queue.QueueReplies;
import org.ftqueue.statemachine.Rig;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** No burst takes the state of a small heap past its bound, and the state can be drained. */
@Slow
class HeapAdmissionTest extends HeapAdmissionRig {
    @ParameterizedTest
    @ValueSource(ints = {2, 3})
    void aBurstOfTakesOfLargeItemsIsRefusedInTime(int level) {
        begin(level);
        List<Outcome> outcomes = deadWorkers(200);

        assertThat(outcomes).anyMatch(outcome -> is(outcome, Reason.NO_SPACE));
        assertThat(new Client().send(new QueueCommand.Purge(JOBS))).isInstanceOf(Outcome.Applied.class);
    }

    /** Each request has 40 KB, and its items take 2 MB. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aBurstOfShortItemsForAFairQueueIsRefusedInTime(boolean grouped) {
        begin(3);
        one(Rig.raiseLevel());
        new Client().send(QueueCommand.Configure.fairness(JOBS, Fairness.Change.NONE.withFair(true)));
        List<Client> producers =
                IntStream.range(0, 30).mapToObj(i -> new Client()).toList();
        List<byte[]> items = Collections.nCopies(QueueCommand.MAX_BATCH, new byte[0]);

        List<Outcome> outcomes = together(
                producers.size(),
                i -> producers
                        .get(i)
                        .next(
                                new QueueCommand.Push(
                                        JOBS,
                                        items,
                                        grouped ? PushOptions.NONE.inGroup(Label.of(i)) : PushOptions.NONE),
                                true));

        assertThat(outcomes).anyMatch(outcome -> is(outcome, Reason.NO_SPACE));
        assertThat(mostHeld).isLessThan(HEAP.secondLimitBytes());
        assertThat(new Client().send(new QueueCommand.Pop(JOBS, 10, false))).isInstanceOf(Outcome.Applied.class);
    }

    @Test
    void answersOfDeadWorkersAreExpiredAfterTheyWereIdle() {
        begin(3);
        deadWorkers(200);
        SessionExpiry expiry = new SessionExpiry(N1, HEAP, replica, new Engine(), Runnable::run);
        QueueCommand push = new QueueCommand.Push(QueueRef.of(Label.of("large")), List.of(new byte[1 << 20]));
        expiry.look();
        applyAll();
        assertThat(new Client().send(push)).matches(outcome -> is(outcome, Reason.NO_SPACE));

        pass(2 * MINUTE_MILLIS);
        expiry.look();
        applyAll();

        assertThat(new Client().send(push)).isInstanceOf(Outcome.Applied.class);
    }

    @Test
    void reasonsOfFailuresDoNotFillTheHeapAndStopNoWorker() {
        begin(3);
        Client client = new Client();
        int leased = 30_000;
        for (int i = 0; i < leased; i += 10_000) {
            client.send(new QueueCommand.Push(JOBS, Collections.nCopies(10_000, new byte[8])));
        }
        for (int i = 0; i < leased; i += 10_000) {
            assertThat(client.send(new QueueCommand.Take(List.of(JOBS), 10_000, MINUTE_MILLIS)))
                    .isInstanceOf(Outcome.Applied.class);
        }
        String reason = "x".repeat(1_024);
        for (int first = 0; first < leased; first += 100) {
            List<QueueCommand> steps = IntStream.range(first, first + 100)
                    .<QueueCommand>mapToObj(i -> new GiveBack(new Lease(1, i, 1), GiveBack.How.RELEASE, 0, reason))
                    .toList();
            assertThat(client.send(new QueueCommand.Transaction(steps))).isInstanceOf(Outcome.Applied.class);
        }
        assertThat(mostHeld).isGreaterThan(HEAP.firstLimitBytes());
    }

    /** Items with a time to live have records already, so they are leased above the second limit. */
    @Test
    void namesOfWorkersDoNotFillTheHeap() {
        begin(3);
        Client client = new Client();
        QueueCommand push = new QueueCommand.Push(
                JOBS,
                Collections.nCopies(500, new byte[0]),
                PushOptions.NONE.expiringAfter(MINUTE_MILLIS).withAttribute("a", ""));
        int pushes = 0;
        while (client.send(push) instanceof Outcome.Applied) {
            pushes++;
        }
        QueueCommand take =
                new QueueCommand.TakeItems(new QueueCommand.Take(List.of(JOBS), 500, MINUTE_MILLIS), "w".repeat(128));
        List<Integer> nameLengths = new ArrayList<>();
        for (int i = 0; i < pushes; i++) {
            QueuedItem item = DeliveryOps.TAKE_ITEMS
                    .decodeReply(((Outcome.Applied) client.send(take)).reply())
                    .get(0)
                    .item();
            nameLengths.add(item.holder().orElseThrow().worker().length());
        }
        assertThat(nameLengths).startsWith(128).endsWith(0);
    }

    private static QueueCommand sqsSend(String token, int bytes) {
        return new SqsCommands.SqsSend(
                Label.of("jobs"),
                token,
                List.of(new SqsCommands.Message(
                        new byte[bytes], Attributes.NONE, bytes, 0, Optional.empty(), "", false)));
    }

    @Test
    void theTokensOfSqsStopGrowingInASmallHeap() {
        begin(3);
        Client client = new Client();
        long[] held = new long[5];
        for (int round = 0; round < held.length; round++) {
            for (int i = 0; i < 8_192; i++) {
                client.send(sqsSend(round + "-" + i, 1));
            }
            client.send(new QueueCommand.Purge(JOBS));
            held[round] = replica.heldBytes();
        }

        assertThat(held[4]).isEqualTo(held[3]).isGreaterThan(held[2]);
    }

    @Test
    void aFullClusterAnswersTheRetriesOfSqsProgramsAndLetsThemDrainIt() {
        begin(3);
        Client client = new Client();
        Label jobs = Label.of("jobs");
        int sent = 0;
        while (client.send(sqsSend("t" + sent, 1 << 20)) instanceof Outcome.Applied) {
            sent++;
        }

        assertThat(Stream.of(
                                sqsSend("t0", 1 << 20),
                                new SqsCommands.SqsSetQueue(
                                        jobs, "", true, Map.of(), Optional.empty(), Map.of(), List.of()),
                                new SqsCommands.SqsSetQueue(
                                        jobs,
                                        "",
                                        false,
                                        Map.of("MessageRetentionPeriod", "60"),
                                        Optional.empty(),
                                        Map.of(),
                                        List.of()),
                                new SqsCommands.SqsReceive(jobs, "r", 1, 30, "w"))
                        .map(client::send))
                .hasOnlyElementsOfType(Outcome.Applied.class);
        assertThat(client.send(sqsSend("new", 1))).matches(outcome -> is(outcome, Reason.NO_SPACE));
    }

    @Test
    void belowLevelThreeNoSessionIsExpiredEarly() {
        begin(2);
        deadWorkers(200);
        pass(2 * MINUTE_MILLIS);

        new SessionExpiry(N1, HEAP, replica, new Engine(), Runnable::run).look();

        assertThat(submitted).isEmpty();
    }

    @Test
    void leasesAreRefusedAndWorkersDrainTheQueueAfterTheyExpired() {
        begin(3);
        Client client = new Client();
        for (int i = 0; i < 15; i++) {
            client.send(new QueueCommand.Push(JOBS, Collections.nCopies(10_000, new byte[8])));
        }
        QueueCommand take = new QueueCommand.Take(List.of(JOBS), 10_000, MINUTE_MILLIS);
        List<Client> takers = IntStream.range(0, 15).mapToObj(i -> new Client()).toList();
        assertThat(together(15, i -> takers.get(i).next(take, true))).anyMatch(outcome -> is(outcome, Reason.NO_SPACE));
        takers.forEach(taker -> one(Envelope.close(taker.session)));
        // Without the answers there is room for some more.
        while (client.send(take) instanceof Outcome.Applied) {
            assertThat(replica.heldBytes()).isLessThan(BOUND);
        }
        assertThat(client.send(new QueueCommand.Pop(JOBS, 1, false))).isInstanceOf(Outcome.Applied.class);

        for (int i = 0; i < 15; i++) {
            pass(MINUTE_MILLIS);
        }
        while (replica.figures().items() > 0) {
            Outcome taken = client.send(new QueueCommand.Take(List.of(JOBS), 1_000, MINUTE_MILLIS));
            assertThat(taken).isInstanceOf(Outcome.Applied.class);
            List<QueueCommand> acks = QueueReplies.decodeLeasedItems(((Outcome.Applied) taken).reply()).stream()
                    .map(LeasedItem::lease)
                    .<QueueCommand>map(QueueCommand.Acknowledge::new)
                    .toList();
            assertThat(client.send(new QueueCommand.Transaction(acks))).isInstanceOf(Outcome.Applied.class);
        }
    }

    /** The state is above the second limit even after the last overshoot, as after a restart with a smaller heap. */
    @Test
    void aStateFarAboveTheLimitsRedeliversAndPopsButLeasesNothingNew() {
        begin(3);
        Client client = new Client();
        QueueCommand take = new QueueCommand.Take(List.of(JOBS), 1, MINUTE_MILLIS);
        for (int i = 0; i < 22; i++) {
            bypass(client.next(new QueueCommand.Push(JOBS, List.of(new byte[1 << 20])), true));
        }
        bypass(client.next(take, true));
        assertThat(client.send(take)).matches(outcome -> is(outcome, Reason.NO_SPACE));

        pass(MINUTE_MILLIS);

        assertThat(client.send(take)).isInstanceOf(Outcome.Applied.class);
        for (int i = 0; i < 21; i++) {
            assertThat(client.send(new QueueCommand.Pop(JOBS, 1, false))).isInstanceOf(Outcome.Applied.class);
        }
    }

    @Test
    void aBurstOfSmallDelayedPushesIsRefusedInTime() {
        begin(3);
        QueueCommand push = new QueueCommand.Push(
                JOBS, Collections.nCopies(10_000, new byte[0]), new PushOptions(MINUTE_MILLIS, Optional.empty(), 0));
        List<Client> clients =
                IntStream.range(0, 30).mapToObj(i -> new Client()).toList();

        assertThat(together(30, i -> clients.get(i).next(push, true)))
                .anyMatch(outcome -> is(outcome, Reason.NO_SPACE));
    }

    @Test
    void rejectionsThatAreNeverAcknowledgedAreBounded() {
        begin(3);
        QueueCommand missing = new QueueCommand.Purge(QueueRef.of(Label.of("я" + "x".repeat(250))));
        List<Client> clients =
                IntStream.range(0, 200).mapToObj(i -> new Client()).toList();

        assertThat(together(200 * 250, i -> clients.get(i % 200).next(missing, false)))
                .anyMatch(outcome -> is(outcome, Reason.BUSY));
        assertThat(new Client().send(new QueueCommand.Purge(JOBS))).isInstanceOf(Outcome.Applied.class);
    }

    @Test
    void aFloodOfSessionsReplacesIdleOnesAndANewClientGetsIn() {
        begin(3);

        assertThat(together(60_000, i -> Envelope.open())).allMatch(Outcome.Applied.class::isInstance);

        assertThat(replica.figures().sessions()).isLessThan(20_000);
        assertThat(new Client().send(new QueueCommand.Purge(JOBS))).isInstanceOf(Outcome.Applied.class);
    }

    @Test
    void belowLevelThreeAFloodOfSessionsIsRefused() {
        begin(2);

        assertThat(together(60_000, i -> Envelope.open())).anyMatch(outcome -> is(outcome, Reason.NO_SPACE));
    }

    @Test
    void theRetryOfAnExecutedRequestGetsItsFirstAnswer() {
        begin(3);
        Client client = new Client();
        Envelope push = client.next(new QueueCommand.Push(JOBS, List.of(new byte[1])), false);
        Envelope take = client.next(new QueueCommand.Take(List.of(JOBS), 1, 60 * MINUTE_MILLIS), false);
        List<Outcome> first = List.of(one(push), one(take));
        deadWorkers(200);

        assertThat(List.of(one(push), one(take))).isEqualTo(first).allMatch(Outcome.Applied.class::isInstance);
    }

    @Test
    void theRetryOfAnSqsMessageInFlightIsNotRefusedForSpace() {
        roundTripNanos = 1_000_000;
        begin(3);
        Client first = new Client();
        Client second = new Client();
        Client filler = new Client();
        while (replica.heldBytes() + (1 << 19) < HEAP.firstLimitBytes()) {
            filler.send(new QueueCommand.Push(JOBS, List.of(new byte[1 << 18])));
        }
        CompletableFuture<Outcome> sent = new CompletableFuture<>();
        CompletableFuture<Outcome> again = new CompletableFuture<>();
        leader.add(filler.next(new QueueCommand.Push(JOBS, List.of(new byte[1 << 19])), true), o -> {});
        leader.add(first.next(sqsSend("t", 1), true), sent::complete);
        applyNext();
        leader.add(second.next(sqsSend("t", 1), true), again::complete);
        applyAll();

        assertThat(sent.join()).isInstanceOf(Outcome.Applied.class);
        assertThat(again.join()).matches(outcome -> !is(outcome, Reason.NO_SPACE));
    }

    @Test
    void takesOfSmallItemsShareOneEntry() throws IOException {
        begin(3);
        Client client = new Client();
        client.send(new QueueCommand.Push(JOBS, Collections.nCopies(10_000, new byte[100])));
        replica.restore(new ByteArrayInputStream(snapshot()));
        assertThat(replica.usage().largestItemBytes()).isEqualTo(100);
        entries = 0;

        together(250, i -> client.next(new QueueCommand.Take(List.of(JOBS), 1, MINUTE_MILLIS), false));

        // Two are in flight before the others wait.
        assertThat(entries).isEqualTo(3);
    }

    /** With distant followers some entry is always in flight. */
    @Test
    void aLongPushThatWasAppliedDoesNotMakeLaterPopsLookLarge() {
        roundTripNanos = 1_000_000;
        begin(3);
        Client producer = new Client();
        Client consumer = new Client();
        QueueCommand pop = new QueueCommand.Pop(JOBS, 1, false);
        leader.add(
                producer.next(new QueueCommand.Push(JOBS, Collections.nCopies(5_000, new byte[100])), true), o -> {});
        leader.add(consumer.next(pop, false), o -> {});
        applyNext();
        assertThat(replica.usage().largestItemBytes()).isEqualTo(100);

        int mostInFlight = 0;
        for (int i = 0; i < 250; i++) {
            leader.add(consumer.next(pop, false), o -> {});
        }
        for (int i = 0; i < 20 && !submitted.isEmpty(); i++) {
            applyNext();
            mostInFlight = Math.max(
                    mostInFlight, submitted.stream().mapToInt(Batch::size).sum());
        }

        assertThat(mostInFlight).isGreaterThan(200);
    }

    private byte[] snapshot() throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        replica.freeze().writeTo(out);
        return out.toByteArray();
    }

    /** The extension makes the ready items leased again, so the take leases others than it seems to. */
    @Test
    void aTakeAfterExtensionsIsRefusedInTime() {
        begin(3);
        Client client = new Client();
        client.send(new QueueCommand.SetOptions(JOBS, new QueueOptions(0, Optional.empty())));
        for (int i = 0; i < 30; i++) {
            client.send(new QueueCommand.Push(JOBS, Collections.nCopies(10_000, new byte[0])));
        }
        Outcome last = client.send(new QueueCommand.Take(List.of(JOBS), 999, 1_000));
        List<QueueCommand> operations = new ArrayList<>();
        QueueReplies.decodeLeasedItems(((Outcome.Applied) last).reply())
                .forEach(item -> operations.add(new QueueCommand.Extend(item.lease(), 1_000)));
        operations.add(new QueueCommand.Take(List.of(JOBS), 999, 600 * MINUTE_MILLIS));
        for (int i = 0; i < 290 && last instanceof Outcome.Applied; i++) {
            pass(1_000);
            last = client.send(new QueueCommand.Transaction(operations));
        }

        assertThat(last).matches(outcome -> is(outcome, Reason.NO_SPACE));
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 3})
    void liveConsumersDoNotBlockEachOtherWithTheirAnswers(int level) {
        begin(level);
        Client producer = new Client();
        List<Client> consumers =
                IntStream.range(0, 5).mapToObj(i -> new Client()).toList();
        QueueCommand pop = new QueueCommand.Pop(JOBS, 1, false);
        for (int i = 0; i < 22; i++) {
            bypass(producer.next(new QueueCommand.Push(JOBS, List.of(new byte[1 << 20])), true));
        }
        consumers.forEach(consumer -> bypass(consumer.next(pop, true)));

        for (int round = 0; round < 22; round++) {
            consumers.forEach(consumer -> consumer.send(pop));
        }

        assertThat(replica.figures().items()).isZero();
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 3})
    void anIdentityWithoutRightsCannotFillTheHeapWithSessionsAndRejections(int level) {
        begin(level);
        Optional<Identity> admin = Optional.of(Identity.node("n1"));
        Optional<Identity> guest = Optional.of(Identity.client("guest"));
        SessionId session = open(admin);
        one(Rig.request(session, 1, 0, new AccessCommand.Grant(new AccessGrant("ann", Rights.of(Right.ADMIN), "*")))
                .by(admin));
        assertThat(one(Rig.request(session, 2, 1, new AccessCommand.Enable()).by(admin)))
                .isInstanceOf(Outcome.Applied.class);
        List<Client> guests =
                IntStream.range(0, 450).mapToObj(i -> new Client(guest)).toList();

        for (int round = 0; round < 150; round++) {
            together(450, i -> guests.get(i).next(new QueueCommand.Purge(JOBS), false));
            together(100, i -> Envelope.open().by(guest));
        }

        assertThat(replica.heldBytes()).isLessThan(HEAP.firstLimitBytes() / 2);
        Client client = new Client(admin);
        assertThat(client.send(new QueueCommand.Push(JOBS, List.of(new byte[1]))))
                .isInstanceOf(Outcome.Applied.class);
        assertThat(client.send(new QueueCommand.Pop(JOBS, 1, false))).isInstanceOf(Outcome.Applied.class);
    }
}
