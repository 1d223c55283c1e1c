package org.ftqueue.shell.command.doctor;

import java.util.Collection;
import java.util.Map;
import java.util.stream.Collectors;

/** How rows call things. */
final class Words {

    private Words() {}

    static String count(long number, String thing) {
        return number + " " + thing + (number == 1 ? "" : "s");
    }

    static String list(Collection<?> things) {
        return things.stream().map(Object::toString).collect(Collectors.joining(", "));
    }

    /** {@code 0.1.0: n1, n2; 0.2.0: n3}. */
    static String groups(Map<String, ? extends Collection<?>> groups) {
        return groups.entrySet().stream()
                .map(group -> group.getKey() + ": " + list(group.getValue()))
                .collect(Collectors.joining("; "));
    }
}
