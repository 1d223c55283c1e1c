package org.ftqueue.statemachine.queue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.ftqueue.api.PushOptions.NONE;
import static org.ftqueue.statemachine.queue.PagedQueue.JOBS;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.Item;
import org.ftqueue.api.JobCommand.SendOnce;
import org.ftqueue.api.Label;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueCommand.Push;
import org.ftqueue.api.QueueCommand.PushForIds;
import org.ftqueue.api.QueueCommand.Transaction;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.Reason;
import org.ftqueue.api.RejectionDetail.RefusedStep;
import org.ftqueue.internal.cluster.Level;
import org.ftqueue.internal.wire.queue.QueueOps;
import org.ftqueue.internal.wire.queue.QueueReplies;
import org.ftqueue.report.RejectionHints;
import org.junit.jupiter.api.Test;

/** A transaction takes 10,000 pushes, however they differ. */
class LongTransactionsTest extends JobScenario {
    LongTransactionsTest() {
        super(Level.NEWEST);
    }

    private static List<QueueCommand> differentPushes(int count) {
        List<QueueCommand> pushes = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            PushOptions options = NONE.inGroup(Label.of(i)).delayedBy(i % 3).uniqueBy(Label.of(i));
            pushes.add(new PushForIds(new Push(i % 2 == 0 ? JOBS : QueueRef.of(THEN), List.of(Item.of(i)), options)));
        }
        return pushes;
    }

    @Test
    void allAreStoredAndTheirIdsFitTheReply() {
        queue.apply(FairScenario.configuring(FairScenario.FAIR));
        Transaction all = new Transaction(differentPushes(10_000));
        assertThat(queue.claims(all)).as("one for each queue").hasSize(2);

        byte[] reply = queue.apply(all);

        assertThat(reply.length).isLessThan(Envelope.MAX_COMMAND_BYTES);
        assertThat(QueueReplies.decodeReplies(reply)).hasSize(10_000);
        assertThat(queue.machine.itemCount()).isEqualTo(10_000);
    }

    @Test
    void theLastStepUndoesAll() throws IOException {
        List<QueueCommand> steps = differentPushes(9_999);
        steps.add(pushing("x", MEMBER));

        assertRejected(new Transaction(steps), Reason.NO_SUCH_BATCH, "10000 of 10000");
        Outcome.Rejected refusal = (Outcome.Rejected) queue.ask(new Transaction(steps));
        assertThat(RejectionHints.withDetails(refusal).detail(RefusedStep.class))
                .contains(new RefusedStep(10_000, 10_000));
    }

    @Test
    void oneSerialGuardsThemAll() {
        List<QueueCommand> steps = new ArrayList<>(Collections.nCopies(10_000, pushing("x", NONE)));
        steps.add(0, new SendOnce(1, 10_000, false));

        queue.apply(new Transaction(steps));
        queue.apply(new Transaction(steps));

        assertThat(queue.machine.itemCount()).isEqualTo(10_000);
    }

    @Test
    void theLengthsOfManyRepliesCountTowardsTheReply() throws IOException {
        queue.apply(new Push(JOBS, List.of(new byte[980_000])));
        List<QueueCommand> steps = new ArrayList<>(Collections.nCopies(10_000, pushing("x", NONE)));
        steps.add(0, new QueueCommand.Pop(JOBS, 1, false));

        assertRejected(new Transaction(steps), Reason.TOO_LARGE, "one answer");
    }

    @Test
    void pushesAndOtherOperationsHaveALimitEach() {
        assertThatThrownBy(() -> new Transaction(differentPushes(10_001))).hasMessageContaining("not 10001 and 0");
        assertThatThrownBy(() -> new Transaction(Collections.nCopies(1_001, PagedQueue.taking(1))))
                .hasMessageContaining("not 0 and 1001");
    }

    /** Sessions remember these texts. */
    @Test
    void anEarlierLevelRefusesInTheWordsOfItsRelease() {
        byte[] bytes = QueueOps.encode(new Transaction(differentPushes(1_001)));
        assertThat(QueueOps.findNewest(bytes).level()).isEqualTo(Level.NINTH);
        bytes[0] = 0x0e;

        assertThatThrownBy(() -> QueueOps.decodeCommand(bytes, Level.EIGHTH))
                .hasMessage("a transaction has 1 to 1000 operations, not 1001");
        assertThatThrownBy(() -> QueueOps.decodeCommand(QueueOps.encode(new SendOnce(1, 1_000, false)), Level.EIGHTH))
                .hasMessage("send-once has a positive serial, and guards 0 to 999 operations");
    }
}
