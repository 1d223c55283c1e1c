package org.ftqueue.shell.load;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.ftqueue.api.Lease;
import org.ftqueue.api.LeasedItem;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Position;
import org.ftqueue.api.Reason;
import org.junit.jupiter.api.Test;

/** Each rule of the verdict, on a history that breaks it and on the nearest one that does not. */
class LoadHistoryTest {
    private static final Outcome APPLIED = new Outcome.Applied(Position.NONE, new byte[0]);
    private static final Outcome REJECTED = Outcome.rejected(Reason.NO_LEADER, "");
    private static final Outcome UNKNOWN = new Outcome.Unknown("");

    private final LoadHistory history = new LoadHistory();
    private long index;

    private int push(int producer, Outcome outcome) {
        int number = history.next(producer).orElseThrow();
        history.pushed(number, outcome);
        return number;
    }

    private static LeasedItem item(Object body, long id, int delivery) {
        return new LeasedItem(new Lease(1, id, delivery), body.toString().getBytes(StandardCharsets.UTF_8));
    }

    private void deliver(LeasedItem item, Outcome acknowledgement) {
        history.taken(new Position(++index, 0), List.of(item));
        history.acknowledged(item, acknowledgement);
    }

    private Optional<String> violation() {
        return history.judge(true).violation();
    }

    @Test
    void unknownOutcomesAndRedeliveriesAreNoFailure() {
        deliver(item(push(0, APPLIED), 0, 1), APPLIED);
        push(0, REJECTED);
        push(0, UNKNOWN);
        deliver(item(push(0, UNKNOWN), 1, 1), APPLIED);
        deliver(item(push(0, APPLIED), 2, 1), UNKNOWN);
        int again = push(0, APPLIED);
        deliver(item(again, 3, 1), UNKNOWN);
        deliver(item(again, 3, 2), REJECTED);
        deliver(item(again, 3, 3), APPLIED);

        assertThat(history.judge(true)).isEqualTo(new Verdict(3, 1, 2, 4, 1, 0, Optional.empty()));
    }

    @Test
    void aConfirmedItemThatNeverComesIsLostOnceTheQueueIsEmpty() {
        deliver(item(push(0, APPLIED), 0, 1), APPLIED);
        push(0, APPLIED);
        push(0, APPLIED);

        assertThat(history.judge(false).violation()).isEmpty();
        assertThat(history.firstUnconsumed()).get().asString().startsWith("item 2 ");
        assertThat(violation())
                .contains(
                        "item 2 is lost: its push was confirmed, but it was never delivered; 2 items are wrong in all");
    }

    @Test
    void anItemMustComeAgainAfterARejectedAcknowledgement() {
        deliver(item(push(0, APPLIED), 0, 1), REJECTED);
        assertThat(violation()).get().asString().startsWith("item 1 is lost");
    }

    @Test
    void evenAnUnknownPushIsStoredAtMostOnce() {
        int number = push(0, UNKNOWN);
        deliver(item(number, 7, 1), APPLIED);
        deliver(item(number, 9, 1), APPLIED);
        assertThat(violation()).contains("item 1 was stored twice, with the ids 1-7 and 1-9");
    }

    @Test
    void aRejectedItemIsNeverDelivered() {
        deliver(item(push(0, REJECTED), 0, 1), APPLIED);
        assertThat(violation()).contains("item 1 was delivered, although its push was rejected");
    }

    @Test
    void anItemIsConsumedOnce() {
        int number = push(0, APPLIED);
        deliver(item(number, 0, 1), APPLIED);
        deliver(item(number, 0, 2), UNKNOWN);
        assertThat(violation()).contains("item 1 was delivered again after it was consumed");

        deliver(item(number, 0, 3), APPLIED);
        assertThat(violation()).contains("item 1 was consumed twice");
    }

    @Test
    void aLeaseIsGivenOnce() {
        int number = push(0, APPLIED);
        deliver(item(number, 0, 1), APPLIED);
        deliver(item(number, 0, 1), REJECTED);
        assertThat(violation()).contains("item 1 was delivered twice under the lease 1-0-1");
    }

    /** A cut-off leader that confirms alone also lets its workers consume, so no item is missing. */
    @Test
    void anIdHoldsOneItem() {
        deliver(item(push(0, APPLIED), 5, 1), APPLIED);
        deliver(item(push(1, APPLIED), 5, 1), APPLIED);
        assertThat(violation()).contains("item 1 was stored, and then forgotten: item 2 got the same id");
    }

    @Test
    void anItemThatNoProducerHasPushedIsNamed() {
        push(0, UNKNOWN);
        deliver(item(2, 0, 1), APPLIED);
        assertThat(violation()).contains("item '2' was delivered, but the load has not pushed it");
    }

    @Test
    void onlyTheFirstDeliveriesOfOneProducersConfirmedPushesAreInOrder() {
        int first = push(0, APPLIED);
        int unknown = push(0, UNKNOWN);
        int unseen = push(0, APPLIED);
        int second = push(0, APPLIED);
        int other = push(1, APPLIED);
        deliver(item(other, 0, 1), APPLIED);
        deliver(item(first, 1, 1), APPLIED);
        deliver(item(second, 3, 1), APPLIED);
        deliver(item(unknown, 4, 1), APPLIED);
        deliver(item(unseen, 2, 2), APPLIED);
        assertThat(violation()).isEmpty();

        List<LeasedItem> swapped = new ArrayList<>(List.of(item(push(0, APPLIED), 6, 1), item(push(0, APPLIED), 5, 1)));
        Collections.reverse(swapped);
        history.taken(new Position(++index, 0), swapped);
        swapped.forEach(item -> history.acknowledged(item, APPLIED));
        assertThat(violation())
                .contains("item 7 was delivered before item 6, which the same producer had pushed earlier");
    }

    @Test
    void theOrderInWhichAnswersArriveDoesNotMatter() {
        for (int seed = 0; seed < 100; seed++) {
            LoadHistory shuffled = new LoadHistory();
            List<Runnable> answers = new ArrayList<>();
            for (int i = 0; i < 20; i++) {
                int number = shuffled.next(i % 3).orElseThrow();
                answers.add(() -> shuffled.pushed(number, APPLIED));
                for (int delivery = 1; delivery <= 2; delivery++) {
                    LeasedItem item = item(number, number, delivery);
                    Position take = new Position(100L * delivery + number, 0);
                    Outcome outcome = delivery == 1 ? REJECTED : APPLIED;
                    answers.add(() -> shuffled.taken(take, List.of(item)));
                    answers.add(() -> shuffled.acknowledged(item, outcome));
                }
            }
            Collections.shuffle(answers, new Random(seed));
            answers.forEach(Runnable::run);

            assertThat(shuffled.judge(true))
                    .as("seed %d", seed)
                    .isEqualTo(new Verdict(20, 0, 0, 20, 20, 0, Optional.empty()));
        }
    }

    @Test
    void theNumbersEnd() {
        for (int i = 0; i < LoadHistory.MAX_ITEMS; i++) {
            push(0, UNKNOWN);
        }
        deliver(item(LoadHistory.MAX_ITEMS, 0, 1), APPLIED);

        assertThat(history.next(0)).isEmpty();
        assertThat(violation()).isEmpty();
    }
}
