package org.ftqueue.shell.command.queue;

import org.ftqueue.api.QueueLimits;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Reads the value of an option that sets a limit: a whole number, or {@code none} in any case. The command checks the range. */
abstract class NumberOrNone implements ITypeConverter<Long> {
    private final long none;

    private NumberOrNone(long none) {
        this.none = none;
    }

    @Override
    public final Long convert(String text) {
        try {
            return text.equalsIgnoreCase("none") ? none : Long.parseLong(text);
        } catch (NumberFormatException e) {
            throw new TypeConversionException("'" + text + "' is not a whole number or 'none'");
        }
    }

    /** The cluster stores a lifted limit as {@link QueueLimits#NONE}. */
    static final class OfCluster extends NumberOrNone {
        OfCluster() {
            super(QueueLimits.NONE);
        }
    }

    /** A queue stores a lifted limit as 0. */
    static final class OfQueue extends NumberOrNone {
        OfQueue() {
            super(0);
        }
    }
}
