package org.ftqueue.shell.command;

import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.ftqueue.internal.text.Durations;
import org.ftqueue.internal.text.ShellWord;
import org.ftqueue.internal.tls.Secrets;
import org.ftqueue.shell.command.test.Bounds;
import org.ftqueue.shell.command.test.CapturedOutput;
import org.ftqueue.shell.command.test.Expectation;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.environment.Trait;
import org.ftqueue.shell.invocation.GlobalOptions;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.render.ErrorLines;
import org.ftqueue.shell.render.Fitting;
import org.ftqueue.shell.render.Format;
import org.ftqueue.shell.repl.OpCodeLine;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code expect}: runs a command, and compares its exit code and output. */
@Command(
        name = "expect",
        description = {
            "Run a command, and fail unless its exit code and output are as expected.",
            "The output is the plain one, without its last line end. In \"…\", \\n is a line feed and \\t a tab.",
            "A difference exits with code 1, and shows the expected and the actual result.",
            "A usage error of the command (code 2) and a bug (code 70) cannot be expected."
        },
        footer = {
            "",
            "Examples:",
            "  expect 3 -- queue size jobs",
            "  expect \"a\\nb\" -- queue pop jobs --count 2",
            "  expect --code 4,6 -- queue push jobs x --only last",
            "  expect 0 --field leased -- queue show jobs",
            "  expect --at-least 1 --field failed -- queue show jobs",
            "  expect --within 30s --match '^healthy' -- cluster health"
        })
final class ExpectCommand extends NestingCommand implements Trait.RunsCommand {
    private static final Duration BETWEEN_ATTEMPTS = Duration.ofMillis(100);
    private static final int MAX_OUTPUT_BYTES = 8 << 20;
    private static final int MAX_ERROR_BYTES = 8 << 10;
    private static final int SHOWN_OF_COMMAND = 200;

    @Parameters(
            arity = "1..*",
            paramLabel = "[TEXT] -- COMMAND",
            description = "The whole output that is expected, as one word, and then the command.")
    private List<String> words = new ArrayList<>();

    @Option(
            names = "--match",
            paramLabel = "REGEX",
            description = "The output must contain a match (RE2 syntax); ^ and $ match at each line.")
    private @Nullable String match;

    @Option(names = "--at-least", paramLabel = "N", description = "The output must be one number, N or more.")
    private @Nullable String least;

    @Option(names = "--at-most", paramLabel = "N", description = "The output must be one number, N or less.")
    private @Nullable String most;

    @Option(
            names = "--field",
            paramLabel = "PATH",
            description = "Compare this field of the command's JSON, such as health or nodes[0].role. A list gives"
                    + " one value a line.")
    private @Nullable String field;

    @Option(
            names = "--code",
            paramLabel = "N,…",
            split = ",",
            hideParamSyntax = true,
            description = "The command must exit with one of these codes (default: 0).")
    private List<Integer> codes = new ArrayList<>();

    @Option(
            names = "--within",
            paramLabel = "DURATION",
            converter = GlobalOptions.Positive.class,
            description = "Repeat the command until the result is as expected, for at most this long. Only for"
                    + " commands that change nothing, and for 'run'.")
    private @Nullable Duration within;

    @Override
    protected ExitCode run(Invocation shell) throws InterruptedException {
        List<String> command = command();
        Expectation expectation = expectation(words.subList(0, words.size() - command.size()));
        if (isCheck()) {
            return check(shell, command, within != null);
        }
        long startNanos = System.nanoTime();
        while (true) {
            CapturedOutput out = new CapturedOutput(MAX_OUTPUT_BYTES);
            CapturedOutput err = new CapturedOutput(MAX_ERROR_BYTES);
            Invocation captured =
                    shell.captured(out.stream(), err.stream(), field == null ? Format.PLAIN : Format.JSON);
            ExitCode code =
                    ExitCode.ofNode(root().nested(captured, shell.inputUse().inScript(), within != null)
                            .run(command));
            if (!Expectation.canBeExpected(code)) {
                err.text().lines().forEach(new ErrorLines(shell.environment().err())::remark);
                return code;
            }
            shell.state().programs().requireNoFailure();
            if (out.isCut() && expectation.comparesOutput()) {
                throw Failure.usage("expect compares at most 8 MiB of output; let the command print less");
            }
            Optional<Expectation.Difference> difference = expectation.compare(code, out.text());
            if (difference.isEmpty()) {
                if (shell.output().forPeople()) {
                    shell.output().tell("ok");
                }
                return ExitCode.APPLIED;
            }
            if (within == null
                    || Duration.ofNanos(System.nanoTime() - startNanos).compareTo(within) >= 0) {
                return ExitCode.ofNode(report(difference.get(), command, err.text(), shell));
            }
            Thread.sleep(BETWEEN_ATTEMPTS.toMillis());
        }
    }

    /** The parser drops the {@code --}. */
    private List<String> command() {
        List<String> line = line();
        List<String> command = line.subList(line.indexOf("--") + 1, line.size());
        if (!line.contains("--") || command.isEmpty()) {
            throw Failure.usage("expect needs -- and then a command; for example: expect 3 -- queue size jobs");
        }
        return command;
    }

    private Expectation expectation(List<String> texts) {
        if (texts.size() > 1) {
            throw Failure.usage("expect takes one TEXT, not " + texts.size()
                    + "; put it in quotes, and write \\n between lines: expect \"a b\\nc\" -- …");
        }
        return new Expectation(
                codes.isEmpty()
                        ? List.of(ExitCode.APPLIED)
                        : codes.stream().map(ExpectCommand::expected).toList(),
                Optional.ofNullable(field),
                texts.stream().findFirst(),
                Optional.ofNullable(match).map(ExpectCommand::compile),
                Bounds.of(Optional.ofNullable(least), Optional.ofNullable(most)));
    }

    private static ExitCode expected(int code) {
        List<ExitCode> possible = Arrays.stream(ExitCode.values())
                .filter(Expectation::canBeExpected)
                .toList();
        return possible.stream()
                .filter(each -> each.code() == code)
                .findFirst()
                .orElseThrow(() -> Failure.usage("--code " + code + " cannot be expected; use "
                        + String.join(
                                ", ",
                                possible.stream()
                                        .map(each -> Integer.toString(each.code()))
                                        .toList())));
    }

    private static Pattern compile(String regex) {
        try {
            return Pattern.compile(regex, Pattern.MULTILINE);
        } catch (PatternSyntaxException wrong) {
            throw Failure.usage(
                    "--match '" + regex + "' is not a regular expression in RE2 syntax: " + wrong.getDescription());
        }
    }

    private int report(Expectation.Difference difference, List<String> command, String errors, Invocation shell) {
        String shown =
                ShellWord.line(command.stream().map(OpCodeLine::withoutPassword).toList());
        List<String> details = new ArrayList<>();
        difference.details().forEach(line -> details.add("  " + Secrets.hide(line)));
        errors.lines().forEach(line -> details.add("  stderr:   " + line.replaceFirst("^ftq: ", "")));
        return shell.report()
                .tell(
                        ExitCode.REJECTED,
                        "wrong " + difference.what()
                                + (within == null ? "" : ", also after " + Durations.format(within)) + ": "
                                + Fitting.cut(Secrets.hide(shown), SHOWN_OF_COMMAND),
                        details);
    }
}
