package org.ftqueue.certificate;

import java.io.IOException;
import java.security.KeyPair;
import java.security.PrivateKey;
import org.bouncycastle.asn1.pkcs.PKCSObjectIdentifiers;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.Extensions;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.pkcs.jcajce.JcaPKCS10CertificationRequestBuilder;

/**
 * A new key, and what asks another authority to certify it (PKCS #10, RFC 2986).
 *
 * @param key  a secret, which that authority does not need
 * @param text the request, to be given to it
 */
public record SigningRequest(PrivateKey key, String text) {
    /** Creates a key on the curve P-256, and the request. */
    public static SigningRequest create(Profile profile) {
        KeyPair keys = CertificateAuthority.newKeys();
        try {
            byte[] request = new JcaPKCS10CertificationRequestBuilder(profile.subject(), keys.getPublic())
                    .addAttribute(
                            PKCSObjectIdentifiers.pkcs_9_at_extensionRequest,
                            new Extensions(profile.extensions().toArray(Extension[]::new)))
                    .build(CertificateAuthority.signer(keys.getPrivate()))
                    .getEncoded();
            return new SigningRequest(keys.getPrivate(), Pem.text("CERTIFICATE REQUEST", request));
        } catch (IOException | OperatorCreationException e) {
            throw new IllegalStateException("cannot create a signing request for " + profile.subject(), e);
        }
    }

    /** The key as a file, to which the certificates are to be added. */
    public String pem() {
        return Pem.text("PRIVATE KEY", key.getEncoded());
    }

    /** Without the key. */
    @Override
    public String toString() {
        return text;
    }
}
