package org.ftqueue.observe.failure;

import static java.util.Optional.empty;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.Optional;
import org.ftqueue.api.Attributes;
import org.ftqueue.api.Checkpoints;
import org.ftqueue.api.Item;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.ItemState;
import org.ftqueue.api.Label;
import org.ftqueue.api.QueuedItem;
import org.junit.jupiter.api.Test;

class FailureTallyTest {
    private static final Label JOBS = Label.of("jobs");

    private final FailureTally tally = new FailureTally();

    private static Optional<Instant> at(long millis) {
        return Optional.of(Instant.ofEpochMilli(millis));
    }

    private static QueuedItem job(String task, String reason, Optional<Instant> failedAt) {
        byte[] body = Item.of("{\"task\": \"" + task + "\"}");
        var failure = Optional.of(new QueuedItem.Failure(reason, failedAt, empty(), JOBS, 1));
        return new QueuedItem(
                new ItemId(1, 0, 0),
                JOBS,
                ItemState.DEAD,
                1,
                empty(),
                empty(),
                empty(),
                empty(),
                failure,
                empty(),
                Attributes.NONE,
                body.length,
                body,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Checkpoints.NONE,
                false);
    }

    @Test
    void aSelectionHasNoJobThatFailedAfterItsListingWasCounted() {
        tally.add(JOBS, FailureSource.DEAD, job("a", "no row 7", at(20)));
        tally.add(JOBS, FailureSource.DEAD, job("a", "no row 8", at(10)));
        tally.add(JOBS, FailureSource.DEAD, job("a", "no row 9", empty()));
        tally.add(JOBS, FailureSource.RETRYING, job("a", "no row 10", at(30)));

        FailureGroup group = tally.groups().get(0);
        FailureSelection dead = group.selection(FailureSource.DEAD);
        assertThat(group.total()).isEqualTo(new Counted(4, at(10), at(30)));
        assertThat(dead.has(job("a", "no row 7", at(20)))).isTrue();
        assertThat(dead.has(job("a", "no row 9", empty()))).isTrue();
        assertThat(dead.has(job("a", "no row 7", at(21)))).isFalse();
        assertThat(dead.has(job("b", "no row 7", at(20)))).isFalse();
        assertThat(dead.has(job("an", "o row 7", at(20)))).isFalse();
    }

    @Test
    void aReadyJobThatFailedInTheSameQueueIsNoDeadLetter() {
        tally.add(JOBS, FailureSource.READY, job("a", "timeout", at(1)));

        assertThat(tally.groups()).isEmpty();
    }

    @Test
    void beyondTheLimitKnownCausesAreStillCountedAndTheOthersInOneSum() {
        for (int i = 0; i < FailureTally.MAX_GROUPS + 3; i++) {
            tally.add(JOBS, FailureSource.DEAD, job("t" + i, "timeout", at(i)));
        }
        tally.add(JOBS, FailureSource.DEAD, job("t7", "timeout", at(8)));

        assertThat(tally.groups()).hasSize(FailureTally.MAX_GROUPS);
        assertThat(tally.groups().get(0).total()).isEqualTo(new Counted(2, at(7), at(8)));
        assertThat(tally.ungrouped()).isEqualTo(3);
    }
}
