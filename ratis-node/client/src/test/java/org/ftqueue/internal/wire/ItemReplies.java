package org.ftqueue.internal.wire;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.ftqueue.api.ItemPage;
import org.ftqueue.api.ItemState;
import org.ftqueue.api.JobCommand.Checkpoint;
import org.ftqueue.api.Lease;
import org.ftqueue.api.LeasedItem;
import org.ftqueue.api.QueuedItem;
import org.ftqueue.internal.queue.ExpiredLeases;
import org.ftqueue.internal.queue.TakenItem;
import org.ftqueue.internal.wire.queue.CheckpointField;
import org.ftqueue.internal.wire.queue.ItemCodec;
import org.ftqueue.internal.wire.queue.QueueReplies;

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

    public static byte[] taken(List<TakenItem> taken) {
        return ItemCodec.items(
                new byte[0],
                taken.stream()
                        .map(each ->
                                head(QueueFields.lease(new WireWriter(), each.lease()), each.item(), each.expired()))
                        .toList(),
                taken.stream().map(each -> stored(each.item())).toList(),
                ARRAYS);
    }

    public static byte[] page(ItemPage page) {
        return ItemCodec.items(
                ItemCodec.cursor(new WireWriter(), page.next()).toByteArray(),
                page.items().stream()
                        .map(item -> head(new WireWriter(), item, ExpiredLeases.NONE))
                        .toList(),
                page.items().stream().map(ItemReplies::stored).toList(),
                ARRAYS);
    }

    private static byte[] head(WireWriter out, QueuedItem item, ExpiredLeases expired) {
        byte[] failure = item.failure()
                .map(last -> ItemCodec.failure(
                        millis(last.at()),
                        last.queue(),
                        last.deliveries(),
                        last.reason().getBytes(StandardCharsets.UTF_8),
                        holder(last.worker())))
                .orElse(new byte[0]);
        ItemCodec.Head head = new ItemCodec.Head(
                item.id(),
                item.queue(),
                item.state(),
                item.deliveries(),
                millis(item.pushedAt()),
                millis(item.dueAt()),
                millis(item.expiresAt()),
                holder(item.holder()),
                failure,
                item.group(),
                item.attributes().storedBytes(),
                item.length());
        int bodyBytes = item.body().length;
        if (item.state() == ItemState.DONE) {
            return head.writeAsDone(out, bodyBytes, millis(item.doneAt()), item.result())
                    .toByteArray();
        }
        if (item.cancelled()) {
            return head.writeAsCancelled(out, bodyBytes, millis(item.doneAt())).toByteArray();
        }
        CheckpointField checkpoints = CheckpointField.NONE;
        for (Map.Entry<String, String> each : item.saved().all().entrySet()) {
            checkpoints = checkpoints.with(new Checkpoint(new Lease(1, 0, 1), each.getKey(), each.getValue()));
        }
        return head.writeWith(out, bodyBytes, item.batch().orElse(null), expired, checkpoints)
                .toByteArray();
    }

    private static byte[] holder(Optional<QueuedItem.Holder> holder) {
        return holder.map(who -> ItemCodec.holder(millis(who.since()), who.identity(), who.worker()))
                .orElse(new byte[0]);
    }

    private static long millis(Optional<Instant> time) {
        return time.map(Instant::toEpochMilli).orElse(0L);
    }

    private static byte[] stored(QueuedItem item) {
        return new WireWriter()
                .raw(ItemCodec.attributes(item.attributes()))
                .raw(item.body())
                .toByteArray();
    }

    public static byte[] leasedItems(List<LeasedItem> items) {
        return QueueReplies.leasedItems(
                items.stream().map(LeasedItem::lease).toList(),
                items.stream().map(LeasedItem::item).toList(),
                ARRAYS);
    }
}
