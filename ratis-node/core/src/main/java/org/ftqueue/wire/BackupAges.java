package org.ftqueue.wire;

import java.util.OptionalLong;
import org.ftqueue.internal.wire.ClientFrame;
import org.ftqueue.internal.wire.WireException;
import org.ftqueue.internal.wire.WireReader;
import org.ftqueue.internal.wire.WireWriter;

/**
 * The reply to {@link ClientFrame.AskBackups}; a golden file has its bytes.
 *
 * @param recordedMillis for how long the node has recorded backups
 * @param lastMillis     how long ago a client completed a backup from this node; empty if none has in that time
 */
public record BackupAges(long recordedMillis, OptionalLong lastMillis) {
    /** Returns the bytes of the reply. */
    public byte[] encode() {
        WireWriter out = new WireWriter(17).u64(recordedMillis).flag(lastMillis.isPresent());
        lastMillis.ifPresent(out::u64);
        return out.toByteArray();
    }

    /** Reads a whole reply; throws {@link WireException} if it is malformed. */
    public static BackupAges decode(byte[] reply) {
        return new WireReader(reply)
                .whole(
                        "backups",
                        in -> new BackupAges(
                                in.count64("recorded"),
                                in.flag("backed up") ? OptionalLong.of(in.count64("last")) : OptionalLong.empty()));
    }
}
