package org.ftqueue.statemachine.queue.store;

import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.ftqueue.api.Attributes;
import org.ftqueue.api.Label;
import org.ftqueue.api.SqsCommands;
import org.ftqueue.internal.wire.WireReader;
import org.ftqueue.internal.wire.queue.ItemCodec;

/**
 * Finds the tenant of a message of a standard SQS queue. Outside a fair queue it has its {@code MessageGroupId} only as an attribute, since
 * a group would be delivered in order there. Thread-safe.
 */
public final class SqsTenants {
    private SqsTenants() {}

    /** Returns the group that these attributes name. */
    public static Optional<Label> in(Attributes attributes) {
        return Optional.ofNullable(attributes.values().get(SqsCommands.GROUP_ID))
                .filter(id -> !id.isEmpty() && id.getBytes(StandardCharsets.UTF_8).length <= Label.MAX_BYTES)
                .map(Label::of);
    }

    /** Returns false if the record alone shows that {@link #grouped} would not change the item. */
    public static boolean mayLackGroup(StoredItem item) {
        ItemExtras extras = item.extras();
        return extras.group() == null && extras.attributeBytes() - extras.largeBytes() > SqsCommands.GROUP_ID.length();
    }

    /** Returns the item in the group of its tenant; unchanged if it has a group or no tenant, or is on disk. */
    public static StoredItem grouped(StoredItem item, ItemStore store) {
        if (!mayLackGroup(item) || item.isOnDisk()) {
            return item;
        }
        ItemExtras extras = item.extras();
        byte[] stored = store.bytesOf(item.body().before(extras.attributeBytes()));
        WireReader attributes =
                new WireReader(stored, extras.largeBytes(), extras.attributeBytes() - extras.largeBytes());
        return in(ItemCodec.attributes(attributes))
                .map(tenant -> item.with(extras.withGroup(tenant)))
                .orElse(item);
    }
}
