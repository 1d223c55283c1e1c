package org.ftqueue.shell.command.definitions.file;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.ftqueue.api.Label;
import org.ftqueue.internal.wire.queue.SettingTable;

/** Finds what two files of one cluster both claim, so that applying one would undo the other. */
public final class Overlaps {
    private static final int MOST_TOLD = 50;

    private Overlaps() {}

    /** Returns a line for each of the first 50 overlaps. */
    public static List<String> among(Map<Path, Definitions> files) {
        List<Map.Entry<Path, Definitions>> all = List.copyOf(files.entrySet());
        List<String> lines = new ArrayList<>();
        for (int i = 0; i < all.size(); i++) {
            for (Map.Entry<Path, Definitions> earlier : all.subList(0, i)) {
                String both = earlier.getKey() + " and " + all.get(i).getKey() + ": ";
                between(earlier.getValue(), all.get(i).getValue())
                        .distinct()
                        .limit(MOST_TOLD - lines.size())
                        .forEach(line -> lines.add(both + line));
            }
        }
        return lines;
    }

    /** Returns a warning for each of the first 50 entries that use the queues of another file, which may be meant. */
    public static List<String> crossings(Map<Path, Definitions> files) {
        List<String> lines = new ArrayList<>();
        files.forEach((path, file) -> files.forEach((otherPath, other) -> {
            if (!path.equals(otherPath) && other.scope().isGiven()) {
                reaching(file, other.scope())
                        .limit(MOST_TOLD - lines.size())
                        .forEach(entry -> lines.add(path + ": " + entry + " in the scope of " + otherPath
                                + "; check that its team agrees"));
            }
        }));
        return lines;
    }

    private static Stream<String> reaching(Definitions file, Scope scope) {
        Stream<String> deadLetters = file.queues().entrySet().stream()
                .flatMap(queue -> queue.getValue().value(SettingTable.DEAD_LETTERS, String.class).stream()
                        .filter(target -> !target.isEmpty() && scope.allows(Label.of(target)))
                        .map(target -> "queue '" + queue.getKey() + "' sends its dead letters to '" + target + "'"));
        Stream<String> grants = file.grants().keySet().stream()
                .filter(holder -> scope.overlapWith(holder.pattern()).isPresent())
                .map(holder ->
                        "the grant of client '" + holder.client() + "' on '" + holder.pattern() + "' covers queues");
        return Stream.concat(deadLetters, grants);
    }

    private static Stream<String> between(Definitions one, Definitions other) {
        Stream<String> schedules = one.schedules().keySet().stream()
                .filter(name -> other.schedules().containsKey(name))
                .map(name ->
                        "both have a schedule '" + name + "', and all files share these names; give each a prefix");
        return Stream.concat(
                one.scope().isGiven() && other.scope().isGiven()
                        ? scopes(one.scope(), other.scope())
                        : Stream.concat(entries(one, other), entries(other, one)),
                schedules);
    }

    private static Stream<String> scopes(Scope one, Scope other) {
        return one.patterns().stream()
                .flatMap(
                        pattern -> other.overlapWith(pattern).stream()
                                .map(
                                        second -> "the scopes '" + pattern + "' and '" + second
                                                + "' overlap, so --prune of one file can remove the schedules and rights of the other; narrow a scope, or merge the files"));
    }

    /** A file without a scope owns only the entries that it names. */
    private static Stream<String> entries(Definitions file, Definitions owner) {
        Scope scope = owner.scope();
        Stream<String> queues = file.queues().keySet().stream()
                .filter(label ->
                        scope.isGiven() ? scope.allows(label) : owner.queues().containsKey(label))
                .map(label -> "queue '" + label + "'");
        Stream<String> grants = file.grants().keySet().stream()
                .filter(holder -> scope.isGiven()
                        ? owner.ownsGrants() && scope.allowsPattern(holder.pattern())
                        : owner.grants().containsKey(holder))
                .map(holder -> "the grant of client '" + holder.client() + "' on '" + holder.pattern() + "'");
        return Stream.concat(queues, grants)
                .map(entry -> entry + " belongs to both files; keep it in one, outside the scope of the other");
    }
}
