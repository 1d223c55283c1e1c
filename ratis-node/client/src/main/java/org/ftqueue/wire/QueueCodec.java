package org.ftqueue.wire;

import java.util.List;
import org.ftqueue.api.QueueLimits;
import org.ftqueue.api.QueuePage;
import org.ftqueue.wire.queue.QueueReplies;

/**
 * The decoders of replies of level 1 under their names of FTQueue 0.2.0, for programs that read raw replies. New programs use {@link QueueReplies}.
 */
public final class QueueCodec {
    private QueueCodec() {}

    /** Decodes a number. */
    public static long decodeNumber(byte[] reply) {
        return QueueReplies.decodeNumber(reply);
    }

    /** Decodes the reply of a pop or a top. */
    public static List<byte[]> decodeItems(byte[] reply) {
        return QueueReplies.decodeItems(reply);
    }

    /** Decodes a page of queues. */
    public static QueuePage decodePage(byte[] reply) {
        return QueueReplies.decodePage(reply);
    }

    /** Decodes the limits. */
    public static QueueLimits decodeLimits(byte[] reply) {
        return QueueReplies.decodeLimits(reply);
    }
}
