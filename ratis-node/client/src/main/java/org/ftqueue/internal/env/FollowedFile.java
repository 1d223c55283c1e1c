package org.ftqueue.internal.env;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * A file of lines that tells one process what to do. A change stands beside the file until the process has taken it over, so that the
 * writer can tell when it is in force.
 */
public record FollowedFile(Path path) {
    private static final long POLL_MILLIS = 50;

    /** Applies the lines of the file. */
    public interface Follower {
        /** Returns when the lines are in force. An exception leaves the change pending. */
        void apply(List<String> lines) throws IOException;
    }

    /** Returns what holds, or will hold once a pending change is taken over; nothing if there is no file. */
    public List<String> read() throws IOException {
        // In this order: a change goes this way.
        return firstOf(List.of(change(), begun(), path));
    }

    private static List<String> firstOf(List<Path> candidates) throws IOException {
        for (Path candidate : candidates) {
            try {
                return Files.readAllLines(candidate);
            } catch (NoSuchFileException next) {
                // There is no change, or nothing was ever written.
            }
        }
        return List.of();
    }

    /** Changes what holds, as soon as the process takes it over. */
    public void write(List<String> lines) throws IOException {
        Path draft = beside(".draft");
        Files.write(draft, lines);
        Files.move(draft, change(), StandardCopyOption.ATOMIC_MOVE);
    }

    /** Returns whether a change was not taken over yet. */
    public boolean isPending() {
        return Files.exists(change()) || Files.exists(begun());
    }

    /** Deletes the file and any pending change. No process may follow it at that time. */
    public void delete() throws IOException {
        for (Path file : List.of(change(), begun(), path)) {
            Files.deleteIfExists(file);
        }
    }

    /** Passes each change to the follower, on a new daemon thread with this name, until the process ends. */
    public void follow(String threadName, Follower follower) {
        DaemonThreads.start(threadName, () -> {
            while (true) {
                try {
                    if (isPending()) {
                        follower.apply(begin());
                        takeOver();
                    }
                } catch (IOException later) {
                    // It stays pending, which the writer sees.
                }
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(POLL_MILLIS));
            }
        });
    }

    /** Returns to the process that the file is for what it is to do from now on. Changes made meanwhile stay pending. */
    public List<String> begin() throws IOException {
        if (Files.exists(change())) {
            Files.move(change(), begun(), StandardCopyOption.ATOMIC_MOVE);
        }
        return firstOf(List.of(begun()));
    }

    /** Records that the process does what {@link #begin} has returned. */
    public void takeOver() throws IOException {
        Files.move(begun(), path, StandardCopyOption.ATOMIC_MOVE);
    }

    private Path change() {
        return beside(".new");
    }

    /** A change that the process is taking over. */
    private Path begun() {
        return beside(".begun");
    }

    private Path beside(String ending) {
        return path.resolveSibling(path.getFileName() + ending);
    }
}
