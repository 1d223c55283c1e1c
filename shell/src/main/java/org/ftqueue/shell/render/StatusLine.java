package org.ftqueue.shell.render;

import java.io.PrintStream;
import java.util.OptionalInt;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.ftqueue.internal.env.DaemonThreads;

/** The last line of a terminal, which says how something goes, and makes room for whatever else is printed. */
public final class StatusLine implements AutoCloseable {
    private static final long REDRAW_MILLIS = 100;
    private static final String CLEAR = "\r\u001b[K";
    private static final int USUAL_COLUMNS = 80;

    private final PrintStream terminal;
    private final Supplier<OptionalInt> columns;
    private final ScheduledExecutorService redraws =
            Executors.newSingleThreadScheduledExecutor(DaemonThreads.named("status-line"));
    private String text = "";
    private String drawn = "";

    public StatusLine(PrintStream terminal, Supplier<OptionalInt> columns) {
        this.terminal = terminal;
        this.columns = columns;
        redraws.scheduleWithFixedDelay(this::draw, 0, REDRAW_MILLIS, TimeUnit.MILLISECONDS);
    }

    /** Soon. */
    public synchronized void show(String newText) {
        text = newText;
    }

    /** What is printed next begins a line. */
    public synchronized void clear() {
        if (!drawn.isEmpty()) {
            terminal.print(CLEAR);
            terminal.flush();
            drawn = "";
        }
    }

    private synchronized void draw() {
        if (!text.equals(drawn)) {
            String line = Visible.line(text);
            int room = columns.get().orElse(USUAL_COLUMNS) - 1;
            terminal.print(CLEAR + DisplayWidth.cut(line, room));
            terminal.flush();
            drawn = text;
        }
    }

    @Override
    public synchronized void close() {
        redraws.shutdownNow();
        text = "";
        clear();
    }
}
