package org.ftqueue.shell.invocation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.ItemState;
import org.ftqueue.api.JobCommand;
import org.ftqueue.api.Label;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.Reason;
import org.ftqueue.api.Seen;
import org.ftqueue.api.SeenJob;
import org.ftqueue.internal.wire.queue.QueueOps;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.environment.Failures;
import org.junit.jupiter.api.Test;

class IdStepsTest {
    private static List<ItemId> ids(int count) {
        return IntStream.range(0, count).mapToObj(i -> new ItemId(3, i, 0)).toList();
    }

    private static Failure rejected(Reason reason) {
        return Failures.of(Optional.empty(), Outcome.rejected(reason, "refused"));
    }

    @Test
    void theLongestRequestWithIdsFitsASequencerGroup() {
        QueueRef queue = QueueRef.of(Label.of("q".repeat(Label.MAX_BYTES)));
        Seen.Jobs seen = new Seen.Jobs(ids(QueueCommand.MAX_IDS).stream()
                .map(id -> new Seen.Job(new SeenJob(id, 0, 0), ItemState.DEAD))
                .toList());
        var retry = new JobCommand.IfUnchanged(seen, new JobCommand.RetryFromStart(queue, seen.ids()));
        assertThat(QueueOps.encode(retry).length).isLessThanOrEqualTo(Envelope.MAX_GROUP_COMMAND_BYTES);
    }

    @Test
    void aQueueThatHoldsLessThanOneRequestIsFilledInOrder() {
        List<ItemId> queue = new ArrayList<>();
        Failure full = rejected(Reason.LIMIT_EXCEEDED);
        assertThatThrownBy(() -> IdSteps.sendUntilFull(ids(1_000), step -> {
                    if (queue.size() + step.size() > 100) {
                        throw full;
                    }
                    queue.addAll(step);
                }))
                .isSameAs(full);
        assertThat(queue).isEqualTo(ids(100));
    }

    @Test
    void anotherFailureIsNotSentAgain() {
        List<Integer> sizes = new ArrayList<>();
        Failure denied = rejected(Reason.ACCESS_DENIED);
        assertThatThrownBy(() -> IdSteps.sendUntilFull(ids(2_600), step -> {
                    sizes.add(step.size());
                    if (sizes.size() == 3) {
                        throw denied;
                    }
                }))
                .isSameAs(denied);
        assertThat(sizes).containsExactly(1_000, 1_000, 600);
    }
}
