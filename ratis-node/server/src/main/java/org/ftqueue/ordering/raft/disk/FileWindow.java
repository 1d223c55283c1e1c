package org.ftqueue.ordering.raft.disk;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** A file seen through a buffer that moves over it, and grows to the longest piece that is asked for. */
final class FileWindow implements Closeable {
    private static final int BYTES = 1 << 16;

    private final FileChannel channel;
    private final long size;
    private ByteBuffer buffer = ByteBuffer.allocate(BYTES).limit(0);
    private long start;
    private long lastNotZero = Long.MIN_VALUE;

    FileWindow(Path file) throws IOException {
        this.channel = FileChannel.open(file, StandardOpenOption.READ);
        this.size = channel.size();
    }

    long size() {
        return size;
    }

    /** Brings so many bytes from this position on into the window; returns how many of them the file has. */
    int available(long position, int wanted) throws IOException {
        int there = (int) Math.max(0, Math.min(wanted, size - position));
        if (position < start || position + there > start + buffer.limit()) {
            fill(position, there);
        }
        return there;
    }

    private void fill(long position, int least) throws IOException {
        if (buffer.capacity() < least) {
            buffer = ByteBuffer.allocate(Math.max(least, 2 * buffer.capacity()));
        }
        buffer.clear();
        start = position;
        int read;
        do {
            read = channel.read(buffer, start + buffer.position());
        } while (read > 0 && buffer.hasRemaining());
        buffer.flip();
        if (buffer.limit() < least) {
            throw new IOException("the file became shorter while it was read");
        }
    }

    /** A byte that {@link #available} brought here. */
    byte at(long position) {
        return buffer.get((int) (position - start));
    }

    /** Bytes that {@link #available} brought here, valid until the next call of it. */
    ByteBuffer slice(long position, int length) {
        return buffer.slice((int) (position - start), length);
    }

    /** Position of the last byte of the file that is not zero; -1 if there is none. */
    long lastByteThatIsNotZero() throws IOException {
        if (lastNotZero == Long.MIN_VALUE) {
            lastNotZero = findLastByteThatIsNotZero();
        }
        return lastNotZero;
    }

    private long findLastByteThatIsNotZero() throws IOException {
        for (long end = size; end > 0; end -= BYTES) {
            long from = Math.max(0, end - BYTES);
            int length = available(from, (int) (end - from));
            for (int i = length - 1; i >= 0; i--) {
                if (at(from + i) != 0) {
                    return from + i;
                }
            }
        }
        return -1;
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }
}
