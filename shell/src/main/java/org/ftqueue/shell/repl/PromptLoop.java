package org.ftqueue.shell.repl;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintStream;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.render.ErrorLines;
import org.ftqueue.text.TextException;

/** Reads lines from a person: a prompt, a line, its answer. A failure is told by its command and ends nothing. */
public final class PromptLoop {
    private final LineRunner runner;
    private final Grammar grammar;
    private final LineSource source;
    private final ErrorLines errors;

    public PromptLoop(LineRunner runner, Grammar grammar, LineSource source, PrintStream err) {
        this.grammar = grammar;
        this.runner = runner;
        this.source = source;
        this.errors = new ErrorLines(err);
    }

    /** Lines as the terminal itself edits them. */
    public static LineSource plain(Supplier<String> prompt, BufferedReader reader, PrintStream out) {
        return () -> {
            out.print(prompt.get());
            out.flush();
            String line = reader.readLine();
            if (line == null) {
                out.print("\n");
                out.flush();
            }
            return Optional.ofNullable(line);
        };
    }

    /** Returns when the person leaves: {@code quit}, {@code exit} or Ctrl-D. */
    public void run() throws IOException {
        Optional<String> line = next();
        while (line.isPresent() && runLine(line.get())) {
            line = next();
        }
    }

    /** Whoever types something that is no text can type on. */
    private Optional<String> next() throws IOException {
        while (true) {
            try {
                return source.next();
            } catch (TextException e) {
                errors.failure(e.getMessage());
            }
        }
    }

    private boolean runLine(String line) {
        TypedLines typed = new TypedLines(line);
        List<Statement> statements;
        try {
            LineSource.requireText(line);
            statements = typed.parse(grammar);
            Misreading.requireCommands(statements, grammar);
        } catch (LineSyntaxException | Failure e) {
            errors.failure(e.getMessage());
            if (typed.count() > 1) {
                errors.failure("skipped all " + typed.count() + " lines");
            }
            return true;
        }
        for (int i = 0; i < statements.size(); i++) {
            Statement statement = statements.get(i);
            if (statement.leaves()) {
                return false;
            }
            int code = runner.run(statement.words());
            // Who presses Ctrl-C means all that is left of the line.
            if (code == ExitCode.INTERRUPTED.code() || code != 0 && !statement.ignoreFailure()) {
                int skipped = typed.skippedAfter(i);
                if (skipped > 0) {
                    errors.failure(
                            "skipped the last " + (skipped == 1 ? "line" : skipped + " lines") + " of the paste");
                }
                break;
            }
        }
        return true;
    }
}
