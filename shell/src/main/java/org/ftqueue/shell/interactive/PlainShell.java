package org.ftqueue.shell.interactive;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.ftqueue.shell.environment.Environment;
import org.ftqueue.shell.environment.InterruptibleLines;
import org.ftqueue.shell.environment.Questions;
import org.ftqueue.shell.repl.Grammar;
import org.ftqueue.shell.repl.LineRunner;
import org.ftqueue.shell.repl.LineSource;
import org.ftqueue.shell.repl.PromptLoop;
import org.jline.utils.Signals;

/** The shell on a terminal that cannot move its cursor, such as TERM=dumb. The terminal edits the lines. Ctrl-C acts as in {@link TerminalShell}. */
public final class PlainShell {
    private final Environment environment;
    private final Supplier<String> prompts;
    private final Cancellation commands;
    private volatile String shown = "";

    /**
     * Reads nothing yet.
     *
     * @param lines makes what runs the commands
     */
    public PlainShell(Environment process, Supplier<String> prompts, Function<Environment, LineRunner> lines) {
        BufferedReader typed = InterruptibleLines.of(process.lines());
        this.environment =
                process.withLines(typed).withQuestions(new CancellableQuestions(Questions.plain(process.err(), typed)));
        this.prompts = prompts;
        this.commands = PromptCommands.cancellable(environment, lines);
    }

    /** Runs lines until the person leaves. */
    public void run(Grammar grammar) throws IOException {
        LineSource source = PromptLoop.plain(this::nextPrompt, environment.lines(), environment.out());
        PromptLoop loop = new PromptLoop(commands, grammar, source, environment.err());
        if (!environment.terminal().interactive()) {
            // Ctrl-C also ends the reader of a pipe, so it must end the shell.
            loop.run();
            return;
        }
        Object before = Signals.register("INT", this::controlC);
        try {
            loop.run();
        } finally {
            Signals.unregister("INT", before);
        }
    }

    private String nextPrompt() {
        String prompt = environment.terminal().output() ? prompts.get() : "";
        shown = prompt;
        return prompt;
    }

    /** Cancels the command. If none runs, the terminal has dropped the typed text, and gets a new prompt. Any thread. */
    void controlC() {
        if (!commands.cancel()) {
            environment.out().print("\n" + shown);
            environment.out().flush();
        }
    }

    /** The console's read of a password cannot be interrupted, so the command learns of Ctrl-C after the next Enter. */
    private record CancellableQuestions(Questions plain) implements Questions {
        @Override
        public Optional<String> ask(String question) throws IOException {
            return plain.ask(question);
        }

        @Override
        public Optional<char[]> askHidden(String question) throws IOException {
            Optional<char[]> answer = plain.askHidden(question);
            if (Thread.interrupted()) {
                throw new InterruptedIOException();
            }
            return answer;
        }
    }
}
