package org.ftqueue.node;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.ftqueue.env.FileAccess;
import org.ftqueue.env.FileErrors;

/** Keeps a data directory for one process; the system ends the lock with the process. */
public final class DirectoryLock implements AutoCloseable {
    public static final String FILE = "in_use.lock";

    private final FileChannel channel;

    private DirectoryLock(FileChannel channel) {
        this.channel = channel;
    }

    /**
     * Makes the directory if there is none, for its owner only.
     *
     * @throws NodeStartException if another process has it
     */
    public static DirectoryLock take(Path directory) {
        try {
            FileAccess.createDirectory(directory);
        } catch (IOException e) {
            throw NodeIdentity.unusable(directory, e);
        }
        Path file = directory.resolve(FILE);
        try {
            boolean isNew = !Files.exists(file);
            FileChannel channel = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
            if (channel.tryLock() == null) {
                channel.close();
                throw inUse(directory);
            }
            if (isNew) {
                FileAccess.give(file, directory);
            }
            return new DirectoryLock(channel);
        } catch (OverlappingFileLockException e) {
            throw inUse(directory);
        } catch (IOException e) {
            throw new NodeStartException(file + " cannot be locked: " + FileErrors.line(e), e);
        }
    }

    /**
     * Keeps a node from starting while its directory is looked at; others can look, too, and the disk may be read-only.
     *
     * @throws NodeStartException if a node runs on it
     */
    public static DirectoryLock share(Path directory) throws IOException {
        FileChannel channel = FileChannel.open(directory.resolve(FILE), StandardOpenOption.READ);
        try {
            if (channel.tryLock(0, Long.MAX_VALUE, true) != null) {
                return new DirectoryLock(channel);
            }
        } catch (OverlappingFileLockException e) {
            // It is used within this process.
        }
        channel.close();
        throw inUse(directory);
    }

    private static NodeStartException inUse(Path directory) {
        return new NodeStartException("another process uses " + directory + "; stop it first");
    }

    @Override
    public void close() {
        try {
            channel.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
