package org.ftqueue.shell.command.definitions;

import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.ftqueue.api.Label;
import org.ftqueue.api.QueueOptions;
import org.ftqueue.internal.wire.queue.SettingTable;
import org.ftqueue.shell.command.definitions.file.Definitions;
import org.ftqueue.shell.invocation.Nearest;
import org.ftqueue.statemachine.machine.Glob;
import org.ftqueue.wire.ImportKeys;

/** The queues that a grant can be meant for: those of a file and of its scope in the cluster, and those that they get on demand. */
final class KnownQueues {
    private final Set<String> named = new TreeSet<>();
    private final NavigableSet<String> withImplied = new TreeSet<>();

    KnownQueues(Definitions file, ClusterDefinitions cluster) {
        cluster.queues()
                .forEach((label, queue) ->
                        add(label, queue.options().deadLetters().map(Label::toString)));
        file.queues().forEach((label, values) -> add(label, values.value(SettingTable.DEAD_LETTERS, String.class)));
    }

    private void add(Label queue, Optional<String> deadLetters) {
        named.add(queue.toString());
        withImplied.add(queue.toString());
        withImplied.add(queue + ImportKeys.SUFFIX);
        deadLetters
                .filter(label -> !label.isEmpty())
                .or(() -> QueueOptions.DEFAULT.deadLettersOf(queue).map(Label::toString))
                .ifPresent(withImplied::add);
    }

    boolean anyMatches(String pattern) {
        Glob glob = new Glob(pattern);
        String prefix = glob.literalPrefix();
        return withImplied.tailSet(prefix).stream()
                .takeWhile(label -> label.startsWith(prefix))
                .anyMatch(glob::matches);
    }

    /** Returns a question that names similar patterns which match a queue; empty if none is near. */
    Optional<String> suggestion(String pattern) {
        String end = pattern.endsWith("*") ? "*" : "";
        return Nearest.among(pattern, named.stream().map(label -> label + end).toList());
    }
}
