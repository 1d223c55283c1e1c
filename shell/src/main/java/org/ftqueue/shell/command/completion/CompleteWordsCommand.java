package org.ftqueue.shell.command.completion;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.ftqueue.config.ConfigException;
import org.ftqueue.shell.environment.ClusterChoice;
import org.ftqueue.shell.environment.ClusterOptions;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.environment.Failures;
import org.ftqueue.shell.environment.Trait;
import org.ftqueue.shell.interactive.BriefLook;
import org.ftqueue.shell.interactive.ClusterSnapshot;
import org.ftqueue.shell.interactive.ItemLookup;
import org.ftqueue.shell.interactive.ShellCompletions;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.invocation.ShellCommand;
import org.ftqueue.shell.repl.LineParser;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** What the scripts of {@code ftq completion} call. */
@Command(
        name = "complete-words",
        hidden = true,
        description = "Print the completions at the cursor. The script from 'ftq completion' calls this command.",
        footer = {
            "",
            "Examples:",
            "  ftq complete-words bash -- 'ftq queue pu' pu   the line, and the part of it that bash replaces",
            "  ftq complete-words zsh -- queue pu             the words"
        })
public final class CompleteWordsCommand extends ShellCommand implements Trait.SeesAllCommands {
    @Spec
    private CommandSpec own;

    @Parameters(index = "0", paramLabel = "SHELL", description = "bash or zsh.")
    private String name;

    @Parameters(index = "1..*", arity = "1..*", paramLabel = "WORD", description = "The words typed so far.")
    private List<String> words;

    @Override
    protected ExitCode run(Invocation shell) {
        List<String> answer;
        if (name.equals("bash") && words.size() == 2) {
            List<String> line = LineParser.unfinished(words.get(0)).words();
            answer = CompletionAnswer.forBash(outside(shell, line), words.get(0), words.get(1));
        } else if (name.equals("zsh")) {
            answer = CompletionAnswer.forZsh(outside(shell, words), words);
        } else {
            throw Failure.usage("see 'ftq help complete-words'");
        }
        answer.forEach(shell.output()::tell);
        return ExitCode.APPLIED;
    }

    private ShellCompletions outside(Invocation shell, List<String> line) {
        return new ShellCompletions(
                own.root().commandLine(), () -> glance(shell, line), ItemLookup.in(() -> cluster(shell, line)));
    }

    /** The cluster that the line means, which is not always that of the one who asks. */
    private static ClusterChoice cluster(Invocation shell, List<String> line) {
        ClusterOptions typed = new ClusterOptions(
                valueOf("--connect", line), valueOf("--dir", line).map(Path::of), valueOf("--context", line));
        return ClusterChoice.choose(typed.isEmpty() ? shell.options().cluster() : typed, shell.environment())
                .as(shell.options().credentials(), shell.environment());
    }

    private static ClusterSnapshot glance(Invocation shell, List<String> line) {
        try {
            return BriefLook.at(cluster(shell, line));
        } catch (Failure | ConfigException none) {
            return ClusterSnapshot.NO_CLUSTER;
        } catch (InterruptedException e) {
            throw Failures.of(e);
        }
    }

    private static Optional<String> valueOf(String option, List<String> line) {
        int at = line.indexOf(option);
        if (at >= 0 && at + 1 < line.size()) {
            return Optional.of(line.get(at + 1));
        }
        return line.stream()
                .filter(word -> word.startsWith(option + "="))
                .map(word -> word.substring(option.length() + 1))
                .findFirst();
    }
}
