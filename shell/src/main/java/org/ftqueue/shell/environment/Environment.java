package org.ftqueue.shell.environment;

import java.io.BufferedReader;
import java.io.FileDescriptor;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.ftqueue.text.TextLines;

/**
 * Everything outside the process that commands may touch, so that tests can give them another one.
 *
 * @param in        standard input as bytes, for a command that reads data from it
 * @param lines     the same as lines, for scripts, prompts and questions; buffered, so what is read here is not in
 *                  {@code in} any more; a line that is no text fails its {@code readLine}, and no other
 * @param variables the environment variables
 * @param home      the directory of the distribution; empty when classes run without one
 * @param state     what outlives a command; all that run in this process see the same current cluster
 */
public record Environment(
        InputStream in,
        BufferedReader lines,
        PrintStream out,
        PrintStream err,
        Terminal terminal,
        Map<String, String> variables,
        Optional<Path> home,
        Questions questions,
        Screen screen,
        StateDirectory state) {

    public Environment {
        variables = Map.copyOf(withoutLineEnds(variables));
    }

    /** A file of variables that was saved with the line ends of Windows leaves half of one behind each value. */
    private static Map<String, String> withoutLineEnds(Map<String, String> variables) {
        Map<String, String> clean = new HashMap<>(variables);
        clean.replaceAll((name, value) -> name.startsWith("FTQ_") ? value.replaceFirst("(?<!\r)\r++$", "") : value);
        return clean;
    }

    /** Questions are asked on {@code err} and answered in {@code lines}; lines may have any length. */
    public Environment(
            InputStream in,
            BufferedReader lines,
            PrintStream out,
            PrintStream err,
            Terminal terminal,
            Map<String, String> variables,
            Optional<Path> home) {
        this(
                in,
                lines,
                out,
                err,
                terminal,
                variables,
                home,
                Questions.plain(err, lines),
                Screen.NONE,
                StateDirectory.of(variables));
    }

    /** That of this process; text is UTF-8 whatever the locale. */
    public static Environment ofProcess() {
        Terminal terminal = Terminal.ofProcess();
        InputStream in = new FileInputStream(FileDescriptor.in);
        return new Environment(
                        in,
                        TextLines.reader("standard input", in),
                        stream(FileDescriptor.out, terminal.output()),
                        stream(FileDescriptor.err, true),
                        terminal,
                        System.getenv(),
                        Optional.ofNullable(System.getProperty("ftq.home")).map(Path::of))
                .withScreen(Screen.ofProcess());
    }

    /** The same world, with another way to ask. */
    public Environment withQuestions(Questions other) {
        return new Environment(in, lines, out, err, terminal, variables, home, other, screen, state);
    }

    /** Returns the same world, with another reader of its lines. */
    public Environment withLines(BufferedReader other) {
        return new Environment(in, other, out, err, terminal, variables, home, questions, screen, state);
    }

    /** Returns the same with these variables added or replaced. */
    public Environment withVariables(Map<String, String> more) {
        Map<String, String> all = new HashMap<>(variables);
        all.putAll(more);
        return new Environment(in, lines, out, err, terminal, all, home, questions, screen, state);
    }

    /** The same world, seen elsewhere. */
    public Environment withScreen(Screen other) {
        return new Environment(in, lines, out, err, terminal, variables, home, questions, other, state);
    }

    /** The same world, with other ears for what commands say. */
    public Environment withOutput(PrintStream newOut, PrintStream newErr) {
        return new Environment(in, lines, newOut, newErr, terminal, variables, home, questions, screen, state);
    }

    /** Returns the same world, in which commands print to no terminal and can ask nobody. */
    public Environment captured(PrintStream newOut, PrintStream newErr) {
        return new Environment(
                in, lines, newOut, newErr, Terminal.NONE, variables, home, questions, Screen.NONE, state);
    }

    /** Returns the world of a test: a new process without a terminal and without a cluster, which prints everything to this stream. */
    public Environment ofNewShell(PrintStream both) {
        Map<String, String> others = new HashMap<>(variables);
        others.keySet().removeAll(List.of(ClusterChoice.VARIABLE, ClusterChoice.CONTEXT_VARIABLE));
        Environment world = new Environment(in, lines, both, both, Terminal.NONE, others, home);
        world.state().beginTest();
        return world;
    }

    private static PrintStream stream(FileDescriptor descriptor, boolean flushLines) {
        return new StandardOutput(new FileOutputStream(descriptor), flushLines);
    }
}
