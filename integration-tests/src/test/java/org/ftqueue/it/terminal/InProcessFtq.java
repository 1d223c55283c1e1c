package org.ftqueue.it.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import org.ftqueue.client.ClientOptions;
import org.ftqueue.client.FtqClient;
import org.ftqueue.it.process.Distribution;
import org.ftqueue.shell.command.FtqRoot;
import org.ftqueue.shell.environment.Clients;
import org.ftqueue.shell.environment.Environment;
import org.ftqueue.shell.environment.Terminal;
import org.ftqueue.text.TextLines;
import picocli.CommandLine;

/**
 * Commands in this process, dozens of them in the time of one JVM's start. A test takes a {@link FtqCommand} where the process
 * matters: its launcher, streams and signals, or a server that it becomes.
 */
public final class InProcessFtq {
    private static final Terminal WATCHED = new Terminal(false, true, false);

    private final Map<String, String> variables;
    private final Function<ClientOptions, FtqClient> connect;

    public InProcessFtq(UserEnvironment user) {
        this(user, FtqClient::connect);
    }

    /** Makes the clients of the commands with this function. */
    public InProcessFtq(UserEnvironment user, Function<ClientOptions, FtqClient> connect) {
        this.connect = connect;
        variables = new HashMap<>(user.variables());
        variables.put("PATH", System.getenv("PATH"));
    }

    /** Runs a command as in a script. */
    public FtqCommand.Ended run(List<String> words) {
        return run(words, Terminal.NONE);
    }

    /** Runs a command as in a script. */
    public FtqCommand.Ended run(String... words) {
        return run(List.of(words));
    }

    /** Runs a command that must succeed; returns its standard output. */
    public String done(List<String> words) {
        FtqCommand.Ended ended = run(words);
        assertThat(ended.code()).as("%s: %s", words, ended.err()).isZero();
        return ended.out();
    }

    /** Runs a command that must succeed; returns its standard output. */
    public String done(String... words) {
        return done(List.of(words));
    }

    /** Returns the words of every command for people and scripts, such as {@code queue push}, sorted. */
    public Set<String> commands() {
        Set<String> leaves = new TreeSet<>();
        collect(FtqRoot.tree(environment()), "", leaves);
        return leaves;
    }

    private static void collect(CommandLine command, String path, Set<String> leaves) {
        command.getSubcommands().forEach((name, subcommand) -> {
            String words = (path + " " + name).strip();
            if (subcommand.getCommandSpec().usageMessage().hidden()) {
                // for other programs of this distribution, not for people and their scripts
                return;
            }
            if (subcommand.getSubcommands().isEmpty()) {
                leaves.add(words);
            } else {
                collect(subcommand, words, leaves);
            }
        });
    }

    /** Runs a command whose answer somebody looks at. */
    FtqCommand.Ended runWatched(List<String> words) {
        return run(words, WATCHED);
    }

    Environment environment() {
        return environment(new ByteArrayOutputStream(), new ByteArrayOutputStream(), Terminal.NONE);
    }

    private FtqCommand.Ended run(List<String> words, Terminal terminal) {
        var out = new ByteArrayOutputStream();
        var err = new ByteArrayOutputStream();
        int code = FtqRoot.run(environment(out, err, terminal), words, new Clients(connect));
        return new FtqCommand.Ended(code, out.toString(StandardCharsets.UTF_8), err.toString(StandardCharsets.UTF_8));
    }

    private Environment environment(ByteArrayOutputStream out, ByteArrayOutputStream err, Terminal terminal) {
        var nothing = new ByteArrayInputStream(new byte[0]);
        return new Environment(
                nothing,
                TextLines.reader("standard input", nothing),
                new PrintStream(out, true, StandardCharsets.UTF_8),
                new PrintStream(err, true, StandardCharsets.UTF_8),
                terminal,
                variables,
                Optional.of(Distribution.ofSystemProperty().home()));
    }
}
