package org.ftqueue.shell.environment;

import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.Objects;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import org.ftqueue.internal.env.DaemonThreads;
import org.jspecify.annotations.Nullable;

/**
 * Data that another program is still writing. It is read ahead, by about 1 MiB at most, and passed on in complete lines.
 *
 * <p>Ctrl-C ends the writer too, perhaps in the middle of a line, and the pipe then reports its end before the JVM reports the signal. So
 * an end that may come from a signal is passed on late, and not at all if this process is ending by then.
 *
 * <p>For one thread. An interrupt ends each wait with an {@link InterruptedIOException}.
 */
public final class PipedInput extends InputStream {
    private static final int BLOCK_BYTES = 1 << 16;
    private static final int BLOCKS_AHEAD = 16;

    /** A read that takes longer has waited for the writer. */
    private static final Duration WAITING_READ = Duration.ofMillis(5);

    /** Is the last one if it has no bytes. */
    @SuppressWarnings("ArrayRecordComponent") // It is only handed from one thread to the other.
    private record Block(byte[] bytes, @Nullable IOException failure) {}

    private final InputStream source;
    private final Duration gathering;
    private final Duration signalDelay;
    private final BlockingQueue<Block> blocks = new ArrayBlockingQueue<>(BLOCKS_AHEAD);
    private final Thread reader = DaemonThreads.unstarted("piped-input", this::readAhead);

    /** From {@link #at} to {@link #complete} it may be passed on. The rest is the start of a line. */
    private byte[] held = new byte[0];

    private int at;
    private int complete;
    private boolean begun;
    private long gatheringEndNanos;
    private boolean ended;

    private PipedInput(InputStream source, Duration gathering, Duration signalDelay) {
        this.source = source;
        this.gathering = gathering;
        this.signalDelay = signalDelay;
    }

    /** Begins to read the source, and owns it. */
    public static PipedInput of(InputStream source) {
        return of(source, Duration.ofSeconds(1), Duration.ofMillis(250));
    }

    /**
     * Begins to read the source, and owns it.
     *
     * @param gathering so long after the first bytes, {@link #available} waits for more, so that a short input is seen whole
     * @param signalDelay how late an end is passed on that may come from a signal
     */
    public static PipedInput of(InputStream source, Duration gathering, Duration signalDelay) {
        PipedInput input = new PipedInput(source, gathering, signalDelay);
        input.reader.start();
        return input;
    }

    /** Returns how many bytes of complete lines can be read at once. Blocks only in the first second of the input. */
    @Override
    public int available() throws IOException {
        boolean more = begun;
        while (more && at == complete && !ended) {
            more = receive(gatheringEndNanos - System.nanoTime());
        }
        return complete - at;
    }

    @Override
    public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xFF;
    }

    @Override
    public int read(byte[] into, int offset, int length) throws IOException {
        Objects.checkFromIndexSize(offset, length, into.length);
        if (length == 0) {
            return 0;
        }
        while (at == complete && !ended) {
            receive(Long.MAX_VALUE);
        }
        int count = Math.min(length, complete - at);
        System.arraycopy(held, at, into, offset, count);
        at += count;
        return count == 0 ? -1 : count;
    }

    @Override
    public void close() throws IOException {
        reader.interrupt();
        source.close();
    }

    /** Returns false if no block has come in time. */
    private boolean receive(long nanos) throws IOException {
        Block block;
        try {
            block = blocks.poll(nanos, TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted");
        }
        if (block == null) {
            return false;
        }
        if (block.bytes().length > 0) {
            append(block.bytes());
            return true;
        }
        ended = true;
        IOException failure = block.failure();
        if (failure != null) {
            throw failure;
        }
        if (ShutdownHook.isEnding()) {
            throw Failure.interrupted();
        }
        complete = held.length;
        return true;
    }

    private void append(byte[] bytes) {
        if (!begun) {
            begun = true;
            gatheringEndNanos = System.nanoTime() + gathering.toNanos();
        }
        boolean completesLineFeed = held.length > 0 && held[held.length - 1] == '\n' && bytes[0] == 0;
        int kept = held.length - at;
        held = Arrays.copyOfRange(held, at, held.length + bytes.length);
        System.arraycopy(bytes, 0, held, kept, bytes.length);
        at = 0;
        complete = Math.max(endOfLines(held, held.length), completesLineFeed ? 1 : 0);
        if (complete == 0 && held.length > BLOCK_BYTES) {
            // A long line is passed on in parts. Its last byte stays, as the sign that it is incomplete.
            complete = held.length - 1;
        }
    }

    /** Returns the position behind the last line feed, and behind the zeros that follow it in UTF-16 or UTF-32; 0 if there is none. */
    private static int endOfLines(byte[] bytes, int length) {
        for (int end = length; end > 0; end--) {
            if (bytes[end - 1] == '\n') {
                int behind = end;
                while (behind < Math.min(length, end + 3) && bytes[behind] == 0) {
                    behind++;
                }
                return behind;
            }
        }
        return 0;
    }

    private void readAhead() {
        try {
            blocks.put(readUntilEnd());
        } catch (InterruptedException closed) {
            Thread.currentThread().interrupt();
        }
    }

    /** Returns the last block. */
    private Block readUntilEnd() throws InterruptedException {
        byte[] buffer = new byte[BLOCK_BYTES];
        boolean inLine = false;
        try {
            while (true) {
                long startNanos = System.nanoTime();
                int count = source.read(buffer);
                if (count <= 0) {
                    if (inLine || System.nanoTime() - startNanos > WAITING_READ.toNanos()) {
                        TimeUnit.NANOSECONDS.sleep(signalDelay.toNanos());
                    }
                    return new Block(new byte[0], null);
                }
                inLine = endOfLines(buffer, count) < count;
                blocks.put(new Block(Arrays.copyOf(buffer, count), null));
            }
        } catch (IOException e) {
            return new Block(new byte[0], e);
        }
    }
}
