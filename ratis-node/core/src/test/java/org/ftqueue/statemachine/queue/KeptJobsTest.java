package org.ftqueue.statemachine.queue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.ftqueue.api.PushOptions.NONE;
import static org.ftqueue.api.QueueCommand.AcknowledgeAndKeep.KEPT_MILLIS;
import static org.ftqueue.statemachine.queue.PagedQueue.HOUR_MILLIS;
import static org.ftqueue.statemachine.queue.PagedQueue.JOBS;

import java.io.IOException;
import java.util.Optional;
import org.ftqueue.api.Item;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.Lease;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueCommand.AcknowledgeAndKeep;
import org.ftqueue.api.QueueCommand.Configure;
import org.ftqueue.api.QueueCommand.Query;
import org.ftqueue.api.Reason;
import org.ftqueue.internal.cluster.Level;
import org.ftqueue.internal.wire.queue.JobOps;
import org.ftqueue.internal.wire.queue.SettingEffects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An acknowledgement can ask that a queue without a setting keeps its job for a day. */
class KeptJobsTest extends JobScenario {
    KeptJobsTest() {
        super(Level.NEWEST);
    }

    private static AcknowledgeAndKeep keeping(Lease lease) {
        return new AcknowledgeAndKeep(lease, Optional.of(Item.of("result")));
    }

    private ItemId finish() {
        ItemId id = push("job", NONE);
        assertThat(JobOps.ACK_AND_KEEP.decodeReply(queue.apply(keeping(take()))))
                .isOne();
        return id;
    }

    private boolean isKept(ItemId id) {
        return read(new Query.Status(JOBS, id)) instanceof Outcome.Applied;
    }

    /** A setting of -1 is not made. */
    @ParameterizedTest
    @CsvSource({"-1,-1,24", "1,-1,1", "48,-1,48", "-1,1,1", "-1,48,48"})
    void aSettingOfTheQueueTakesThePlaceOfTheDay(long hoursBefore, long hoursAfter, long keptHours) {
        if (hoursBefore >= 0) {
            queue.apply(Configure.keepDone(JOBS, hoursBefore * HOUR_MILLIS));
        }
        ItemId id = finish();
        if (hoursAfter >= 0) {
            queue.apply(Configure.keepDone(JOBS, hoursAfter * HOUR_MILLIS));
        }
        toDisk();

        after(keptHours * HOUR_MILLIS - 1);
        assertThat(status(id).result().map(Item::text)).contains("result");
        after(2_000);
        assertThat(isKept(id)).isFalse();
        assertThat(details(JOBS).outcomes().done()).isZero();
    }

    @Test
    void otherAcknowledgementsOfThatQueueKeepNothing() {
        finish();
        ItemId plain = push("a", NONE);
        ItemId returned = push("b", NONE);

        queue.apply(new QueueCommand.Acknowledge(take()));
        byte[] reply = queue.apply(new QueueCommand.AcknowledgeWith(take(), Item.of("r")));

        assertThat(JobOps.ACK_WITH.decodeReply(reply)).isZero();
        assertThat(isKept(plain) || isKept(returned)).isFalse();
        assertThat(details(JOBS).settings().keepDoneMillis()).isZero();
    }

    @Test
    void aShorterSettingWarnsAndZeroDeletesThem() {
        ItemId id = finish();

        assertThat(dropsResults(Configure.keepDone(JOBS, KEPT_MILLIS - 1))).isTrue();
        assertThat(dropsResults(Configure.keepDone(JOBS, 0))).isTrue();
        assertThat(dropsResults(Configure.keepDone(JOBS, KEPT_MILLIS))).isFalse();
        assertThat(dropsResults(FairScenario.configuring(FairScenario.FAIR))).isFalse();
        queue.apply(Configure.keepDone(JOBS, 0));
        assertThat(isKept(id)).isFalse();
    }

    private boolean dropsResults(QueueCommand change) {
        return new SettingEffects(details(JOBS), (Configure) change).dropsResults();
    }

    @Test
    void aJobWithoutSpaceCountsAsEvicted() {
        ItemId id = push("job", NONE);

        queue.apply(new QueueCommand.AcknowledgeUnkept(take(), true));

        assertThat(isKept(id)).isFalse();
        assertThat(details(JOBS).outcomes().doneEvicted()).isOne();
    }

    @Test
    void aRefusedTransactionKeepsNothing() throws IOException {
        push("job", NONE);

        assertRejected(LongJobScenario.together(keeping(take()), pushing("x", MEMBER)), Reason.NO_SUCH_BATCH, "2 of 2");
        after(KEPT_MILLIS);
        queue.apply(keeping(take()));
        assertThat(details(JOBS).outcomes().done()).isOne();
    }
}
