package org.ftqueue.lab.sequencer.sim;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.ftqueue.EventQueue;

/** What happened, line by line, for a person to read. Costs nothing while nobody wants it. */
final class Trace {
    /** What Java says of an array differs from run to run. */
    private static final Pattern BYTES = Pattern.compile("\\[B@[0-9a-f]+");

    private static final Pattern ADDRESS = Pattern.compile("ReplyAddress\\[high=0, low=(\\d+), port=\\d]");

    private final boolean wanted;
    private final EventQueue time;
    private final List<String> lines = new ArrayList<>();

    Trace(boolean wanted, EventQueue time) {
        this.wanted = wanted;
        this.time = time;
    }

    void say(Supplier<String> event) {
        if (wanted) {
            String text = ADDRESS.matcher(BYTES.matcher(event.get()).replaceAll("..."))
                    .replaceAll("$1");
            lines.add("%12.6f ms  %s".formatted(time.nowNanos() / 1e6, text));
        }
    }

    List<String> lines() {
        return lines;
    }
}
