package org.ftqueue.shell.interactive;

import java.io.PrintStream;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import org.ftqueue.shell.environment.Environment;
import org.ftqueue.shell.repl.LineRunner;

/** Sets up the {@link Cancellation} of a prompt: what it tells the person, and the output that it cuts when it abandons a command. */
record PromptCommands(PrintStream err) implements Cancellation.Told {
    /** Longer than a command that was interrupted waits for its outcome. */
    private static final Duration GRACE = Duration.ofSeconds(2);

    /** Returns what runs each command. {@code lines} is called now, and again after each abandoned command. */
    static Cancellation cancellable(Environment environment, Function<Environment, LineRunner> lines) {
        return new Cancellation(
                () -> {
                    CancellableOutput out = new CancellableOutput(environment.out());
                    CancellableOutput err = new CancellableOutput(environment.err());
                    return new Cancellation.Lines(
                            lines.apply(environment.withOutput(out.stream(), err.stream())), () -> {
                                out.cut();
                                err.cut();
                            });
                },
                GRACE,
                new PromptCommands(environment.err()));
    }

    /** The terminal shows ^C in the middle of a line, but a prompt is drawn as if it started in the first column. */
    @Override
    public void cancelling() {
        line("");
    }

    @Override
    public void leftBehind(List<String> words) {
        line("ftq: '" + words.get(0) + "' did not stop and was abandoned; it may still take effect");
    }

    private void line(String text) {
        err.print(text + "\n");
        err.flush();
    }
}
