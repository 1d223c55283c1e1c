package org.ftqueue.shell.command.queue;

import org.ftqueue.api.QueueLimits;
import org.ftqueue.records.SettingWords;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Reads the value of an option that sets a limit: a whole number, or {@code none} in any case. The command checks the range. */
abstract class NumberOrNone implements ITypeConverter<Long> {
    private final long none;
    private final boolean ofBytes;

    private NumberOrNone(long none, boolean ofBytes) {
        this.none = none;
        this.ofBytes = ofBytes;
    }

    @Override
    public final Long convert(String text) {
        try {
            return SettingWords.limit(text, ofBytes, none);
        } catch (IllegalArgumentException wrong) {
            throw new TypeConversionException(wrong.getMessage());
        }
    }

    /** As {@link OfCluster}, with units of size. */
    static final class BytesOfCluster extends NumberOrNone {
        BytesOfCluster() {
            super(QueueLimits.NONE, true);
        }
    }

    /** As {@link OfQueue}, with units of size. */
    static final class BytesOfQueue extends NumberOrNone {
        BytesOfQueue() {
            super(0, true);
        }
    }

    /** The cluster stores a lifted limit as {@link QueueLimits#NONE}. */
    static final class OfCluster extends NumberOrNone {
        OfCluster() {
            super(QueueLimits.NONE, false);
        }
    }

    /** A queue stores a lifted limit as 0. */
    static final class OfQueue extends NumberOrNone {
        OfQueue() {
            super(0, false);
        }
    }
}
