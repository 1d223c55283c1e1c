package org.ftqueue.certificate;

import java.io.ByteArrayInputStream;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PublicKey;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.ECGenParameterSpec;
import java.util.ArrayList;
import java.util.List;
import javax.security.auth.x500.X500Principal;
import org.ftqueue.env.Randomness;

/**
 * Issues certificates (X.509 version 3, as RFC 5280 wants them) with new keys on the curve P-256.
 *
 * @param identity its own key, with which it signs: of kind EC or RSA
 */
public record CertificateAuthority(CertifiedKey identity) {
    private static final BigInteger VERSION_3 = BigInteger.TWO;
    private static final int SERIAL_BYTES = 16;
    private static final Randomness CHANCE = Randomness.system();

    /** @throws IllegalArgumentException if its key is of neither kind */
    public CertificateAuthority {
        Signer.of(identity.key());
    }

    /** A new one, which certifies itself. */
    public static CertificateAuthority create(X500Principal name, Validity validity) {
        return create(name, validity, newKeys());
    }

    /** The same with keys that are there, of kind EC or RSA. */
    public static CertificateAuthority create(X500Principal name, Validity validity, KeyPair keys) {
        return selfSigned(name, validity, keys, 0);
    }

    /** A new one that may have {@linkplain #intermediate intermediate CAs}, as the root of a company has. */
    public static CertificateAuthority createRoot(X500Principal name, Validity validity) {
        return selfSigned(name, validity, newKeys(), 1);
    }

    private static CertificateAuthority selfSigned(
            X500Principal name, Validity validity, KeyPair keys, int intermediates) {
        byte[] extensions =
                Extensions.ofAuthority(keys.getPublic(), intermediates).encoded();
        Signer signer = Signer.of(keys.getPrivate());
        byte[] content = content(signer, name, validity, name, keys.getPublic(), extensions);
        X509Certificate certificate = parse(signer.signed(content, keys.getPrivate()));
        return new CertificateAuthority(new CertifiedKey(keys.getPrivate(), List.of(certificate)));
    }

    /** A new key with its certificate. */
    public CertifiedKey issue(Profile profile, Validity validity) {
        KeyPair keys = newKeys();
        Extensions extensions = Extensions.of(profile).linking(keys.getPublic(), identity.certificate());
        return certify(profile.subject(), validity, keys, extensions);
    }

    /** A new CA below this one, which has to be a {@linkplain #createRoot root}. */
    public CertificateAuthority intermediate(X500Principal name, Validity validity) {
        KeyPair keys = newKeys();
        Extensions extensions = Extensions.ofAuthority(keys.getPublic(), 0).issuedBy(identity.certificate());
        return new CertificateAuthority(certify(name, validity, keys, extensions));
    }

    private CertifiedKey certify(X500Principal subject, Validity validity, KeyPair keys, Extensions extensions) {
        Signer signer = Signer.of(identity.key());
        X500Principal issuer = identity.certificate().getSubjectX500Principal();
        byte[] content = content(signer, issuer, validity, subject, keys.getPublic(), extensions.encoded());
        List<X509Certificate> chain = new ArrayList<>(List.of(parse(signer.signed(content, identity.key()))));
        chain.addAll(identity.chain());
        return new CertifiedKey(keys.getPrivate(), chain);
    }

    private static byte[] content(
            Signer signer,
            X500Principal issuer,
            Validity validity,
            X500Principal subject,
            PublicKey key,
            byte[] extensions) {
        return Der.sequence(
                Der.tagged(Der.CONTEXT | Der.CONSTRUCTED, Der.integer(VERSION_3)),
                Der.integer(serialNumber()),
                signer.identifier(),
                issuer.getEncoded(),
                Der.sequence(Der.time(validity.from()), Der.time(validity.until())),
                subject.getEncoded(),
                key.getEncoded(),
                Der.tagged(Der.CONTEXT | Der.CONSTRUCTED | 3, extensions));
    }

    /** Positive, and never 0. */
    private static BigInteger serialNumber() {
        return new BigInteger(1, CHANCE.bytes(SERIAL_BYTES)).setBit(SERIAL_BYTES * Byte.SIZE - 1);
    }

    static KeyPair newKeys() {
        try {
            KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
            generator.initialize(new ECGenParameterSpec("secp256r1"));
            return generator.generateKeyPair();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every JDK has keys on the curve P-256", e);
        }
    }

    private static X509Certificate parse(byte[] encoded) {
        try {
            return (X509Certificate)
                    CertificateFactory.getInstance("X.509").generateCertificate(new ByteArrayInputStream(encoded));
        } catch (CertificateException e) {
            throw new IllegalStateException("a certificate was made that cannot be read", e);
        }
    }
}
