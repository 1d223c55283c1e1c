package org.ftqueue.statemachine.queue.state;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.ftqueue.api.Identity;
import org.ftqueue.internal.queue.SqsReplies.MoveState;
import org.ftqueue.internal.queue.SqsReplies.MoveTask;
import org.junit.jupiter.api.Test;

class SqsQueueTest {
    @Test
    void aRecoveryCancelsTheMoveTaskAndKeepsRetentionRunning() {
        MoveTask task = new MoveTask(1, Optional.empty(), 0, 0, 5, 0, MoveState.RUNNING, "");
        SqsQueue reset = SqsQueue.NONE
                .with(MoveTasks.NONE.started(task, Identity.UNKNOWN, 5, 10))
                .with(new Retention(List.of(new Retention.Mark(1, 5, 4)), 3, 2, 1, 20))
                .withoutProgress();
        assertThat(reset.moves().newest().state()).isEqualTo(MoveState.CANCELLED);
        assertThat(reset.retention()).isEqualTo(new Retention(List.of(), 0, 0, 0, 20));
        assertThat(reset.dueNanos()).isEqualTo(20);
    }
}
