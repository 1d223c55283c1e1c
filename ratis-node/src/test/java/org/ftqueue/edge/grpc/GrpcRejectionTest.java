package org.ftqueue.edge.grpc;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Message;
import java.util.Collections;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.Level;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.SessionId;
import org.ftqueue.edge.ObservedNode;
import org.ftqueue.grpc.v1.Rejected;
import org.ftqueue.statemachine.RandomRequests;
import org.ftqueue.statemachine.Rig;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The calls with the largest answers change the state if, and only if, the client of the gRPC listener hears "applied". */
@Timeout(60)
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

    private static SessionId open(ObservedNode node) {
        return new SessionId(((Outcome.Applied) node.state.order(Envelope.open())).position());
    }
}
