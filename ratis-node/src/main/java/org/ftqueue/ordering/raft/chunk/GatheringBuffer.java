package org.ftqueue.ordering.raft.chunk;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import org.ftqueue.ordering.ChunkBytes;
import org.jspecify.annotations.Nullable;

/** Writes the parts of chunks through one direct buffer, in few system calls and without allocating. For one thread at a time. */
final class GatheringBuffer {
    /** Small enough to stay in a core's cache until the kernel has read it. */
    private static final int BYTES = 256 << 10;

    private @Nullable ByteBuffer direct;

    /** Writes all bytes from this offset on. Blocks. */
    void write(FileChannel file, long offset, ChunkBytes bytes) throws IOException {
        ByteBuffer buffer = direct == null ? ByteBuffer.allocateDirect(BYTES) : direct.clear();
        direct = buffer;
        long at = offset;
        for (byte[] part : bytes.parts()) {
            for (int from = 0; from < part.length; ) {
                int count = Math.min(part.length - from, buffer.remaining());
                buffer.put(part, from, count);
                from += count;
                at += buffer.hasRemaining() ? 0 : flush(file, at, buffer);
            }
        }
        flush(file, at, buffer);
    }

    private static int flush(FileChannel file, long offset, ByteBuffer buffer) throws IOException {
        int length = buffer.flip().limit();
        while (buffer.hasRemaining()) {
            file.write(buffer, offset + buffer.position());
        }
        buffer.clear();
        return length;
    }
}
