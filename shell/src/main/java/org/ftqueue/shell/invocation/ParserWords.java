package org.ftqueue.shell.invocation;

import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import org.ftqueue.shell.environment.OptionNames;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;

/** What the library that parses options says of a mistake, in words that mean something to the one who made it. */
final class ParserWords {
    private static final Map<Pattern, String> SHORTER = Map.of(
            Pattern.compile("^Invalid value for positional parameter at index [^(]*\\(([^)]*)\\): "),
            "$1: ",
            Pattern.compile("^Invalid value for option '([^']*)'(?: \\([^)]*\\))?: "),
            "$1: ",
            Pattern.compile("^Missing required (?:parameter|option): '([^']*)'$"),
            "$1 is missing",
            Pattern.compile("^Missing required parameters: '([^']*)', '([^']*)'$"),
            "$1 and $2 are missing",
            Pattern.compile("^Missing required parameter for option '([^']*)' \\((.*)\\)$"),
            "$1 needs a value: $2");

    private ParserWords() {}

    static String of(ParameterException thrown) {
        String message = thrown.getMessage().lines().findFirst().orElse("");
        for (Map.Entry<Pattern, String> shorter : SHORTER.entrySet()) {
            message = shorter.getKey().matcher(message).replaceFirst(shorter.getValue());
        }
        if (thrown.getArgSpec() instanceof OptionSpec option) {
            message = message.replace(option.longestName(), OptionNames.usual(option));
        }
        String command = thrown.getCommandLine().getCommandName();
        // Only the classic operations have a word of this name.
        return message.startsWith("ID: ")
                ? message + "; 'ftq queue " + command.substring(1).toLowerCase(Locale.ROOT) + "' takes a label"
                : message;
    }
}
