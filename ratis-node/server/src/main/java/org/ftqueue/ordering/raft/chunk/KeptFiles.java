package org.ftqueue.ordering.raft.chunk;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** Files that stay open between two reads. A thread takes a file out while it reads. Thread-safe. */
final class KeptFiles {
    /** Connections need file descriptors too. Each reading thread can add one more. */
    private static final int MOST = 64;

    private final Map<Long, RandomAccessFile> idle = new ConcurrentHashMap<>();

    /** Takes an open file out; returns null if none with this number is kept. */
    @Nullable
    RandomAccessFile take(long number) {
        return idle.remove(number);
    }

    /** Keeps a file for the next read, or closes it. */
    void keep(long number, RandomAccessFile file) {
        if (idle.size() >= MOST || idle.putIfAbsent(number, file) != null) {
            close(file);
        }
    }

    /** Closes the files that no thread has taken out. */
    void closeAll() {
        for (long number : idle.keySet()) {
            RandomAccessFile file = take(number);
            if (file != null) {
                close(file);
            }
        }
    }

    private static void close(RandomAccessFile file) {
        try {
            file.close();
        } catch (IOException ignored) {
            // The file was only read, so nothing is lost.
        }
    }
}
