package org.ftqueue.ordering.raft.chunk;

import java.io.IOException;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Reads one chunk file and gives zeros for each page that the disk cannot read. So a bad sector is damage like any other, which the
 * checksums find. Used by one thread.
 */
final class ReadableParts {
    private static final int PAGE_BYTES = 4 << 10;

    /** A failing disk can take seconds for each error, and a start waits for them. */
    private static final int MOST_BAD_PAGES = 16;

    private final ChunkDisk disk;
    private final long file;
    private final Set<Long> badPages = new HashSet<>();
    private @Nullable IOException error;

    ReadableParts(ChunkDisk disk, long file) {
        this.disk = disk;
        this.file = file;
    }

    /**
     * Returns a part of the file, which must not end before the part does. Blocks.
     *
     * @throws IOException if too many pages of the file cannot be read
     */
    byte[] read(long offset, int length) throws IOException {
        long end = offset + length;
        if (badPages.stream().anyMatch(page -> page >= offset / PAGE_BYTES && page * PAGE_BYTES < end)) {
            return byPages(offset, length);
        }
        try {
            return disk.read(file, offset, length);
        } catch (IOException somewhere) {
            return byPages(offset, length);
        }
    }

    private byte[] byPages(long offset, int length) throws IOException {
        byte[] bytes = new byte[length];
        int at = 0;
        while (at < length) {
            long page = (offset + at) / PAGE_BYTES;
            int count = (int) Math.min(length - at, (page + 1) * PAGE_BYTES - (offset + at));
            try {
                if (!badPages.contains(page)) {
                    System.arraycopy(disk.read(file, offset + at, count), 0, bytes, at, count);
                }
            } catch (IOException e) {
                error = e;
                badPages.add(page);
                if (badPages.size() > MOST_BAD_PAGES) {
                    throw e;
                }
            }
            at += count;
        }
        return bytes;
    }

    /** Returns the error of the last page that could not be read; null if there was none. */
    @Nullable
    IOException error() {
        return error;
    }
}
