package org.ftqueue.shell.invocation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.util.List;
import java.util.Optional;
import org.ftqueue.api.Fairness;
import org.ftqueue.api.Item;
import org.ftqueue.api.ItemFilter;
import org.ftqueue.api.JobCommand;
import org.ftqueue.api.Label;
import org.ftqueue.api.Lease;
import org.ftqueue.api.Level;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.Reason;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.environment.Failures;
import org.ftqueue.wire.WireException;
import org.ftqueue.wire.queue.QueueOps;
import org.junit.jupiter.api.Test;

class NeededLevelTest {
    private static final QueueRef JOBS = QueueRef.of(1);
    private static final QueueCommand UNIQUE =
            new QueueCommand.Push(JOBS, List.of(Item.of("a")), PushOptions.NONE.uniqueBy(Label.of("key")));

    private final NeededLevel atLevel4 = new NeededLevel(probe -> {});
    private final NeededLevel below = new NeededLevel(probe -> {
        throw malformed("opcode 79 is no queue query");
    });

    @Test
    void anUnknownOperationNamesItsLevel() {
        assertThat(refusal(below, new QueueCommand.Pause(JOBS), "opcode 22 is no queue command"))
                .hasMessageContainingAll("level 3", "FTQueue 0.3.0", "ftq cluster upgrade");
        assertThat(refusal(below, new QueueCommand.CloseBatch(Label.of("b")), "opcode 35 is no queue command"))
                .hasMessageContainingAll("level 4", "FTQueue 0.4.0");
    }

    @Test
    void anUnknownOptionNamesItsLevelOnlyIfTheClusterIsBelow() {
        assertThat(refusal(below, UNIQUE, "unknown tag 8")).hasMessageContaining("level 4");
        assertThat(refusal(atLevel4, UNIQUE, "unknown tag 8")).hasMessageContaining("unknown tag 8");
        assertThat(refusal(below, new QueueCommand.Pause(JOBS), "too short")).hasMessageContaining("too short");
    }

    @Test
    void fairnessNamesLevel5AtAClusterOfLevel4() {
        QueueCommand fair = QueueCommand.Configure.fairness(JOBS, Fairness.Change.NONE.withFair(true));
        NeededLevel older = new NeededLevel(probe -> {
            if (probe instanceof QueueCommand.Query.ListGroups) {
                throw malformed("opcode 82 is no queue query");
            }
        });
        assertThat(refusal(older, fair, "unknown tag 8")).hasMessageContainingAll("level 5", "FTQueue 0.5.0");

        NeededLevel current = new NeededLevel(probe -> {
            throw malformed("only a fair queue has a list of its groups");
        });
        assertThat(refusal(current, fair, "a FIFO queue")).hasMessageContaining("a FIFO queue");
    }

    @Test
    void aCheckpointNamesLevel6AlsoInATransaction() {
        QueueCommand checkpoint = JobCommand.Checkpoint.of(new Lease(1, 0, 1), "row", "7");

        for (QueueCommand command : List.of(checkpoint, new QueueCommand.Transaction(List.of(checkpoint, UNIQUE)))) {
            assertThat(refusal(below, command, "opcode 59 is no queue command"))
                    .hasMessageContainingAll("level 6", "ftq cluster upgrade");
        }
    }

    @Test
    void aQueueWithItemsBecomesFairOnlyAtLevel6() {
        QueueCommand fair = QueueCommand.Configure.fairness(JOBS, Fairness.Change.NONE.withFair(true));

        assertThat(catchThrowable(() -> below.of(fair, () -> {
                    throw Failures.of(Optional.empty(), Outcome.rejected(Reason.QUEUE_NOT_EMPTY, "holds 1 item"));
                })))
                .hasMessageContainingAll("level 6", "ftq cluster upgrade");
    }

    @Test
    void aFeatureIsCheckedInAdvance() {
        atLevel4.requireResults("--keep-output");
        assertThat(catchThrowable(() -> below.requireResults("--keep-output")))
                .hasMessageStartingWith("--keep-output needs a cluster at level 4");
    }

    private static Throwable refusal(NeededLevel level, QueueCommand command, String hint) {
        return catchThrowable(() -> level.of(command, () -> {
            throw malformed(hint);
        }));
    }

    private static Failure malformed(String hint) {
        return Failures.of(Optional.empty(), Outcome.rejected(Reason.MALFORMED, hint));
    }

    @Test
    void theGroupOfAListingNamesLevel6AtAClusterOfLevel5() {
        var listing = new QueueCommand.Query.Items(JOBS, ItemFilter.ALL.inGroup(Label.of("a")), Optional.empty(), 1, 0);
        NeededLevel atLevel5 = new NeededLevel(probe -> {
            try {
                QueueOps.decodeQuery(QueueOps.encode(probe), Level.FIFTH);
            } catch (WireException later) {
                throw malformed(later.getMessage());
            }
        });
        assertThat(catchThrowable(() -> atLevel5.of(listing, () -> {
                    throw malformed("tag 4 is unknown");
                })))
                .hasMessageContainingAll("level 6", "FTQueue 0.6.0");
    }
}
