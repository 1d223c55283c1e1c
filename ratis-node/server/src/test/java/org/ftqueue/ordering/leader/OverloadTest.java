package org.ftqueue.ordering.leader;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.Machine;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Position;
import org.ftqueue.api.Reason;
import org.ftqueue.ordering.Recipient;
import org.ftqueue.ordering.leader.turns.ScanPacer;
import org.ftqueue.wire.LogEntryCodec;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The batcher with more requests than the log takes, in virtual time. */
class OverloadTest extends BatcherRig {
    private static final int COMMAND_BYTES = 2_000;
    private static final long ENTRY_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private static final class Caller implements Recipient {
        final List<Outcome> heard = new ArrayList<>();
        boolean present = true;

        @Override
        public boolean waits() {
            return present;
        }

        @Override
        public void accept(Outcome outcome) {
            heard.add(outcome);
        }
    }

    @Test
    void atFourTimesTheCapacityEntriesStayFullAndTheExcessIsRefusedOnArrival() {
        int capacity = LogEntryCodec.SOFT_LIMIT_BYTES / COMMAND_BYTES;
        long session = 0;
        int refused = 0;
        for (int entry = 1; entry <= 40; entry++) {
            for (int i = 0; i < 4 * capacity; i++) {
                refused += add(request(++session, 1, COMMAND_BYTES)).isDone() ? 1 : 0;
            }
            nanos = entry * ENTRY_NANOS;
            Batch batch = take();
            if (entry > 3) {
                assertThat(batch.size()).isGreaterThan(capacity * 9 / 10);
            }
            apply(batch, entry);
        }

        assertThat(refused).isPositive();
        assertThat((long) batcher.pending() * COMMAND_BYTES).isLessThan(LoadShedder.MAX_WAITING_BYTES / 2);
    }

    @ParameterizedTest
    @CsvSource({"1, 1, 100", "50, 50, 32", "0, 50, 400", "50, 0, 400"})
    void anEntryIsBoundedByItsWorkUnlessOnlyOneEntryWasSlow(int firstMillis, int secondMillis, int requests) {
        applyAnEntryAt(firstMillis);
        applyAnEntryAt(secondMillis);
        addOfManySessions(401);
        apply(take(), 1);
        assertThat(take().size()).isEqualTo(requests);
    }

    @Test
    void halfASecondOfWorkRefusesDeepPipelinesAndASecondOfWaitingRefusesAll() {
        applyAnEntryAt(1);
        applyAnEntryAt(1);
        addSmall(2_000);
        assertThat(batcher.pending()).isEqualTo(500);
        assertThat(add(request(2, LoadShedder.FAIR_COMMANDS, 1))).isNotDone();
        addOfManySessions(500);
        assertThat(batcher.pending()).isEqualTo(1_001);
        passMillis(1_000);
        assertThat(add(request(3, 1, 1)).getNow(null)).hasFieldOrPropertyWithValue("reason", Reason.BUSY);
    }

    /** The entry also spends a minute in the log, which must not count. */
    private void applyAnEntryAt(int millisPerRequest) {
        addOfManySessions(1 + ApplyCost.LEAST_REQUESTS);
        apply(take(), 1);
        Batch batch = take();
        passMillis(60_000);
        batch.begin();
        for (int ordinal = 0; ordinal < batch.size(); ordinal++) {
            batch.now(ordinal, new Outcome.Applied(new Position(2, ordinal), new byte[0]));
            passMillis(millisPerRequest);
        }
        batcher.applied(batch);
    }

    private synchronized void passMillis(int millis) {
        nanos += TimeUnit.MILLISECONDS.toNanos(millis);
    }

    private void addOfManySessions(int count) {
        for (int session = 100; session < 100 + count; session++) {
            batcher.add(request(session, 1, 1), outcome -> {});
        }
    }

    @Test
    void aLongWaitOfLargeCommandsRefusesOnlyDeepPipelines() {
        for (int session = 100; session < 124; session++) {
            batcher.add(request(session, 1, 1_000_000), outcome -> {});
        }
        nanos = LoadShedder.LONGEST_WAIT_NANOS;

        assertThat(add(request(2, 1, 1_000_000))).isNotDone();
        assertThat(add(request(3, LoadShedder.FAIR_COMMANDS + 1, 1_000_000)).getNow(null))
                .hasFieldOrPropertyWithValue("reason", Reason.BUSY);
    }

    @Test
    void aPauseWithFewRequestsRefusesNone() {
        addSmall(100);
        nanos = 10 * LoadShedder.LONGEST_WAIT_NANOS;

        assertThat(add(request(2, 1, 1))).isNotDone();
    }

    @Test
    void commandsAfterARefusedOneStayOutOfTheLogUntilItComesAgain() {
        refuseFirstOfSessionTwo();

        assertThat(add(request(2, 2, 1)).getNow(null)).hasFieldOrPropertyWithValue("reason", Reason.BUSY);
        assertThat(add(request(3, 2, 1))).isNotDone();
        assertThat(add(request(2, 1, 1))).isNotDone();
        assertThat(add(request(2, 2, 1))).isNotDone();
    }

    @Test
    void aRefusedCommandThatNeverComesAgainDoesNotBlockItsSession() {
        refuseFirstOfSessionTwo();
        nanos = LoadShedder.LONGEST_WAIT_NANOS + LoadShedder.GAP_NANOS;

        assertThat(add(request(2, 2, 1))).isNotDone();
    }

    @Test
    void requestsOfACallerThatHasLeftStayOutOfTheLog() {
        addSmall(2);
        Caller caller = new Caller();
        batcher.add(request(2, 1, 1), caller);
        batcher.add(Envelope.read(Machine.QUEUE, new byte[] {1}), caller);
        caller.present = false;

        apply(take(), 1);

        assertThat(take().size()).isEqualTo(1);
        assertThat(caller.heard).containsExactly(Recipient.DROPPED, Recipient.DROPPED);
        assertThat(batcher.pending()).isZero();
    }

    @Test
    void aListingIsNotEvaluatedForACallerThatHasLeft() {
        Caller caller = new Caller();
        caller.present = false;

        new ScanPacer(Runnable::run, (task, delay) -> {}, () -> nanos)
                .execute(new ScanPacer.Task(() -> new Outcome.Unknown("evaluated"), caller));

        assertThat(caller.heard).containsExactly(Recipient.DROPPED);
    }

    private void refuseFirstOfSessionTwo() {
        addSmall(LoadShedder.MANY + 1);
        nanos = LoadShedder.LONGEST_WAIT_NANOS;
        assertThat(add(request(2, 1, 1)).getNow(null)).hasFieldOrPropertyWithValue("reason", Reason.BUSY);
        apply(take(), 1);
    }

    private void addSmall(int count) {
        for (int number = 1; number <= count; number++) {
            batcher.add(request(1, number, 1), outcome -> {});
        }
    }
}
