package org.ftqueue.shell.invocation;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.ftqueue.shell.app.Programs;
import org.ftqueue.shell.environment.Environment;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.environment.Failures;
import org.ftqueue.shell.local.TemporaryDirectory;
import org.ftqueue.shell.render.ErrorLines;
import org.jspecify.annotations.Nullable;

/**
 * Ties programs to their shell: it reports their faults as those of nodes, gives them a directory, and ends them with a verdict. Its
 * {@link ShellState} guards it.
 */
final class ShellPrograms implements Programs.Faults {
    /** For all programs together, so that the failure itself stays in the lines that {@code ftq test} shows. */
    private static final int SHOWN_LINES = 20;

    private static final int SHOWN_CHARACTERS = 200;

    private final ShellState state;
    private final Environment environment;
    private final Programs programs;
    private @Nullable TemporaryDirectory directory;
    private boolean atPrompt;

    ShellPrograms(ShellState state, Environment environment) {
        this.state = state;
        this.environment = environment;
        this.programs = new Programs(environment, this);
    }

    Programs programs() {
        return programs;
    }

    @Override
    public void before(Programs.Effect effect, String name, String text) {
        state.beforeFault(new Fault(kind(effect), List.of(name), text));
    }

    @Override
    public void repaired(Programs.Effect effect, String name) {
        state.repaired(kind(effect), List.of(name));
    }

    private static Fault.Kind kind(Programs.Effect effect) {
        return switch (effect) {
            case DOWN -> Fault.Kind.DOWN;
            case PAUSED -> Fault.Kind.PAUSED;
            case ISOLATED -> Fault.Kind.NETWORK;
        };
    }

    /** Returns the programs' working directory, and creates it for the first one. */
    Path directory(Path parent, boolean prompt) throws IOException, InterruptedException {
        atPrompt |= prompt;
        if (directory == null) {
            directory = TemporaryDirectory.create(parent, "app");
        }
        return directory.files();
    }

    /** Ends the programs and deletes their files, so that the next cluster begins without either. */
    void reset() throws IOException, InterruptedException {
        programs.end();
        programs.forget();
        if (directory != null) {
            directory.remove(false);
            directory = null;
        }
    }

    /**
     * Ends the programs. After a failure, it shows the end of their output and keeps their files.
     *
     * @param code with which the commands have ended
     * @return the exit code of the shell
     */
    int end(int code) {
        programs.end();
        int verdict = code == 0 && !atPrompt && !programs.failures().isEmpty() ? ExitCode.REJECTED.code() : code;
        boolean failed = verdict != 0 && verdict != ExitCode.INTERRUPTED.code();
        ErrorLines errors = new ErrorLines(environment.err());
        if (failed) {
            // A '-' or an 'expect' may have hidden the first report.
            List<String> untold = programs.takeFailures();
            (code == 0 ? List.copyOf(programs.failures().values()) : untold).forEach(errors::failure);
            showOutput(errors);
        }
        boolean interrupted = Thread.interrupted();
        try {
            removeFiles(failed).ifPresent(kept -> errors.failure("the programs' files are kept in " + kept));
            programs.removeIsolation();
        } catch (IOException | Failure left) {
            errors.failure("the clean-up after the programs failed: "
                    + Failures.of(left).getMessage());
        } catch (InterruptedException again) {
            interrupted = true;
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
        return verdict;
    }

    private Optional<Path> removeFiles(boolean keep) throws IOException, InterruptedException {
        if (directory == null) {
            return Optional.empty();
        }
        if (keep && directory.keepFiles()) {
            return Optional.of(directory.files());
        }
        directory.remove(false);
        return Optional.empty();
    }

    /** The programs that have failed, if any has, get all the lines. */
    private void showOutput(ErrorLines errors) {
        List<String> names = programs.names().stream()
                .filter(name ->
                        programs.failures().isEmpty() || programs.failures().containsKey(name))
                .filter(name -> !programs.output(name, 1).isEmpty())
                .toList();
        for (String name : names) {
            errors.failure("the last output of '" + name + "':");
            programs.output(name, Math.max(1, SHOWN_LINES / names.size() - 1))
                    .forEach(line -> errors.remark("  | " + shortened(line)));
        }
    }

    /** Cuts only between words, since a report could not recognise the beginning of a secret. */
    private static String shortened(String line) {
        if (line.length() <= SHOWN_CHARACTERS) {
            return line;
        }
        int end = Math.max(line.lastIndexOf(' ', SHOWN_CHARACTERS), line.lastIndexOf('"', SHOWN_CHARACTERS));
        return line.substring(0, end + 1) + "…";
    }
}
