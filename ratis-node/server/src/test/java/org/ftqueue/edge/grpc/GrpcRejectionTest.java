package org.ftqueue.edge.grpc;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Message;
import java.util.Collections;
import java.util.Optional;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.Label;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.Reason;
import org.ftqueue.api.RejectionDetail;
import org.ftqueue.api.SessionId;
import org.ftqueue.edge.ObservedNode;
import org.ftqueue.grpc.v1.Rejected;
import org.ftqueue.harness.Waits;
import org.ftqueue.internal.cluster.Level;
import org.ftqueue.report.RejectionHints;
import org.ftqueue.statemachine.RandomRequests;
import org.ftqueue.statemachine.Rig;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The calls with the largest answers change the state if, and only if, the client of the gRPC listener hears "applied". */
@Timeout(Waits.TEST_SECONDS)
class GrpcRejectionTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Take queues { id: 1 } count: 10000 lease_millis: 1000                    | true
            Take queues { id: 1 } queues { id: 2 } count: 10000                      | false
            Pop queue { id: 1 } count: 10000                                         | true
            Transact operations { pop { queue { id: 1 } count: 10000 } }             | true
            Transact operations { take { queues { id: 1 } count: 10000 } } operations { pop { queue { id: 1 } count: 100 } } | false
            """)
    void aRejectedCallLeavesTheDigestAsItWas(String call, boolean applied) {
        for (Level level : new Level[] {Level.SECOND, Level.NEWEST}) {
            ObservedNode node = new ObservedNode(level);
            SessionId filler = open(node);
            QueueCommand push =
                    new QueueCommand.Push(QueueRef.of(1), Collections.nCopies(QueueCommand.MAX_BATCH, new byte[104]));
            node.state.order(RandomRequests.envelope(filler, 1, 0, Rig.create("jobs")));
            node.state.order(RandomRequests.envelope(filler, 2, 1, push));
            String before = node.state.digest();
            try (GrpcTestServer server = new GrpcTestServer(node)) {
                Message outcome =
                        GrpcCall.outcome(server.call(call + " command { session: '" + open(node) + "' number: 1 }"));
                assertThat(outcome instanceof Rejected)
                        .as("rejected at level %s", level)
                        .isEqualTo(!applied);
                assertThat(node.state.digest().equals(before))
                        .as("unchanged at level %s", level)
                        .isEqualTo(!applied);
            }
        }
    }

    @Test
    void aRejectionHasItsDetail() {
        for (RejectionDetail.Obstacle obstacle : RejectionDetail.Obstacle.values()) {
            assertThat(rejected(Reason.QUEUE_EMPTY, RejectionHints.of(obstacle, Label.of("q"), "1"))
                            .getObstacle())
                    .hasToString("OBSTACLE_" + obstacle);
        }
        assertThat(rejected(Reason.QUEUE_EMPTY, "queue 'q' is empty").getObstacleValue())
                .isZero();
        String full = RejectionHints.of(new RejectionDetail.QueueFull("q", true, 1, 2, 3));
        assertThat(rejected(Reason.LIMIT_EXCEEDED, full).getQueueFull().toString())
                .isEqualToIgnoringWhitespace("label: \"q\" in_bytes: true held: 1 limit: 2 added: 3");
        String group = "group 'g' of queue 'q' has 1 item, and 3 more would exceed its limit of 2;"
                + " push again when workers have finished some, or raise --group-max-items";
        assertThat(rejected(Reason.LIMIT_EXCEEDED, group).getGroupFull().toString())
                .isEqualToIgnoringWhitespace("label: \"q\" group: \"g\" held: 1 limit: 2 added: 3");
    }

    private static Rejected rejected(Reason reason, String hint) {
        return Responses.rejected(new Outcome.Rejected(Optional.empty(), reason, hint));
    }

    private static SessionId open(ObservedNode node) {
        return new SessionId(((Outcome.Applied) node.state.order(Envelope.open())).position());
    }
}
