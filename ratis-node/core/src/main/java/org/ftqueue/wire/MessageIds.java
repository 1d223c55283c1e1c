package org.ftqueue.wire;

import java.nio.ByteBuffer;
import java.util.UUID;
import java.util.regex.Pattern;
import org.ftqueue.api.ItemId;

/** The {@code MessageId} by which SQS programs know an item. It is a hash, so only a search leads back to the item. Thread-safe. */
public final class MessageIds {
    /** Before a {@code MessageId} in the text of a search, leaves out the items that only mention it. */
    public static final String EXACTLY = "AWS.MessageId=";

    private static final Pattern FORM =
            Pattern.compile("[0-9a-f]{8}-[0-9a-f]{4}-3[0-9a-f]{3}-[0-9a-f]{4}-[0-9a-f]{12}", Pattern.CASE_INSENSITIVE);

    private MessageIds() {}

    /** Returns that of an item. It is a UUID, which Spring Cloud AWS requires. */
    public static String of(long salt, ItemId id) {
        return UUID.nameUUIDFromBytes(ByteBuffer.allocate(24)
                        .putLong(salt)
                        .putInt(id.era())
                        .putInt(id.queueId())
                        .putLong(id.number())
                        .array())
                .toString();
    }

    /** Returns whether the text has the form of one. */
    public static boolean isOne(String text) {
        return FORM.matcher(text).matches();
    }
}
