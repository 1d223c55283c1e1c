package org.ftqueue.statemachine.queue;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.TreeSet;
import org.ftqueue.PlantedBug;
import org.ftqueue.Slow;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A bug each in outcomes, done items, unique keys and batches, which the seeds of {@link QueueModelTest} must find. */
@Slow
@Tag("hunt")
class JobMutantsTest {
    enum Mutant {
        A_RELEASE_AFTER_THE_LEASE_EXPIRED_COUNTS_AGAIN(
                "command/Deliveries.java",
                "item.leaseHolds() && queue.tracked().stateOf(item) == ItemState.LEASED",
                "item.leaseHolds()"),
        DONE_ITEMS_GO_BEFORE_THEIR_TIME(
                "state/DoneItems.java",
                "toNanos(done.settings().keepDoneMillis())",
                "toNanos(done.settings().keepDoneMillis() / 2)"),
        A_UNIQUE_KEY_IS_HELD_DURING_THE_RUN(
                "state/Ledger.java", "unacknowledged++;\n        releaseKey(item);", "unacknowledged++;"),
        A_REJECTED_TRANSACTION_COUNTS_FOR_ITS_BATCH(
                "state/QueueTable.java", "context.batches = savepoint.batches();", "");

        private final String file;
        private final String right;
        private final String wrong;

        Mutant(String file, String right, String wrong) {
            this.file = file;
            this.right = right;
            this.wrong = wrong;
        }
    }

    @ParameterizedTest
    @EnumSource
    void theModelDisagrees(Mutant mutant, @TempDir Path directory) {
        PlantedBug bug = new PlantedBug("statemachine/queue/" + mutant.file, mutant.right, mutant.wrong);

        assertThatThrownBy(() -> bug.call(JobMutantsTest.class, "runSeeds", directory))
                .cause()
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining("seed ");
    }

    static void runSeeds() throws IOException {
        for (long seed = 1; seed <= 20; seed++) {
            QueueModelTest.run(seed, new TreeSet<>());
        }
    }
}
