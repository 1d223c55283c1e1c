package org.ftqueue.shell.repl;

import java.io.BufferedReader;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.render.ErrorLines;

/**
 * Runs lines without a person. Stops at the first command that does not return 0, unless it was written with a
 * {@code -} in front or all failures are to be ignored.
 */
public final class BatchReader {

    /** Why a script is read. */
    public enum Mode {
        RUN,
        /** As a test, in which a {@code -} hides no mistake and no bug. */
        TEST,
        /** Only to find its mistakes, also those behind a {@code -}. */
        CHECK
    }

    /**
     * @param keepGoing run everything; the exit code is that of the first failure
     * @param echo      print every line before its answer, comments included
     * @param fromLine  the number of the first line to run, from 1
     * @param temporary tells whether the shell has a temporary cluster
     * @param namesCluster whether an option of the command line names the cluster
     * @param jsonErrors whether an error is told as a JSON object
     */
    public record Rules(
            boolean keepGoing,
            boolean echo,
            long fromLine,
            Mode mode,
            BooleanSupplier temporary,
            boolean namesCluster,
            boolean jsonErrors) {
        /** Runs all lines. */
        public Rules(boolean keepGoing, boolean echo) {
            this(keepGoing, echo, 1, Mode.RUN, () -> false, false, false);
        }
    }

    private final LineRunner runner;
    private final Grammar grammar;
    private final Rules rules;
    private final PrintStream out;
    private final ScriptErrors err;
    private final ErrorLines errors;
    private int firstFailure;
    private long commands;

    /**
     * Creates a reader for one script.
     *
     * @param err where the commands of {@code runner} print their messages too
     */
    public BatchReader(LineRunner runner, Grammar grammar, Rules rules, PrintStream out, ScriptErrors err) {
        this.runner = runner;
        this.grammar = grammar;
        this.rules = rules;
        this.out = out;
        this.err = err;
        this.errors = new ErrorLines(err);
    }

    /** Runs the values of {@code -e}, as {@link #runAll} does. None continues in the next. */
    public int runExpressions(List<String> expressions) {
        return runAll("-e", expressions, false);
    }

    /**
     * Lines that are all known beforehand: a mistake in the last one is told before the first one runs.
     *
     * @param lines gone through twice, rather than kept as lines and as words
     */
    public int runAll(String source, Iterable<String> lines) {
        return runAll(source, lines, true);
    }

    private int runAll(String source, Iterable<String> lines, boolean isFile) {
        ScriptLines script = new ScriptLines(lines.iterator(), isFile, grammar);
        try {
            while (script.hasNext()) {
                Misreading.requireCommands(script.next().statements(), grammar);
            }
        } catch (LineSyntaxException e) {
            return syntaxError(source, script.number(), e);
        }
        return run(source, lines.iterator(), isFile);
    }

    /**
     * Lines that come one by one: each is run before the next one is read.
     *
     * @throws UncheckedIOException if one cannot be read
     */
    public int runStream(String source, BufferedReader reader) {
        return run(source, reader.lines().iterator(), true);
    }

    private int run(String source, Iterator<String> lines, boolean isFile) {
        ScriptLines script = new ScriptLines(lines, isFile, grammar);
        // A temporary cluster ends with the script, so the script cannot be continued.
        BooleanSupplier resumable =
                () -> isFile && rules.mode() != Mode.TEST && !rules.temporary().getAsBoolean();
        try (ScriptPosition position = new ScriptPosition(source, isFile, resumable, err)) {
            long last = 0;
            while (script.hasNext()) {
                ScriptLines.Line line = script.next();
                Misreading.requireCommands(line.statements(), grammar);
                last = line.last();
                if (line.first() < rules.fromLine()) {
                    skip(source, line);
                } else if (!runLine(line, position)) {
                    break;
                }
            }
            if (rules.fromLine() > last + 1) {
                throw Failure.usage("--from-line " + rules.fromLine() + ": " + source + " ends with line " + last);
            }
        } catch (LineSyntaxException e) {
            return syntaxError(source, script.number(), e);
        }
        return firstFailure;
    }

