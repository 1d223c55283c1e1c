package org.ftqueue.shell.command.test;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import org.ftqueue.shell.environment.ExitCode;

/**
 * One run of a script by {@code ftq test}.
 *
 * @param repetition from 1; 0 if the script runs only once
 * @param code       the script's exit code
 * @param transcript the end of its lines with their output and errors; empty if it has passed
 */
public record TestRun(Path script, int repetition, int code, Duration took, List<String> transcript) {

    /** Copies the list. */
    public TestRun {
        transcript = List.copyOf(transcript);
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
        return String.format(Locale.ROOT, "%s  %s  (%.1f s)", passed() ? "PASS" : "FAIL", name(), seconds());
    }

    /** Returns the first error of the last line that ran, without {@code ftq: }. */
    public String cause() {
        String cause = "the script exited with code " + code;
        for (int i = transcript.size() - 1; i >= 0 && !transcript.get(i).startsWith("ftq> "); i--) {
            if (transcript.get(i).startsWith("ftq: ")) {
                cause = transcript.get(i).substring("ftq: ".length());
            }
        }
        return cause;
    }
}
