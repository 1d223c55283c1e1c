package org.ftqueue.shell.command;

import java.util.List;
import org.ftqueue.shell.environment.Trait;
import picocli.CommandLine.Help;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** The options in the help of a command: its own with what they do, and those that every command takes. */
final class HelpOptions {
    private static final String OF_EVERY_COMMAND =
            "  --dir DIR, --connect HOST:PORT,…, -o FORMAT, --yes, --deadline DURATION";

    /** Processes and certificates on this machine are found by their directory alone. */
    private static final String OF_LOCAL_COMMANDS = "  --dir DIR, -o FORMAT, --yes, --deadline DURATION";

    private HelpOptions() {}

    static String of(Help help) {
        List<OptionSpec> own = help.commandSpec().options().stream()
                .filter(option -> !option.inherited() && !option.hidden())
                .toList();
        Help.Layout layout = help.createDefaultLayout();
        layout.addOptions(own, help.createDefaultParamLabelRenderer());
        boolean leaf = help.subcommands().isEmpty();
        return leaf ? layout + others(help) : layout.toString();
    }

    /** Told in full by the help of the root, where there is room to read them. */
    private static String others(Help help) {
        CommandSpec command = help.commandSpec();
        if (command.userObject() instanceof Trait.NeedsNoCluster) {
            return String.format("%nGlobal options (see 'ftq --help'):%n  -o FORMAT%n");
        }
        boolean local = command.userObject() instanceof Trait.OnThisMachine
                || (command.parent() != null && command.parent().userObject() instanceof Trait.OnThisMachine);
        return String.format(
                "%nGlobal options (see 'ftq --help'):%n%s%n", local ? OF_LOCAL_COMMANDS : OF_EVERY_COMMAND);
    }
}