    private void skip(String source, ScriptLines.Line line) {
        if (line.last() >= rules.fromLine()) {
            throw Failure.usage("--from-line " + rules.fromLine() + " is inside the command that begins in line "
                    + line.first() + " of " + source);
        }
        if (line.statements().stream().anyMatch(this::leavesNoTemporaryCluster)) {
            throw Failure.usage("--from-line " + rules.fromLine()
                    + " would skip the start of a temporary cluster in line " + line.first() + " of " + source
                    + ", and send the rest to another cluster; run the whole script");
        }
        if (!rules.namesCluster()
                && line.statements().stream().anyMatch(each -> ClusterStatement.USE.isIn(each, grammar))) {
            throw Failure.usage("--from-line " + rules.fromLine() + " would skip 'use' in line " + line.first() + " of "
                    + source + ", and send the rest to another cluster; name the cluster with --context");
        }
    }

    /** Returns false when nothing more is to be run. */
    private boolean runLine(ScriptLines.Line line, ScriptPosition position) {
        List<Statement> statements = line.statements();
        if (rules.echo()) {
            String text = OpCodeLine.withoutPassword(line.text());
            out.print(statements.isEmpty() ? text + "\n" : "ftq> " + text.strip() + "\n");
            if (nobodyReads()) {
                return false;
            }
        }
        for (int index = 0; index < statements.size(); index++) {
            Statement statement = statements.get(index);
            if (statement.leaves()) {
                return false;
            }
            int code = position.run(line, index, () -> run(statement));
            if (code == ExitCode.INTERRUPTED.code() || position.isInterrupted()) {
                firstFailure = ExitCode.INTERRUPTED.code();
                position.reportStop();
                return false;
            }
            if (code != 0 && !goesOnAfter(statement, code, position) || nobodyReads()) {
                return false;
            }
        }
        return true;
    }

    private int run(Statement statement) {
        commands++;

        return runner.run(statement.words());
    }

    private boolean goesOnAfter(Statement failed, int code, ScriptPosition position) {
        boolean mistake = code == ExitCode.USAGE.code() || code == ExitCode.BUG.code();
        boolean fatal = rules.mode() != Mode.CHECK && (leavesNoTemporaryCluster(failed) || isFailedChoice(failed));
        if (failed.ignoreFailure() && !fatal && !(mistake && rules.mode() != Mode.RUN)) {
            return true;
        }
        firstFailure = firstFailure == 0 ? code : firstFailure;
        boolean goesOn = rules.keepGoing() && !fatal;
        if (!goesOn && commands > 1) {
            position.reportStop();
        } else if (err.isUnreported()) {
            errors.failure("the command exited with code " + code);
        }
        return goesOn;
    }

    /** Returns whether this statement, which is skipped or has failed, should have given the shell its temporary cluster. */
    private boolean leavesNoTemporaryCluster(Statement statement) {
        return !rules.temporary().getAsBoolean() && ClusterStatement.TEMPORARY_START.isIn(statement, grammar);
    }

    /** A {@code -} in front says that the script expects the failure. */
    private boolean isFailedChoice(Statement failed) {
        return !failed.ignoreFailure() && ClusterStatement.USE.is(failed.words(), grammar);
    }

    /** Whoever read the answers has gone, and with them the reason to go on. */
    private boolean nobodyReads() {
        return out.checkError();
    }

    private int syntaxError(String source, long number, LineSyntaxException e) {
        err.moveTo(source + ", line " + number);
        String message =
                e.getMessage() + (commands == 0 ? "" : "; commands that have run before this line: " + commands);
        if (rules.jsonErrors()) {
            errors.json(message, ExitCode.USAGE.code(), Optional.empty(), Optional.empty(), List.of());
        } else {
            errors.failure(message);
        }
        return ExitCode.USAGE.code();
    }
}
