package org.ftqueue.internal.tls;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.ftqueue.tls.AccessKey;
import org.ftqueue.tls.PemSource;

/** The certificates and private keys in one {@link PemSource} (RFC 7468). Text between the blocks is ignored. Immutable. */
public final class PemContent {
    private static final Pattern MARKER = Pattern.compile("-----(BEGIN|END) ([A-Z0-9 ]{1,40})-----");

    /** PEM is ASCII. Without these bytes, so are byte-order marks and UTF-16, also in files that were joined. */
    private static final Pattern NOT_ASCII = Pattern.compile("[^\\x01-\\x7F]+");

    /** The object identifier of PKCS #7 data, near the start of each PKCS #12 file. */
    private static final Pattern PKCS12 =
            Pattern.compile("0.{1,5}\\x02\\x01\\x030.{1,5}\\x06\\x09\\x2A\\x86\\x48\\x86\\xF7", Pattern.DOTALL);

    private static final Pattern JAVA_KEY_STORE = Pattern.compile("\\xFE\\xED\\xFE\\xED|\\xCE{4}");
    private static final Pattern DER = Pattern.compile("0(?:[\\x81\\x82]|.\\x02\\x01)", Pattern.DOTALL);

    private final PemSource source;
    private final List<X509Certificate> certificates;
    private final List<Block> keys;

    /** One block. It may be a secret, so it is no record, which would print it. */
    public static final class Block {
        private final String type;
        private final String body;

        private Block(String type, String body) {
            this.type = type;
            this.body = body;
        }

        /** Returns the words after {@code BEGIN}. */
        String type() {
            return type;
        }

        /** Returns whether it needs a password, as PKCS #8 or in OpenSSL's traditional format. */
        boolean isEncrypted() {
            return type.startsWith("ENCRYPTED") || body.contains("Proc-Type:");
        }

        /** Returns the DER bytes; the exception names the source. */
        byte[] decode(PemSource source) throws IOException {
            try {
                return Base64.getMimeDecoder().decode(body);
            } catch (IllegalArgumentException e) {
                throw source.problem("its " + type + " is damaged");
            }
        }
    }

    private PemContent(PemSource source, List<X509Certificate> certificates, List<Block> keys) {
        this.source = source;
        this.certificates = certificates;
        this.keys = keys;
    }

    /**
     * Reads a source. Blocks.
     *
     * @throws IOException if it cannot be read, is damaged or has another format; one line that names the source
     */
    public static PemContent read(PemSource source) throws IOException {
        String raw = source.read();
        List<Block> blocks = blocks(source, NOT_ASCII.matcher(raw).replaceAll(""));
        if (blocks.isEmpty()) {
            refuseOtherFormats(source, raw);
        }
        Set<X509Certificate> certificates = new LinkedHashSet<>();
        List<Block> keys = new ArrayList<>();
        for (Block block : blocks) {
            if (block.type.equals("CERTIFICATE")) {
                certificates.add(certificate(source, block));
            } else if (block.type.endsWith("PRIVATE KEY")) {
                keys.add(block);
            } else if (block.type.equals("PKCS7") && blocks.size() == 1) {
                throw source.problem("it is PKCS #7; convert it: openssl pkcs7 -print_certs -in FILE");
            }
        }
        return new PemContent(source, List.copyOf(certificates), List.copyOf(keys));
    }

    private static List<Block> blocks(PemSource source, String text) throws IOException {
        List<Block> blocks = new ArrayList<>();
        Matcher marker = MARKER.matcher(text);
        while (marker.find()) {
            if (marker.group(1).equals("BEGIN")) {
                String type = marker.group(2);
                int start = marker.end();
                if (!marker.find() || !marker.group().equals("-----END " + type + "-----")) {
                    throw source.problem("its " + type + " is damaged: the END line is missing");
                }
                blocks.add(new Block(type, text.substring(start, marker.start())));
            }
        }
        return blocks;
    }

    private static void refuseOtherFormats(PemSource source, String raw) throws IOException {
        if (PKCS12.matcher(raw).lookingAt()) {
            throw source.problem("it is PKCS #12, not PEM; convert it: openssl pkcs12 -nodes -in FILE");
        } else if (JAVA_KEY_STORE.matcher(raw).lookingAt()) {
            throw source.problem("it is a Java key store (JKS), not PEM; convert it with keytool and openssl pkcs12");
        } else if (DER.matcher(raw).lookingAt()) {
            throw source.problem("it is DER, not PEM; convert it: openssl x509 -inform der -in FILE, or openssl pkey");
        } else if (raw.startsWith("PuTTY-User-Key-File")) {
            throw source.problem("it is a PuTTY key, not PEM; convert it with puttygen");
        } else if (raw.startsWith("LS0tLS1")) {
            throw source.problem("it is PEM encoded in Base64; decode it: base64 -d FILE");
        } else if (raw.contains(AccessKey.PREFIX)) {
            throw source.problem("it holds an access key, not a certificate or a private key");
        }
    }

    private static X509Certificate certificate(PemSource source, Block block) throws IOException {
        try {
            return (X509Certificate) CertificateFactory.getInstance("X.509")
                    .generateCertificate(new ByteArrayInputStream(block.decode(source)));
        } catch (CertificateException e) {
            throw source.problem("one of its certificates is damaged");
        }
    }

    /** Returns the certificates in their order, each once. */
    public List<X509Certificate> certificates() {
        return certificates;
    }

    /** Returns whether there is a private key, usable or not. */
    public boolean hasKey() {
        return !keys.isEmpty();
    }

    /** Returns the private key, if there is one, and refuses several. */
    public Optional<Block> key() throws IOException {
        if (keys.size() > 1) {
            throw source.problem("it holds more than one private key");
        }
        return keys.stream().findFirst();
    }
}
