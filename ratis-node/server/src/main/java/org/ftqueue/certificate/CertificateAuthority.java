package org.ftqueue.certificate;

import java.io.IOException;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.MessageDigest;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.cert.X509Certificate;
import java.security.spec.ECGenParameterSpec;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Date;
import java.util.List;
import javax.security.auth.x500.X500Principal;
import org.bouncycastle.asn1.x509.AuthorityKeyIdentifier;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.asn1.x509.SubjectKeyIdentifier;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509ExtensionUtils;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.ContentSigner;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.ftqueue.internal.env.Randomness;

/**
 * Issues certificates (X.509 version 3, as RFC 5280 wants them) with new keys on the curve P-256. Bouncy Castle encodes them, and the
 * JDK signs them.
 *
 * @param identity its own key, with which it signs: of kind EC or RSA
 */
public record CertificateAuthority(CertifiedKey identity) {
    private static final int SERIAL_BYTES = 16;
    private static final int KEY_IDENTIFIER_BYTES = 20;
    private static final Randomness CHANCE = Randomness.system();

    /** Adds extensions to a certificate. */
    interface Extensions {
        void addTo(X509v3CertificateBuilder certificate) throws IOException, GeneralSecurityException;
    }

    /** @throws IllegalArgumentException if its key is of neither kind */
    public CertificateAuthority {
        algorithm(identity.key());
    }

    /** A new one, which certifies itself. */
    public static CertificateAuthority create(X500Principal name, Validity validity) {
        return create(name, validity, newKeys());
    }

    /** The same with keys that are there, of kind EC or RSA. */
    public static CertificateAuthority create(X500Principal name, Validity validity, KeyPair keys) {
        return selfSigned(name, validity, keys, made -> addOfAuthority(made, 0, identifier(keys.getPublic())));
    }

    /** A new one that may have {@linkplain #intermediate intermediate CAs}, as the root of a company has. */
    public static CertificateAuthority createRoot(X500Principal name, Validity validity) {
        KeyPair keys = newKeys();
        return selfSigned(name, validity, keys, made -> addOfAuthority(made, 1, identifier(keys.getPublic())));
    }

    /** Returns this root with other dates. It keeps its name, key and key identifier, by which issued certificates refer to it. */
    public CertificateAuthority renewed(Validity validity) {
        X509Certificate old = identity.certificate();
        KeyPair keys = new KeyPair(old.getPublicKey(), identity.key());
        return selfSigned(
                old.getSubjectX500Principal(), validity, keys, made -> addOfAuthority(made, 0, ownIdentifier()));
    }

    private static CertificateAuthority selfSigned(
            X500Principal name, Validity validity, KeyPair keys, Extensions extensions) {
        X509Certificate certificate = sign(name, keys.getPrivate(), name, keys.getPublic(), validity, extensions);
        return new CertificateAuthority(new CertifiedKey(keys.getPrivate(), List.of(certificate)));
    }

    /** A new key with its certificate. */
    public CertifiedKey issue(Profile profile, Validity validity) {
        KeyPair keys = newKeys();
        return certify(profile.subject(), validity, keys, made -> {
            for (Extension extension : profile.extensions()) {
                made.addExtension(extension);
            }
            made.addExtension(
                    Extension.subjectKeyIdentifier, false, new SubjectKeyIdentifier(identifier(keys.getPublic())));
            made.addExtension(Extension.authorityKeyIdentifier, false, new AuthorityKeyIdentifier(ownIdentifier()));
        });
    }

    /** A new CA below this one, which has to be a {@linkplain #createRoot root}. */
    public CertificateAuthority intermediate(X500Principal name, Validity validity) {
        KeyPair keys = newKeys();
        return new CertificateAuthority(certify(name, validity, keys, made -> {
            addOfAuthority(made, 0, identifier(keys.getPublic()));
            made.addExtension(Extension.authorityKeyIdentifier, false, new AuthorityKeyIdentifier(ownIdentifier()));
        }));
    }

    CertifiedKey certify(X500Principal subject, Validity validity, KeyPair keys, Extensions extensions) {
        X500Principal issuer = identity.certificate().getSubjectX500Principal();
        List<X509Certificate> chain = new ArrayList<>(identity.chain());
        chain.add(0, sign(issuer, identity.key(), subject, keys.getPublic(), validity, extensions));
        return new CertifiedKey(keys.getPrivate(), chain);
    }

    private static X509Certificate sign(
            X500Principal issuer,
            PrivateKey issuerKey,
            X500Principal subject,
            PublicKey key,
            Validity validity,
            Extensions extensions) {
        X509v3CertificateBuilder made = new JcaX509v3CertificateBuilder(
                issuer, serialNumber(), Date.from(validity.from()), Date.from(validity.until()), subject, key);
        try {
            extensions.addTo(made);
            return new JcaX509CertificateConverter().getCertificate(made.build(signer(issuerKey)));
        } catch (IOException | GeneralSecurityException | OperatorCreationException e) {
            throw new IllegalStateException("cannot issue a certificate for " + subject, e);
        }
    }

    private static void addOfAuthority(X509v3CertificateBuilder made, int intermediates, byte[] keyIdentifier)
            throws IOException {
        made.addExtension(Extension.basicConstraints, true, new BasicConstraints(intermediates))
                .addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.keyCertSign | KeyUsage.cRLSign))
                .addExtension(Extension.subjectKeyIdentifier, false, new SubjectKeyIdentifier(keyIdentifier));
    }

    /** As the CA's certificate says, which other programs may have made. */
    private byte[] ownIdentifier() throws IOException, GeneralSecurityException {
        byte[] stated = identity.certificate().getExtensionValue(Extension.subjectKeyIdentifier.getId());
        return stated == null
                ? identifier(identity.certificate().getPublicKey())
                : SubjectKeyIdentifier.getInstance(JcaX509ExtensionUtils.parseExtensionValue(stated))
                        .getKeyIdentifier();
    }

    /** RFC 7093, section 2, method 4, cut to 160 bits. */
    private static byte[] identifier(PublicKey key) throws GeneralSecurityException {
        return Arrays.copyOf(MessageDigest.getInstance("SHA-256").digest(key.getEncoded()), KEY_IDENTIFIER_BYTES);
    }

    static ContentSigner signer(PrivateKey key) throws OperatorCreationException {
        return new JcaContentSignerBuilder(algorithm(key)).build(key);
    }

    private static String algorithm(PrivateKey key) {
        return switch (key.getAlgorithm()) {
            case "EC" -> "SHA256withECDSA";
            case "RSA" -> "SHA256withRSA";
            default ->
                throw new IllegalArgumentException("a CA needs a key of type EC or RSA, not " + key.getAlgorithm());
        };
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
}
