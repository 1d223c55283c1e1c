package org.ftqueue.shell.command.test;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.ParseResult;

/**
 * The commands that change nothing and end by themselves. {@code expect} can repeat them, and the pager can drop their output. A command
 * that is not listed is not one.
 */
public final class ReadingCommands {
    private static final Set<String> ALWAYS = Set.of(
            "access keys",
            "access revoked-certificates",
            "access show",
            "backup verify",
            "batch list",
            "batch show",
            "causal check",
            "causal local logs",
            "causal local status",
            "causal status",
            "cert show",
            "chat list",
            "cluster health",
            "cluster members",
            "cluster status",
            "cluster verify",
            "config check",
            "config show",
            "definitions check",
            "definitions diff",
            "definitions export",
            "doctor",
            "echo",
            "group list",
            "help",
            "local logs",
            "local status",
            "log dump",
            "log verify",
            "qId",
            "qSize",
            "qTop",
            "queue export",
            "queue id",
            "queue items",
            "queue list",
            "queue show",
            "queue size",
            "queue status",
            "queue top",
            "schedule list",
            "sequencer local logs",
            "sequencer local status",
            "sequencer status",
            "session list",
            "status",
            "version",
            "worker list");

    /** Commands that only read in some of their forms. */
    private static final Map<String, Predicate<ParseResult>> SOMETIMES = Map.of(
            "access chat", parsed -> words(parsed).isEmpty(),
            "causal client", ReadingCommands::clientOnlyReads,
            "causal link", ReadingCommands::showsLinks,
            "local link", ReadingCommands::showsLinks,
            "queue failures", parsed -> hasNone(parsed, "--retry", "--delete"),
            "queue limits", parsed -> hasNone(parsed, "--max-queues", "--max-items", "--max-bytes"),
            "use", parsed -> words(parsed).isEmpty());

    private ReadingCommands() {}

    /** Returns whether the innermost command of a parsed line changes nothing. */
    public static boolean includes(ParseResult command) {
        String name = name(command);
        return ALWAYS.contains(name)
                || SOMETIMES.getOrDefault(name, parsed -> false).test(command);
    }

    /** Returns whether these words are such a command, or ask for help. Parses them with the whole tree, and runs nothing. */
    public static boolean includes(CommandLine tree, List<String> words) {
        try {
            ParseResult parsed = tree.parseArgs(words.toArray(String[]::new));
            while (parsed.hasSubcommand() && !parsed.isUsageHelpRequested()) {
                parsed = parsed.subcommand();
            }
            return parsed.isUsageHelpRequested() || includes(parsed);
        } catch (CommandLine.PicocliException mistake) {
            return false;
        }
    }

    /** Returns the words of a command without {@code ftq}, such as {@code queue size}. */
    public static String name(ParseResult command) {
        return command.commandSpec().qualifiedName().replaceFirst("^ftq ", "");
    }

    static Set<String> names() {
        Set<String> names = new TreeSet<>(ALWAYS);
        names.addAll(SOMETIMES.keySet());
        return names;
    }

    private static boolean showsLinks(ParseResult parsed) {
        return words(parsed).stream().skip(2).allMatch("show"::equals);
    }

    /** The words after the client's name. */
    private static boolean clientOnlyReads(ParseResult parsed) {
        List<String> words = words(parsed);
        int at = 1;
        while (at < words.size() && Stream.of("read", "context", "get").anyMatch(words.get(at)::equalsIgnoreCase)) {
            at += words.get(at).equalsIgnoreCase("get") ? 2 : 1;
        }
        return words.size() > 1 && at >= words.size();
    }

    private static boolean hasNone(ParseResult parsed, String... options) {
        return Stream.of(options).noneMatch(parsed::hasMatchedOption);
    }

    private static List<String> words(ParseResult parsed) {
        return parsed.matchedPositionals().stream()
                .distinct()
                .flatMap(parameter -> parameter.originalStringValues().stream())
                .toList();
    }
}
