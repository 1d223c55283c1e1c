package org.ftqueue.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.ftqueue.Slow;
import org.ftqueue.admin.NodeProbe;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.Reason;
import org.ftqueue.env.ServerSockets;
import org.ftqueue.harness.Waits;
import org.ftqueue.tls.TestIdentities;
import org.ftqueue.tls.Tls;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A client and nodes that prove to each other who they are. */
@Timeout(Waits.TEST_SECONDS)
@Slow
class SecuredClientTest extends ClientFixture {
    /** Longer than any test takes: what ends before that does not wait for it. */
    private static final Duration PATIENCE = Duration.ofHours(1);

    @TempDir
    private Path directory;

    private FakeNode node(TestIdentities identity, Optional<NodeAddress> leader) throws IOException {
        FakeNode.Port secured = (host, port, handlers) -> {
            Tls tls = Tls.ofClient(identity.in(directory));
            ServerSockets sockets = ServerSockets.forNode(1, "fake-node").with(Optional.of(tls));
            sockets.listen(host, port, handlers);
            return sockets::close;
        };
        return opening(new FakeNode(
                Optional.of(secured),
                leader,
                (count, request) -> Optional.of(new Outcome.Applied(FakeNode.SESSION, new byte[8]))));
    }

    private CompletableFuture<Answer> pushAs(TestIdentities identity, List<NodeAddress> nodes) throws IOException {
        Tls tls = Tls.ofClient(identity.in(directory));
        return push(connect(ClientOptions.of(nodes).withIdentity(tls).withDeadline(PATIENCE)), 1);
    }

    @Test
    void theLeaderThatANodeNamesIsReachedInTheSameWay() throws Exception {
        FakeNode leader = node(TestIdentities.N2, Optional.empty());
        FakeNode follower = node(TestIdentities.N1, Optional.of(leader.address()));

        Tls tls = Tls.ofClient(TestIdentities.BILLING.in(directory));
        FtqClient client = connect(ClientOptions.of(List.of(follower.address())).withIdentity(tls));

        for (int item = 1; leader.received().isEmpty(); item++) {
            assertApplied(push(client, item));
        }
    }

    /** Nodes believe a probe's answer according to who gave it. */
    @Test
    void aProbeRefusesANodeThatAnswersUnderAnotherIdThanItsCertificateHas() throws Exception {
        Tls tls = Tls.ofNode(TestIdentities.N1.in(directory), "jobs", "n1", false, line -> {});
        NodeAddress address =
                node(TestIdentities.N2, Optional.empty()).address().as(Optional.of(tls));

        assertThatThrownBy(NodeProbe.status(address, PATIENCE)::join)
                .hasMessageContaining("answers as n1, with the certificate of node n2");
    }

    /** A read changes nothing, so the attempt that went with the connection leaves nothing in doubt. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aReadOnItsWayWhenTheClientIsThrownOutIsRefusedAtOnce(boolean stale) throws Exception {
        FakeNode node = node(TestIdentities.N1, Optional.empty());
        Tls tls = Tls.ofClient(TestIdentities.BILLING.in(directory));
        FtqClient client = connect(
                ClientOptions.of(List.of(node.address())).withIdentity(tls).withDeadline(PATIENCE));
        QueueCommand.Query size = new QueueCommand.Query.Size(QUEUE);
        assertApplied(client.read(size));

        node.deny("the key was revoked");
        Outcome.Rejected refusal = assertRejected(stale ? client.staleRead(size) : client.read(size));

        assertThat(refusal.reason()).isEqualTo(Reason.ACCESS_DENIED);
        assertThat(refusal.hint()).contains("the key was revoked");
    }

    /** Asking again until the deadline changes nothing about a certificate. */
    @ParameterizedTest
    @CsvSource({
        "EXPIRED, N1, the certificate of client billing expired on",
        "OTHER_BILLING, N1, the certificate of node n1 is for cluster 'jobs'",
        "BILLING, EXPIRED_NODE, the certificate of node n1 expired on"
    })
    void anOperationEndsAtOnceIfEveryNodeRefuses(TestIdentities client, TestIdentities server, String why)
            throws Exception {
        List<NodeAddress> nodes = List.of(
                node(server, Optional.empty()).address(),
                node(server, Optional.empty()).address());
        Outcome.Rejected refusal = assertRejected(pushAs(client, nodes));

        assertThat(refusal.reason()).isEqualTo(Reason.ACCESS_DENIED);
        assertThat(refusal.hint()).startsWith("127.0.0.1:").contains(why);
    }
}
