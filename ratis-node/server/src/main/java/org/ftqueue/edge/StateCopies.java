package org.ftqueue.edge;

import java.io.BufferedOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Position;
import org.ftqueue.api.Reason;
import org.ftqueue.internal.cluster.StateCopy;
import org.ftqueue.internal.env.Clock;
import org.ftqueue.internal.env.DaemonThreads;
import org.ftqueue.ordering.ChunkList;
import org.ftqueue.ordering.ReplicatedStateMachine;

/**
 * Copies of this node's whole state for clients that back it up. A copy is a file without a name, so it is gone with
 * whatever ends first: its reader, the connection or this process. There is one at a time, and it leaves {@link #KEPT_FREE_BYTES}
 * of the disk, or a quarter of a small one, to the log. Files are touched on a thread of its own, there only while somebody
 * reads. The chunks of the state follow the file in the copy; they are read from the node's store when they are asked for.
 */
public final class StateCopies implements AutoCloseable {
    /** A part of a copy is so long, the last one excepted. */
    public static final int PART_BYTES = 1 << 18;

    static final long KEPT_FREE_BYTES = 128L << 20;

    private static final String FILE = "backup.tmp";
    private static final int BUFFER_BYTES = 1 << 20;
    private static final long IDLE_SECONDS = 10;

    private final Path directory;
    private final Supplier<ReplicatedStateMachine.Frozen> state;
    private final Supplier<HeldChunks> chunks;
    private final Room room;
    private final AtomicReference<Copy> held = new AtomicReference<>();
    private final ThreadPoolExecutor thread;
    private volatile OptionalLong lastBackupNanos = OptionalLong.empty();
    private volatile Runnable onBackup = () -> {};

    /** How many bytes a copy may still take. */
    @FunctionalInterface
    public interface Room {
        long bytes() throws IOException;
    }

    /**
     * @param directory of the node
     * @param state     freezes the state; any thread
     * @param chunks    holds all chunks of the node; any thread, must not block
     */
    public StateCopies(Path directory, Supplier<ReplicatedStateMachine.Frozen> state, Supplier<HeldChunks> chunks) {
        this(directory, state, chunks, () -> {
            // Not a FileStore, which needs the mount table, and so fails in a chroot.
            File disk = directory.toFile();
            return disk.getUsableSpace() - Math.min(KEPT_FREE_BYTES, disk.getTotalSpace() / 4);
        });
    }

    public StateCopies(
            Path directory, Supplier<ReplicatedStateMachine.Frozen> state, Supplier<HeldChunks> chunks, Room room) {
        this.chunks = chunks;
        this.room = room;
        this.directory = directory;
        this.state = state;
        this.thread = new ThreadPoolExecutor(
                1,
                1,
                IDLE_SECONDS,
                TimeUnit.SECONDS,
                new LinkedBlockingQueue<>(),
                DaemonThreads.named("backup"),
                new ThreadPoolExecutor.DiscardPolicy());
        thread.allowCoreThreadTimeOut(true);
    }

    /** Begins to copy the state as it is now; empty while somebody else has a copy. Any thread; returns at once. */
    public Optional<Copy> begin() {
        // The hold comes first: a chunk that the frozen state needs may be dead a moment later.
        Copy copy = new Copy(chunks.get());
        if (!held.compareAndSet(null, copy)) {
            copy.hold.close();
            return Optional.empty();
        }
        copy.frozen = state.get();
        copy.progress = new StateCopy(copy.frozen.index(), copy.frozen.stampNanos(), 0, Optional.empty());
        thread.execute(copy::write);
        return Optional.of(copy);
    }

    /** Notes that a client has stored a whole copy now. Any thread. */
    public void backedUp() {
        lastBackupNanos = OptionalLong.of(Clock.system().monotonicNanos());
        thread.execute(onBackup);
    }

    /** Sets what runs after each {@link #backedUp}, on the thread of the copies. It may block. */
    public void onBackup(Runnable action) {
        onBackup = action;
    }

    /**
     * Returns the time of the last {@link #backedUp}, in milliseconds since 1970; 0 if there was none. It counts back from now, so a clock
     * that was wrong then does not matter. Any thread.
     */
    public long lastBackupMillis(long nowMillis) {
        OptionalLong then = lastBackupNanos;
        return then.isEmpty()
                ? 0
                : nowMillis - TimeUnit.NANOSECONDS.toMillis(Clock.system().monotonicNanos() - then.getAsLong());
    }

