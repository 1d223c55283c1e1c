package org.ftqueue.shell.command.definitions.file;

import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.ftqueue.api.Right;
import org.ftqueue.api.Rights;
import org.ftqueue.api.ScheduleDefinition;

/** Writes definitions as YAML with one value in each line, so that a review shows what changes. Thread-safe. */
public final class DefinitionsWriter {
    private DefinitionsWriter() {}

    /** Returns the text from which {@link DefinitionsReader} reads the same definitions. */
    public static String yaml(Definitions definitions) {
        return yaml(definitions, Map.of());
    }

    /** As {@link #yaml(Definitions)}, with comments for schedules that the file does not own. */
    public static String yaml(Definitions definitions, Map<String, ScheduleDefinition> undeclared) {
        StringBuilder out = new StringBuilder();
        if (definitions.scope().isGiven()) {
            out.append(definitions.scope().patterns().stream()
                    .map(Written::quoted)
                    .collect(Collectors.joining(", ", "scope: [", "]\n")));
        }
        section(out, "queues", definitions.queues(), QueueKeys::written);
        section(out, "schedules", definitions.schedules(), ScheduleKeys::written);
        if (!undeclared.isEmpty()) {
            out.append(definitions.schedules().isEmpty() ? "schedules:\n" : "")
                    .append(
                            "## No file has declared these. Uncomment one to adopt it, unless an application declares it.\n");
            entries(out, "#  ", undeclared, ScheduleKeys::written);
        }
        Map<String, Map<String, Written>> grants = new TreeMap<>();
        definitions
                .grants()
                .forEach((holder, rights) -> grants.computeIfAbsent(holder.client(), client -> new TreeMap<>())
                        .put(holder.pattern(), written(rights)));
        section(out, "grants", grants, Function.identity());
        if (grants.isEmpty() && definitions.ownsGrants()) {
            out.append("grants: {}\n");
        }
        return out.toString();
    }

    /** Returns rights as a file has them, such as {@code [push, take]}. */
    public static Written written(Rights rights) {
        return new Written(rights.list().stream().map(Right::word).collect(Collectors.joining(", ", "[", "]")), false);
    }

    private static <T> void section(
            StringBuilder out, String title, Map<?, T> entries, Function<T, Map<String, Written>> keysOf) {
        if (!entries.isEmpty()) {
            out.append(title).append(":\n");
        }
        entries(out, "  ", entries, keysOf);
    }

    private static <T> void entries(
            StringBuilder out, String indent, Map<?, T> entries, Function<T, Map<String, Written>> keysOf) {
        entries.forEach((name, entry) -> {
            Map<String, Written> keys = keysOf.apply(entry);
            out.append(indent).append(Written.quoted(name.toString())).append(keys.isEmpty() ? ": {}\n" : ":\n");
            keys.forEach((key, value) -> out.append(indent + "  " + Written.quoted(key) + ": " + value.yaml() + "\n"));
        });
    }
}
