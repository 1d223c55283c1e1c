package org.ftqueue.statemachine;

import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.security.DigestOutputStream;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.zip.CRC32C;
import java.util.zip.CheckedOutputStream;
import org.ftqueue.internal.cluster.Level;
import org.ftqueue.internal.wire.LevelCodec;
import org.ftqueue.internal.wire.WireException;
import org.ftqueue.ordering.ChunkList;
import org.ftqueue.ordering.ChunkName;
import org.ftqueue.ordering.ChunkOwner;
import org.ftqueue.ordering.NewerVersionException;
import org.ftqueue.ordering.ReplicatedStateMachine;
import org.ftqueue.statemachine.machine.SnapshotFormat;
import org.ftqueue.statemachine.machine.StateMachine;
import org.ftqueue.statemachine.queue.FrozenQueues;

/**
 * The whole state at one log index, and its format as a snapshot. Immutable; any thread may write it.
 *
 * @param chain the digest of all entries and answers through {@code index}
 * @param parts the sessions and the machines that exist at this level, in the order in which they are stored
 * @param queues one of the parts
 */
record HostSnapshot(
        long index,
        byte[] chain,
        Level level,
        long stampNanos,
        UUID clusterId,
        List<StateMachine.Frozen> parts,
        FrozenQueues queues)
        implements ReplicatedStateMachine.Frozen {
    private static final int MAGIC = 0x46545153; // "FTQS"

    /** The format at level 1, which FTQueue 0.1.0 reads and writes. */
    private static final int FIRST_FORMAT = 2;

    /** From this format on, the level follows the format's number. So a version that cannot read it can name one that can. */
    private static final int LEVEL_FORMAT = 3;

    private static final int MAX_LEVEL_BYTES = 3 + Level.MAX_SINCE_BYTES;

    @Override
    public ChunkList chunks() {
        return queues.chunks();
    }

    @Override
    public Optional<ChunkOwner> queueWith(ChunkName chunk) {
        return queues.queueWith(chunk);
    }

    /** Omits the cluster's id, so a state that is restored into a new cluster keeps its digest. */
    @Override
    public byte[] contentDigest() {
        DigestOutputStream out = new DigestOutputStream(OutputStream.nullOutputStream(), DigestChain.sha256());
        try (DataOutputStream data = new DataOutputStream(new BufferedOutputStream(out))) {
            if (level.isAtLeast(Level.SECOND)) {
                data.write(LevelCodec.encode(level));
            }
            data.writeLong(stampNanos);
            writePartsTo(data);
        } catch (IOException e) {
            throw new IllegalStateException("nothing is written to a file here", e);
        }
        return out.getMessageDigest().digest();
    }

    @Override
    public void writeTo(OutputStream target) throws IOException {
        CheckedOutputStream checked = new CheckedOutputStream(target, new CRC32C());
        DataOutputStream out = new DataOutputStream(new BufferedOutputStream(checked));
        out.writeInt(MAGIC);
        if (level.isAtLeast(Level.THIRD)) {
            out.writeInt(ChunkList.SNAPSHOT_FORMAT);
            SnapshotFormat.writeBytes(out, LevelCodec.encode(level));
            chunks().writeTo(out);
        } else if (level.isAtLeast(Level.SECOND)) {
            out.writeInt(LEVEL_FORMAT);
            SnapshotFormat.writeBytes(out, LevelCodec.encode(level));
        } else {
            out.writeInt(FIRST_FORMAT);
        }
        out.writeLong(index);
        out.write(chain);
        out.writeLong(stampNanos);
        out.writeLong(clusterId.getMostSignificantBits());
        out.writeLong(clusterId.getLeastSignificantBits());
        writePartsTo(out);
        out.flush();
        out.writeLong(checked.getChecksum().getValue());
        out.flush();
    }

    private void writePartsTo(DataOutputStream out) throws IOException {
        for (StateMachine.Frozen part : parts) {
            part.writeTo(out);
        }
    }

    /**
     * Reads the start of a snapshot, up to its index, and returns its level.
     *
     * @throws NewerVersionException if a later version wrote it
     */
    static Level readLevel(DataInputStream in) throws IOException {
        if (in.readInt() != MAGIC) {
            throw new IOException("not a snapshot of FTQueue");
        }
        int format = in.readInt();
        if (format == FIRST_FORMAT) {
            return Level.FIRST;
        }
        if (format < LEVEL_FORMAT) {
            throw new IOException("snapshot has format " + format + ", which no release wrote");
        }
        Level level;
        try {
            level = LevelCodec.decode(SnapshotFormat.readBytes(in, "level", MAX_LEVEL_BYTES));
        } catch (WireException e) {
            throw new IOException("snapshot is damaged: " + e.getMessage());
        }
        if (format > ChunkList.SNAPSHOT_FORMAT || level.isAbove(Level.NEWEST)) {
            throw NewerVersionException.of("the snapshot", level);
        }
        if (format == ChunkList.SNAPSHOT_FORMAT) {
            // It follows from the queues.
            ChunkList.read(in);
        }
        return level;
    }
}
