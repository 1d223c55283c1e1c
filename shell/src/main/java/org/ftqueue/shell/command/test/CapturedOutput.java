package org.ftqueue.shell.command.test;

import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;

/** Keeps the end of what commands print. Thread-safe. */
public final class CapturedOutput extends OutputStream {
    private final int maxBytes;
    private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    private long written;

    /** Keeps the last {@code maxBytes}, and takes at most four times as much memory. */
    public CapturedOutput(int maxBytes) {
        this.maxBytes = maxBytes;
    }

    /** Returns a stream that prints here. */
    public PrintStream stream() {
        return new PrintStream(this, true, StandardCharsets.UTF_8);
    }

    /** Returns a stream that prints here, and to other streams. */
    public PrintStream streamAlsoTo(List<PrintStream> others) {
        OutputStream all = new OutputStream() {
            @Override
            public void write(int one) {
                write(new byte[] {(byte) one}, 0, 1);
            }

            @Override
            public void write(byte[] more, int offset, int length) {
                CapturedOutput.this.write(more, offset, length);
                for (PrintStream other : others) {
                    other.write(more, offset, length);
                    other.flush();
                }
            }
        };
        return new PrintStream(all, true, StandardCharsets.UTF_8);
    }

    @Override
    public void write(int one) {
        write(new byte[] {(byte) one}, 0, 1);
    }

    @Override
    public synchronized void write(byte[] more, int offset, int length) {
        written += length;
        int kept = Math.min(length, maxBytes);
        if (bytes.size() + kept > 2 * maxBytes) {
            byte[] end = end();
            bytes.reset();
            bytes.writeBytes(end);
        }
        bytes.write(more, offset + length - kept, kept);
    }

    /** Drops all that was printed so far. */
    public synchronized void clear() {
        bytes.reset();
        written = 0;
    }

    /** Returns whether the beginning was dropped. */
    public synchronized boolean isCut() {
        return written > maxBytes;
    }

    /** Returns what is kept. Bytes that are no UTF-8 become U+FFFD. */
    public synchronized String text() {
        return new String(end(), StandardCharsets.UTF_8);
    }

    private byte[] end() {
        byte[] all = bytes.toByteArray();
        return Arrays.copyOfRange(all, Math.max(0, all.length - maxBytes), all.length);
    }
}
