package org.ftqueue.shell.command.work.route;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.Flow;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Test;

class AnswerBodyTest {
    private static final int PART = AnswerBody.HEAD_BYTES;

    /** Delivers one part for each request. */
    private static void send(AnswerBody body, int parts) {
        body.onSubscribe(new Flow.Subscription() {
            private int sent;

            @Override
            public void request(long count) {
                if (sent++ < parts) {
                    body.onNext(List.of(ByteBuffer.allocate(PART)));
                } else {
                    body.onComplete();
                }
            }

            @Override
            public void cancel() {}
        });
    }

    @Test
    void anAnswerPausesOnlyWhenTheBudgetIsUsedUp() throws Exception {
        Semaphore budget = new Semaphore(4 * PART);
        try (AnswerBody first = new AnswerBody(budget);
                AnswerBody second = new AnswerBody(budget)) {
            send(first, 5);
            send(second, 5);
            assertThat(first.bytes()).hasSize(5 * PART);
            assertThat(second.bytes()).hasSize(2 * PART);

            second.awaitRest();
            assertThat(second.bytes()).hasSize(5 * PART);
        }
        assertThat(budget.availablePermits()).isEqualTo(4 * PART);
    }
}
