package org.ftqueue.shell.environment;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.ftqueue.shell.command.FtqRoot;
import org.ftqueue.text.TextLines;
import picocli.CommandLine;

/** A world in memory: no terminal, no variables but those given, and everything printed can be read. */
public final class TestEnvironment {
    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final ByteArrayOutputStream err = new ByteArrayOutputStream();
    private final Map<String, String> variables = new HashMap<>();
    private Terminal terminal = Terminal.NONE;
    private byte[] input = {};

    /** @param state where the shell keeps its state */
    public TestEnvironment(Path state) {
        variables.put("XDG_STATE_HOME", state.toString());
    }

    /** All commands, for tests that run none. */
    public static CommandLine tree() {
        return FtqRoot.tree(new TestEnvironment(Path.of("unused")).build());
    }

    public TestEnvironment variable(String name, String value) {
        variables.put(name, value);
        return this;
    }

    public TestEnvironment terminal(Terminal newTerminal) {
        terminal = newTerminal;
        return this;
    }

    public TestEnvironment input(String newInput) {
        return input(newInput.getBytes(StandardCharsets.UTF_8));
    }

    public TestEnvironment input(byte[] newInput) {
        input = newInput;
        return this;
    }

    /** Runs a command line in this world, and returns its exit code. */
    public int run(String... arguments) {
        return FtqRoot.run(build(), List.of(arguments));
    }

    public Environment build() {
        var in = new ByteArrayInputStream(input);
        return new Environment(
                in,
                TextLines.reader("standard input", in),
                new PrintStream(out, true, StandardCharsets.UTF_8),
                new PrintStream(err, true, StandardCharsets.UTF_8),
                terminal,
                variables,
                Optional.empty());
    }

    public String out() {
        return out.toString(StandardCharsets.UTF_8);
    }

    public String err() {
        return err.toString(StandardCharsets.UTF_8);
    }

    /** Makes the cluster in a directory the current one, as {@code ftq use} in another process would. Returns the context's name. */
    public String choose(Path directory, String wish) {
        StateDirectory state = build().state();
        String name = state.contexts().add(directory, wish);
        state.makeCurrent(name);
        return name;
    }
}
