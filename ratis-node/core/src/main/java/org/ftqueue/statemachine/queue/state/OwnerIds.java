package org.ftqueue.statemachine.queue.state;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.OptionalLong;
import java.util.UUID;
import org.ftqueue.internal.queue.OutboxReport;

/**
 * The id by which a database names this cluster as its owner. Two restores of one backup have the same cluster id, so this one also
 * depends on the first entry of the log's era, whose checksum covers the leader's clock. See {@link OutboxReport.Owner} for the components.
 *
 * @param logEra in which {@code id} was chosen
 * @param id 0 below level 10
 */
public record OwnerIds(long logEra, long id, long restoredFrom, boolean adoptsRestored, boolean temporary) {
    public static final OwnerIds NONE = new OwnerIds(0, 0, 0, false, false);

    /** Returns the ids from this entry on: new ones if it is the first at level 10, or the first after a restore or recovery. */
    OwnerIds at(UUID clusterId, long entryEra, int entryCrc, long stampNanos) {
        if (id != 0 && entryEra == logEra) {
            return this;
        }
        UUID hash = UUID.nameUUIDFromBytes(ByteBuffer.allocate(5 * Long.BYTES)
                .putLong(clusterId.getMostSignificantBits())
                .putLong(clusterId.getLeastSignificantBits())
                .putLong(entryEra)
                .putLong(entryCrc)
                .putLong(stampNanos)
                .array());
        return new OwnerIds(
                entryEra, (hash.getMostSignificantBits() ^ hash.getLeastSignificantBits()) | 1, id, false, false);
    }

    /** Returns them with {@link #adoptsRestored}. */
    public OwnerIds adoptingRestored() {
        return new OwnerIds(logEra, id, restoredFrom, true, temporary);
    }

    /** Returns them with {@link #temporary}. */
    public OwnerIds asTemporary() {
        return new OwnerIds(logEra, id, restoredFrom, adoptsRestored, true);
    }

    /** Returns them as a relay gets them. */
    public OutboxReport.Owner report() {
        return new OutboxReport.Owner(id, restoredFrom, adoptsRestored, temporary, OptionalLong.empty());
    }

    /** Writes them to a snapshot. */
    public void writeTo(DataOutputStream out) throws IOException {
        out.writeLong(logEra);
        out.writeLong(id);
        out.writeLong(restoredFrom);
        out.writeBoolean(adoptsRestored);
        out.writeBoolean(temporary);
    }

    /** Reads what {@link #writeTo} has written. */
    public static OwnerIds read(DataInputStream in) throws IOException {
        return new OwnerIds(in.readLong(), in.readLong(), in.readLong(), in.readBoolean(), in.readBoolean());
    }
}
