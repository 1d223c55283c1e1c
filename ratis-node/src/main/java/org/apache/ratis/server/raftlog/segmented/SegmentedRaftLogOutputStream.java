package org.apache.ratis.server.raftlog.segmented;

import java.io.Closeable;
import java.io.File;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.thirdparty.com.google.protobuf.CodedOutputStream;
import org.apache.ratis.util.PureJavaCrc32C;

/**
 * A segment of the Raft log that is being written, in the format of Ratis: after a header, each entry with its length in front and
 * its checksum behind; what follows the last one is zeros. Not thread-safe.
 *
 * <p>Stands in front of the class of this name in Ratis, which writes through the page cache, and zeros to the place of every entry
 * first and to some space behind it. They make the file longer for many small entries at once, and forcing those to the disk costs less
 * then. But the zeros go there, too: with larger entries the disk got nearly every byte twice.
 */
public class SegmentedRaftLogOutputStream implements Closeable {
    /** With fewer of them in the space that is reserved, it is not. */
    private static final int FEWEST_ENTRIES = 16;

    private final File file;
    private final long reserved;
    private final BlockAppender out;
    private final PureJavaCrc32C checksum = new PureJavaCrc32C();

    /**
     * @param append      whether the segment goes on at its end; otherwise it is made anew
     * @param largestFile does not count: what is reserved beyond it is cut off when the segment is closed
     * @param buffer      direct, and longer than any entry
     */
    public SegmentedRaftLogOutputStream(File file, boolean append, long largestFile, long reserved, ByteBuffer buffer)
            throws IOException {
        this.file = file;
        this.reserved = reserved;
        this.out = BlockAppender.open(file.toPath(), buffer, append);
        if (!append) {
            room(SegmentedRaftLogFormat.getHeaderLength()).put(SegmentedRaftLogFormat.getHeaderBytebuffer());
            out.force();
        }
    }

    /** It is on the disk after the next {@link #flush}. */
    public void write(LogEntryProto entry) throws IOException {
        int length = entry.getSerializedSize();
        int checked = CodedOutputStream.computeUInt32SizeNoTag(length) + length;
        ByteBuffer room = room(checked + Integer.BYTES);
        CodedOutputStream encoder = CodedOutputStream.newInstance(room);
        encoder.writeUInt32NoTag(length);
        entry.writeTo(encoder);
        encoder.flush();
        checksum.reset();
        checksum.update(room.slice(0, checked));
        room.putInt(checked, (int) checksum.getValue());
    }

    private ByteBuffer room(int bytes) throws IOException {
        if (bytes < reserved / FEWEST_ENTRIES) {
            out.reserve(bytes, reserved);
        }
        return out.room(bytes);
    }

    /** Returns when everything is on the disk. */
    public void flush() throws IOException {
        out.force();
    }

    /** For settings of Ratis that no node has. */
    CompletableFuture<Void> asyncFlush(ExecutorService executor) throws IOException {
        flush();
        return CompletableFuture.completedFuture(null);
    }

    @Override
    public void close() throws IOException {
        out.close();
    }

    @Override
    public String toString() {
        return "segment " + file.getName();
    }
}
