package org.ftqueue.certificate;

import java.math.BigInteger;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.security.PublicKey;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** What version 3 adds to a certificate (RFC 5280, 4.2). */
final class Extensions {
    private static final String SUBJECT_KEY = "2.5.29.14";
    private static final String KEY_USAGE = "2.5.29.15";
    private static final String ALTERNATIVE_NAMES = "2.5.29.17";
    private static final String BASIC_CONSTRAINTS = "2.5.29.19";
    private static final String AUTHORITY_KEY = "2.5.29.35";
    private static final String EXTENDED_KEY_USAGE = "2.5.29.37";

    private static final int DIGITAL_SIGNATURE = 0x80;
    private static final int SIGNS_CERTIFICATES_AND_REVOCATIONS = 0x06;
    private static final int KEY_IDENTIFIER_BYTES = 20;

    private final List<byte[]> list = new ArrayList<>();

    private Extensions() {}

    /** @param intermediates how many CAs may stand between it and the nodes and clients */
    static Extensions ofAuthority(PublicKey key, int intermediates) {
        return new Extensions()
                .critical(BASIC_CONSTRAINTS, Der.sequence(Der.yes(), Der.integer(BigInteger.valueOf(intermediates))))
                .critical(KEY_USAGE, Der.flags(SIGNS_CERTIFICATES_AND_REVOCATIONS))
                .add(SUBJECT_KEY, Der.octets(identifier(key)));
    }

    static Extensions of(Profile profile) {
        Extensions extensions = new Extensions()
                .critical(BASIC_CONSTRAINTS, Der.sequence())
                .critical(KEY_USAGE, Der.flags(DIGITAL_SIGNATURE))
                .add(EXTENDED_KEY_USAGE, profile.purpose().extendedKeyUsage());
        if (!profile.hosts().isEmpty()) {
            byte[][] names = profile.hosts().stream().map(HostName::encoded).toArray(byte[][]::new);
            extensions.add(ALTERNATIVE_NAMES, Der.sequence(names));
        }
        return extensions;
    }

    /** Which key is certified, and which one does it: who builds a chain finds the right one among renewed ones. */
    Extensions linking(PublicKey subject, X509Certificate issuer) {
        return add(SUBJECT_KEY, Der.octets(identifier(subject))).issuedBy(issuer);
    }

    Extensions issuedBy(X509Certificate issuer) {
        return add(AUTHORITY_KEY, Der.sequence(Der.tagged(Der.CONTEXT, identifierOf(issuer))));
    }

    /** As the issuer's certificate says, which other programs may have made. */
    private static byte[] identifierOf(X509Certificate issuer) {
        byte[] extension = issuer.getExtensionValue(SUBJECT_KEY);
        // An octet string in an octet string; such short ones have a head of two bytes.
        return extension == null || extension.length > 0x80
                ? identifier(issuer.getPublicKey())
                : Arrays.copyOfRange(extension, 4, extension.length);
    }

    /** Any number that no other key has will do (RFC 5280, 4.2.1.2). */
    private static byte[] identifier(PublicKey key) {
        try {
            byte[] digest = MessageDigest.getInstance("SHA-256").digest(key.getEncoded());
            return Arrays.copyOf(digest, KEY_IDENTIFIER_BYTES);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JDK has SHA-256", e);
        }
    }

    private Extensions critical(String type, byte[] value) {
        list.add(Der.sequence(Der.identifier(type), Der.yes(), Der.octets(value)));
        return this;
    }

    private Extensions add(String type, byte[] value) {
        list.add(Der.sequence(Der.identifier(type), Der.octets(value)));
        return this;
    }

    byte[] encoded() {
        return Der.sequence(list.toArray(byte[][]::new));
    }
}
