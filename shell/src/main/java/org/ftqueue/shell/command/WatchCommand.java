package org.ftqueue.shell.command;

import java.time.Duration;
import java.util.List;
import org.ftqueue.internal.text.Durations;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.environment.Trait;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.invocation.Invocation.InputUse;
import org.ftqueue.shell.repl.LineRunner;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "watch",
        description = {
            "Run a command repeatedly, until Ctrl-C or for --count runs.",
            "A failed run shows its error, and watch continues.",
            "With --count, watch exits with the code of the last run.",
            "Put the options of watch before the command, and the command's own options after it."
        },
        footer = {
            "",
            "Examples:",
            "  ftq watch status                       every 2 seconds",
            "  ftq watch 500ms queue list 'job*'",
            "  ftq watch --count 10 1s queue size jobs > sizes.txt"
        })
final class WatchCommand extends NestingCommand implements Trait.RunsCommand {
    private static final Duration INTERVAL = Duration.ofSeconds(2);
    private static final Duration SHORTEST = Duration.ofMillis(100);
    /** Cursor to the corner, then nothing below it. */
    private static final String CLEAR = "\u001b[H\u001b[2J";

    @Option(names = "--count", paramLabel = "N", description = "Number of runs; required without a terminal.")
    private Long count;

    @Parameters(
            arity = "1..*",
            paramLabel = "[SECONDS] COMMAND",
            description =
                    "Pause between runs, in seconds or as a duration such as 500ms (default: 2s), then the command.")
    private List<String> words;

    @Override
    protected ExitCode run(Invocation shell) {
        boolean timed =
                Character.isDigit(words.get(0).isEmpty() ? ' ' : words.get(0).charAt(0));
        Duration pause = timed ? Invocation.checked(() -> Durations.parse(words.get(0))) : INTERVAL;
        List<String> command = timed ? words.subList(1, words.size()) : words;
        check(pause, command);
        if (isCheck()) {
            return check(shell, command, false);
        }
        if (count == null && !shell.environment().terminal().output()) {
            throw Failure.usage("watch runs until Ctrl-C, which needs a terminal; give --count N here");
        }
        LineRunner runner = root().nested(shell, InputUse.SCRIPT, false);
        boolean drawn = count == null
                && !shell.environment().variables().getOrDefault("TERM", "dumb").equals("dumb");
        int code = 0;
        for (long run = 0; count == null || run < count; run++) {
            if (run > 0 && !slept(pause)) {
                return ExitCode.INTERRUPTED;
            }
            if (drawn) {
                shell.output()
                        .tell(CLEAR + "every " + Durations.format(pause) + ": " + String.join(" ", command) + "\n");
            }
            code = runner.run(command);
            boolean unseen = shell.environment().out().checkError();
            if (code == ExitCode.USAGE.code() || code == ExitCode.INTERRUPTED.code() || unseen) {
                // It will not get better, or nobody wants to see it any more.
                break;
            }
        }
        return ExitCode.ofNode(code);
    }

    /** False if Ctrl-C came, which is how watching ends and nothing to tell. */
    private static boolean slept(Duration pause) {
        try {
            Thread.sleep(pause.toMillis());
            return true;
        } catch (InterruptedException enough) {
            return false;
        }
    }

    private void check(Duration pause, List<String> command) {
        if (command.isEmpty()) {
            throw Failure.usage("no command to watch was given; for example: watch 2 status");
        }
        if (command.get(0).equals("watch")) {
            throw Failure.usage("watch cannot watch itself");
        }
        if (pause.compareTo(SHORTEST) < 0) {
            throw Failure.usage("a pause of " + words.get(0) + " is too short; 100ms is the shortest");
        }
        if (count != null && count < 1) {
            throw Failure.usage("--count " + count + ": must be at least 1");
        }
    }
}
