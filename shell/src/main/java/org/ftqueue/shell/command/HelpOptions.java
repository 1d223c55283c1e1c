package org.ftqueue.shell.command;

import java.util.List;
import java.util.Set;
import picocli.CommandLine.Help;
import picocli.CommandLine.Model.OptionSpec;

/** The options in the help of a command: its own with what they do, and those that every command takes. */
final class HelpOptions {
    private static final String OF_EVERY_COMMAND =
            "  --dir DIR, --connect HOST:PORT,…, -o FORMAT, --yes, --deadline DURATION";

    /** Processes and certificates on this machine are found by their directory alone. */
    private static final String OF_LOCAL_COMMANDS = "  --dir DIR, -o FORMAT, --yes, --deadline DURATION";

    private static final Set<String> LOCAL_COMMANDS = Set.of("local", "cert");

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
        String name = help.commandSpec().qualifiedName();
        if (name.equals("ftq init")) {
            return String.format("%nGlobal options (see 'ftq --help'):%n  -o FORMAT%n");
        }
        boolean local = name.equals("ftq node install")
                || (help.commandSpec().parent() != null
                        && LOCAL_COMMANDS.contains(help.commandSpec().parent().name()));
        return String.format(
                "%nGlobal options (see 'ftq --help'):%n%s%n", local ? OF_LOCAL_COMMANDS : OF_EVERY_COMMAND);
    }
}
