package org.ftqueue.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.ftqueue.node.ThreeNodes.N1;
import static org.ftqueue.node.ThreeNodes.N2;

import com.google.protobuf.ByteString;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.LongFunction;
import org.ftqueue.api.Item;
import org.ftqueue.api.Label;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.Reason;
import org.ftqueue.api.RequestId;
import org.ftqueue.api.SessionId;
import org.ftqueue.client.FtqClient;
import org.ftqueue.grpc.v1.Command;
import org.ftqueue.grpc.v1.PopRequest;
import org.ftqueue.grpc.v1.PopResponse;
import org.ftqueue.grpc.v1.PushRequest;
import org.ftqueue.grpc.v1.PushResponse;
import org.ftqueue.grpc.v1.QueuesGrpc.QueuesBlockingStub;
import org.ftqueue.grpc.v1.Rejected;
import org.ftqueue.grpc.v1.SizeRequest;
import org.ftqueue.grpc.v1.SizeResponse;
import org.ftqueue.harness.Waits;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The rules of sessions hold through every node and every protocol. */
@Timeout(Waits.TEST_SECONDS)
class GrpcSessionsTest extends GrpcCluster {
    @Test
    void aFullWindowLeavesTheNumberFree() {
        LongFunction<Command> unacknowledged =
                each -> Command.newBuilder().setSession(session).setNumber(each).build();
        talk("Create command { session: {session} number: 1 } label: \"jobs~\" => id: #");
        for (long each = 2; each <= 256; each++) {
            assertThat(ask(nodes.get(0), QueuesBlockingStub::push, push(unacknowledged.apply(each), "a"))
                            .hasApplied())
                    .isTrue();
        }
        PushRequest oneMore = push(unacknowledged.apply(257), "a");
        Rejected full = patiently()
                .until(
                        () -> nodes.get(0).push(oneMore),
                        response -> response.getRejected().hasPosition())
                .getRejected();
        assertThat(full.getReason()).isEqualTo(Rejected.Reason.WINDOW_FULL);
        assertThat(full.getHint()).contains("acknowledged_through");
        assertThat(full.getPassing()).isTrue();
        Command acknowledging = unacknowledged.apply(257).toBuilder()
                .setAcknowledgedThrough(256)
                .build();
        assertThat(ask(nodes.get(0), QueuesBlockingStub::push, push(acknowledging, "a"))
                        .getApplied()
                        .getSize())
                .isEqualTo(256);
    }

    @Test
    void aRequestIsExecutedOnceThroughWhicheverProtocolItIsRepeated() throws Exception {
        talk("Create label: \"jobs~\" => id: #");
        PushRequest push = push(next(), "once");
        PushResponse first = ask(nodes.get(0), QueuesBlockingStub::push, push);
        assertThat(first.hasApplied()).isTrue();
        for (QueuesBlockingStub node : nodes) {
            assertThat(ask(node, QueuesBlockingStub::push, push)).isEqualTo(first);
        }

        FtqClient binary = cluster.client();
        QueueRef queue = QueueRef.of(Label.of(jobs.getLabel()));
        RequestId id = new RequestId(SessionId.parse(session), number);
        QueueCommand same = new QueueCommand.Push(queue, List.of(Item.of("once")));
        Outcome repeated =
                binary.ask(id, same).get(Waits.SECONDS, TimeUnit.SECONDS).outcome();
        assertThat(repeated)
                .isInstanceOfSatisfying(
                        Outcome.Applied.class,
                        applied -> assertThat(applied.position().index())
                                .isEqualTo(first.getApplied().getPosition().getIndex()));

        PushRequest other = push(push.getCommand(), "else");
        assertThat(ask(nodes.get(2), QueuesBlockingStub::push, other)
                        .getRejected()
                        .getReason())
                .isEqualTo(Rejected.Reason.REQUEST_ID_REUSED);
        Outcome reused = binary.ask(id, new QueueCommand.Pop(queue, 1, false))
                .get(Waits.SECONDS, TimeUnit.SECONDS)
                .outcome();
        assertThat(reused)
                .isInstanceOfSatisfying(
                        Outcome.Rejected.class,
                        rejected -> assertThat(rejected.reason()).isEqualTo(Reason.REQUEST_ID_REUSED));
        talk("Size queue { label: \"jobs~\" } => size: 1");
    }

    @Test
    void aRequestIsRepeatedAfterTheNodeThatAnsweredItIsGone() {
        talk("Create label: \"jobs~\" => id: #");
        ask(QueuesBlockingStub::push, push(next(), "a", "b"));
        PopRequest pop = pop();
        PopResponse first = ask(nodes.get(0), QueuesBlockingStub::pop, pop);
        assertThat(first.getApplied().getItemsList()).containsExactly(ByteString.copyFromUtf8("a"));

        cluster.stop(N1);
        assertThat(ask(nodes.get(1), QueuesBlockingStub::pop, pop)).isEqualTo(first);
        assertThat(ask(nodes.get(2), QueuesBlockingStub::pop, pop())
                        .getApplied()
                        .getItemsList())
                .containsExactly(ByteString.copyFromUtf8("b"));
    }

    @Test
    void aNodeWithoutAQuorumSaysSo() {
        talk("Create label: \"jobs~\" => id: #");
        cluster.stop(N1);
        cluster.stop(N2);
        SizeRequest size = SizeRequest.newBuilder().setQueue(jobs).build();
        Rejected rejected = patiently()
                .until(() -> nodes.get(2).size(size), SizeResponse::hasRejected)
                .getRejected();
        assertThat(rejected.getReason()).isEqualTo(Rejected.Reason.NO_LEADER);
        assertThat(rejected.getPassing()).isTrue();
        assertThat(rejected.hasPosition()).isFalse();
    }
}
