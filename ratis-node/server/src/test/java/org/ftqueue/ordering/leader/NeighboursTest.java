package org.ftqueue.ordering.leader;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.Machine;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Position;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueRef;
import org.ftqueue.internal.wire.queue.QueueOps;
import org.ftqueue.ordering.Recipient;
import org.ftqueue.ordering.leader.turns.Overtaking;
import org.ftqueue.wire.demand.TouchedItems;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Counts what the log gets before the request of a quiet client, while others flood the leader. */
class NeighboursTest extends BatcherRig {
    private static final int MEBIBYTE = 1 << 20;
    private static final int QUIET = 99;
    private static final QueueRef JOBS = QueueRef.of(1);

    private record Connection(Object client) implements Recipient {
        @Override
        public boolean isPipelined() {
            return !client.equals("follower");
        }

        @Override
        public boolean waits() {
            return true;
        }

        @Override
        public void accept(Outcome outcome) {}
    }

    /** Applies all entries, and returns their envelopes. */
    private List<Envelope> drain() {
        List<Envelope> log = new ArrayList<>();
        while (!submitted.isEmpty()) {
            Batch batch = take();
            log.addAll(batch.entry().envelopes());
            apply(batch, 1);
        }
        assertThat(batcher.pending()).isZero();
        return log;
    }

    private void send(Envelope request) {
        batcher.add(request, outcome -> {});
    }

    private void flood(int sessions, int each, int bytes) {
        for (int session = 1; session <= sessions; session++) {
            for (int number = 1; number <= each; number++) {
                send(request(session, number, bytes));
            }
        }
    }

    private static long sessionOf(Envelope envelope) {
        return envelope.session().opened().index();
    }

    @Test
    void sessionsTakeTurnsByBytesAndEachKeepsItsOrder() {
        flood(1, 30, 100_000);
        int alreadySent = submitted.stream().mapToInt(Batch::size).sum();
        for (int number = 1; number <= 100; number++) {
            send(request(2, number, 10_000));
        }

        List<Envelope> log = drain();

        for (long session : List.of(1L, 2L)) {
            assertThat(log.stream().filter(each -> sessionOf(each) == session).map(Envelope::number))
                    .hasSize(session == 1 ? 30 : 100)
                    .isSorted();
        }
        assertThat(log.subList(alreadySent, alreadySent + 55))
                .filteredOn(each -> sessionOf(each) == 1)
                .as("one large request for ten small ones")
                .hasSizeBetween(4, 6);
    }

    @Test
    void aSmallRequestIsNextBesideADeepPipelineOfSmallOnes() {
        flood(1, 40_000, 200);
        int alreadySent = submitted.stream().mapToInt(Batch::size).sum();
        Envelope quiet = request(QUIET, 1, 200);
        send(quiet);

        assertThat(drain().stream().map(NeighboursTest::sessionOf).toList().indexOf((long) QUIET))
                .isBetween(alreadySent, alreadySent + 32);
    }

    @Test
    void aLightRequestGetsAnEntryAtOnceAndKeepsThePipelineOfLargeOnesShortForAWhile() {
        bulkFits = true;
        flood(16, 3, MEBIBYTE);
        assertThat(submitted).hasSize(BulkEntries.MOST_IN_FLIGHT);

        send(request(QUIET, 1, 10));
        send(request(QUIET, 2, 10));
        assertThat(submitted).as("one express entry at a time").hasSize(BulkEntries.MOST_IN_FLIGHT + 1);
        assertThat(List.copyOf(submitted).get(BulkEntries.MOST_IN_FLIGHT).bytes())
                .hasSizeLessThan(100);

        for (int entry = 0; entry < 20; entry++) {
            apply(take(), 1);
        }
        assertThat(submitted).hasSize(Overtaking.MOST_HEAVY_ENTRIES);

        nanos = Overtaking.SHARED_NANOS;
        apply(take(), 1);
        assertThat(submitted).hasSize(BulkEntries.MOST_IN_FLIGHT);
        drain();
    }

