package org.ftqueue.shell.command.app;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.ftqueue.internal.text.ShellWord;
import org.ftqueue.shell.app.Launch;
import org.ftqueue.shell.environment.Environment;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.environment.Trait;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.invocation.ShellCommand;
import org.ftqueue.shell.local.Launcher;

/**
 * A command that starts the program after its {@code --}. The program's working directory is new, so that each run of a test begins
 * with an empty database. A word that begins with {@code ./} or {@code ../} names a file beside the script instead.
 */
abstract class ProgramCommand extends ShellCommand implements Trait.RunsProgram {
    static final String PATHS =
            "Programs run in a new directory, which they share. Write ./FILE for a file beside the script.";

    /** Returns the words that the parser has taken for the program. */
    abstract List<String> words();

    /** Returns a right command line, for a message. */
    abstract String example();

    /** The parser drops the {@code --}. Without it, {@code ftq} would take the program's options for its own. */
    @Override
    public Optional<String> likelyMistake(List<String> examined) {
        List<String> line = spec().root().commandLine().getParseResult().originalArgs();
        return line.contains("--") && line.size() - line.indexOf("--") - 1 == words().size()
                ? Optional.empty()
                : Optional.of("the program and its arguments go after --; for example: " + example());
    }

    /** Returns how to start the program. Throws a {@link Failure} if there is no such program. */
    final Launch launch(Invocation shell) throws IOException, InterruptedException {
        if (words().stream().anyMatch(word -> word.contains("\0"))) {
            throw Failure.usage("a program's arguments cannot contain a NUL character; remove it");
        }
        Path beside = script().map(Path::getParent).orElseGet(() -> Path.of("").toAbsolutePath());
        Path directory = shell.state()
                .programDirectory(shell.temporaryDirectory(), shell.inputUse() == Invocation.InputUse.PROMPT);
        List<String> words = new ArrayList<>(words());
        words.replaceAll(word -> isBesideScript(word) ? beside + "/" + word.replaceFirst("^\\./", "") : word);
        Optional<String> advice = words().stream()
                .filter(word -> isOnlyIn(beside, directory, word))
                .findFirst()
                .map(word -> "programs run in a new directory, so write " + ShellWord.of("./" + word)
                        + " if you mean the file in " + beside);
        if (words.get(0).contains("/")) {
            words.set(0, directory.resolve(words.get(0)).toString());
        } else if (words.get(0).equals("ftq")) {
            shell.environment().home().ifPresent(home -> words.set(0, home + "/bin/ftq"));
        }
        Map<String, String> variables = ProgramVariables.of(shell, directory, beside);
        Environment world = shell.environment().withVariables(variables);
        try {
            return new Launch(Launcher.command(words, world), directory, variables, advice);
        } catch (Failure missing) {
            throw missing.because(
                    missing.getMessage() + advice.map("; "::concat).orElse(""));
        }
    }

    private static boolean isBesideScript(String word) {
        return word.startsWith("./") || word.startsWith("../");
    }

    private static boolean isOnlyIn(Path beside, Path directory, String word) {
        try {
            return !isBesideScript(word)
                    && Files.isRegularFile(beside.resolve(word))
                    && !Files.exists(directory.resolve(word));
        } catch (InvalidPathException noPath) {
            return false;
        }
    }
}
