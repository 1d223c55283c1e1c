package org.ftqueue.node.backup;

import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.util.UUID;
import org.ftqueue.internal.cluster.Digest;
import org.ftqueue.internal.wire.WireException;
import org.ftqueue.internal.wire.WireReader;
import org.ftqueue.internal.wire.WireWriter;

/**
 * What a backup file says about itself before the state begins.
 *
 * @param backupId   random; with it, clusters made out of this file agree on who they are without asking each other
 * @param clusterId  of the cluster that was backed up
 * @param cluster    its name
 * @param index      index of the last log entry in the state
 * @param stampNanos replicated time of that entry
 * @param content    content digest of the state, as the node computed it
 * @param bytes      length of the state: its snapshot and its chunks
 */
public record BackupHeader(
        UUID backupId, UUID clusterId, String cluster, long index, long stampNanos, byte[] content, long bytes) {
    static final int MAGIC = 0x46545142; // "FTQB"
    static final int FORMAT_VERSION = 1;

    /** Magic, version and length. */
    private static final int FIXED_BYTES = 10;

    byte[] encode() {
        WireWriter out = new WireWriter(160);
        out.u32(MAGIC).u32(FORMAT_VERSION).u16(0);
        uuid(uuid(out, backupId), clusterId).text8(cluster);
        out.u64(index).u64(stampNanos).raw(content).u64(bytes);
        byte[] length = new WireWriter(2).u16(out.length() - FIXED_BYTES).toByteArray();
        System.arraycopy(length, 0, out.array(), FIXED_BYTES - length.length, length.length);
        return out.u32(out.crcFrom(0)).toByteArray();
    }

    /**
     * Reads the header and nothing behind it.
     *
     * @throws IOException without the name of the file
     */
    static BackupHeader read(DataInputStream in) throws IOException {
        byte[] fixed = in.readNBytes(FIXED_BYTES);
        WireReader beginning = new WireReader(fixed);
        if (fixed.length < FIXED_BYTES || beginning.i32("magic") != MAGIC) {
            throw new IOException("is not a backup of FTQueue");
        }
        int version = beginning.i32("version");
        if (version != FORMAT_VERSION) {
            throw new IOException("was written by another version (backup format " + version + ", this one reads "
                    + FORMAT_VERSION + ")");
        }
        int length = beginning.u16("length");
        byte[] rest = in.readNBytes(length + Integer.BYTES);
        if (rest.length < length + Integer.BYTES) {
            throw new EOFException("ends in its header, at byte " + (FIXED_BYTES + rest.length));
        }
        int crc = new WireWriter(FIXED_BYTES + length)
                .raw(fixed)
                .raw(rest, 0, length)
                .crcFrom(0);
        try {
            WireReader fields = new WireReader(rest);
            BackupHeader header = new BackupHeader(
                    uuid(fields),
                    uuid(fields),
                    fields.text8("cluster"),
                    fields.count64("index"),
                    fields.count64("replicated time"),
                    fields.raw(Digest.BYTES, "content digest"),
                    fields.count64("length"));
            if (fields.i32("crc") == crc) {
                fields.expectEnd("header");
                return header;
            }
        } catch (WireException e) {
            // The same to whoever reads it as a CRC32C that is wrong.
        }
        throw new IOException("is damaged in its header, at bytes 0 to " + (FIXED_BYTES + rest.length));
    }

    private static WireWriter uuid(WireWriter out, UUID id) {
        return out.u64(id.getMostSignificantBits()).u64(id.getLeastSignificantBits());
    }

    private static UUID uuid(WireReader in) {
        return new UUID(in.i64("id"), in.i64("id"));
    }
}
