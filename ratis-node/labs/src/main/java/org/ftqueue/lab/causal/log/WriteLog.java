package org.ftqueue.lab.causal.log;

import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.ftqueue.lab.causal.Write;

/**
 * The writes of one data centre on disk, in the order in which it came to know them: {@code writes.log}. Beside it
 * {@code waiting.log} has the puts that came before their prerequisite; one whose request is in the first is made. Not safe
 * for use by two threads; nor by two processes, which {@code lock} beside them prevents.
 */
public final class WriteLog implements Closeable {
    static final String FILE = "writes.log";

    private static final String LOCK = "lock";
    private static final String WAITING = "waiting.log";

    private final FileChannel lock;
    private final WriteFile made;
    private final WriteFile waiting;
    private final PeerLogs peers;

    private WriteLog(FileChannel lock, WriteFile made, WriteFile waiting, PeerLogs peers) {
        this.lock = lock;
        this.made = made;
        this.waiting = waiting;
        this.peers = peers;
    }

    /**
     * Opens the log, made if it is not there. What a crash left half written is cut off, and said.
     *
     * @param disk what stands before each file; nothing but for tests
     * @throws LogException if it is another's, in use, damaged or out of reach
     */
    public static WriteLog open(Path directory, LogOwner owner, Consumer<String> lines, UnaryOperator<LogFile> disk)
            throws LogException {
        FileChannel lock = null;
        try {
            Files.createDirectories(directory);
            lock = lock(directory);
            WriteFile made = WriteFile.open(directory.resolve(FILE), owner, lines, disk);
            WriteFile waiting = WriteFile.open(directory.resolve(WAITING), owner, lines, disk);
            return new WriteLog(lock, made, waiting, PeerLogs.read(directory));
        } catch (LogException e) {
            release(lock);
            throw e;
        } catch (IOException e) {
            release(lock);
            throw new LogException("the directory " + directory + " cannot be used: " + e, e);
        }
    }

    private static FileChannel lock(Path directory) throws IOException, LogException {
        FileChannel channel =
                FileChannel.open(directory.resolve(LOCK), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        try {
            FileLock held = channel.tryLock();
            if (held != null) {
                return channel;
            }
        } catch (OverlappingFileLockException inThisProcess) {
            // the same answer
        }
        channel.close();
        throw new LogException("the directory " + directory + " is in use by another process");
    }

    private static void release(FileChannel lock) throws LogException {
        try {
            if (lock != null) {
                lock.close();
            }
        } catch (IOException e) {
            throw new LogException("the lock cannot be released: " + e.getMessage(), e);
        }
    }

    /** Drawn when the log was made: another log of the same data centre has another. */
    public long id() {
        return made.id();
    }

    /** Of the other data centres. */
    public PeerLogs peers() {
        return peers;
    }

    /** Those that were there when it was opened. */
    public List<Write> writes() {
        return made.writes();
    }

    /** Puts that had to wait when they came, made since or not. */
    public List<Write> waiting() {
        return waiting.writes();
    }

    /** Remembers the write; {@link #force} makes it durable. */
    public void append(Write write) {
        made.append(write);
    }

    /** Remembers a put that waits; {@link #force} makes it durable. */
    public void appendWaiting(Write asked) {
        waiting.append(asked);
    }

    /**
     * When it returns, all that was appended is there after any crash. One force for many writes.
     *
     * @throws IOException if that is not certain; the log must not be used any more then
     */
    public void force() throws IOException {
        made.force();
        waiting.force();
    }

    /** Lets go of the directory; what was not forced is forgotten. */
    @Override
    public void close() throws IOException {
        try (lock;
                waiting) {
            made.close();
        }
    }
}
