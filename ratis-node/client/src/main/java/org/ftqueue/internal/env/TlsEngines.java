package org.ftqueue.internal.env;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.OpenSsl;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import java.nio.charset.StandardCharsets;
import java.security.cert.X509Certificate;
import java.util.concurrent.atomic.AtomicInteger;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import org.ftqueue.tls.IdentityFile;
import org.ftqueue.tls.Tls;

/**
 * TLS by BoringSSL, where there is a library for the platform, and otherwise by the JDK. A handshake by the JDK costs a node more
 * than twice the processor time, and clients that all connect at once to a busy node feel that.
 *
 * <p>BoringSSL verifies no signature by a P-521 or Ed25519 key, so both sides of a connection use the JDK if either has one. A caller
 * says so in its first message; it learns it of a node from that node's certificate, or from a refused handshake.
 *
 * @param server asks callers for a certificate; null for a client without one of its own
 */
public record TlsEngines(SslContext client, SslContext server) {
    /** To load the library takes longer than so many handshakes, and many clients run one command and end. */
    private static final int FEW = 4;

    private static final AtomicInteger CONNECTIONS = new AtomicInteger();
    private static final String[] PROTOCOLS = {"TLSv1.3", "TLSv1.2"};

    /** Offered as an application protocol (ALPN), which no node selects. */
    private static final String ASKS_FOR_JDK = "ftq-any-key";

    /** Netty passes the key through a store in memory, with an empty password. PKCS #12 would hash that 10,000 times each way. */
    private static final String KEY_STORE = "JKS";

    /** For a connection to a node. */
    public static SSLEngine toNode(Tls tls, ByteBufAllocator memory) {
        if (tls.needsJdk()) {
            SSLEngine engine = tls.clientEngine();
            SSLParameters parameters = engine.getSSLParameters();
            parameters.setApplicationProtocols(new String[] {ASKS_FOR_JDK});
            engine.setSSLParameters(parameters);
            return engine;
        }
        return (tls.isNode() || CONNECTIONS.incrementAndGet() > FEW) && OpenSsl.isAvailable()
                ? of(tls).client.newEngine(memory)
                : tls.clientEngine();
    }

    /** For a caller that is asked for a certificate. */
    public static SSLEngine toCaller(Tls tls, ByteBufAllocator memory) {
        return !tls.needsJdk() && OpenSsl.isAvailable() ? of(tls).server.newEngine(memory) : tls.serverEngine(true);
    }

    /** Returns whether the first bytes of a caller, which hold its ClientHello, ask for the JDK's TLS. Reads none of them. */
    public static boolean asksForJdk(ByteBuf hello) {
        return ByteBufUtil.indexOf(Unpooled.wrappedBuffer(ASKS_FOR_JDK.getBytes(StandardCharsets.US_ASCII)), hello)
                >= 0;
    }

    private static TlsEngines of(Tls tls) {
        return tls.ofIdentity(TlsEngines.class, identity -> make(tls, identity));
    }

    private static TlsEngines make(Tls tls, IdentityFile identity) {
        X509Certificate[] chain = identity.chain().toArray(X509Certificate[]::new);
        boolean own = identity.key() != null;
        SslContextBuilder client = SslContextBuilder.forClient();
        try {
            return new TlsEngines(
                    (own ? client.keyManager(identity.key(), chain) : client)
                            .keyStoreType(KEY_STORE)
                            .trustManager(tls.trust())
                            .endpointIdentificationAlgorithm(null)
                            .protocols(PROTOCOLS)
                            .sslProvider(SslProvider.OPENSSL)
                            .build(),
                    own ? server(tls, identity, chain) : null);
        } catch (SSLException e) {
            throw new IllegalStateException(
                    "the JDK accepts this certificate and key, but BoringSSL does not: " + identity, e);
        }
    }

    private static SslContext server(Tls tls, IdentityFile identity, X509Certificate[] chain) throws SSLException {
        return SslContextBuilder.forServer(identity.key(), chain)
                .keyStoreType(KEY_STORE)
                .trustManager(tls.trust())
                .clientAuth(ClientAuth.OPTIONAL)
                .protocols(PROTOCOLS)
                .sslProvider(SslProvider.OPENSSL)
                .build();
    }
}