    @Override
    public void close() {
        Copy copy = held.get();
        if (copy != null) {
            copy.close();
        }
        thread.shutdown();
    }

    /** One copy. {@link #progress} and {@link #close} may be called by any thread and do not wait. */
    public final class Copy implements AutoCloseable {
        private final HeldChunks hold;
        private ReplicatedStateMachine.Frozen frozen;
        private FileChannel file;
        private long fileBytes;
        private ChunkSequence sequence;
        private volatile StateCopy progress;
        private volatile String failure;
        private volatile boolean closed;

        private Copy(HeldChunks hold) {
            this.hold = hold;
        }

        /** How far it is. */
        public StateCopy progress() {
            return progress;
        }

        /** Why it will never be complete. */
        public Optional<String> failure() {
            return Optional.ofNullable(failure);
        }

        /** Reads a part; {@code answer} is called once, on the thread of the copies or at once. */
        public void read(long offset, Consumer<Outcome> answer) {
            StateCopy copy = progress;
            if (copy.complete() && offset <= copy.bytes()) {
                thread.execute(() -> answer.accept(part(copy, offset)));
            } else {
                answer.accept(Outcome.rejected(Reason.NO_SUCH_POSITION, "the copy has no byte " + offset + " yet"));
            }
        }

        private Outcome part(StateCopy copy, long offset) {
            ByteBuffer part = ByteBuffer.allocate((int) Math.min(PART_BYTES, copy.bytes() - offset));
            try {
                if (offset == 0) {
                    sequence.tryLacking();
                }
                while (part.hasRemaining() && offset + part.position() < fileBytes) {
                    if (file.read(part, offset + part.position()) < 0) {
                        throw new IOException("its file ends early");
                    }
                }
                if (part.hasRemaining()) {
                    sequence.read(offset + part.position() - fileBytes, part);
                }
                return new Outcome.Applied(new Position(copy.index(), 0), part.array());
            } catch (IOException e) {
                return Outcome.rejected(Reason.NO_SUCH_POSITION, "the copy cannot be read: " + e.getMessage());
            }
        }

        private void write() {
            try {
                ChunkList needed = frozen.chunks();
                hold.keepOnly(needed);
                sequence = new ChunkSequence(needed, hold, chunk -> state.get().queueWith(chunk));
                file = FileChannel.open(
                        directory.resolve(FILE),
                        StandardOpenOption.CREATE,
                        StandardOpenOption.TRUNCATE_EXISTING,
                        StandardOpenOption.READ,
                        StandardOpenOption.WRITE,
                        StandardOpenOption.DELETE_ON_CLOSE);
                OutputStream out = new BufferedOutputStream(new Target(), BUFFER_BYTES);
                frozen.writeTo(out);
                out.flush();
                byte[] digest = frozen.contentDigest();
                fileBytes = progress.bytes();
                progress = new StateCopy(
                        frozen.index(), frozen.stampNanos(), fileBytes + sequence.bytes(), Optional.of(digest));
            } catch (IOException e) {
                failure = "the node cannot copy its state to " + directory + ": " + e.getMessage();
            } finally {
                frozen = null;
            }
        }

        /** Writes to the file, a buffer at a time, as long as somebody waits for it and the disk has room. */
        private final class Target extends OutputStream {
            @Override
            public void write(int value) throws IOException {
                write(new byte[] {(byte) value}, 0, 1);
            }

            @Override
            public void write(byte[] bytes, int offset, int count) throws IOException {
                if (closed) {
                    throw new IOException("the copy was cancelled");
                }
                if (room.bytes() < count) {
                    throw new IOException("its disk has too little free space for the copy and the log");
                }
                ByteBuffer rest = ByteBuffer.wrap(bytes, offset, count);
                while (rest.hasRemaining()) {
                    file.write(rest);
                }
                progress = new StateCopy(
                        progress.index(), progress.stampNanos(), progress.bytes() + count, Optional.empty());
            }
        }

        /** Gives the copy up; its room on the disk is free soon. */
        @Override
        public void close() {
            closed = true;
            thread.execute(this::release);
        }

        private void release() {
            try {
                if (file != null) {
                    file.close();
                }
            } catch (IOException e) {
                failure = e.getMessage();
            } finally {
                hold.close();
                held.compareAndSet(this, null);
            }
        }
    }
}
