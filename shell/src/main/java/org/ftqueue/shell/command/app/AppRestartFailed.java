package org.ftqueue.shell.command.app;

import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.invocation.ShellCommand;
import org.ftqueue.shell.render.Field;
import org.ftqueue.shell.render.Result;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code app restart-failed}: the switch of {@code chaos} as a command, so that its printed lines have the same effect. */
@Command(
        name = "restart-failed",
        description = {
            "Restart programs that exit by themselves with an error, as a service manager would.",
            "While this is off, which is the default, such an exit fails the script. 'chaos' turns it on, and",
            "at its end off."
        },
        footer = {"", "Examples:", "  app restart-failed on; local stop; local start; app restart-failed off"})
final class AppRestartFailed extends ShellCommand {
    private static final List<String> WORDS = List.of("on", "off");

    @Parameters(
            paramLabel = "on|off",
            completionCandidates = Words.class,
            description = "For all programs of this shell.")
    private String word = "";

    /** The words to complete from. */
    static final class Words implements Iterable<String> {
        @Override
        public Iterator<String> iterator() {
            return WORDS.iterator();
        }
    }

    @Override
    public Optional<String> likelyMistake(List<String> examined) {
        return WORDS.contains(word) ? Optional.empty() : Optional.of("restart-failed is on or off, not '" + word + "'");
    }

    @Override
    protected ExitCode run(Invocation shell) throws InterruptedException {
        shell.state().programs().restartFailed(word.equals("on"));
        return shell.print(Result.one(Field.notPlain("restartFailed", word.equals("on"))));
    }
}
