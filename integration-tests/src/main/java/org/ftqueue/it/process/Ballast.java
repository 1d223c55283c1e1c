package org.ftqueue.it.process;

import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** Keeps a file system full until it is closed, as another program would: a thread also takes the space that is freed meanwhile. */
final class Ballast implements AutoCloseable {
    private static final int BLOCK_BYTES = 4096;
    private static final int REFILL_MILLIS = 5;

    /** This much is written. The rest is only allocated, which is fast and leaves the disk's image sparse. */
    private static final long WRITTEN_BYTES = 8 << 20;

    private final Path file;
    private final Thread refiller = new Thread(this::refill, "ballast");
    private volatile boolean closed;

    /** Returns when the file system that is mounted at this directory has no free block. */
    Ballast(Path directory) {
        file = directory.resolve("ballast");
        long allocated = Math.max(BLOCK_BYTES, directory.toFile().getUsableSpace() - WRITTEN_BYTES);
        // The node may take space at the same time. Then this allocates what is left, and fails.
        Program.run(
                "sh", "-c", "fallocate -l \"$1\" \"$0\" || test -s \"$0\"", file.toString(), Long.toString(allocated));
        fill();
        refiller.setDaemon(true);
        refiller.start();
    }

    private void refill() {
        while (!closed) {
            fill();
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(REFILL_MILLIS));
        }
    }

    private void fill() {
        byte[] block = new byte[BLOCK_BYTES];
        try (OutputStream out = Files.newOutputStream(file, StandardOpenOption.APPEND)) {
            while (file.toFile().getUsableSpace() > 0) {
                out.write(block);
            }
        } catch (IOException full) {
            // That is the aim.
        }
    }

    /** Returns when the space is free again. */
    @Override
    public void close() {
        closed = true;
        try {
            refiller.join();
            Files.delete(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while deleting " + file, e);
        }
    }
}
