package org.apache.ratis.server.raftlog.segmented;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashSet;
import java.util.Set;

/**
 * Appends to a file in whole blocks, past the page cache where the file system allows it: a log is forced at once and seldom read,
 * and filling the cache with it takes two thirds of the processor time of a long write. The last block is padded with zeros and
 * written again with what follows, as the cache would do. Not thread-safe.
 *
 * <p>The system is asked for the length of the file once: after each such question Linux gives the next write a finer time stamp,
 * and has to write the inode for it.
 */
final class BlockAppender implements Closeable {
    static final int BLOCK_BYTES = 4 << 10;

    private static final int ZEROS_BYTES = 64 << 10;
    private static final ByteBuffer ZEROS =
            ByteBuffer.allocateDirect(ZEROS_BYTES + BLOCK_BYTES).alignedSlice(BLOCK_BYTES);
    private static final Set<OpenOption> CACHED =
            Set.of(StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE);

    private final FileChannel channel;

    /** From 0 to its position: the file from {@link #blockStart} to its end. */
    private final ByteBuffer buffer;

    private long blockStart;
    private long writtenThrough;
    private long forcedThrough;

    /** With padding and reserved space; whole blocks. */
    private long fileBytes;

    private BlockAppender(FileChannel channel, ByteBuffer memory, boolean append) throws IOException {
        this.channel = channel;
        this.buffer = memory.alignedSlice(BLOCK_BYTES);
        try {
            long end = (append ? channel : channel.truncate(0)).size();
            blockStart = end - end % BLOCK_BYTES;
            channel.read(buffer.slice(0, BLOCK_BYTES), blockStart);
            buffer.position((int) (end - blockStart));
            writtenThrough = end;
            forcedThrough = end;
            fileBytes = wholeBlocks(end);
        } catch (IOException e) {
            channel.close();
            throw e;
        }
    }

    /**
     * Opens the file, and creates it if there is none.
     *
     * @param memory direct, and two blocks longer than anything that {@link #room} is asked for; its position stays
     * @param append whether the file goes on at its end; otherwise it is emptied
     */
    static BlockAppender open(Path file, ByteBuffer memory, boolean append) throws IOException {
        try {
            return new BlockAppender(FileChannel.open(file, direct()), memory, append);
        } catch (IOException | UnsupportedOperationException | ReflectiveOperationException notHere) {
            // Also where blocks are larger. Any other reason comes again.
            return cached(file, memory, append);
        }
    }

    /** As {@link #open}, through the page cache. */
    static BlockAppender cached(Path file, ByteBuffer memory, boolean append) throws IOException {
        return new BlockAppender(FileChannel.open(file, CACHED), memory, append);
    }

    /** By its name, since the compiler's warning of this class cannot be turned off. */
    private static Set<OpenOption> direct() throws ReflectiveOperationException {
        Set<OpenOption> options = new HashSet<>(CACHED);
        options.add((OpenOption) Class.forName("com.sun.nio.file.ExtendedOpenOption")
                .getField("DIRECT")
                .get(null));
        return options;
    }

    private static long wholeBlocks(long bytes) {
        return (bytes + BLOCK_BYTES - 1) / BLOCK_BYTES * BLOCK_BYTES;
    }

    private long end() {
        return blockStart + buffer.position();
    }

    /** The next so many bytes of the file, which the caller has to fill before it calls anything else. */
    ByteBuffer room(int bytes) throws IOException {
        if (buffer.remaining() < bytes) {
            write();
        }
        ByteBuffer room = buffer.slice(buffer.position(), bytes);
        buffer.position(buffer.position() + bytes);
        return room;
    }

    /** Unless so many more bytes fit into the file as it is, makes it longer by {@code step} bytes of zeros. */
    void reserve(int bytes, long step) throws IOException {
        if (end() + bytes > fileBytes) {
            long wanted = wholeBlocks(fileBytes + step);
            while (fileBytes < wanted) {
                int count = (int) Math.min(ZEROS_BYTES, wanted - fileBytes);
                write(ZEROS.slice(0, count), fileBytes);
                fileBytes += count;
            }
        }
    }

    private void write() throws IOException {
        if (end() == writtenThrough) {
            return;
        }
        int bytes = buffer.position();
        int padded = (int) wholeBlocks(bytes);
        buffer.put(bytes, ZEROS, 0, padded - bytes);
        write(buffer.slice(0, padded), blockStart);
        writtenThrough = end();
        fileBytes = Math.max(fileBytes, blockStart + padded);

        int rest = bytes % BLOCK_BYTES;
        buffer.put(0, buffer, bytes - rest, rest).position(rest);
        blockStart += bytes - rest;
    }

    private void write(ByteBuffer blocks, long at) throws IOException {
        while (blocks.hasRemaining()) {
            channel.write(blocks, at + blocks.position());
        }
    }

    /** Returns when everything is on the disk. */
    void force() throws IOException {
        write();
        if (forcedThrough < writtenThrough) {
            channel.force(false);
            forcedThrough = writtenThrough;
        }
    }

    /** Forces the file, and cuts off the zeros at its end. */
    @Override
    public void close() throws IOException {
        if (channel.isOpen()) {
            try (channel) {
                force();
                channel.truncate(end());
            }
        }
    }
}
