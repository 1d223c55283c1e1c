package org.ftqueue.edge.grpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grpc.ChannelCredentials;
import io.grpc.InsecureChannelCredentials;
import io.grpc.StatusRuntimeException;
import io.grpc.TlsChannelCredentials;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.ftqueue.edge.FakeNode;
import org.ftqueue.grpc.v1.QueuesGrpc;
import org.ftqueue.grpc.v1.StatusRequest;
import org.ftqueue.grpc.v1.StatusResponse;
import org.ftqueue.harness.Waits;
import org.ftqueue.tls.TestIdentities;
import org.ftqueue.tls.Tls;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Clients of other makers, with what their libraries offer. */
@Timeout(Waits.TEST_SECONDS)
class GrpcTlsTest {
    @TempDir
    private Path directory;

    private GrpcTestServer server(boolean optional) throws IOException {
        return new GrpcTestServer(
                new FakeNode(),
                new FakeNode(),
                Tls.ofNode(TestIdentities.N1.in(directory), "jobs", "n1", optional, line -> {}));
    }

    static ChannelCredentials as(TestIdentities identity, Path directory) throws IOException {
        return TlsChannelCredentials.newBuilder()
                .keyManager(certificates(identity, directory), Files.newInputStream(identity.in(directory)))
                .trustManager(certificates(TestIdentities.N1, directory))
                .build();
    }

    /** Without a certificate of its own. */
    static ChannelCredentials anonymous(Path directory) throws IOException {
        return TlsChannelCredentials.newBuilder()
                .trustManager(certificates(TestIdentities.N1, directory))
                .build();
    }

    /** The file without the key, which some libraries take for a certificate. */
    private static InputStream certificates(TestIdentities identity, Path directory) throws IOException {
        String text = Files.readString(identity.in(directory));
        return new ByteArrayInputStream(
                text.substring(text.indexOf("-----BEGIN CERT")).getBytes(StandardCharsets.US_ASCII));
    }

    private static void call(GrpcTestServer server, ChannelCredentials credentials) {
        StatusResponse status =
                QueuesGrpc.newBlockingStub(server.channel(credentials)).status(StatusRequest.getDefaultInstance());
        assertThat(status.getNode()).isEqualTo("n1");
    }

    private static void assertRefused(GrpcTestServer server, ChannelCredentials credentials, String why) {
        assertThatThrownBy(() -> call(server, credentials))
                .isInstanceOf(StatusRuntimeException.class)
                .hasMessageStartingWith("UNAUTHENTICATED: ")
                .hasMessageContaining(why);
    }

    @Test
    void aClientIsServedOrReadsWhyNot() throws IOException {
        try (GrpcTestServer server = server(false)) {
            call(server, as(TestIdentities.BILLING, directory));
            assertRefused(server, as(TestIdentities.EXPIRED, directory), "client billing expired on 2021-01-01");
            assertRefused(server, as(TestIdentities.OTHER_BILLING, directory), "for cluster 'other'");
            assertRefused(server, anonymous(directory), "requires a certificate");
            assertRefused(server, InsecureChannelCredentials.create(), "speaks TLS only");
        }
    }

    @Test
    void aClusterThatChangesToTlsServesBoth() throws IOException {
        try (GrpcTestServer server = server(true)) {
            call(server, as(TestIdentities.BILLING, directory));
            call(server, InsecureChannelCredentials.create());
        }
    }
}