    @Test
    void besideALightRequestTheSecondHeavyEntryLeavesWhenTheFirstIsTwoThirdsThrough() {
        flood(8, 1, MEBIBYTE);
        send(request(QUIET, 1, 10));
        nanos = 30;
        for (int entry = 0; entry < 3; entry++) {
            apply(take(), 1);
        }

        assertThat(parks).as("after entries of 30 ns").contains(20L);
    }

    @Test
    void neitherALightRequestNorAReadOvertakesTheLargeOnesOfItsOwnClient() {
        Connection own = new Connection("own");
        for (int number = 1; number <= 6; number++) {
            batcher.add(request(1, number, MEBIBYTE), own);
        }
        batcher.add(request(1, 7, 10), own);
        batcher.add(Envelope.read(Machine.QUEUE, new byte[2]), own);
        batcher.add(Envelope.read(Machine.QUEUE, new byte[3]), new Connection("other"));

        assertThat(drain().stream().map(each -> each.command().length))
                .containsExactly(MEBIBYTE, MEBIBYTE, MEBIBYTE, 3, MEBIBYTE, MEBIBYTE, MEBIBYTE, 10, 2);
    }

    @ParameterizedTest
    @CsvSource({"own", "follower"})
    void aCommandStaysBehindTheReadOfItsConnection(String connection) {
        flood(8, 1, MEBIBYTE);
        send(request(QUIET, 1, 1));
        Connection own = new Connection(connection);
        batcher.add(Envelope.read(Machine.QUEUE, new byte[30]), own);
        batcher.add(request(9, 1, 20), own);
        batcher.add(request(9, 2, 10), new Connection("after a reconnect"));

        assertThat(drain().stream().map(each -> each.command().length)).containsSubsequence(30, 20, 10);
    }

    @Test
    void aNewClientOfAFollowerDoesNotWaitForTheFloodOfAnother() {
        Connection follower = new Connection("follower");
        for (int number = 1; number <= 32; number++) {
            batcher.add(request(1, number, MEBIBYTE), follower);
        }
        batcher.add(Envelope.open(), follower);
        batcher.add(Envelope.read(Machine.QUEUE, new byte[2]), follower);
        batcher.add(request(QUIET, 1, 10), follower);

        assertThat(drain().stream().skip(8).map(each -> each.command().length)).containsOnly(MEBIBYTE);
    }

    @ParameterizedTest(name = "a light entry takes {0} ns and a heavy one 300: {1} in flight")
    @CsvSource({"200, 8", "10, 2"})
    void thePipelineStaysLongWhereALightEntryIsSlowToo(long lightNanos, int entries) {
        bulkFits = true;
        for (int number = 1; number <= 2; number++) {
            send(request(QUIET, number, 10));
            nanos = number * lightNanos;
            apply(take(), 1);
        }
        flood(16, 3, MEBIBYTE);
        nanos = 2 * lightNanos + 300;
        apply(take(), 1);

        send(request(QUIET, 3, 10));
        for (int entry = 0; entry < 20; entry++) {
            apply(take(), 1);
        }
        assertThat(submitted).hasSize(entries);
    }

    @Test
    void aResultFromDiskIsNotSentWhileUnsentAnswersFillTheirBudget() {
        Outcome result = new Outcome.Applied(Position.NONE, new byte[MEBIBYTE]);
        List<Outcome> answers = new ArrayList<>();
        output.holds((int) output.room() - MEBIBYTE);
        for (int read = 0; read < 2; read++) {
            batcher.add(Envelope.read(Machine.QUEUE, new byte[2]), answers::add);
            Batch batch = take();
            batch.later(0, () -> result);
            batcher.applied(batch);
            output.holds(MEBIBYTE);
        }
        assertThat(answers).containsExactly(result, ReadTurns.TOO_MUCH);
    }

