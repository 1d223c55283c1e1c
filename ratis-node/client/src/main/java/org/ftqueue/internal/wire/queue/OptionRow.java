package org.ftqueue.internal.wire.queue;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import org.ftqueue.api.Attributes;
import org.ftqueue.api.Label;
import org.ftqueue.api.Rate;
import org.ftqueue.internal.cluster.Level;

/**
 * Describes one queue setting or push option, for {@link SettingTable} and {@link PushTable}.
 *
 * @param tag   in the command; stored in logs, so it never changes its meaning
 * @param level from which a replica reads the tag
 * @param name  in JSON and CSV; gRPC has it in snake case
 * @param title in tables and messages. Replicas remember rejections that have it, so a released title stays
 * @param most  the highest value of a number, if the codec and the shell are to check it
 * @param flags of the shell. A setting that is a {@link Kind#SWITCH} has two, for on and off, or one that takes either word;
 *              others have one
 */
public record OptionRow(int tag, Level level, String name, String title, Kind kind, long most, List<Flag> flags) {
    /** The type of a value, which decides how it is encoded, typed and shown. */
    public enum Kind {
        /** A {@link Boolean}. */
        SWITCH,
        /** A number of items. */
        COUNT,
        /** A number of bytes. */
        BYTES,
        /** A number of milliseconds. */
        MILLIS,
        /** A {@link Rate}. */
        RATE,
        /** A {@link Label}. */
        KEY,
        /** An {@link Instant}. */
        TIME,
        /** The {@link Attributes} of an item. */
        ATTRIBUTES,
        /** A {@link String} with the label of a queue; empty for the default. */
        LABEL
    }

    /** An option of the shell, such as {@code --ttl}, and its help. The first name is the usual one. */
    public record Flag(List<String> names, String help) {
        public Flag(String name, String help) {
            this(List.of(name), help);
        }

        /** Returns the name for messages. */
        public String name() {
            return names.get(0);
        }
    }

    /** The values that a command, a gRPC request or a command line has. Each method throws if the value is wrong. */
    public interface Values {
        /** Returns the value of a row, if it is given; {@link Kind} names its type. */
        <T> Optional<T> value(OptionRow row, Class<T> type);

        /** Returns the value of a row that holds a number, if it is given. */
        default OptionalLong number(OptionRow row) {
            return value(row, Number.class).stream()
                    .mapToLong(Number::longValue)
                    .findFirst();
        }

        /** Returns a number for which 0 means that it is not given. */
        default long numberOrZero(OptionRow row) {
            return number(row).orElse(0);
        }

        /** Returns the value of a row whose {@link OptionRow#most} fits an int, if it is given. */
        default OptionalInt smallNumber(OptionRow row) {
            return number(row).stream().mapToInt(Math::toIntExact).findFirst();
        }
    }

    static OptionRow of(int tag, Level level, String name, String title, Kind kind) {
        return new OptionRow(tag, level, name, title, kind, Long.MAX_VALUE, List.of());
    }

    OptionRow atMost(long highest) {
        return new OptionRow(tag, level, name, title, kind, highest, flags);
    }

    OptionRow flag(String flag, String help) {
        return flag(List.of(flag), help);
    }

    OptionRow flag(List<String> names, String help) {
        List<Flag> more = new ArrayList<>(flags);
        more.add(new Flag(names, help));
        return new OptionRow(tag, level, name, title, kind, most, List.copyOf(more));
    }

    /** Returns whether a replica at this level reads the tag. Below level 3 the opcode is refused instead. */
    boolean isKnownAt(Level cluster) {
        return cluster.isAtLeast(level) || !level.isAbove(Level.THIRD);
    }
}
