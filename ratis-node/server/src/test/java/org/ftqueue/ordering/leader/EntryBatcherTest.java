package org.ftqueue.ordering.leader;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.Machine;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Position;
import org.ftqueue.api.Reason;
import org.ftqueue.api.SessionId;
import org.ftqueue.harness.Waits;
import org.ftqueue.internal.env.Clock;
import org.ftqueue.wire.LogEntryCodec;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(value = Waits.TEST_SECONDS, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class EntryBatcherTest extends BatcherRig {
    private static final Outcome LOST = new Outcome.Unknown("the leader lost its office");

    @Test
    void theFirstEnvelopeGoesAtOnceAndAlone() {
        add(request(1, 1, 10));
        assertThat(take().entry().envelopes()).hasSize(1);
        assertThat(batcher.pending()).isZero();
    }

    @Test
    void whatComesWhileAnEntryIsOnTheWayWaitsAndGoesTogether() {
        add(request(1, 1, 10));
        Batch first = take();
        for (int number = 2; number <= 101; number++) {
            add(request(1, number, 10));
        }
        assertThat(submitted).isEmpty();
        assertThat(batcher.pending()).isEqualTo(100);

        apply(first, 1);
        assertThat(take().entry().envelopes()).extracting(Envelope::number).containsExactlyElementsOf(numbers(2, 101));
        assertThat(batcher.pending()).isZero();
    }

    /** The node that wrote an entry applies it as it was written, the others as they read it: it must be the same. */
    @Test
    void theEntryAsWrittenIsTheEntryAsRead() {
        stampNanos = 77;
        add(request(1, 1, 10));
        finish(take());
        for (Envelope envelope : List.of(
                Envelope.open(),
                Envelope.close(new SessionId(new Position(300, 200))),
                Envelope.read(Machine.QUEUE, new byte[] {1, 2}),
                request(Long.MAX_VALUE, Long.MAX_VALUE, 300),
                Envelope.digest())) {
            add(envelope);
            Batch batch = take();
            LogEntryCodec.LogEntry read = LogEntryCodec.decode(batch.bytes());
            assertThat(batch.entry()).usingRecursiveComparison().isEqualTo(read);
            assertThat(read.stampNanos()).isEqualTo(77);
            assertThat(read.envelopes()).usingRecursiveComparison().isEqualTo(List.of(envelope));
            assertThat(batcher.batch(batch.callId())).containsSame(batch);
            finish(batch);
            assertThat(batcher.batch(batch.callId())).isEmpty();
        }
    }

    @Test
    void asManyEntriesAreOnTheWayAsAllowed() {
        EntryBatcher three = batcher(3);
        for (int number = 1; number <= 10; number++) {
            three.add(request(1, number, 10), ignored -> {});
        }
        assertThat(submitted).hasSize(3);
        assertThat(three.pending()).isEqualTo(7);
    }

    @Test
    void wholeEntriesDoNotWaitForTheOneOnTheWay() {
        int items = 10 * LogEntryCodec.SOFT_LIMIT_BYTES / Envelope.MAX_COMMAND_BYTES;
        for (int number = 1; number <= items; number++) {
            add(request(1, number, Envelope.MAX_COMMAND_BYTES - 1_000));
        }
        assertThat(submitted).hasSize(3);
        long next = 1;
        while (!submitted.isEmpty()) {
            Batch batch = take();
            for (Envelope envelope : batch.entry().envelopes()) {
                assertThat(envelope.number()).isEqualTo(next++);
            }
            finish(batch);
        }
        assertThat(next).isEqualTo(items + 1);
    }

    @Test
    void aNodeThatNoLongerLeadsTurnsAwayWhatWaitsInOrderAndSubmitsNothing() {
        add(request(1, 1, 10));
        Batch first = take();
        List<Long> turnedAway = new ArrayList<>();
        for (long number = 2; number <= 11; number++) {
            long which = number;
            add(request(1, number, 10)).thenAccept(outcome -> {
                Outcome.Rejected rejected = (Outcome.Rejected) outcome;
                assertThat(rejected.reason()).isEqualTo(Reason.NO_LEADER);
                assertThat(rejected.position()).isEmpty();
                turnedAway.add(which);
            });
        }
        accepting = false;
        batcher.sendSoon();
        assertThat(turnedAway).as("the entry on the way fills the pipe").isEmpty();
        first.fail(LOST);
        finish(first);
        assertThat(turnedAway).containsExactlyElementsOf(numbers(2, 11));
        assertThat(submitted).isEmpty();
        assertThat(batcher.pending()).isZero();

        accepting = true;
        add(request(1, 12, 10));
        assertThat(take().entry().envelopes()).extracting(Envelope::number).containsExactly(12L);
    }

    @Test
    void aFailedEntryLeavesItsOutcomesUnknownAndThePipeGoesOn() throws Exception {
        CompletableFuture<Outcome> lost = add(request(1, 1, 10));
        CompletableFuture<Outcome> next = add(request(1, 2, 10));
        Batch failed = take();
        failed.fail(LOST);
        finish(failed);
        finish(failed);
        assertThat(lost.get(0, TimeUnit.SECONDS)).isSameAs(LOST);
        assertThat(next.isDone()).isFalse();
        apply(take(), 5);
        assertThat(next.get(0, TimeUnit.SECONDS)).isInstanceOf(Outcome.Applied.class);
        assertThat(submitted).isEmpty();
    }

    /** The office may be lost while the entry is applied: Ratis says both, in either order. */
    @Test
    void whoeverWasAnsweredHearsNothingElse() {
        List<Outcome> heard = new ArrayList<>();
        batcher.add(request(1, 1, 10), heard::add);
        Batch applied = take();
        apply(applied, 1);
        applied.fail(LOST);
        assertThat(heard).singleElement().isInstanceOf(Outcome.Applied.class);

        batcher.add(request(1, 2, 10), heard::add);
        Batch failed = take();
        failed.fail(LOST);
        apply(failed, 2);
        assertThat(heard).hasSize(2).last().isSameAs(LOST);
    }

    @Test
    void anAnswerThatTakesAWhileIsEvaluatedElsewhere() throws Exception {
        CompletableFuture<Outcome> slow = add(request(1, 1, 10));
        Batch batch = take();
        List<Runnable> background = new ArrayList<>();
        batch.later(0, () -> LOST);
        batch.handOut(background::add, new ParkedRequests(Clock.system(), () -> 0));
        assertThat(slow.isDone()).isFalse();
        background.forEach(Runnable::run);
        assertThat(slow.get(0, TimeUnit.SECONDS)).isSameAs(LOST);
    }

    @Test
    void anEmptyEntryGoesBesideWhatIsOnTheWayAndKeepsNoRequestOut() {
        add(request(1, 1, 10));
        Batch first = take();
        add(request(1, 2, 10));
        batcher.addEmpty();
        Batch tick = take();
        assertThat(tick.entry().envelopes()).isEmpty();
        assertThat(submitted).isEmpty();
        finish(first);
        Batch second = take();
        assertThat(second.entry().envelopes()).hasSize(1);
        finish(second);
        assertThat(batcher.busy()).as("the empty entry is on the way").isTrue();
        finish(tick);
        assertThat(batcher.busy()).isFalse();
    }

    @Test
    void manySubmittersKeepEachItsOrderWithOneEntryOnTheWay() throws Exception {
        int threads = 8;
        int each = 5_000;
        ExecutorService pool = Executors.newFixedThreadPool(threads + 1);
        try {
            CountDownLatch answered = new CountDownLatch(threads * each);
            for (int thread = 1; thread <= threads; thread++) {
                long session = thread;
                pool.execute(() -> {
                    for (int number = 1; number <= each; number++) {
                        add(request(session, number, 10)).thenRun(answered::countDown);
                    }
                });
            }
            long[] last = new long[threads + 1];
            long index = 0;
            while (answered.getCount() > 0 && !Thread.currentThread().isInterrupted()) {
                Batch batch = submitted.poll();
                if (batch == null) {
                    Thread.onSpinWait();
                    continue;
                }
                for (Envelope envelope : batch.entry().envelopes()) {
                    int session = (int) envelope.session().opened().index();
                    assertThat(envelope.number()).isEqualTo(++last[session]);
                }
                apply(batch, ++index);
            }
            assertThat(mostInFlight).hasValue(1);
            assertThat(batcher.pending()).isZero();
        } finally {
            pool.shutdownNow();
        }
    }

    private static List<Long> numbers(long from, long to) {
        return LongStream.rangeClosed(from, to).boxed().toList();
    }
}
