package org.ftqueue.it.release;

import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;
import picocli.CommandLine.Range;
import picocli.CommandLine.ScopeType;

/**
 * All commands with their options, as the parser has them. A command means how many words follow it and which options it
 * cannot do without, an option how many words are its value and what holds without it:
 *
 * <pre>
 * ftq queue pop = words: 0..1
 * ftq queue pop --count = words: 1, otherwise 1
 * </pre>
 */
final class CommandNames {
    private static final Pattern MEANING = Pattern.compile("words: (\\d+)(?:\\.\\.(\\d+|\\*))?(?:, with ([^,]*))?(.*)");
    private static final String ANY_NUMBER = "*";

    private final SortedMap<String, String> names = new TreeMap<>();
    private final boolean withHidden;

    private CommandNames(boolean withHidden) {
        this.withHidden = withHidden;
    }

    static SortedMap<String, String> of(CommandLine root, boolean withHidden) {
        CommandNames all = new CommandNames(withHidden);
        all.add("ftq", root);
        return all.names;
    }

    private void add(String path, CommandLine command) {
        CommandSpec spec = command.getCommandSpec();
        if (spec.usageMessage().hidden() && !withHidden) {
            return;
        }
        names.put(path, meaning(spec));
        for (OptionSpec option : spec.options()) {
            if (!option.inherited() && (withHidden || !option.hidden())) {
                for (String name : option.names()) {
                    names.put(path + " " + name, meaning(option));
                }
            }
        }
        command.getSubcommands().forEach((name, subcommand) -> add(path + " " + name, subcommand));
    }

    private static String meaning(CommandSpec command) {
        int least = 0;
        int most = 0;
        boolean any = false;
        for (PositionalParamSpec word : command.positionalParameters()) {
            Range arity = word.arity();
            least += arity.min();
            most += arity.max();
            any |= arity.isVariable() || word.index().isVariable();
        }
        StringBuilder needed = new StringBuilder();
        command.options().stream()
                // Of a group of options, one may do.
                .filter(option -> option.required() && option.group() == null)
                .map(OptionSpec::longestName)
                .sorted()
                .forEach(name ->
                        needed.append(needed.isEmpty() ? ", with " : " ").append(name));
        return words(least, any ? ANY_NUMBER : Integer.toString(most)) + needed;
    }

    private static String meaning(OptionSpec option) {
        Range arity = option.arity();
        return words(arity.min(), arity.isVariable() ? ANY_NUMBER : Integer.toString(arity.max()))
                + (option.defaultValue() == null ? "" : ", otherwise " + option.defaultValue())
                + (option.scopeType() == ScopeType.INHERIT ? ", for every command" : "");
    }

    private static String words(int least, String most) {
        return "words: " + least + (most.equals(Integer.toString(least)) ? "" : ".." + most);
    }

    /** Whether each line that was right still is, and says the same. */
    static boolean keeps(String name, String before, SortedMap<String, String> now) {
        Matcher was = MEANING.matcher(before);
        Matcher is = MEANING.matcher(now.getOrDefault(name, ""));
        if (!was.matches() || !is.matches() || !was.group(4).equals(is.group(4))) {
            return false;
        }
        boolean fewer = Integer.parseInt(is.group(1)) <= Integer.parseInt(was.group(1));
        // A value that took more words would take those of the command.
        boolean isOption = name.substring(name.lastIndexOf(' ') + 1).startsWith("-");
        boolean more = isOption ? most(is) == most(was) : most(is) >= most(was);
        return fewer && more && needed(was).containsAll(needed(is));
    }

    private static int most(Matcher meaning) {
        String most = meaning.group(2) == null ? meaning.group(1) : meaning.group(2);
        return most.equals(ANY_NUMBER) ? Integer.MAX_VALUE : Integer.parseInt(most);
    }

    private static Set<String> needed(Matcher meaning) {
        return meaning.group(3) == null ? Set.of() : Set.of(meaning.group(3).split(" "));
    }
}
