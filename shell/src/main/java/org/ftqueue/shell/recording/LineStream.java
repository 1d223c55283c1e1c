package org.ftqueue.shell.recording;

import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.function.Consumer;

/** Splits what is printed into lines. Thread-safe. */
final class LineStream extends OutputStream {
    private final int maxBytes;
    private final Consumer<String> lines;
    private final ByteArrayOutputStream line = new ByteArrayOutputStream();

    private LineStream(int maxBytes, Consumer<String> lines) {
        this.maxBytes = maxBytes;
        this.lines = lines;
    }

    /** Returns a stream that passes on the first {@code maxBytes} of each line, without its end. Closing it ends the last line. */
    static PrintStream of(int maxBytes, Consumer<String> lines) {
        return new PrintStream(new LineStream(maxBytes, lines), true, StandardCharsets.UTF_8);
    }

    @Override
    public void write(int one) {
        write(new byte[] {(byte) one}, 0, 1);
    }

    @Override
    public synchronized void write(byte[] bytes, int offset, int length) {
        for (int at = offset; at < offset + length; at++) {
            if (bytes[at] == '\n') {
                endLine();
            } else if (line.size() < maxBytes) {
                line.write(bytes[at]);
            }
        }
    }

    @Override
    public synchronized void close() {
        if (line.size() > 0) {
            endLine();
        }
    }

    private void endLine() {
        lines.accept(line.toString(StandardCharsets.UTF_8));
        line.reset();
    }
}
