package org.ftqueue.ordering.raft.grpc;

import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSessionContext;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.apache.ratis.thirdparty.io.grpc.StatusRuntimeException;
import org.apache.ratis.thirdparty.io.netty.buffer.ByteBufAllocator;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.ApplicationProtocolConfig;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.ApplicationProtocolNames;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.ApplicationProtocolNegotiator;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.ClientAuth;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.IdentityCipherSuiteFilter;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.JdkSslContext;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.NotSslRecordException;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SslContext;
import org.ftqueue.internal.tls.Caller;
import org.ftqueue.internal.tls.NodeCheck;
import org.ftqueue.ordering.raft.rpc.PeerSecurity;
import org.ftqueue.tls.Tls;

/**
 * Secures gRPC's connections to one node. Each uses the certificate that this node has when it opens, and its handshake fails unless
 * that very node answers. Thread-safe.
 */
final class GrpcClientTls extends SslContext {
    private static final String[] PROTOCOLS = {"TLSv1.3", "TLSv1.2"};
    private static final ApplicationProtocolConfig HTTP_2 = new ApplicationProtocolConfig(
            ApplicationProtocolConfig.Protocol.ALPN,
            ApplicationProtocolConfig.SelectorFailureBehavior.NO_ADVERTISE,
            ApplicationProtocolConfig.SelectedListenerFailureBehavior.ACCEPT,
            ApplicationProtocolNames.HTTP_2);

    private final PeerSecurity security;
    private final Tls tls;
    private final RaftPeer peer;

    /** @param security of a node that has a certificate */
    GrpcClientTls(PeerSecurity security, RaftPeer peer) {
        this.security = security;
        this.tls = security.tls().orElseThrow();
        this.peer = peer;
    }

    /** Tells the operator if a call to that node has failed because of TLS. */
    static void report(PeerSecurity security, RaftPeer peer, StatusRuntimeException failure) {
        if (failure.getStatus().getCode() == Status.Code.UNAUTHENTICATED) {
            security.notAdmitted(
                    peer.getAddress(), String.valueOf(failure.getStatus().getDescription()));
        }
        security.tls()
                .ifPresent(tls -> PeerSecurity.find(failure, CertificateException.class)
                        .map(Throwable::getMessage)
                        .or(() -> PeerSecurity.find(failure, NotSslRecordException.class)
                                .filter(plain -> !tls.isOptional())
                                .map(plain -> "there is no TLS handshake with it; check that it has a certificate"))
                        .ifPresent(
                                why -> tls.report("node " + peer.getId() + " at " + peer.getAddress() + ": " + why)));
    }

    @Override
    public SSLEngine newEngine(ByteBufAllocator memory) {
        CompletableFuture<SSLEngine> engine = new CompletableFuture<>();
        engine.complete(
                context((node, chain) -> admit(node, chain, engine.join())).newEngine(memory));
        return engine.join();
    }

    /** A node is known by its id, whatever its address. */
    @Override
    public SSLEngine newEngine(ByteBufAllocator memory, String host, int port) {
        return newEngine(memory);
    }

    private void admit(Caller node, List<X509Certificate> chain, SSLEngine engine) throws CertificateException {
        PeerSecurity.requireCalled(node, peer.getId());
        security.watch(engine::isInboundDone, tls.admission().toNodeWith(chain, () -> close(engine)));
    }

    /** Ratis does not expose the socket. A closed engine passes no more data, and gRPC closes the socket when it next uses it. */
    private static void close(SSLEngine engine) {
        engine.closeOutbound();
        try {
            engine.closeInbound();
        } catch (SSLException closedAnyway) {
            // The JDK objects that the other side has not closed first.
        }
    }

    private SslContext context(NodeCheck check) {
        return new JdkSslContext(
                tls.clientContext(check),
                true,
                null,
                IdentityCipherSuiteFilter.INSTANCE,
                HTTP_2,
                ClientAuth.NONE,
                PROTOCOLS,
                false);
    }

    @Override
    public boolean isClient() {
        return true;
    }

    @Override
    @SuppressWarnings("deprecation") // gRPC asks for it.
    public ApplicationProtocolNegotiator applicationProtocolNegotiator() {
        return HTTP_2::supportedProtocols;
    }

    @Override
    public List<String> cipherSuites() {
        return context((node, chain) -> {}).cipherSuites();
    }

    /** Returns an empty cache: no session is resumed, so each handshake checks the certificate. */
    @Override
    public SSLSessionContext sessionContext() {
        return context((node, chain) -> {}).sessionContext();
    }
}
