package org.ftqueue.shell.command.top;

import java.util.Locale;
import java.util.OptionalDouble;
import java.util.OptionalLong;
import org.ftqueue.shell.render.Cell;

/** Numbers as short as a person still wants them. What is not known is a dash. */
final class Figures {
    private static final String UNKNOWN = "-";

    private Figures() {}

    static String whole(OptionalLong value) {
        return value.isPresent() ? Long.toString(value.getAsLong()) : UNKNOWN;
    }

    /** Per second; small ones with a digit after the point. */
    static String rate(OptionalDouble value) {
        return value.isPresent() ? rate(value.getAsDouble()) : UNKNOWN;
    }

    static String growth(OptionalDouble value) {
        return value.isEmpty() ? UNKNOWN : (value.getAsDouble() > 0 ? "+" : "") + rate(value.getAsDouble());
    }

    private static String rate(double value) {
        if (value == 0) {
            return "0";
        }
        return String.format(Locale.ROOT, Math.abs(value) < 10 ? "%.1f" : "%.0f", value);
    }

    static String bytes(long bytes) {
        if (bytes < 1 << 10) {
            return bytes + " B";
        }
        String[] units = {"KiB", "MiB", "GiB", "TiB"};
        double value = bytes / 1024.0;
        int unit = 0;
        while (value >= 1023.95 && unit < units.length - 1) {
            value /= 1024;
            unit++;
        }
        return String.format(Locale.ROOT, "%.1f %s", value, units[unit]);
    }

    static String time(OptionalLong millis) {
        return millis.isEmpty() ? UNKNOWN : new Cell.Millis(millis.getAsLong()).withUnit();
    }
}
