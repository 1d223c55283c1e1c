package org.ftqueue.certificate;

import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.KeyPurposeId;

/** What a certificate may be used for. */
public enum Purpose {
    /** Nodes accept connections, and open some to each other. */
    NODE,
    CLIENT;

    ExtendedKeyUsage extendedKeyUsage() {
        return switch (this) {
            case NODE ->
                new ExtendedKeyUsage(new KeyPurposeId[] {KeyPurposeId.id_kp_serverAuth, KeyPurposeId.id_kp_clientAuth});
            case CLIENT -> new ExtendedKeyUsage(KeyPurposeId.id_kp_clientAuth);
        };
    }
}
