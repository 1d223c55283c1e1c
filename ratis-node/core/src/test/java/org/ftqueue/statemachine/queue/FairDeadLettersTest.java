package org.ftqueue.statemachine.queue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.ftqueue.statemachine.queue.PagedQueue.HOUR_MILLIS;
import static org.ftqueue.statemachine.queue.PagedQueue.JOBS;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.ftqueue.api.GroupInfo;
import org.ftqueue.api.Label;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueOptions;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.SqsCommands;
import org.ftqueue.internal.wire.queue.QueueReplies;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tenants on their way from a fair queue to its dead-letter queue, and from there into a fair queue. */
class FairDeadLettersTest extends FairScenario {
    @BeforeEach
    void makeFair() {
        configure(FAIR.withGroupMaxLeased(3));
    }

    private void sendDeadLettersTo(Label dead) {
        queue.apply(new QueueCommand.SetOptions(JOBS, new QueueOptions(1, Optional.of(dead))));
    }

    private void createBySqs(Label label) {
        queue.apply(new SqsCommands.SqsSetQueue(label, "", true, Map.of(), Optional.empty(), Map.of(), List.of()));
    }

    /** The queue {@code then} exists, and was not created through SQS. */
    @ParameterizedTest
    @CsvSource({"new, false, 6", "standard, true, 6", "ordered.fifo, true, 1", "then, false, 1"})
    void deadLettersOfOneTenantAreDeliveredTogetherUnlessTheirQueueKeepsOrder(String name, boolean sqs, int delivered) {
        Label dead = Label.of(name);
        if (sqs) {
            createBySqs(dead);
        }
        sendDeadLettersTo(dead);
        push("a", 6);
        for (int round = 0; round < 2; round++) {
            queue.take(3);
            after(HOUR_MILLIS);
            queue.restart();
        }

        byte[] reply = queue.apply(new QueueCommand.Take(List.of(QueueRef.of(dead)), 9, HOUR_MILLIS));

        assertThat(QueueReplies.decodeLeasedItems(reply)).hasSize(delivered);
    }

    @Test
    void aDeadLetterQueueWithItemsStaysAsItIs() {
        Label dead = Label.of("standard");
        createBySqs(dead);
        sendDeadLettersTo(dead);
        queue.apply(new QueueCommand.Push(QueueRef.of(dead), List.of(new byte[1])));
        push("a", 1);
        queue.apply(new QueueCommand.Reject(take()));

        assertThat(details(QueueRef.of(dead)).summary().size()).isEqualTo(2);
        assertThat(details(QueueRef.of(dead)).settings().fairness().fair()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void messagesOfAPlainQueueJoinTheirTenantsAlsoFromDisk(boolean byTask) {
        sendDeadLettersTo(THEN);
        for (String tenant : List.of("a", "a", "b")) {
            queue.apply(new QueueCommand.Push(
                    QueueRef.of(THEN),
                    Collections.nCopies(5, new byte[5_000]),
                    PushOptions.NONE.withAttribute(SqsCommands.GROUP_ID, tenant)));
        }
        toDisk();

        if (byTask) {
            queue.apply(new SqsCommands.SqsStartMove(THEN, "", Optional.of(Label.of("jobs")), 0));
            IntStream.range(0, 40).forEach(step -> after(100));
        } else {
            IntStream.range(0, 15).forEach(step -> queue.apply(new QueueCommand.Move(QueueRef.of(THEN), JOBS, 1)));
        }

        assertThat(groups()).extracting(GroupInfo::ready).containsExactly(10L, 5L);
        assertThat(groups().get(0).group()).contains(Label.of("a"));
    }
}
