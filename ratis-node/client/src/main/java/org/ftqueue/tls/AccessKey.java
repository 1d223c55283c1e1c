package org.ftqueue.tls;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.regex.Pattern;

/**
 * The secret of a client that has no certificate: {@code ftqkey_ID_SECRET}, where the id is no secret and names the key in lists
 * and logs. A cluster keeps the {@link #hash} only. Shown to nodes over TLS, and to nobody else.
 *
 * @param text the whole key
 */
public record AccessKey(String text) {
    /** By which people, and programs that look for secrets in files, know what it is. */
    public static final String PREFIX = "ftqkey_";

    private static final int ID_BYTES = 4;
    private static final int SECRET_BYTES = 32;
    private static final int TAG_DIGITS = 8;

    /** What {@link #of} needs. */
    public static final int RANDOM_BYTES = ID_BYTES + SECRET_BYTES;

    private static final Pattern FORM =
            Pattern.compile(PREFIX + "[0-9a-f]{" + 2 * ID_BYTES + "}_[0-9a-f]{" + 2 * SECRET_BYTES + "}");

    public AccessKey {
        if (!FORM.matcher(text).matches()) {
            // Whatever it is, it may be a secret.
            int length = PREFIX.length() + 2 * RANDOM_BYTES + 1;
            throw new IllegalArgumentException("the access key is not valid: "
                    + (text.length() == length
                            ? "it has a character that no key has at that place; copy it again"
                            : "a key begins with " + PREFIX + " and has " + length + " characters, not "
                                    + text.length()));
        }
    }

    /** Reads a key, with or without a byte-order mark, space and line ends around it. */
    public static AccessKey parse(String text) {
        return new AccessKey(text.replace("\uFEFF", "").strip());
    }

    /** A new one. The client makes it, so that no node, log or backup ever has it. */
    public static AccessKey of(byte[] random) {
        if (random.length != RANDOM_BYTES) {
            throw new IllegalArgumentException("a key is made of " + RANDOM_BYTES + " bytes, not " + random.length);
        }
        HexFormat hex = HexFormat.of();
        return new AccessKey(
                PREFIX + hex.formatHex(random, 0, ID_BYTES) + "_" + hex.formatHex(random, ID_BYTES, RANDOM_BYTES));
    }

    /**
     * Returns the key whose last 16 digits, in place of random ones, tell a client which cluster it may be shown to: 8 mark it as
     * such a key, and 8 depend on the name. 192 random bits remain, and nodes need not know the difference.
     */
    public AccessKey forCluster(String name) {
        return new AccessKey(markedPart() + tag(markedPart() + name));
    }

    /** Returns false if it was made for a cluster of another name. */
    boolean mayBeFor(String name) {
        return !text.startsWith(markedPart()) || equals(forCluster(name));
    }

    private String markedPart() {
        String random = text.substring(0, text.length() - 2 * TAG_DIGITS);
        return random + tag(random);
    }

    private static String tag(String of) {
        return sha256(of).substring(0, TAG_DIGITS);
    }

    public String id() {
        return text.substring(PREFIX.length(), PREFIX.length() + 2 * ID_BYTES);
    }

    /** The SHA-256 of the text, in hexadecimal. Nobody guesses 192 random bits, so it needs neither salt nor repetition. */
    public String hash() {
        return sha256(text);
    }

    /**
     * Returns the SHA-256 of a text, in hexadecimal.
     *
     * @hidden
     */
    public static String sha256(String text) {
        try {
            return HexFormat.of()
                    .formatHex(MessageDigest.getInstance("SHA-256").digest(text.getBytes(StandardCharsets.UTF_8)));
        } catch (NoSuchAlgorithmException impossible) {
            throw new IllegalStateException("every JDK has SHA-256", impossible);
        }
    }

    /** Without the secret. */
    @Override
    public String toString() {
        return "access key " + id();
    }
}
