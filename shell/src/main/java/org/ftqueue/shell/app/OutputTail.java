package org.ftqueue.shell.app;

import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;

/** The last lines that a program has printed, over all its starts. Thread-safe. */
final class OutputTail {
    static final int MAX_LINES = 1_000;
    static final int MAX_LINE_BYTES = 2_000;

    private final Deque<String> lines = new ArrayDeque<>();
    private final Consumer<String> listener;

    OutputTail(Consumer<String> listener) {
        this.listener = listener;
    }

    /** Adds the lines of a stream until it ends. The rest of a longer line is dropped, and an ellipsis stands for it. */
    void read(InputStream from) throws IOException {
        InputStream in = new BufferedInputStream(from);
        ByteArrayOutputStream line = new ByteArrayOutputStream();
        boolean cut = false;
        for (int next = in.read(); next >= 0 || line.size() > 0; next = in.read()) {
            if (next < 0 || next == '\n') {
                add(line.toString(StandardCharsets.UTF_8).stripTrailing() + (cut ? "…" : ""));
                line.reset();
                cut = false;
            } else if (line.size() < MAX_LINE_BYTES) {
                line.write(next);
            } else {
                cut = true;
            }
        }
    }

    void add(String line) {
        synchronized (this) {
            if (lines.size() == MAX_LINES) {
                lines.removeFirst();
            }
            lines.addLast(line);
        }
        listener.accept(line);
    }

    synchronized List<String> last(int count) {
        return lines.stream().skip(Math.max(0, lines.size() - count)).toList();
    }
}
