package org.ftqueue.shell.invocation;

import java.nio.file.Path;
import java.util.List;
import org.ftqueue.shell.environment.Failure;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParseResult;

/** Keeps {@code -} from being taken as the name of a file or directory: the user who types it means a pipe. */
public final class DashAsFile {
    /** An option that reads standard input says so in its help, in these words. */
    private static final String ALLOWED = "- is standard input";

    private DashAsFile() {}

    /**
     * Checks every path of a command line.
     *
     * @throws Failure if a path is {@code -} and the help of its option gives that no meaning
     */
    public static void refuse(ParseResult parsed) {
        for (ArgSpec argument : parsed.matchedArgs()) {
            if (List.of(argument.auxiliaryTypes()).contains(Path.class)
                    && argument.originalStringValues().contains("-")
                    && !String.join(" ", argument.description()).contains(ALLOWED)) {
                String name = argument instanceof OptionSpec option ? option.longestName() : argument.paramLabel();
                throw Failure.usage(
                        name + " cannot be standard input or output; give a path, or ./- if its name is '-'");
            }
        }
        if (parsed.hasSubcommand()) {
            refuse(parsed.subcommand());
        }
    }
}
