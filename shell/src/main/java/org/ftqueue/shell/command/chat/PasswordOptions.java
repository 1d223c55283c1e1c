package org.ftqueue.shell.command.chat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.text.TextLines;
import org.ftqueue.text.TextReader;
import picocli.CommandLine.Option;

/** Where a password comes from. Never from a word of the command line: others can see those, and a history keeps them. */
final class PasswordOptions {
    static final String VARIABLE = "FTQ_PASSWORD";
    /** Enough for any password; whether it is one is known when it is hashed. */
    private static final int LONGEST_LINE = 1 << 16;

    @Option(
            names = "--password-file",
            paramLabel = "FILE",
            description = "Read the password from the first line of this file (default: use FTQ_PASSWORD).")
    private Path file;

    /** Only to say what would be right. */
    @Option(names = "--password", arity = "0..1", fallbackValue = "", hidden = true, paramLabel = "")
    private String onTheCommandLine;

    /** What was given without asking. */
    Optional<char[]> given(Invocation shell) throws IOException {
        check();
        if (file != null) {
            return Optional.of(ofFile());
        }
        String variable = shell.environment().variables().getOrDefault(VARIABLE, "");
        return variable.isEmpty() ? Optional.empty() : Optional.of(ofVariable(variable));
    }

    /** The password of an account that has one. */
    char[] ofAccount(String name, Invocation shell) throws IOException {
        Optional<char[]> given = given(shell);
        if (given.isPresent()) {
            return given.get();
        }
        return asked("Password of " + name + ": ", shell)
                .orElseThrow(
                        () -> Failure.usage("'" + name + "' has a password, and there is no terminal to prompt for it;"
                                + " give --password-file FILE, or set " + VARIABLE));
    }

    /** A new one, typed twice. */
    char[] chosen(String name, Invocation shell) throws IOException {
        String nobody = "there is no terminal to prompt for a password; give --password-file FILE, or set " + VARIABLE;
        char[] first = asked("New password of " + name + ": ", shell).orElseThrow(() -> Failure.usage(nobody));
        char[] second = asked("Once more: ", shell).orElseThrow(() -> Failure.usage(nobody));
        if (!Arrays.equals(first, second)) {
            throw Failure.usage("the passwords do not match; no account was created");
        }
        return first;
    }

    /** To be called before anything is asked or sent. */
    void check() {
        if (onTheCommandLine != null) {
            throw refusal();
        }
    }

    /** Without the word that was typed, which may be one. */
    static Failure refusal() {
        return Failure.usage("a password is not accepted on the command line; give --password-file FILE, set "
                + VARIABLE + ", or type it at the prompt");
    }

    private static Optional<char[]> asked(String question, Invocation shell) throws IOException {
        return shell.canAsk() ? shell.environment().questions().askHidden(question) : Optional.empty();
    }

    private char[] ofFile() throws IOException {
        Failure.refuseDirectory(file);
        try (TextLines lines = new TextLines(
                new TextReader(file.toString(), Files.newInputStream(file)), TextLines.End.ANY, LONGEST_LINE)) {
            String first = lines.next();
            if (first == null || first.isEmpty()) {
                throw Failure.configuration(file + ": the first line is empty; it should be the password");
            }
            return first.toCharArray();
        }
    }

    private static char[] ofVariable(String password) {
        if (TextLines.isDamaged(password)) {
            throw Failure.configuration(VARIABLE + ": is not UTF-8 text");
        }
        return password.toCharArray();
    }
}
