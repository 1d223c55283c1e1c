package org.ftqueue.config;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.ftqueue.api.NodeId;
import org.ftqueue.config.ConfigKey.Section;

/**
 * What is said instead of the file. A flag wins over a variable, a variable over the file.
 *
 * <p>The variable of a key is {@code FTQ_} and its path in capitals, with {@code _} for each dot and before each capital:
 * {@code FTQ_RAFT_ELECTION_TIMEOUT_MIN_MILLIS}, {@code FTQ_NODES_N1_HOST}. An empty variable counts as not set. Variables
 * that start with {@code FTQ_} and a section of the file, such as {@code FTQ_RAFT}, and are none of these are mistakes;
 * any other {@code FTQ_} variable is somebody else's.
 *
 * @param flags     each {@code path=value}; of two with the same path the last wins
 * @param variables the environment
 */
public record Overrides(List<String> flags, Map<String, String> variables) {
    public static final Overrides NONE = new Overrides(List.of(), Map.of());

    private static final Pattern BEFORE_CAPITAL = Pattern.compile("(?<=[a-z0-9])(?=[A-Z])");

    public Overrides {
        flags = List.copyOf(flags);
        variables = Map.copyOf(variables);
    }

    /** Replaces values of the file, whose nodes or members must be known by now. */
    void apply(ConfigSchema schema, Settings settings) {
        ConfigErrors errors = settings.errors();
        Map<String, String> pathOf = new LinkedHashMap<>();
        paths(schema, settings).forEach(path -> pathOf.put(variable(path), path));
        new TreeMap<>(variables).forEach((name, value) -> {
            Origin origin = new Origin.Variable(name);
            if (value.isBlank()) {
                return;
            }
            if (pathOf.containsKey(name)) {
                settings.put(new Setting(pathOf.get(name), value, origin));
            } else if (isOfSection(schema, name)) {
                errors.add(origin, "unknown key" + NearMiss.of(name, sameSection(name, '_', pathOf.keySet().stream())));
            }
        });
        flags.forEach(flag -> apply(schema, flag, settings));
    }

    private static void apply(ConfigSchema schema, String flag, Settings settings) {
        ConfigErrors errors = settings.errors();
        int equals = flag.indexOf('=');
        String path = canonical(equals < 0 ? flag : flag.substring(0, equals));
        Origin origin = new Origin.Flag(path);
        List<String> known = paths(schema, settings).toList();
        if (!known.contains(path) && !isFree(schema, path)) {
            errors.add(origin, "unknown key" + NearMiss.of(path, sameSection(path, '.', known.stream())));
        } else if (equals < 0) {
            errors.add(origin, "the value is missing; put it after a =, as in " + path + "=VALUE");
        } else {
            settings.put(new Setting(path, flag.substring(equals + 1), origin));
        }
    }

    /** Everything that can be said instead of the file: all but which nodes or members there are. */
    private static Stream<String> paths(ConfigSchema schema, Settings settings) {
        Stream<String> once = schema.keys().stream()
                .filter(key ->
                        key.section() != schema.entries() && !key.section().isFree())
                .map(ConfigKey::path);
        Stream<String> ofEntries = settings.entries().stream()
                .flatMap(entry -> schema.of(schema.entries()).stream()
                        .filter(key -> key != schema.id())
                        .map(key -> key.path(entry)));
        return Stream.concat(once, ofEntries);
    }

    private static boolean isFree(ConfigSchema schema, String path) {
        return schema.sections().stream()
                .anyMatch(section -> section.isFree() && path.startsWith(section.title() + "."));
    }

    public static boolean isVariable(ConfigSchema schema, String name) {
        return isOfSection(schema, name)
                || schema.of(Section.TOP).stream().anyMatch(key -> name.equals(variable(key.path())));
    }

    private static boolean isOfSection(ConfigSchema schema, String name) {
        return schema.sections().stream()
                .map(section -> variable(section.title()))
                .anyMatch(section -> name.equals(section) || name.startsWith(section + "_"));
    }

    /** The variable of a key. */
    public static String variable(String path) {
        String words = BEFORE_CAPITAL.matcher(path).replaceAll("_").replace('.', '_');
        return "FTQ_" + words.toUpperCase(Locale.ROOT);
    }

    /** A bare number names a node here as everywhere: {@code nodes.1.host} is {@code nodes.n1.host}. */
    private static String canonical(String path) {
        String[] words = path.strip().split("\\.");
        if (words.length == 3 && words[0].equals(Section.NODES.title())) {
            try {
                return words[0] + "." + NodeId.parse(words[1]) + "." + words[2];
            } catch (IllegalArgumentException notANode) {
                // an unknown key, and that will be said
            }
        }
        return path.strip();
    }

    /** The known names that begin as this one does, or all if none does. */
    private static List<String> sameSection(String name, char separator, Stream<String> known) {
        List<String> all = known.toList();
        String path = name.startsWith("FTQ_") ? name.substring("FTQ_".length()) : name;
        int end = name.length() - path.length() + Math.max(path.indexOf(separator), 0);
        String section = name.substring(0, end);
        List<String> same = all.stream()
                .filter(candidate -> candidate.startsWith(section + separator))
                .toList();
        return same.isEmpty() ? all : same;
    }
}
