package org.ftqueue.observe;

import java.util.Locale;
import java.util.function.BiConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Who was refused, and who changed what. Of refusals at most {@link #MOST_LINES} in {@link #WINDOW_MILLIS}, then how many
 * more there were: clients decide how often they ask. Thread-safe.
 */
public final class AccessLog {
    static final int MOST_LINES = 20;
    static final long WINDOW_MILLIS = 10_000;

    private static final Logger LOG = LoggerFactory.getLogger("org.ftqueue.access");

    private final BiConsumer<Long, Runnable> timer;
    private int lines;
    private long leftOut;

    /** @param timer does something after so many milliseconds */
    public AccessLog(BiConsumer<Long, Runnable> timer) {
        this.timer = timer;
    }

    /** @param why names who asked, and what it lacks */
    public void refused(String operation, String address, String why) {
        synchronized (this) {
            if (lines == MOST_LINES) {
                leftOut++;
                return;
            }
            if (lines == 0) {
                timer.accept(WINDOW_MILLIS, this::windowEnds);
            }
            lines++;
        }
        LOG.warn("access refused: {} from {}: {}", operation, printable(address), printable(why));
    }

    /** @param change for people */
    public void changed(String who, String address, String change) {
        LOG.info("changed by {} from {}: {}", printable(who), printable(address), printable(change));
    }

    private void windowEnds() {
        long more;
        synchronized (this) {
            more = leftOut;
            lines = 0;
            leftOut = 0;
        }
        if (more > 0) {
            LOG.warn("access refused: {} more times within {} s", more, WINDOW_MILLIS / 1000);
        }
    }

    /** What users wrote ends no line and moves no cursor. */
    private static String printable(String text) {
        StringBuilder out = new StringBuilder(text.length());
        text.codePoints().forEach(point -> {
            int type = Character.getType(point);
            boolean shown = !Character.isISOControl(point)
                    && type != Character.FORMAT
                    && type != Character.LINE_SEPARATOR
                    && type != Character.PARAGRAPH_SEPARATOR
                    && type != Character.SURROGATE;
            if (shown) {
                out.appendCodePoint(point);
            } else {
                out.append(String.format(Locale.ROOT, "\\u%04x", point));
            }
        });
        return out.toString();
    }
}
