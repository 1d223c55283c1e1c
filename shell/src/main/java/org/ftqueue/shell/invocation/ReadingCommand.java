package org.ftqueue.shell.invocation;

import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.ParseResult;

/** A command that changes nothing and ends by itself. {@code expect} can repeat it, and the pager can drop its output. */
public abstract class ReadingCommand extends ShellCommand {
    /** Returns whether the parsed form only reads. A command that also has forms that change something overrides this. */
    public boolean onlyReads() {
        return true;
    }

    /** Returns whether these words only read, or ask for help. Parses them with the whole tree, and runs nothing. */
    public static boolean isIn(CommandLine tree, List<String> words) {
        try {
            ParseResult parsed = tree.parseArgs(words.toArray(String[]::new));
            while (parsed.hasSubcommand() && !parsed.isUsageHelpRequested()) {
                parsed = parsed.subcommand();
            }
            return parsed.isUsageHelpRequested()
                    || (parsed.commandSpec().userObject() instanceof ReadingCommand command && command.onlyReads());
        } catch (CommandLine.PicocliException mistake) {
            return false;
        }
    }
}
