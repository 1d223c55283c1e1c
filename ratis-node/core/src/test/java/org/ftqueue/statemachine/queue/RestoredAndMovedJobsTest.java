package org.ftqueue.statemachine.queue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.ftqueue.api.PushOptions.NONE;
import static org.ftqueue.statemachine.queue.PagedQueue.JOBS;

import org.ftqueue.api.ItemId;
import org.ftqueue.api.Label;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.Reason;
import org.ftqueue.api.RejectionDetail;
import org.ftqueue.internal.cluster.Level;
import org.ftqueue.report.RejectionHints;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The rules of level 6 for workers that remember which jobs have run, each beside level 5. */
class RestoredAndMovedJobsTest {
    private static JobScenario cluster(boolean sixth) {
        return new JobScenario(sixth ? Level.SIXTH : Level.FIFTH) {};
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aRestoredJobAbsorbsNoPush(boolean sixth) {
        JobScenario jobs = cluster(sixth);
        PushOptions unique = NONE.uniqueBy(Label.of("k"));
        ItemId restored = jobs.push("a", unique);
        jobs.queue.machine.entryBegins(1, 77, RandomCommands.FIRST_DAY_MILLIS);
        jobs.after(1);
        ItemId next = jobs.push("b", unique);
        assertThat(next.equals(restored)).isEqualTo(!sixth);
        jobs.toDisk();
        assertThat(jobs.push("c", unique)).isEqualTo(next);
        jobs.take();
        assertThat(jobs.push("d", unique).equals(next))
                .as("the new job still has the key")
                .isEqualTo(sixth);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theStatusTellsAMovedJobFromAnEndedOne(boolean sixth) {
        JobScenario jobs = cluster(sixth);
        QueueRef target = QueueRef.of(JobScenario.THEN);
        ItemId ended = jobs.push("a", NONE);
        ItemId moved = jobs.push("b", NONE);
        jobs.queue.apply(new QueueCommand.Acknowledge(jobs.take()));
        jobs.queue.apply(new QueueCommand.Move(JOBS, target, 1));
        assertThat(isMoved(jobs, moved, Reason.ITEM_GONE)).isEqualTo(sixth);
        jobs.toDisk();
        assertThat(isMoved(jobs, moved, Reason.ITEM_GONE)).isEqualTo(sixth);
        assertThat(isMoved(jobs, ended, Reason.ITEM_GONE)).isFalse();
        jobs.queue.apply(new QueueCommand.Destroy(JOBS, false));
        assertThat(isMoved(jobs, moved, Reason.NO_SUCH_QUEUE)).isEqualTo(sixth);
        jobs.queue.apply(new QueueCommand.Purge(target));
        assertThat(isMoved(jobs, moved, Reason.NO_SUCH_QUEUE)).isFalse();
    }

    private static boolean isMoved(JobScenario jobs, ItemId id, Reason reason) {
        Outcome.Rejected answer = (Outcome.Rejected) jobs.read(new QueueCommand.Query.Status(JOBS, id));
        assertThat(answer.reason()).isEqualTo(reason);
        return RejectionHints.withDetails(answer).detail().orElse(null) instanceof RejectionDetail.Moved;
    }
}
