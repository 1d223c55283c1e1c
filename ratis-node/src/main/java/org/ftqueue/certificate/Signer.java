package org.ftqueue.certificate;

import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.Signature;

/** Signs with the key of an authority, whatever kind of key a company's own has. */
enum Signer {
    EC("SHA256withECDSA", Der.sequence(Der.identifier("1.2.840.10045.4.3.2"))),
    RSA("SHA256withRSA", Der.sequence(Der.identifier("1.2.840.113549.1.1.11"), Der.tagged(Signer.NULL)));

    private static final int NULL = 0x05;

    private final String algorithm;
    private final byte[] identifier;

    Signer(String algorithm, byte[] identifier) {
        this.algorithm = algorithm;
        this.identifier = identifier;
    }

    /** @throws IllegalArgumentException if it is of neither kind */
    static Signer of(PrivateKey key) {
        for (Signer signer : values()) {
            if (signer.name().equals(key.getAlgorithm())) {
                return signer;
            }
        }
        throw new IllegalArgumentException("a CA needs a key of type EC or RSA, not " + key.getAlgorithm());
    }

    /** The AlgorithmIdentifier. */
    byte[] identifier() {
        return identifier.clone();
    }

    /** The content, who signed it how, and the signature: what certificates and requests for them have in common. */
    byte[] signed(byte[] content, PrivateKey key) {
        try {
            Signature signature = Signature.getInstance(algorithm);
            signature.initSign(key);
            signature.update(content);
            return Der.sequence(content, identifier, Der.bits(signature.sign()));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("a key that cannot sign", e);
        }
    }
}
