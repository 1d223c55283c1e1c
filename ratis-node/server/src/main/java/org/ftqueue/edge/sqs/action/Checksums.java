package org.ftqueue.edge.sqs.action;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;

/** The checksums that SDKs verify. */
public final class Checksums {
    private Checksums() {}

    /** Returns a new digest of an algorithm that every JDK has. */
    public static MessageDigest digest(String algorithm) {
        try {
            return MessageDigest.getInstance(algorithm);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JDK has " + algorithm, e);
        }
    }

    static String hex(String algorithm, byte[] bytes) {
        return HexFormat.of().formatHex(digest(algorithm).digest(bytes));
    }

    /** Returns the MD5 of attributes, which must be in the order of their names. */
    static String of(List<MessageAttribute> attributes) {
        MessageDigest md5 = digest("MD5");
        for (MessageAttribute attribute : attributes) {
            addWithLength(md5, attribute.name().getBytes(UTF_8));
            addWithLength(md5, attribute.type().getBytes(UTF_8));
            md5.update((byte) (attribute.isBinary() ? 2 : 1));
            addWithLength(md5, attribute.bytes());
        }
        return HexFormat.of().formatHex(md5.digest());
    }

    /** Adds the bytes after their length. */
    static void addWithLength(MessageDigest digest, byte[] bytes) {
        digest.update(ByteBuffer.allocate(Integer.BYTES).putInt(bytes.length).array());
        digest.update(bytes);
    }
}
