package org.ftqueue.shell.command;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import picocli.CommandLine.Help;
import picocli.CommandLine.Help.Column;
import picocli.CommandLine.Help.Column.Overflow;
import picocli.CommandLine.Help.TextTable;

/** The list of all commands, those that belong together under one title. A command that no group names comes last. */
final class HelpGroups {
    private static final int INDENT = 2;

    private record Group(String title, List<String> names) {}

    private static final List<Group> GROUPS = List.of(
            new Group(
                    "Everyday commands",
                    List.of("queue", "work", "schedule", "status", "top", "console", "use", "local")),
            new Group("Use queues", List.of("batch", "group", "definitions", "sqs", "outbox")),
            new Group("Monitor and manage a cluster", List.of("watch", "worker", "cluster", "doctor", "support-dump")),
            new Group("Run nodes", List.of("init", "node", "log", "config")),
            new Group("Secure a cluster", List.of("invite", "cert", "access", "session")),
            new Group("Back up and restore", List.of("backup", "recover")),
            new Group("Demos and benchmarks", List.of("demo", "bench")),
            new Group(
                    "Write scripts and fault tests",
                    List.of("test", "expect", "app", "run", "chaos", "load", "source", "sleep", "echo", "timing")),
            new Group(
                    "Classic operations, by queue id",
                    List.of("qCreate", "qDestroy", "qId", "qPush", "qPop", "qTop", "qSize")),
            new Group("Labs", List.of("chat", "sequencer", "causal", "clocks")),
            new Group("Other commands", List.of("completion", "version", "help")));

    private HelpGroups() {}

    static String of(Help help) {
        Map<String, Help> left = new LinkedHashMap<>(help.subcommands());
        Map<String, List<String>> groups = new LinkedHashMap<>();
        for (Group group : GROUPS) {
            List<String> names = group.names().stream()
                    .filter(name -> left.remove(name) != null)
                    .toList();
            groups.put(group.title(), new ArrayList<>(names));
        }
        groups.get(GROUPS.get(GROUPS.size() - 1).title()).addAll(0, left.keySet());
        StringBuilder text = new StringBuilder();
        groups.forEach(
                (title, names) -> text.append(' ').append(title).append('\n').append(table(names, help)));
        return text.toString();
    }

    /** The commands of one group, in the order in which they are declared. */
    static String ofGroup(Help help) {
        return help.subcommands().isEmpty()
                ? ""
                : table(List.copyOf(help.subcommands().keySet()), help);
    }

    private static String table(List<String> names, Help help) {
        Map<String, Help> all = new TreeMap<>(help.subcommands());
        int longest = all.keySet().stream().mapToInt(String::length).max().orElse(0);
        int first = INDENT + 1 + longest;
        int width = help.commandSpec().usageMessage().width();
        TextTable table = TextTable.forColumns(
                help.colorScheme(),
                new Column(first, INDENT + 1, Overflow.SPAN),
                new Column(width - first, INDENT, Overflow.WRAP));
        for (String name : names) {
            // A sentence may go on in the next line.
            String description =
                    String.join(" ", all.get(name).commandSpec().usageMessage().description());
            table.addRowValues(name, firstSentence(description));
        }
        return table.toString();
    }

    private static String firstSentence(String text) {
        int end = text.indexOf(". ");
        return end < 0 ? text : text.substring(0, end + 1);
    }
}
