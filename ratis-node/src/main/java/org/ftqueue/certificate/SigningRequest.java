package org.ftqueue.certificate;

import java.math.BigInteger;
import java.security.KeyPair;
import java.security.PrivateKey;

/**
 * A new key, and what asks another authority to certify it (PKCS #10, RFC 2986).
 *
 * @param key  a secret, which that authority does not need
 * @param text the request, to be given to it
 */
public record SigningRequest(PrivateKey key, String text) {
    private static final String REQUESTED_EXTENSIONS = "1.2.840.113549.1.9.14";

    public static SigningRequest create(Profile profile) {
        KeyPair keys = CertificateAuthority.newKeys();
        byte[] extensions = Der.sequence(
                Der.identifier(REQUESTED_EXTENSIONS),
                Der.set(Extensions.of(profile).encoded()));
        byte[] content = Der.sequence(
                Der.integer(BigInteger.ZERO),
                profile.subject().getEncoded(),
                keys.getPublic().getEncoded(),
                Der.tagged(Der.CONTEXT | Der.CONSTRUCTED, extensions));
        byte[] signed = Signer.of(keys.getPrivate()).signed(content, keys.getPrivate());
        return new SigningRequest(keys.getPrivate(), Pem.text("CERTIFICATE REQUEST", signed));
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
