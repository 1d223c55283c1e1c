package org.ftqueue.shell.command.queue;

import org.ftqueue.api.QueueLimits;
import org.ftqueue.internal.text.Numbers;
import org.ftqueue.text.Unit;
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
            return text.equalsIgnoreCase("none") || text.equalsIgnoreCase("no limit") ? none : number(text);
        } catch (NumberFormatException e) {
            throw new TypeConversionException("'" + text + "' is not a whole number or 'none'");
        } catch (IllegalArgumentException e) {
            throw new TypeConversionException(e.getMessage() + "; 'none' lifts the limit");
        }
    }

    long number(String text) {
        return Long.parseLong(Numbers.ungrouped(text));
    }

    /** As {@link OfCluster}, with units of size. */
    static final class BytesOfCluster extends NumberOrNone {
        BytesOfCluster() {
            super(QueueLimits.NONE);
        }

        @Override
        long number(String text) {
            return Unit.BYTES.parse(text);
        }
    }

    /** As {@link OfQueue}, with units of size. */
    static final class BytesOfQueue extends NumberOrNone {
        BytesOfQueue() {
            super(0);
        }

        @Override
        long number(String text) {
            return Unit.BYTES.parse(text);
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
