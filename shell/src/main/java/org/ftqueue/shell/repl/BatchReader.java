package org.ftqueue.shell.repl;

import java.io.BufferedReader;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.util.Iterator;
import java.util.List;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.render.ErrorLines;

/**
 * Runs lines without a person. Stops at the first command that does not return 0, unless it was written with a
 * {@code -} in front or all failures are to be ignored.
 */
public final class BatchReader {

    /**
     * @param keepGoing run everything; the exit code is that of the first failure
     * @param echo      print every line before its answer, comments included
     */
    public record Rules(boolean keepGoing, boolean echo) {}

    private final LineRunner runner;
    private final Rules rules;
    private final PrintStream out;
    private final ErrorLines errors;
    private int firstFailure;

    public BatchReader(LineRunner runner, Rules rules, PrintStream out, PrintStream err) {
        this.runner = runner;
        this.rules = rules;
        this.out = out;
        this.errors = new ErrorLines(err);
    }

    /**
     * Lines that are all known beforehand: a mistake in the last one is told before the first one runs.
     *
     * @param lines gone through twice, rather than kept as lines and as words
     */
    public int runAll(String source, Iterable<String> lines) {
        int number = 0;
        for (String line : lines) {
            number++;
            try {
                LineParser.parse(line);
            } catch (LineSyntaxException e) {
                return syntaxError(source, number, e);
            }
        }
        return run(source, lines.iterator());
    }

    /**
     * Lines that come one by one: each is run before the next one is read.
     *
     * @throws UncheckedIOException if one cannot be read
     */
    public int runStream(String source, BufferedReader reader) {
        return run(source, reader.lines().iterator());
    }

    private int run(String source, Iterator<String> lines) {
        for (int number = 1; lines.hasNext(); number++) {
            String line = lines.next();
            try {
                if (!runLine(line, LineParser.parse(line))) {
                    break;
                }
            } catch (LineSyntaxException e) {
                return syntaxError(source, number, e);
            }
        }
        return firstFailure;
    }

    /** Returns false when nothing more is to be run. */
    private boolean runLine(String line, List<Statement> statements) {
        if (rules.echo()) {
            out.print(statements.isEmpty() ? line + "\n" : "ftq> " + line.strip() + "\n");
            if (nobodyReads()) {
                return false;
            }
        }
        for (Statement statement : statements) {
            if (statement.leaves()) {
                return false;
            }
            statement.warning().ifPresent(warning -> errors.remark("ftq: " + warning));
            int code = runner.run(statement.words());
            boolean failed = code != 0 && !statement.ignoreFailure();
            firstFailure = failed && firstFailure == 0 ? code : firstFailure;
            if (failed && !rules.keepGoing() || nobodyReads()) {
                return false;
            }
        }
        return true;
    }

    /** Whoever read the answers has gone, and with them the reason to go on. */
    private boolean nobodyReads() {
        return out.checkError();
    }

    private int syntaxError(String source, int number, LineSyntaxException e) {
        errors.failure(source + ", line " + number + ": " + e.getMessage());
        return ExitCode.USAGE.code();
    }
}