    @Test
    void largeRequestsThatFillTheLimitDoNotKeepASmallOneOut() {
        flood(80, 1, MEBIBYTE);
        assertThat(add(request(81, 1, MEBIBYTE))).isDone();

        CompletableFuture<Outcome> quiet = add(request(QUIET, 1, 10));
        drain();

        assertThat(quiet.getNow(null)).isInstanceOf(Outcome.Applied.class);
    }

    private static Envelope of(long session, QueueCommand command) {
        return request(session, 1, 0).withCommand(QueueOps.encode(command));
    }

    private static Envelope bulkTake(long session) {
        return of(session, new QueueCommand.Take(List.of(JOBS), QueueCommand.MAX_BATCH, 1_000));
    }

    /** Applies two entries with one take of 10,000 items each. */
    private void learnThatATakeNeeds(long takeNanos) {
        for (int session = 1; session <= 2; session++) {
            send(bulkTake(session));
            Batch batch = take();
            batch.begin();
            nanos = session * takeNanos;
            batch.now(0, new Outcome.Applied(Position.NONE, new byte[0]));
            batcher.applied(batch);
        }
    }

    @Test
    void theItemsOfShortCommandsFillAnEntryAndAQuietRequestPassesThem() {
        learnThatATakeNeeds(2 * ApplyCost.ITEMS_NANOS);
        for (int session = 1; session <= 4; session++) {
            send(bulkTake(session));
        }
        send(request(QUIET, 1, 10));

        List<List<Long>> entries = new ArrayList<>();
        while (!submitted.isEmpty()) {
            Batch batch = take();
            entries.add(batch.entry().envelopes().stream()
                    .map(NeighboursTest::sessionOf)
                    .toList());
            finish(batch);
        }
        assertThat(entries).containsExactly(List.of(1L), List.of((long) QUIET), List.of(2L), List.of(3L), List.of(4L));
    }

    @Test
    void onASlowDiskManyTakesShareAnEntry() {
        learnThatATakeNeeds(1_000_000);
        send(request(QUIET, 1, 10));
        Batch slow = take();
        nanos = 502_000_000;
        slow.begin();
        slow.now(0, new Outcome.Applied(Position.NONE, new byte[0]));
        batcher.applied(slow);

        for (int session = 0; session <= 64; session++) {
            send(bulkTake(session + 1));
        }
        finish(take());
        assertThat(take().size()).isEqualTo(64);
    }

    @Test
    void anEstimateThatIsTooHighIsCorrectedByTheSmallEntriesThatItCauses() {
        ApplyCost cost = new ApplyCost();
        Envelope take = bulkTake(1);
        cost.learnItems(take, 1, 300, false, 30_000_000);
        cost.learnItems(take, 1, 300, false, 30_000_000);
        int before = cost.weigh(take, outcome -> {}, 0, 0).itemBytes();

        cost.learnItems(take, 6, 60, true, 60_000);

        assertThat(cost.weigh(take, outcome -> {}, 0, 0).itemBytes()).isLessThan(before / 5);
    }

    @Test
    void takesThatFindFewItemsStillShareAnEntry() {
        learnThatATakeNeeds(10_000);
        for (int session = 0; session <= 64; session++) {
            send(bulkTake(session + 1));
        }
        finish(take());
        assertThat(take().size()).isEqualTo(64);
    }

    @Test
    void itemsAreCountedInPushesTakesAndTransactions() {
        QueueCommand pop = new QueueCommand.Pop(JOBS, 7, false);
        assertThat(TouchedItems.of(bulkTake(1))).isEqualTo(QueueCommand.MAX_BATCH);
        assertThat(TouchedItems.of(of(1, new QueueCommand.Push(JOBS, Collections.nCopies(900, new byte[5])))))
                .isEqualTo(900);
        assertThat(TouchedItems.of(of(1, new QueueCommand.Transaction(List.of(pop, pop, pop)))))
                .isEqualTo(21);
        assertThat(TouchedItems.of(request(1, 1, 0))).isOne();
        assertThat(TouchedItems.of(request(1, 1, 0).withCommand(new byte[] {QueueOps.encode(pop)[0], 9})))
                .as("malformed")
                .isOne();
    }
}
