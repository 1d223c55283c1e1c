package org.ftqueue.internal.tls;

import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.List;

/** A further condition for the node at the other end of a connection. Called during the handshake, on its thread; must not block. */
@FunctionalInterface
public interface NodeCheck {
    /**
     * Checks a node whose certificate is valid for this cluster.
     *
     * @param chain its certificate, then the intermediate CAs
     * @throws CertificateException to end the handshake; the message says why
     */
    void require(Caller node, List<X509Certificate> chain) throws CertificateException;
}
