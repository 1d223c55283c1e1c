package org.ftqueue.wire;

import java.util.List;
import org.ftqueue.api.LeasedItem;
import org.ftqueue.wire.queue.QueueReplies;

/** Makes replies of items that a test has as arrays. */
public final class ItemReplies {
    private static final QueueReplies.Bodies<byte[]> ARRAYS = new QueueReplies.Bodies<>() {
        @Override
        public int length(byte[] body) {
            return body.length;
        }

        @Override
        public void copy(byte[] body, byte[] target, int offset) {
            System.arraycopy(body, 0, target, offset, body.length);
        }
    };

    private ItemReplies() {}

    public static byte[] items(List<byte[]> items) {
        return QueueReplies.items(items, ARRAYS);
    }

    public static byte[] leasedItems(List<LeasedItem> items) {
        return QueueReplies.leasedItems(
                items.stream().map(LeasedItem::lease).toList(),
                items.stream().map(LeasedItem::item).toList(),
                ARRAYS);
    }
}
