package org.ftqueue.ordering.raft.chunk;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import org.ftqueue.ordering.ChunkBytes;

/** Writes the parts of chunks through one direct buffer, in few system calls and without allocating. For one thread at a time. */
final class GatheringBuffer {
    /** Small enough to stay in a core's cache until the kernel has read it. */
    private static final int BYTES = 256 << 10;

    /** Allocated at the start, since connections may have all direct memory when the first chunk comes. */
    private final ByteBuffer buffer = ByteBuffer.allocateDirect(BYTES);

    /** Writes all bytes from this offset on. Blocks. */
    void write(FileChannel file, long offset, ChunkBytes bytes) throws IOException {
        buffer.clear();
        long at = offset;
        for (byte[] part : bytes.parts()) {
            for (int from = 0; from < part.length; ) {
                int count = Math.min(part.length - from, buffer.remaining());
                buffer.put(part, from, count);
                from += count;
                at += buffer.hasRemaining() ? 0 : flush(file, at);
            }
        }
        flush(file, at);
    }

    private int flush(FileChannel file, long offset) throws IOException {
        int length = buffer.flip().limit();
        while (buffer.hasRemaining()) {
            file.write(buffer, offset + buffer.position());
        }
        buffer.clear();
        return length;
    }
}
