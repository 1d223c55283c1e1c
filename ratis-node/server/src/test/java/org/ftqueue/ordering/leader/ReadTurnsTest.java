package org.ftqueue.ordering.leader;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.Machine;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Reason;
import org.junit.jupiter.api.Test;

class ReadTurnsTest extends BatcherRig {
    private static final int LARGE = 1 << 20;
    private static final int ROOM_FOR = 5;

    private long index;

    private static Envelope read() {
        return Envelope.read(Machine.QUEUE, new byte[] {1});
    }

    private void answerNext(int replyBytes) {
        apply(take(), ++index, replyBytes);
    }

    /** The answers of late were large, and there is room for five more of them. */
    private void readLargeItems() {
        for (int i = 0; i < 30; i++) {
            add(read());
            answerNext(LARGE);
        }
        output.holds((int) output.room() - ROOM_FOR * LARGE);
    }

    private List<CompletableFuture<Outcome>> addReads(int count) {
        return IntStream.range(0, count).mapToObj(read -> add(read())).toList();
    }

    @Test
    void largeAnswersHaveTheirTurnWhenThoseBeforeThemHaveLeft() {
        readLargeItems();
        add(request(1, 1, 10));
        List<CompletableFuture<Outcome>> reads = addReads(2 * ROOM_FOR + 2);
        // As a connection does.
        reads.forEach(read -> read.thenRun(() -> output.holds(LARGE)));
        answerNext(0);
        for (int expected : List.of(ROOM_FOR, ROOM_FOR, 2)) {
            Batch batch = take();
            assertThat(batch.size()).isEqualTo(expected);
            apply(batch, ++index, LARGE);
            assertThat(submitted).as("there is no room").isEmpty();
            output.left(expected * LARGE);
            soon.forEach(Runnable::run);
            soon.clear();
        }
        assertThat(reads).extracting(CompletableFuture::join).hasOnlyElementsOfType(Outcome.Applied.class);
    }

    @Test
    void entriesInFlightShareTheRoomForAnswers() {
        roundTripNanos = 1_000_000;
        readLargeItems();
        addReads(100);
        assertThat(submitted.stream().mapToInt(Batch::size).sum()).isBetween(1, ROOM_FOR);
    }

    @Test
    void aSuddenBurstInSeveralEntriesGetsNoMoreAnswersThanInOne() {
        roundTripNanos = 1_000_000;
        add(request(1, 1, 10));
        answerNext(0);
        int entries = 1 + EntryPace.MOST_PER_ROUND_TRIP;
        for (int i = 0; i < entries; i++) {
            add(request(1, 2 + i, 10));
        }
        List<CompletableFuture<Outcome>> reads = new ArrayList<>();
        for (int i = 0; i < entries; i++) {
            reads.addAll(addReads(32));
            answerNext(0);
        }
        // No answer leaves the process.
        reads.forEach(read -> read.thenRun(() -> output.holds(LARGE)));
        output.holds((int) (output.room() - ReadTurns.MOST_BYTES));
        while (!submitted.isEmpty()) {
            answerNext(LARGE);
        }
        assertThat(reads.stream()
                        .mapToLong(
                                read -> read.getNow(null) instanceof Outcome.Applied answer ? answer.reply().length : 0)
                        .sum())
                .isLessThanOrEqualTo(ReadTurns.MOST_BYTES);
    }

    @Test
    void commandsAndSmallAnswersWaitForNoRoom() {
        readLargeItems();
        output.holds(ROOM_FOR * LARGE);
        CompletableFuture<Outcome> waits = add(read());
        assertThat(submitted).isEmpty();
        add(request(1, 1, 10));
        answerNext(0);
        assertThat(waits).isNotDone();
    }

    @Test
    void whoWaitsTooLongIsToAskAgain() {
        readLargeItems();
        output.holds(ROOM_FOR * LARGE);
        CompletableFuture<Outcome> read = add(read());
        nanos += TimeUnit.MILLISECONDS.toNanos(499);
        soon.remove().run();
        assertThat(read).isNotDone();
        nanos += TimeUnit.MILLISECONDS.toNanos(1);
        soon.remove().run();
        assertThat(((Outcome.Rejected) read.join()).reason()).isEqualTo(Reason.BUSY);
        assertThat(soon).as("nobody waits").isEmpty();
        assertThat(batcher.pending()).isZero();
    }

    @Test
    void whoeverWaitsIsTurnedAwayByANodeThatNoLongerLeads() {
        readLargeItems();
        output.holds(ROOM_FOR * LARGE);
        CompletableFuture<Outcome> read = add(read());
        accepting = false;
        soon.remove().run();
        assertThat(((Outcome.Rejected) read.join()).reason()).isEqualTo(Reason.NO_LEADER);
    }

    @Test
    void nobodyKnowsHowLongTheAnswersOfASuddenBurstAre() {
        add(request(1, 1, 10));
        addReads(3_000);
        answerNext(0);
        int[] sizes = {512, 1_024, 1_464};
        for (int size : sizes) {
            Batch batch = take();
            assertThat(batch.size()).isEqualTo(size);
            apply(batch, ++index, 8);
        }
        assertThat(batcher.busy()).isFalse();
    }
}
