package org.ftqueue.shell.local;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.UserPrincipal;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.ftqueue.env.FileTree;
import org.ftqueue.node.HaltFile;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.environment.TargetKind;

/**
 * The directory of a cluster, group or run, or of programs, that must not outlive this process. Thread-safe.
 *
 * <p>The process holds a lock in it. If the process is killed, a {@link Lifeline} ends the nodes that run, and the next temporary
 * directory finds the free lock and removes the rest: the files, and the nodes that were paused.
 */
public final class TemporaryDirectory {
    private static final String PREFIX = "ftqueue-";
    private static final String LOCK = "temporary.lock";
    private static final String FILES = "files";

    /** Those of this process. Closing any descriptor of a file drops the process's lock on it, so these are never opened again. */
    private static final Set<Path> OWN = ConcurrentHashMap.newKeySet();

    private final Path root;
    private final FileChannel lock;

    private TemporaryDirectory(Path root, FileChannel lock) {
        this.root = root;
        this.lock = lock;
    }

    /**
     * Creates one below {@code parent}, and removes those of this user whose process has ended.
     *
     * @param purpose a word for its name
     */
    public static synchronized TemporaryDirectory create(Path parent, String purpose)
            throws IOException, InterruptedException {
        Path root = Files.createTempDirectory(parent, PREFIX + purpose + "-").toRealPath();
        // Under its final name the file is always locked, unless its owner has ended.
        Path unlocked = root.resolve(LOCK + ".new");
        FileChannel lock = FileChannel.open(unlocked, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
        lock.lock();
        OWN.add(root);
        Files.move(unlocked, root.resolve(LOCK));
        removeAbandoned(parent.toRealPath(), Files.getOwner(root));
        return new TemporaryDirectory(root, lock);
    }

    /** Returns whether the file is in a temporary directory of this process. */
    static boolean holds(Path file) {
        return OWN.stream().anyMatch(file::startsWith);
    }

    /** Returns the path, without symbolic links. */
    public Path root() {
        return root;
    }

    /** Returns a directory in it for files of any name, and creates it if needed. */
    public Path files() throws IOException {
        return Files.createDirectories(root.resolve(FILES));
    }

    /** If there are any {@link #files}, leaves them to the user, so that no later start deletes them. Returns whether it did. */
    public synchronized boolean keepFiles() throws IOException {
        if (entries(files()).isEmpty()) {
            return false;
        }
        Files.delete(root.resolve(LOCK));
        lock.close();
        OWN.remove(root);
        return true;
    }

    /**
     * Kills the processes, and deletes the files. Blocks, and does nothing the second time.
     *
     * @param keepLogs whether the logs and halt reports of the processes stay
     * @return whether any log is left
     * @throws Failure if a process does not end
     */
    public synchronized boolean remove(boolean keepLogs) throws IOException, InterruptedException {
        if (!lock.isOpen()) {
            return false;
        }
        kill(root);
        boolean kept = delete(root, keepLogs);
        lock.close();
        OWN.remove(root);
        return kept;
    }

    private static void removeAbandoned(Path parent, UserPrincipal user) throws InterruptedException {
        try (DirectoryStream<Path> candidates = Files.newDirectoryStream(parent, PREFIX + "*")) {
            for (Path candidate : candidates) {
                if (!OWN.contains(candidate)) {
                    removeIfAbandoned(candidate, user);
                }
            }
        } catch (IOException | DirectoryIteratorException unlisted) {
            // A directory may allow new entries and no listing.
        }
    }

    private static void removeIfAbandoned(Path directory, UserPrincipal user) throws InterruptedException {
        try {
            if (!Files.isDirectory(directory, LinkOption.NOFOLLOW_LINKS)
                    || !Files.getOwner(directory, LinkOption.NOFOLLOW_LINKS).equals(user)) {
                return;
            }
            try (FileChannel channel = FileChannel.open(directory.resolve(LOCK), StandardOpenOption.WRITE)) {
                if (channel.tryLock() != null) {
                    kill(directory);
                    delete(directory, false);
                }
            }
        } catch (IOException | Failure notOurs) {
            // It has no lock file, as kept logs have none, or another start removes it. Neither may stop this start.
        }
    }

    /** Goes by the pid files, since a node that was just removed from the configuration may still run. */
    private static void kill(Path root) throws IOException, InterruptedException {
        List<LocalProcess> killed = new ArrayList<>();
        for (Path own : entries(root)) {
            for (TargetKind kind : TargetKind.values()) {
                Path file = kind.fileIn(root);
                LocalProcess process = new LocalProcess(own.resolve("pid"), own, List.of(file.toString()));
                if (process.pid().isPresent()) {
                    process.send(LocalProcess.Signal.KILL);
                    killed.add(process);
                }
            }
        }
        long deadlineNanos = System.nanoTime() + LocalProcess.GRACE.toNanos();
        for (LocalProcess process : killed) {
            if (!process.awaitDead(deadlineNanos)) {
                throw new Failure(
                        ExitCode.UNAVAILABLE,
                        "the process in " + process.pidFile() + " was killed but has not exited yet");
            }
        }
    }

    /** The lock goes last, so that a removal that is cut short is repeated. Returns whether a log is left. */
    private static boolean delete(Path root, boolean keepLogs) throws IOException {
        boolean kept = false;
        for (Path entry : entries(root)) {
            if (!entry.endsWith(LOCK)) {
                kept |= prune(entry, keepLogs);
            }
        }
        FileTree.delete(kept ? root.resolve(LOCK) : root);
        return kept;
    }

    /** Deletes a file or a tree, except the logs and halt reports if they are wanted. Returns whether any is left. */
    private static boolean prune(Path path, boolean keepLogs) throws IOException {
        boolean kept = keepLogs && (path.toString().endsWith(".log") || path.endsWith(HaltFile.NAME));
        if (Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS)) {
            for (Path entry : entries(path)) {
                kept |= prune(entry, keepLogs);
            }
        }
        if (!kept) {
            Files.deleteIfExists(path);
        }
        return kept;
    }

    private static List<Path> entries(Path directory) throws IOException {
        List<Path> entries = new ArrayList<>();
        try (DirectoryStream<Path> all = Files.newDirectoryStream(directory)) {
            all.forEach(entries::add);
        } catch (DirectoryIteratorException unlisted) {
            throw unlisted.getCause();
        }
        return entries;
    }
}
