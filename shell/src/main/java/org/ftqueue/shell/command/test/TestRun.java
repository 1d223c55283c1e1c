package org.ftqueue.shell.command.test;

import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.ftqueue.internal.text.ShellWord;
import org.ftqueue.shell.environment.ExitCode;

/**
 * One run of a script by {@code ftq test}.
 *
 * @param repetition from 1; 0 if the script runs only once
 * @param code       the script's exit code
 * @param transcript the end of its lines with their output and errors, without secrets; empty if it has passed
 * @param seed       of its first {@code chaos} without {@code --seed}; empty if none has run
 */
public record TestRun(
        Path script, int repetition, int code, Duration took, List<String> transcript, OptionalLong seed) {

    private static final Pattern COMMAND_OF_LINE = Pattern.compile("ftq: (.*?, line [0-9]+), command ([0-9]+): ");
    private static final Pattern WARNING = Pattern.compile("ftq: (.*?, line [0-9]+(, command [0-9]+)?: )?warning: ");

    /** Copies the list. */
    public TestRun {
        transcript = List.copyOf(transcript);
    }

    /** Creates a run without a seed. */
    public TestRun(Path script, int repetition, int code, Duration took, List<String> transcript) {
        this(script, repetition, code, took, transcript, OptionalLong.empty());
    }

    /** Returns the failure that stands in the report while a script runs. */
    public static TestRun unfinished(Path script, int repetition) {
        return new TestRun(
                script,
                repetition,
                ExitCode.INTERRUPTED.code(),
                Duration.ZERO,
                List.of("ftq: the script has not finished"));
    }

    /** Returns whether the script has exited with code 0. */
    public boolean passed() {
        return code == 0;
    }

    /** Returns the script's path, with the repetition if there are several. */
    public String name() {
        return repetition == 0 ? script.toString() : script + " #" + repetition;
    }

    /** Returns the duration in seconds. */
    public double seconds() {
        return took.toMillis() / 1e3;
    }

    /** Returns the line that reports it. */
    public String line() {
        return String.format(
                Locale.ROOT,
                "%s  %s  (%.1f s%s)",
                passed() ? "PASS" : "FAIL",
                name(),
                seconds(),
                seed.isPresent() ? ", seed " + seed.getAsLong() : "");
    }

    /** Returns the command that runs a failed script with the same faults; empty if it has passed, or has no seed. */
    public Optional<String> rerun() {
        return passed() || seed.isEmpty()
                ? Optional.empty()
                : Optional.of("ftq test --seed " + ShellWord.of(seed.getAsLong()) + " " + ShellWord.operands(script));
    }

    /** Returns the lines that explain a failure: the transcript, and the way to repeat it. */
    public List<String> details() {
        return Stream.concat(transcript.stream(), rerun().map("to repeat these faults: "::concat).stream())
                .toList();
    }

    /** Returns the first error of the last command that ran, without {@code ftq: }. A warning is no error. */
    public String cause() {
        String cause = "the script exited with code " + code;
        Map<String, String> lastCommands = new HashMap<>();
        for (int i = transcript.size() - 1; i >= 0 && !transcript.get(i).startsWith("ftq> "); i--) {
            String line = transcript.get(i);
            Matcher place = COMMAND_OF_LINE.matcher(line);
            if (place.lookingAt()
                    && !lastCommands
                            .computeIfAbsent(place.group(1), first -> place.group(2))
                            .equals(place.group(2))) {
                break;
            }
            if (line.startsWith("ftq: ") && !WARNING.matcher(line).lookingAt()) {
                cause = line.substring("ftq: ".length());
            }
        }
        return cause;
    }
}
