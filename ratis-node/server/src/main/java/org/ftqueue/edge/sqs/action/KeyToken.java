package org.ftqueue.edge.sqs.action;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.HexFormat;
import org.ftqueue.api.SqsCommands;

/** Makes the token of an {@code Idempotency-Key}. Thread-safe. */
public final class KeyToken {
    private static final int KEY_BYTES = 16;
    private static final int CONTENT_BYTES = 8;

    /** The length of each token. */
    public static final int CHARS = 2 * (KEY_BYTES + CONTENT_BYTES) + 1;

    private KeyToken() {}

    /** Returns the token for a key, and for the SHA-256 of what a retry must repeat. */
    public static String of(String key, byte[] contentHash) {
        return HexFormat.of().formatHex(Checksums.digest("SHA-256").digest(key.getBytes(UTF_8)), 0, KEY_BYTES)
                + SqsCommands.BEFORE_CONTENT
                + HexFormat.of().formatHex(contentHash, 0, CONTENT_BYTES);
    }
}
