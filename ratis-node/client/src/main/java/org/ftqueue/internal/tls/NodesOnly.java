package org.ftqueue.internal.tls;

import java.net.Socket;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.List;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedTrustManager;
import org.ftqueue.tls.Tls;

/** Has a client talk to nodes of its cluster only, and a server to everyone until it has judged who that is. */
public final class NodesOnly extends X509ExtendedTrustManager {
    private final Tls tls;
    private final NodeCheck check;

    public NodesOnly(Tls tls, NodeCheck check) {
        this.tls = tls;
        this.check = check;
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType) throws CertificateException {
        Caller server = tls.judge(chain);
        if (!server.isNode()) {
            throw new CertificateException("the certificate there is that of " + server
                    + ", not of a node; the subject of a node's certificate is O=CLUSTER, OU=nodes, CN=ID");
        }
        check.require(server, List.of(chain));
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType, Socket socket)
            throws CertificateException {
        checkServerTrusted(chain, authType);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType, SSLEngine engine)
            throws CertificateException {
        checkServerTrusted(chain, authType);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType) {
        // Tls.caller judges it after the handshake.
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType, Socket socket) {
        // as above
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType, SSLEngine engine) {
        // as above
    }

    /** None are named, so that the other side shows what it has. */
    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return new X509Certificate[0];
    }
}
