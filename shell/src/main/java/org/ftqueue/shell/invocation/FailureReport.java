package org.ftqueue.shell.invocation;

import java.io.PrintStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.ftqueue.api.RequestId;
import org.ftqueue.config.ConfigException;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.environment.Failures;
import org.ftqueue.shell.render.ErrorLines;
import org.ftqueue.shell.render.Output;
import org.ftqueue.text.ShellWord;
import org.ftqueue.tls.Secrets;
import picocli.CommandLine;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.UnmatchedArgumentException;

/** Tells a failure: one line on standard error, and its exit code. */
public final class FailureReport {
    private final ErrorLines errors;
    private final List<String> words;
    private final CountDownLatch ended = new CountDownLatch(1);

    /** @param words the command line that failed, without {@code ftq} */
    public FailureReport(PrintStream err, List<String> words) {
        this.errors = new ErrorLines(err);
        this.words = List.copyOf(words);
    }

    /** A command that was understood and failed. */
    public int ofExecution(Exception thrown, GlobalOptions options) {
        if (thrown instanceof Output.ReaderGone) {
            return ExitCode.APPLIED.code();
        }
        Failure failure = Failures.of(thrown);
        lines(failure).forEach(line -> report(options.suggestions().completed(String.valueOf(line))));
        failure.step().map(Failure.Step::line).ifPresent(this::report);
        failure.request().ifPresent(id -> {
            errors.failure("its request id is " + id + "; asking again is safe: "
                    + repeat(failure.step().map(Failure.Step::command).orElse(words), options, id));
        });
        if (options.debug()) {
            Throwable origin = failure.getCause() == null ? failure : failure.getCause();
            StringWriter trace = new StringWriter();
            origin.printStackTrace(new PrintWriter(trace));
            Secrets.hide(trace.toString()).replace("\t", "    ").lines().forEach(errors::remark);
        }
        ended.countDown();
        return failure.code().code();
    }

    /** Messages quote what was typed. The command that repeats a request stays as it is, since its items must. */
    private void report(String line) {
        errors.failure(Secrets.hide(String.valueOf(line)));
    }

    /** There is no failure to tell. */
    void end() {
        ended.countDown();
    }

    /** Waits for another thread to tell its failure, or that there is none; false if it does neither in time. */
    public boolean awaitEnd(Duration patience) throws InterruptedException {
        return ended.await(patience.toMillis(), TimeUnit.MILLISECONDS);
    }

    /** A command line that was not understood. */
    public int ofParsing(ParameterException thrown) {
        CommandLine command = thrown.getCommandLine();
        String name = command.getCommandSpec().qualifiedName();
        Optional<String> option = DashedWords.unknownOption(command, words);
        Optional<String> split = firstError(SplitValue.candidates(command, words));
        if (option.isPresent()) {
            report(unknownOption(command, option.get()));
        } else if (split.isPresent() && thrown instanceof UnmatchedArgumentException) {
            report(split.get());
        } else if (thrown instanceof UnmatchedArgumentException unmatched
                && !unmatched.getUnmatched().isEmpty()) {
            report(unmatched(unmatched, command, name));
        } else {
            report(ParserWords.of(thrown) + "; see '" + name + " --help'");
        }
        return ExitCode.USAGE.code();
    }

    /** The exit code, if a word that was understood as a label or an item is a likely mistake. */
    public Optional<Integer> misreadWord(ParseResult parsed) {
        ParseResult last = parsed;
        while (last.hasSubcommand()) {
            last = last.subcommand();
        }
        CommandLine command = last.commandSpec().commandLine();
        if (command.isUsageHelpRequested()) {
            return Optional.empty();
        }
        ParseResult own = last;
        List<SplitValue> splits = SplitValue.candidates(command, words).stream()
                .filter(split -> !split.precedesLabel(own))
                .toList();
        Optional<String> error = DashedWords.unknownOption(command, words)
                .map(option -> unknownOption(command, option))
                .or(() -> firstError(splits))
                .or(() -> command.getCommandSpec().userObject() instanceof ShellCommand leaf
                        ? leaf.likelyMistake(words.contains("--") ? words.subList(0, words.indexOf("--")) : words)
                        : Optional.empty());
        error.ifPresent(this::report);
        return error.map(told -> ExitCode.USAGE.code());
    }

    private static Optional<String> firstError(List<SplitValue> splits) {
        return splits.stream().flatMap(split -> split.error().stream()).findFirst();
    }

    private static String unknownOption(CommandLine command, String option) {
        String line = "'" + command.getCommandSpec().qualifiedName() + "' has no option '" + option + "'";
        return line + "; "
                + Nearest.option(command, DashedWords.withHyphens(option))
                        .orElse("put arguments that start with - after --");
    }

    private static String unmatched(UnmatchedArgumentException thrown, CommandLine command, String name) {
        String word = thrown.getUnmatched().get(0);
        String see = "see '" + name + " --help'";
        if (thrown.isUnknownOption()) {
            return "'" + name + "' has no option '" + word + "'; "
                    + Nearest.option(command, word).orElse(see);
        }
        if (!command.getSubcommands().isEmpty()) {
            return "'" + name + "' has no command '" + word + "'; "
                    + Nearest.command(command, word).orElse(see);
        }
        return "unexpected argument '" + word + "' for '" + name + "'; " + see;
    }

    /** The command line that asks for this request. */
    private static String repeat(List<String> words, GlobalOptions options, RequestId id) {
        List<String> again = new ArrayList<>(List.of("ftq", "--request-id", id.toString()));
        if (options.clusterWords().stream().noneMatch(words::contains)) {
            again.addAll(options.clusterWords());
        }
        int old = words.indexOf("--request-id");
        for (int i = 0; i < words.size(); i++) {
            boolean replaced =
                    old >= 0 && (i == old || i == old + 1) || words.get(i).startsWith("--request-id=");
            if (!replaced) {
                again.add(words.get(i));
            }
        }
        return ShellWord.line(again);
    }

    /** A configuration file may have many mistakes. A line feed in anything else is part of what somebody typed. */
    private static List<String> lines(Failure failure) {
        return failure.getCause() instanceof ConfigException config ? config.mistakes() : List.of(failure.getMessage());
    }
}
