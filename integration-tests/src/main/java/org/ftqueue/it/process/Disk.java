package org.ftqueue.it.process;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Optional;

/**
 * A file system of its own, in a file, so that its power can be cut: what programs wrote and nobody forced to the disk is in
 * the cache of this file system and not yet in the file. Only the superuser can make one.
 */
final class Disk implements AutoCloseable {
    /** Sparse: it takes what is written to it. */
    private static final int MEBIBYTES = 1_024;

    /** With a small heap it also has room for a backlog of ten times that, and for what waits to be freed. */
    private static final int HEAPS = 15;

    private static final String FROZEN = "frozen";

    /** Thaws it when its input ends, so also when this process is gone; what ends both from a terminal is ignored. */
    private static final String FREEZE = "trap '' HUP INT TERM; fsfreeze --freeze \"$0\" && echo " + FROZEN
            + " && read end; fsfreeze --unfreeze \"$0\"";

    private final Path image;
    private final Path place;
    private volatile Optional<Process> frozen = Optional.empty();
    private volatile Optional<Ballast> ballast = Optional.empty();
    private volatile boolean failed;

    /** Whether this machine lets us make one; tries it. */
    static boolean isPossible() {
        try {
            Path tried = Files.createTempDirectory("ftq-disk-");
            try (Disk disk = new Disk(tried, tried.resolve("place"), 0)) {
                disk.cutPower();
                disk.stall();
                disk.release();
            } finally {
                FileTree.delete(tried);
            }
            return true;
        } catch (IOException | UncheckedIOException | IllegalStateException no) {
            return false;
        }
    }

    /** Makes it and mounts it there; what it is made of is beside the directory {@code owner}. */
    Disk(Path owner, Path place, int heapMebibytes) {
        this.image = owner.resolveSibling(owner.getFileName() + "-" + place.getFileName() + ".disk");
        this.place = place;
        try {
            Files.createDirectories(place);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        try {
            Program.run("truncate", "-s", (MEBIBYTES + HEAPS * heapMebibytes) + "M", image.toString());
            format();
            mount();
        } catch (IllegalStateException e) {
            deleteImage();
            throw e;
        }
    }

    /** Everything that was not forced to it is gone. Nobody must use it. */
    void cutPower() {
        Path left = image.resolveSibling(image.getFileName() + ".left");
        // Unmounting would write what is in the cache: into a file that is thrown away then.
        Program.run("cp", "--sparse=always", image.toString(), left.toString());
        Program.run("umount", place.toString());
        try {
            Files.move(left, image, StandardCopyOption.REPLACE_EXISTING);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        mount();
    }

    /** Whoever writes to it waits, until {@link #release}. */
    void stall() {
        try {
            Process freeze = new ProcessBuilder("sh", "-c", FREEZE, place.toString())
                    .redirectErrorStream(true)
                    .start();
            String said = freeze.inputReader().readLine();
            if (!FROZEN.equals(said)) {
                throw new IllegalStateException(place + " cannot be frozen: " + said);
            }
            frozen = Optional.of(freeze);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Leaves no free space, until {@link #release}. */
    void fill() {
        ballast = Optional.of(new Ballast(place));
    }

    /** Returns whether it is not stalled, full or failed. Any thread may call it. */
    boolean works() {
        return frozen.isEmpty() && ballast.isEmpty() && !failed;
    }

    /** Does nothing unless it is stalled or full. To be called before it is unmounted, or it would stay frozen for good. */
    void release() {
        frozen.ifPresent(this::thaw);
        frozen = Optional.empty();
        ballast.ifPresent(Ballast::close);
        ballast = Optional.empty();
    }

    private void thaw(Process freeze) {
        try {
            freeze.getOutputStream().close();
            if (freeze.waitFor() != 0) {
                throw new IllegalStateException(place + " stays frozen");
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while " + place + " was to go on", e);
        }
    }

    /** From now on nothing can be written to it, as if the device had failed; what runs on it finds out. */
    void fail() {
        failed = true;
        // Older kernels do it and say that the file system is read-only now, which was the purpose.
        Program.run(
                "sh", "-c", "mount -o remount,abort \"$0\" || grep -q \" $0 ext4 ro\" /proc/mounts", place.toString());
    }

    /** After {@link #fail}; what was forced to it before is there. Nobody must use it. */
    void mend() {
        Program.run("umount", place.toString());
        mount();
    }

    /** An empty one in its place. Nobody must use it. */
    void replace() {
        Program.run("umount", place.toString());
        format();
        mount();
    }

    @Override
    public void close() {
        release();
        Program.run("umount", place.toString());
        deleteImage();
    }

    private void deleteImage() {
        try {
            Files.deleteIfExists(image);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void format() {
        Program.run("mkfs.ext4", "-q", "-F", "-m", "0", image.toString());
    }

    private void mount() {
        // Otherwise the journal of this one takes along what was never forced, and others do not.
        Program.run("mount", "-o", "loop,data=writeback", image.toString(), place.toString());
        failed = false;
    }
}
