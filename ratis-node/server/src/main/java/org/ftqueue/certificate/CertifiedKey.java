package org.ftqueue.certificate;

import java.security.PrivateKey;
import java.security.cert.CertificateEncodingException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Objects;

/**
 * A private key and what proves whose it is.
 *
 * @param chain the certificate for this key, followed by those of its issuers up to the root
 */
public record CertifiedKey(PrivateKey key, List<X509Certificate> chain) {
    public CertifiedKey {
        Objects.requireNonNull(key, "key");
        chain = List.copyOf(chain);
        if (chain.isEmpty()) {
            throw new IllegalArgumentException("a key without a certificate");
        }
    }

    public X509Certificate certificate() {
        return chain.get(0);
    }

    /** All of it as one file, the key first. A secret. */
    public String pem() {
        StringBuilder text = new StringBuilder(Pem.text("PRIVATE KEY", key.getEncoded()));
        chain.forEach(certificate -> text.append(pem(certificate)));
        return text.toString();
    }

    /** Returns a certificate alone, as PEM. */
    public static String pem(X509Certificate certificate) {
        try {
            return Pem.text("CERTIFICATE", certificate.getEncoded());
        } catch (CertificateEncodingException e) {
            throw new IllegalStateException("a certificate that cannot be written", e);
        }
    }

    /** Its certificate's subject; keys reach no log. */
    @Override
    public String toString() {
        return "key of " + certificate().getSubjectX500Principal();
    }
}
