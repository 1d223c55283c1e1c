package org.ftqueue.it.process;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;

import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** A file system of its own, in memory and small enough to fill. Only the superuser can make one. */
public final class SmallDisk implements AutoCloseable {
    private static final int BLOCK = 4096;
    private static final int ATTEMPTS = 100;
    private static final String BALLAST = "ballast";

    private final Path directory;

    private SmallDisk(Path directory) {
        this.directory = directory;
    }

    /** Whether this machine lets us make one; tries it. */
    static boolean isPossible() {
        try {
            Path tried = Files.createTempDirectory("ftq-disk-");
            mount(tried, 1).close();
            Files.delete(tried);
            return true;
        } catch (IOException | IllegalStateException no) {
            return false;
        }
    }

    /** Mounts an empty file system on this directory. */
    public static SmallDisk mount(Path directory, int mebibytes) {
        try {
            Files.createDirectories(directory);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        Program.run("mount", "-t", "tmpfs", "-o", "size=" + mebibytes + "m", "none", directory.toString());
        return new SmallDisk(directory);
    }

    /** Fills it, or fills it up again, until no more than this is free; 0 leaves not a byte. */
    public void leaveFree(int kibibytes) {
        fill(kibibytes, Long.MAX_VALUE);
    }

    /** Does the same as {@link #leaveFree}, but does not take the space that the node frees meanwhile. */
    public void leaveFreeOfPresentSpace(int kibibytes) {
        fill(kibibytes, freeBytes() - kibibytes * 1024L);
    }

    private void fill(int kibibytes, long mostBytes) {
        byte[] block = new byte[BLOCK];
        try (OutputStream out = Files.newOutputStream(directory.resolve(BALLAST), CREATE, APPEND)) {
            for (long taken = 0; taken < mostBytes && freeBytes() >= (kibibytes * 1024L) + BLOCK; taken += BLOCK) {
                out.write(block);
            }
        } catch (IOException full) {
            if (kibibytes > 0) {
                throw new UncheckedIOException(full);
            }
        }
    }

    /** Gives back what {@link #leaveFree} took. */
    public void giveBack() {
        try {
            Files.deleteIfExists(directory.resolve(BALLAST));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Lets nobody create another file, however many bytes are free. */
    public void allowNoMoreFiles() {
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            long used = files("%c") - files("%d");
            try {
                Program.run("mount", "-o", "remount,nr_inodes=" + used, directory.toString());
                if (files("%d") == 0) {
                    return;
                }
            } catch (IllegalStateException oneMore) {
                // A file was created between two looks.
            }
        }
        throw new IllegalStateException("files can still be created in " + directory);
    }

    private long files(String which) {
        return Long.parseLong(Program.run("stat", "--file-system", "--format=" + which, directory.toString()));
    }

    public void allowMoreFiles() {
        Program.run("mount", "-o", "remount,nr_inodes=10000", directory.toString());
    }

    public long freeBytes() {
        return directory.toFile().getUsableSpace();
    }

    /** Nobody can write any more. Not while somebody does. */
    public void readOnly() {
        Program.run("mount", "-o", "remount,ro", directory.toString());
    }

    public void writable() {
        Program.run("mount", "-o", "remount,rw", directory.toString());
    }

    /** Unmounts it, at once for everybody who looks, whoever has files open. */
    @Override
    public void close() {
        Program.run("umount", "--lazy", directory.toString());
    }
}
