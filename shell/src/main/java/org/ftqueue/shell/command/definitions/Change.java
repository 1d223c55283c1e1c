package org.ftqueue.shell.command.definitions;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.ftqueue.shell.command.definitions.file.Written;

/**
 * The change of one queue, schedule or grant.
 *
 * @param kind {@code queue}, {@code schedule} or {@code grant}
 * @param name the label, the schedule's name, or the client
 */
record Change(Action action, String kind, String name, List<Value> values) {

    /** What happens to the entry. */
    enum Action {
        ADD('+'),
        CHANGE('~'),
        /** A schedule that was added in another way belongs to the file from now on. */
        ADOPT('~'),
        REMOVE('-');

        private final char sign;

        Action(char sign) {
            this.sign = sign;
        }

        char sign() {
            return sign;
        }

        String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** One key before and after; empty where the entry lacks it. */
    record Value(String key, Optional<Written> from, Optional<Written> to) {}

    /** Returns the change with the keys whose values differ. */
    static Change of(Action action, String kind, String name, Map<String, Written> before, Map<String, Written> after) {
        return new Change(
                action,
                kind,
                name,
                Stream.concat(before.keySet().stream(), after.keySet().stream())
                        .distinct()
                        .map(key -> new Value(
                                key, Optional.ofNullable(before.get(key)), Optional.ofNullable(after.get(key))))
                        .filter(value -> !value.from().equals(value.to()))
                        .toList());
    }

    /** Returns its kind and name, such as {@code queue shop.mail}. */
    String title() {
        return kind + " " + Written.quoted(name);
    }
}
