package org.ftqueue.shell.command;

import java.util.List;
import java.util.Set;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.environment.Trait;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.invocation.Nearest;
import org.ftqueue.shell.invocation.ReadingCommand;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

@Command(
        name = "help",
        description = "Show what a command does, with examples.",
        footer = {"", "Examples:", "  ftq help", "  ftq help queue pop"})
final class HelpCommand extends ReadingCommand implements Trait.SeesAllCommands, Trait.TakesCommandName {
    private static final Set<String> LEAVE = Set.of("quit", "exit");

    @Spec
    private CommandSpec own;

    @Parameters(
            arity = "0..*",
            paramLabel = "COMMAND",
            description = "The command to explain, or 'all' (default: all, or a summary in the shell).")
    private List<String> words = List.of();

    @Override
    protected ExitCode run(Invocation shell) {
        if (words.size() == 1 && LEAVE.contains(words.get(0))) {
            shell.output().tell("'quit', 'exit' or Ctrl-D leave the shell.");
            return ExitCode.APPLIED;
        }
        if (words.isEmpty() && shell.inputUse() == Invocation.InputUse.PROMPT) {
            shell.output()
                    .tell(HelpWidth.fit(ShortHelp.SCREEN, shell.environment().screen()));
            return ExitCode.APPLIED;
        }
        CommandLine command = own.root().commandLine();
        for (String word : words.equals(List.of("all")) ? List.<String>of() : words) {
            CommandLine next = command.getSubcommands().get(word);
            if (next == null) {
                throw Failure.usage(unknown(command, word));
            }
            command = next;
        }
        command.usage(command.getOut());
        command.getOut().flush();
        return ExitCode.APPLIED;
    }

    private static String unknown(CommandLine command, String word) {
        String nearest = Nearest.command(command, word).orElse("'ftq help' lists all");
        return "'" + command.getCommandSpec().qualifiedName() + "' has no command '" + word + "'; " + nearest;
    }
}
