package org.ftqueue.ordering.leader;

import static org.assertj.core.api.Assertions.assertThat;
import static org.ftqueue.ordering.leader.LazyAcknowledgements.MOST_REQUESTS;
import static org.ftqueue.ordering.leader.LazyAcknowledgements.WAIT_NANOS;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.Machine;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Reason;
import org.ftqueue.harness.Waits;
import org.ftqueue.ordering.Recipient;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Each pause of the submitter ends with the next planned event, or else when its time is over. */
@Timeout(value = Waits.TEST_SECONDS, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class LazyAcknowledgementsTest extends BatcherRig {
    private static final long EVENT_NANOS = 100_000;

    private final Queue<Runnable> events = new ArrayDeque<>();
    private final List<Outcome> answers = new ArrayList<>();

    @BeforeEach
    void pauseInVirtualTime() {
        park = asked -> {
            long end = nanos + (events.isEmpty() ? asked : EVENT_NANOS);
            nanos = end;
            if (!events.isEmpty()) {
                events.remove().run();
            }
        };
    }

    private void addLazy(long number) {
        batcher.add(request(1, number, 10), new Recipient() {
            @Override
            public boolean waits() {
                return true;
            }

            @Override
            public boolean isLazy() {
                return true;
            }

            @Override
            public void accept(Outcome outcome) {
                answers.add(outcome);
            }
        });
    }

    private void addOrdinary(long number) {
        CompletableFuture<Outcome> unused = add(request(1, number, 10));
    }

    private static List<Long> numbers(Batch batch) {
        return batch.entry().envelopes().stream().map(Envelope::number).toList();
    }

    @Test
    void itGoesWithTheNextRequestKeepsItsPlaceAndIsAnsweredAfterTheCommit() {
        events.add(() -> addOrdinary(2));
        addLazy(1);

        Batch batch = take();
        assertThat(numbers(batch)).containsExactly(1L, 2L);
        assertThat(nanos).isEqualTo(EVENT_NANOS);
        assertThat(answers).isEmpty();
        apply(batch, 1);
        assertThat(answers).singleElement().isInstanceOf(Outcome.Applied.class);
    }

    @Test
    void laterOnesDoNotProlongTheWaitOfTheFirst() {
        events.add(() -> addLazy(2));
        events.add(() -> addLazy(3));
        addLazy(1);

        assertThat(numbers(take())).containsExactly(1L, 2L, 3L);
        assertThat(nanos).isEqualTo(WAIT_NANOS);
    }

    @Test
    void itWaitsOnlyIfBothTheWorkerAndTheStateAgree() {
        addOrdinary(1);
        finish(take());
        holdsUpNothing = false;
        addLazy(2);

        assertThat(numbers(take())).containsExactly(2L);
        assertThat(nanos).isZero();
    }

    @Test
    void theStateIsAskedWhenTheEntryBeforeItWasApplied() {
        addOrdinary(1);
        addLazy(2);
        holdsUpNothing = false;
        finish(take());

        assertThat(numbers(take())).containsExactly(2L);
        assertThat(nanos).isLessThan(WAIT_NANOS / 10);
    }

    @Test
    void aCommandOfTheLeaderEndsTheWait() {
        events.add(() -> batcher.addUrgent(request(2, 7, 10), ignored -> {}));
        addLazy(1);

        assertThat(numbers(take())).containsExactly(7L, 1L);
        assertThat(nanos).isEqualTo(EVENT_NANOS);
    }

    @Test
    void manyAreWorthAnEntry() {
        for (int number = 2; number <= 2 * MOST_REQUESTS; number++) {
            long later = number;
            events.add(() -> addLazy(later));
        }
        addLazy(1);

        assertThat(numbers(take())).hasSize(MOST_REQUESTS + 1);
    }

    @Test
    void aNodeThatStopsLeadingRejectsIt() {
        events.add(() -> accepting = false);
        addLazy(1);

        assertThat(submitted).isEmpty();
        assertThat(answers)
                .singleElement()
                .isInstanceOfSatisfying(
                        Outcome.Rejected.class,
                        refusal -> assertThat(refusal.reason()).isEqualTo(Reason.NO_LEADER));
    }

    @Test
    void theNextPushDoesNotWaitForAnIdleWorkerToAskAgain() {
        events.add(() -> addOrdinary(2));
        addLazy(1);
        finish(take());
        parks.clear();

        addOrdinary(3);

        assertThat(numbers(take())).containsExactly(3L);
        assertThat(parks).isEmpty();
    }

    @Test
    void theReadOfAResultSharesTheEntryOfTheAcknowledgement() {
        events.add(() -> addOrdinary(2));
        addLazy(1);
        finish(take());

        holdsUpNothing = false;
        events.add(() -> addLazy(3));
        CompletableFuture<Outcome> unused = add(Envelope.read(Machine.QUEUE, new byte[] {1}));

        assertThat(numbers(take())).containsExactly(0L, 3L);
    }

    @Test
    void severalProducersBesideAnIdleWorkerStillShareTheirNextEntry() {
        addOrdinary(1);
        addOrdinary(2);
        addLazy(3);
        addOrdinary(4);
        finish(take());
        finish(take());

        events.add(() -> addOrdinary(6));
        addOrdinary(5);

        assertThat(numbers(take())).containsExactly(5L, 6L);
    }
}
