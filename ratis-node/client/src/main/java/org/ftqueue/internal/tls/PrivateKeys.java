package org.ftqueue.internal.tls;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.interfaces.ECPublicKey;
import java.security.interfaces.EdECPublicKey;
import java.security.interfaces.RSAPublicKey;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Optional;
import org.ftqueue.tls.PemSource;

/** Reads private keys in PKCS #8, PKCS #1 and SEC 1, of the types that the JDK uses for TLS 1.3. */
public final class PrivateKeys {
    private static final String SUPPORTED = "use RSA, Ed25519, or EC on the curve P-256, P-384 or P-521";
    private static final int MIN_RSA_BITS = 1024;

    /** Object identifiers in DER. */
    private static final String P256 = "06082a8648ce3d030107";

    private static final String P384 = "06052b81040022";
    private static final String P521 = "06052b81040023";

    private PrivateKeys() {}

    /**
     * Returns the key of a certificate.
     *
     * @param source has the block, and is named in messages
     * @param owner  names the certificate in messages
     * @throws IOException if it has an unsupported format or type, or does not belong to the public key
     */
    public static PrivateKey read(PemSource source, PemContent.Block block, PublicKey publicKey, String owner)
            throws IOException {
        if (block.isEncrypted()) {
            throw source.problem("its private key is encrypted; remove the password: openssl pkey -in FILE");
        }
        byte[] encoded = switch (block.type()) {
            case "PRIVATE KEY" -> block.decode(source);
            case "EC PRIVATE KEY", "RSA PRIVATE KEY" -> pkcs8(block.decode(source), publicKey);
            case "OPENSSH PRIVATE KEY" ->
                throw source.problem(
                        "its private key is in OpenSSH format; convert it: ssh-keygen -p -m PKCS8 -f FILE");
            default -> throw source.problem("its " + block.type() + " is not supported; " + SUPPORTED);
        };
        Optional<String> unsupported = unsupportedType(publicKey);
        if (unsupported.isPresent()) {
            throw source.problem("keys of type " + unsupported.get() + " are not supported; " + SUPPORTED);
        }
        return matching(encoded, publicKey)
                .orElseThrow(() -> source.problem("its private key does not belong to " + owner));
    }

    /** Returns whether BoringSSL, as Netty sets it up, both signs with such a key and accepts its signatures. */
    public static boolean suitsBoringSsl(PublicKey key) {
        return key instanceof RSAPublicKey || isOnCurve(key, P256) || isOnCurve(key, P384);
    }

    private static boolean isOnCurve(PublicKey key, String curve) {
        return key instanceof ECPublicKey
                && HexFormat.of().formatHex(algorithm(key)).endsWith(curve);
    }

    private static Optional<String> unsupportedType(PublicKey key) {
        if (key instanceof EdECPublicKey edwards) {
            return Optional.of(edwards.getParams().getName()).filter(name -> !name.equals("Ed25519"));
        } else if (key instanceof ECPublicKey curve) {
            return suitsBoringSsl(key) || isOnCurve(key, P521)
                    ? Optional.empty()
                    : Optional.of("EC " + curve.getParams());
        } else if (key instanceof RSAPublicKey rsa && key.getAlgorithm().equals("RSA")) {
            int bits = rsa.getModulus().bitLength();
            return bits < MIN_RSA_BITS ? Optional.of("RSA with only " + bits + " bits") : Optional.empty();
        }
        return Optional.of(key.getAlgorithm());
    }

    private static Optional<PrivateKey> matching(byte[] pkcs8, PublicKey publicKey) {
        try {
            PrivateKey key =
                    KeyFactory.getInstance(publicKey.getAlgorithm()).generatePrivate(new PKCS8EncodedKeySpec(pkcs8));
            byte[] text = {1};
            Signature signing = Signature.getInstance(
                    switch (publicKey.getAlgorithm()) {
                        case "EC" -> "SHA256withECDSA";
                        case "RSA" -> "SHA256withRSA";
                        default -> publicKey.getAlgorithm();
                    });
            signing.initSign(key);
            signing.update(text);
            byte[] signature = signing.sign();
            signing.initVerify(publicKey);
            signing.update(text);
            return signing.verify(signature) ? Optional.of(key) : Optional.empty();
        } catch (GeneralSecurityException couldQuoteTheKey) {
            return Optional.empty();
        }
    }

    /** PKCS #1 and SEC 1 lack the algorithm identifier. The public key has the same one (RFC 5280, RFC 5958). */
    private static byte[] pkcs8(byte[] key, PublicKey publicKey) {
        byte[] version = {2, 1, 0};
        return der(0x30, version, algorithm(publicKey), der(0x04, key));
    }

    private static byte[] algorithm(PublicKey key) {
        byte[] info = key.getEncoded();
        int start = contentAt(info, 0);
        return Arrays.copyOfRange(info, start, contentAt(info, start) + lengthAt(info, start));
    }

    private static int contentAt(byte[] der, int at) {
        return der[at + 1] >= 0 ? at + 2 : at + 2 + (der[at + 1] & 0x7F);
    }

    private static int lengthAt(byte[] der, int at) {
        int length = der[at + 1];
        if (length < 0) {
            int end = contentAt(der, at);
            length = 0;
            for (int i = at + 2; i < end; i++) {
                length = (length << 8) | (der[i] & 0xFF);
            }
        }
        return length;
    }

    private static byte[] der(int tag, byte[]... parts) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        int length = Arrays.stream(parts).mapToInt(part -> part.length).sum();
        out.write(tag);
        if (length >= 0x100) {
            out.write(0x82);
            out.write(length >> 8);
        } else if (length >= 0x80) {
            out.write(0x81);
        }
        out.write(length);
        for (byte[] part : parts) {
            out.writeBytes(part);
        }
        return out.toByteArray();
    }
}
