package org.ftqueue.wire;

import java.util.List;
import org.ftqueue.api.LeasedItem;
import org.ftqueue.api.QueueDetails;
import org.ftqueue.wire.queue.QueueReplies;

/**
 * The decoders of replies of level 2 under their names of FTQueue 0.2.0, for programs that read raw replies. New programs use {@link QueueReplies}.
 */
public final class WorkCodec {
    private WorkCodec() {}

    /** Decodes the reply of a take. */
    public static List<LeasedItem> decodeLeasedItems(byte[] reply) {
        return QueueReplies.decodeLeasedItems(reply);
    }

    /** Decodes the reply of a transaction. */
    public static List<byte[]> decodeReplies(byte[] reply) {
        return QueueReplies.decodeReplies(reply);
    }

    /** Decodes the details of a queue. */
    public static QueueDetails decodeDetails(byte[] reply) {
        return QueueReplies.decodeDetails(reply);
    }

    /** Decodes a page of queues with their details. */
    public static QueueDetails.Page decodePage(byte[] reply) {
        return QueueReplies.decodeDetailsPage(reply);
    }
}
