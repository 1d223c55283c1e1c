package org.ftqueue.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.ftqueue.api.JobCommand;
import org.ftqueue.api.Label;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.Reason;
import org.ftqueue.api.RejectionDetail.MissingRight;
import org.junit.jupiter.api.Test;

/** The order of the pushes in a refused request. */
class SplitRequestTest {
    @Test
    void aDeniedPlainPushLetsNoCallOvertake() {
        QueueCommand whole = new QueueCommand.Transaction(
                List.of(push("a"), new JobCommand.SendOnce(1, 1, false), push("a"), push("b")));
        assertThat(SplitRequest.of(null, whole)
                        .splitAt(new Outcome.Rejected(
                                Optional.empty(),
                                Reason.ACCESS_DENIED,
                                "denied",
                                List.of(new MissingRight("bob", "push", QueueRef.of(Label.of("b")))))))
                .isFalse();
    }

    private static QueueCommand push(String queue) {
        return new QueueCommand.Push(QueueRef.of(Label.of(queue)), List.of(new byte[1]));
    }
}
