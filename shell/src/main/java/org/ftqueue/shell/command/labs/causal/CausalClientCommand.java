package org.ftqueue.shell.command.labs.causal;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.ftqueue.lab.causal.config.CausalConfig;
import org.ftqueue.lab.causal.config.DataCentreConfig;
import org.ftqueue.shell.command.labs.causal.client.ConnectedClient;
import org.ftqueue.shell.command.labs.causal.client.OutputView;
import org.ftqueue.shell.command.labs.causal.client.Talk;
import org.ftqueue.shell.command.labs.causal.client.TerminalView;
import org.ftqueue.shell.command.labs.causal.client.Typed;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.environment.InputLine;
import org.ftqueue.shell.interactive.Terminals;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.invocation.ReadingCommand;
import org.ftqueue.shell.repl.LineSource;
import org.ftqueue.shell.repl.PromptLoop;
import org.ftqueue.text.TextLines;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "client",
        description = {
            "Read and write at one data centre, the client's home.",
            "Give commands after the client name, in a file (-f), on standard input, or on a terminal:",
            "  lost, found, glad  post one of the three lines of the story",
            "  say TEXT           post any text; a line that starts with no command is posted too",
            "  wait SECONDS       pause, and advance the client's Lamport clock by that many ticks; if the",
            "                     number is omitted, it is read from the next line",
            "  read               list the newest 1,000 writes at the home, in the order they became visible",
            "  get KEY, put KEY VALUE, context, help, exit",
            "On the command line, quote a text as one argument. Each write depends on all earlier reads and",
            "writes of this client. If a write is not visible within --deadline, a script exits with code 3; the",
            "write is not lost.",
            "Plain output: a write prints its version, get prints the value, and read prints key and value,",
            "separated by a tab."
        },
        footer = {
            "",
            "Examples:",
            "  ftq causal client alice lost wait 4 found",
            "  ftq causal client bob                      on a terminal: type, Tab completes, Ctrl-D leaves",
            "  ftq causal client carol --home 3 say 'hello, all' read",
            "  echo read | ftq causal client bob -o json",
            "",
            "The home of alice (or A) is data centre 1, and the home of bob (or B) is data centre 2.",
            "For other clients, use --home."
        })
final class CausalClientCommand extends ReadingCommand {
    private static final Map<String, String> HOMES = Map.of("alice", "1", "bob", "2");
    private static final Map<String, String> SHORT = Map.of("a", "alice", "b", "bob");
    private static final Path STANDARD_INPUT = Path.of("-");

    /** Those whose homes are known, to complete from. */
    static final class Names implements Iterable<String> {
        @Override
        public Iterator<String> iterator() {
            return List.of("alice", "bob").iterator();
        }
    }

    @Parameters(
            index = "0",
            arity = "0..1",
            paramLabel = "CLIENT",
            completionCandidates = Names.class,
            description = "Client name: alice, bob, or any other. On a terminal, ftq prompts for a missing name.")
    private String name;

    @Parameters(index = "1..*", arity = "0..*", paramLabel = "WORD", description = "Commands for the client to run.")
    private List<String> words = new ArrayList<>();

    @Option(
            names = "--home",
            paramLabel = "DC",
            completionCandidates = DataCentreWords.class,
            description = "The data centre where the client reads and writes.")
    private String home;

    @Option(names = "-f", paramLabel = "FILE", description = "Run the commands in this file; - is standard input.")
    private Path file;

    @Mixin
    private RunOption run;

    @Override
    public boolean onlyReads() {
        return !words.isEmpty()
                && Typed.parse(words).stream()
                        .allMatch(each -> each instanceof Typed.Read
                                || each instanceof Typed.Get
                                || each instanceof Typed.Context);
    }

    @Override
    protected ExitCode run(Invocation shell) throws IOException {
        List<Typed> commands = commands();
        CausalConfig config = run.config(shell);
        String client = named(name == null ? askedName(shell) : name);
        if (client.isBlank()) {
            throw Failure.usage("a client's name has at least one letter");
        }
        String dataCentre = home == null ? homeOf(client, config, shell) : home;
        DataCentreConfig where = RunOption.dataCentre(config, dataCentre);
        boolean reads = commands.isEmpty() && !readsFile();
        if (reads && shell.inputUse().isScript()) {
            throw Failure.usage("'causal client' reads lines from a person or a pipe; in a script, put its commands"
                    + " after the name, or in a file: -f FILE");
        }
        try (ConnectedClient connected =
                ConnectedClient.connect(where.id(), RunView.address(where), client, shell.deadline())) {
            Talk script = new Talk(connected, new OutputView(shell.output()));
            if (!commands.isEmpty()) {
                return script.runAll(commands, shell.deadline());
            }
            if (readsFile()) {
                return ofFile(script, shell);
            }
            return ofInput(connected, shell);
        }
    }

    private boolean readsFile() {
        return file != null && !file.equals(STANDARD_INPUT);
    }

    private List<Typed> commands() {
        if (!words.isEmpty() && file != null) {
            throw Failure.usage("commands and -f are given; use only one of them");
        }
        List<Typed> commands = Typed.parse(words);
        for (Typed command : commands) {
            if (command instanceof Typed.Mistake mistake) {
                throw Failure.usage(mistake.hint());
            }
        }
        return commands;
    }

    private static String askedName(Invocation shell) throws IOException {
        return Choice.ask("Which client?", List.of("A for alice", "B for bob", "or another name"), shell)
                .orElseThrow(() -> Failure.usage("which client? For example: ftq causal client alice"));
    }

    /** Whoever gives a home to a client means the name as it is. */
    private String named(String given) {
        String small = given.toLowerCase(Locale.ROOT);
        String known = SHORT.getOrDefault(small, small);
        return home == null && HOMES.containsKey(known) ? known : given;
    }

    private static String homeOf(String client, CausalConfig config, Invocation shell) throws IOException {
        if (HOMES.containsKey(client)) {
            return HOMES.get(client);
        }
        List<String> ids = RunOption.ids(config);
        return Choice.ask("Which data centre is " + client + " at home in?", ids, shell)
                .orElseThrow(() -> Failure.usage("where is '" + client + "' at home? --home " + String.join(", ", ids)
                        + "; alice is at home in 1 and bob in 2"));
    }

    private ExitCode ofFile(Talk script, Invocation shell) throws IOException {
        Failure.refuseDirectory(file);
        try (BufferedReader lines = TextLines.reader(file.toString(), Files.newInputStream(file))) {
            return script.runAll(() -> Optional.ofNullable(lines.readLine()), shell.deadline());
        }
    }

    private static ExitCode ofInput(ConnectedClient connected, Invocation shell) throws IOException {
        Talk talk = new Talk(connected, new OutputView(shell.output()));
        BufferedReader input = shell.environment().lines();
        boolean person = shell.environment().terminal().interactive()
                && shell.options().chosenFormat().isEmpty();
        if (!person) {
            return talk.runAll(() -> Optional.ofNullable(input.readLine()), shell.deadline());
        }
        Optional<InputLine> screen = Terminals.openInputLine(shell.environment(), () -> Typed.BEGINNINGS);
        if (screen.isEmpty()) {
            return talk.run(
                    PromptLoop.plain(talk::prompt, input, shell.environment().out()));
        }
        try (InputLine line = screen.get()) {
            Talk typed = new Talk(connected, new TerminalView(line));
            LineSource lines = () -> line.read(typed.prompt());
            return typed.run(lines);
        }
    }
}
