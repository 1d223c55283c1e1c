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
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ftqueue.api.RejectedException;
import org.ftqueue.api.RequestId;
import org.ftqueue.config.ConfigException;
import org.ftqueue.internal.text.ShellWord;
import org.ftqueue.internal.tls.Secrets;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.environment.Failures;
import org.ftqueue.shell.render.ErrorLines;
import org.ftqueue.shell.render.Output;
import picocli.CommandLine;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.UnmatchedArgumentException;

/** Tells a failure: one line or one JSON object on standard error, and its exit code. */
public final class FailureReport {
    private final ErrorLines errors;
    private final List<String> words;
    private final boolean json;
    private final CountDownLatch ended = new CountDownLatch(1);

    /** @param words the command line that failed, without {@code ftq} */
    public FailureReport(PrintStream err, List<String> words) {
        this(err, words, false);
    }

    /** The same for a line of a script or prompt, which has the format of that unless its words choose another. */
    public FailureReport(PrintStream err, List<String> words, boolean inheritsJson) {
        this.errors = new ErrorLines(err);
        this.words = List.copyOf(words);
        this.json = chosenFormat(words).map("json"::equalsIgnoreCase).orElse(inheritsJson);
    }

    /** The parser may have stopped before it came to {@code -o}. */
    private static Optional<String> chosenFormat(List<String> words) {
        for (int at = 0; at < words.size() && !words.get(at).equals("--"); at++) {
            String word = words.get(at);
            if (word.equals("-o") || word.equals("--output")) {
                return at + 1 < words.size() ? Optional.of(words.get(at + 1)) : Optional.empty();
            } else if (word.startsWith("-o") || word.startsWith("--output=")) {
                return Optional.of(word.replaceFirst("^(-o|--output)=?", ""));
            }
        }
        return Optional.empty();
    }

    /** Returns whether errors are JSON objects. */
    public boolean isJson() {
        return json;
    }

    /**
     * Tells an error that no exception carries, and returns its exit code.
     *
     * @param details further lines, which are printed as they are
     */
    public int tell(ExitCode code, String message, List<String> details) {
        if (json) {
            json(new Failure(code, message), Secrets.hide(message), details);
        } else {
            errors.failure(Secrets.hide(message));
            details.forEach(errors::remark);
        }
        return code.code();
    }

    private void json(Failure failure, String message, List<String> details) {
        Optional<String> reason = failure.getCause() instanceof RejectedException rejected
                ? Optional.of(rejected.reason().name())
                : Optional.empty();
        errors.json(message, failure.code().code(), reason, failure.request().map(RequestId::toString), details);
    }

    /** A command that was understood and failed. */
    public int ofExecution(Exception thrown, GlobalOptions options) {
        if (thrown instanceof Output.ReaderGone) {
            return ExitCode.APPLIED.code();
        }
        Failure failure = Failures.of(thrown);
        // Messages quote what was typed. The command that repeats a request stays as it is, since its items must.
        List<String> told = Stream.concat(
                        lines(failure).stream()
                                .map(line -> options.suggestions().completed(String.valueOf(line))),
                        failure.step().map(Failure.Step::line).stream())
                .map(line -> ErrorLines.shortened(Secrets.hide(line)))
                .collect(Collectors.toCollection(ArrayList::new));
        failure.request()
                .ifPresent(id -> told.add("its request id is " + id + "; asking again is safe: "
                        + repeat(failure.step().map(Failure.Step::command).orElse(words), options, id)));
        if (json) {
            json(failure, told.get(0), told.subList(1, told.size()));
        } else {
            told.forEach(errors::wholeFailure);
        }
        if (options.debug()) {
            Throwable origin = failure.getCause() == null ? failure : failure.getCause();
            StringWriter trace = new StringWriter();
            origin.printStackTrace(new PrintWriter(trace));
            Secrets.hide(trace.toString()).replace("\t", "    ").lines().forEach(errors::remark);
        }
        ended.countDown();
        return failure.code().code();
    }

    private void report(String mistake) {
        var unused = tell(ExitCode.USAGE, mistake, List.of());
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
        CommandLine root = command.getCommandSpec().root().commandLine();
        if (!words.isEmpty()
                && !words.get(0).startsWith("-")
                && !root.getSubcommands().containsKey(words.get(0))) {
            // The parser passes over the first word of 'create queue jobs', and would blame the last.
            report(unknownCommand(root, words.get(0)));
        } else if (option.isPresent()) {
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

    private static String unknownCommand(CommandLine parent, String word) {
        String name = parent.getCommandSpec().qualifiedName();
        return "'" + name + "' has no command '" + word + "'; "
                + Nearest.command(parent, word).orElse("see '" + name + " --help'");
    }

    private static String unknownOption(CommandLine command, String option) {
        String line = "'" + command.getCommandSpec().qualifiedName() + "' has no option '" + option + "'";
        return line + "; "
                + Nearest.option(command, DashedWords.withHyphens(option))
                        .orElse("'" + command.getCommandSpec().qualifiedName()
                                + " --help' lists its options; if this is no option but text, put it after --");
    }

    private static String unmatched(UnmatchedArgumentException thrown, CommandLine command, String name) {
        String word = thrown.getUnmatched().get(0);
        String see = "see '" + name + " --help'";
        if (thrown.isUnknownOption()) {
            return "'" + name + "' has no option '" + word + "'; "
                    + Nearest.option(command, word).orElse(see);
        }
        if (!command.getSubcommands().isEmpty()) {
            return unknownCommand(command, word);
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
