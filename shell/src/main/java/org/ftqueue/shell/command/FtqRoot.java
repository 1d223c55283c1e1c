package org.ftqueue.shell.command;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.ToIntFunction;
import org.ftqueue.shell.command.chat.OpCode;
import org.ftqueue.shell.command.cluster.NoQuorum;
import org.ftqueue.shell.command.queue.QueueHint;
import org.ftqueue.shell.environment.Clients;
import org.ftqueue.shell.environment.Environment;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.environment.Failures;
import org.ftqueue.shell.environment.StandardOutput;
import org.ftqueue.shell.environment.Trait;
import org.ftqueue.shell.invocation.ChaosSeeds;
import org.ftqueue.shell.invocation.CommandGroup;
import org.ftqueue.shell.invocation.DashAsFile;
import org.ftqueue.shell.invocation.FailureReport;
import org.ftqueue.shell.invocation.GlobalOptions;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.invocation.Invocation.InputUse;
import org.ftqueue.shell.invocation.ReadingCommand;
import org.ftqueue.shell.invocation.ShellCommand;
import org.ftqueue.shell.invocation.ShellState;
import org.ftqueue.shell.recording.RecordedShell;
import org.ftqueue.shell.recording.Recorder;
import org.ftqueue.shell.render.Output;
import org.ftqueue.shell.repl.BatchReader;
import org.ftqueue.shell.repl.LineRunner;
import org.ftqueue.shell.repl.OpCodeLine;
import org.ftqueue.text.TextLines;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.RunLast;
import picocli.CommandLine.ScopeType;
import picocli.CommandLine.UnmatchedArgumentException;

/** {@code ftq} itself. Without a command it reads commands: from {@code -e}, {@code -f}, a pipe or a person. */
@Command(
        name = "ftq",
        description = "FTQueue: queues that survive their servers.",
        synopsisHeading = "Usage: ",
        customSynopsis = {
            "ftq [OPTIONS] COMMAND …        run one command",
            "       ftq -e 'COMMAND; COMMAND'      run some, over one connection",
            "       ftq -f FILE                    run a script; also from standard input",
            "       ftq                            read commands from the terminal"
        },
        optionListHeading = "%nOptions, before or after the command:%n",
        commandListHeading = "%nCommands (see 'ftq help COMMAND' for details):%n",
        footer = {
            "",
            "Examples:",
            "  ftq demo                        see a cluster survive a leader crash",
            "  ftq local start                 three nodes on this machine",
            "  ftq sequencer local start       three members over UDP instead",
            "  ftq causal demo                 see a reply wait for its question",
            "  ftq queue create jobs",
            "  ftq queue push jobs hello 'two words'",
            "  ftq queue pop jobs --wait 10s",
            "  ftq work jobs -- ./job.sh       run a program for each job, with retries",
            "  ftq -e 'queue push jobs again; queue size jobs'",
            "",
            "In the shell: Tab completes commands, labels and nodes. Ctrl-C cancels a",
            "  command; a second Ctrl-C stops waiting for it. An open quote or a trailing",
            "  backslash continues on the next line. To exit, type quit, exit or Ctrl-D.",
            "Which cluster: --connect, then --dir, then --context, then FTQ_CONNECT or",
            "  FTQ_CONTEXT, then the current context, which you started or chose last",
            "  ('ftq use'). An open shell keeps its cluster until you change it there.",
            "Exit codes: 0 applied, 1 rejected, 2 usage, 3 empty or timed out,",
            "  4 no quorum or unreachable, 5 authentication, 6 outcome unknown,",
            "  7 configuration, 70 bug, 74 node halted by its log, 130 interrupted."
        })
public final class FtqRoot implements Callable<Integer>, ShellCommand.Root {
    private static final int MAX_NESTING = 16;

    private static final List<Integer> CONNECTION_FAILURES =
            List.of(ExitCode.UNAVAILABLE.code(), ExitCode.AUTHENTICATION.code(), ExitCode.UNKNOWN.code());

    @Mixin
    private GlobalOptions options;

    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            scope = ScopeType.INHERIT,
            description = "Show this help.")
    private boolean help;

    @Option(
            names = {"-V", "--version"},
            description = "Print the version.")
    private boolean version;

    @Option(names = "-e", paramLabel = "COMMANDS", description = "Run these commands, separated by ';'. Repeatable.")
    private List<String> expressions = new ArrayList<>();

    @Option(names = "-f", paramLabel = "FILE", description = "Run the commands in this file; - is standard input.")
    private Path file;

    @Option(names = "--keep-going", description = "Continue after a command fails.")
    private boolean keepGoing;

    @Option(names = "--echo", description = "Print each command with its result.")
    private boolean echo;

    @Option(names = "--check", description = "Check the syntax, commands and options of a script, and run nothing.")
    private boolean check;

    @Option(names = "--from-line", paramLabel = "N", description = "Skip the lines of a script before line N.")
    private long fromLine = 1;

    private final Environment environment;
    private final Clients clients;
    private final ShellState state;
    private final InputUse inputUse;
    private final Optional<GlobalOptions> outer;
    private CommandTree tree;
    private FailureReport current;
    private boolean timing;
    private boolean readsOnly;
    private boolean jsonErrors;
    private int nesting;
    private String thrownLast = "";
    private ScriptContext context = ScriptContext.NONE;
    private Optional<RecordedShell> recorded = Optional.empty();
    private Map<String, String> variablesOfLine = Map.of();

    private FtqRoot(
            Environment environment,
            Clients clients,
            ShellState state,
            InputUse inputUse,
            Optional<GlobalOptions> outer) {
        this.state = state;
        this.environment = environment;
        this.clients = clients;
        this.inputUse = inputUse;
        this.outer = outer;
    }

    /** Runs the arguments of a process; returns its exit code. */
    public static int run(Environment environment, List<String> arguments) {
        return run(environment, arguments, new Clients());
    }

    /** Does the same with these unused clients, and closes them. Tests give them another clock. */
    public static int run(Environment environment, List<String> arguments, Clients clients) {
        FailureReport report = new FailureReport(environment.err(), arguments);
        if (arguments.stream().anyMatch(TextLines::isDamaged)) {
            return report.tell(
                    ExitCode.USAGE,
                    "an argument is not UTF-8 text; push items of any bytes with --file FILE --raw",
                    List.of());
        }
        ShellState state = new ShellState(environment);
        int code = new FtqRoot(environment, clients, state, InputUse.COMMAND, Optional.empty())
                .runAndEnd(root -> root.execute(arguments));
        environment.out().flush();
        Optional<Failure> lost = StandardOutput.lost(environment.out());
        return lost.filter(failure -> failure.code().code() != code)
                .map(failure -> report.tell(failure.code(), String.valueOf(failure.getMessage()), List.of()))
                .orElse(code);
    }

    /** Runs all commands of a shell, and then ends what they have left: clients, load and temporary cluster. */
    private int runAndEnd(ToIntFunction<FtqRoot> commands) {
        int code = ExitCode.BUG.code();
        try (clients) {
            code = commands.applyAsInt(this);
        } finally {
            code = state.end(code);
        }
        return code;
    }

    /**
     * Runs or checks a script as a new process would, with the options of the current command. Returns its exit code.
     *
     * @param transcript gets all output and errors, and in a test each line of the script
     * @param recorder gets what happens in the shell; empty without a report
     */
    int runInNewShell(
            Path script, BatchReader.Mode mode, PrintStream transcript, ChaosSeeds seeds, Optional<Recorder> recorder) {
        Environment world = environment.ofNewShell(transcript);
        environment.state().temporary().ifPresent(world.state()::useTemporary);
        ShellState ofShell = new ShellState(world, seeds);
        FtqRoot shell = new FtqRoot(world, new Clients(), ofShell, InputUse.SCRIPT, Optional.empty());
        shell.options = invocation().options().forNewShell();
        shell.current = new FailureReport(transcript, List.of());
        ScriptContext ofScript = new ScriptContext(false, mode == BatchReader.Mode.TEST, mode, context.files());
        shell.recorded = recorder.map(each -> new RecordedShell(each, shell.invocation()));
        return shell.runAndEnd(root -> {
            try {
                return ofScript.runFile(root, script, 1);
            } catch (IOException | RuntimeException unreadable) {
                return root.failed(unreadable, root.current);
            } finally {
                root.recorded.ifPresent(RecordedShell::close);
            }
        });
    }

    /** The tree of commands itself, for those who describe it rather than run it. */
    public static CommandLine tree(Environment environment) {
        FtqRoot root = new FtqRoot(
                environment, new Clients(), new ShellState(environment), InputUse.COMMAND, Optional.empty());
        CommandTree all = new CommandTree(root, environment);
        all.growWhole();
        return all.root();
    }

    /**
     * What runs the lines that {@code reader} reads. One tree of commands serves them all.
     *
     * @param use whether a person types the lines
     */
    static LineRunner lines(Invocation reader, InputUse use) {
        return inside(reader, use)::runLine;
    }

    /** Returns what runs the lines of a script that the current command has opened. */
    LineRunner script(Environment world, InputUse use, ScriptContext ofScript) {
        FtqRoot inner = inside(invocation().in(world), use);
        inner.context = ofScript;
        inner.timing = timing;
        inner.recorded = recorded;
        return recorded.isPresent() ? recorded.get().recording(inner::runLine) : inner::runLine;
    }

    /**
     * Returns what runs the one command that the current command has in its words.
     *
     * @param mustOnlyRead whether a command that changes something is refused
     */
    LineRunner nested(Invocation reader, InputUse use, boolean mustOnlyRead) {
        if (nesting == MAX_NESTING) {
            throw Failure.usage("expect and watch can be nested at most " + MAX_NESTING + " deep");
        }
        FtqRoot inner = inside(reader, use);
        inner.nesting = nesting + 1;
        inner.context = new ScriptContext(false, false, context.mode(), context.files());
        inner.readsOnly = mustOnlyRead;
        return inner::runLine;
    }

    /** Returns whether {@code --echo} stands before the command. */
    boolean echoes() {
        return echo;
    }

    private static FtqRoot inside(Invocation reader, InputUse use) {
        reader.environment().state().settle();
        FtqRoot inner =
                new FtqRoot(reader.environment(), reader.clients(), reader.state(), use, Optional.of(reader.options()));
        inner.jsonErrors = reader.report().isJson();
        return inner;
    }

    /** Returns the script that the current command stands in. */
    ScriptContext context() {
        return context;
    }

    private int runLine(List<String> words) {
        if (words.size() > 1 || !OpCodeLine.beginsAt(words.get(0), 0)) {
            return execute(words);
        }
        try {
            OpCode code = OpCode.of(words.get(0));
            variablesOfLine = code.variables();
            return execute(code.words());
        } catch (Failure malformed) {
            return new FailureReport(environment.err(), words, jsonErrors)
                    .tell(malformed.code(), String.valueOf(malformed.getMessage()), List.of());
        } finally {
            variablesOfLine = Map.of();
        }
    }

    private int execute(List<String> arguments) {
        FailureReport report = new FailureReport(environment.err(), arguments, jsonErrors);
        current = report;
        if (tree == null) {
            tree = new CommandTree(this, environment);
        }
        tree.growFor(arguments);
        boolean timed = timing;
        long startNanos = System.nanoTime();
        thrownLast = "";
        int code = withFailedPrograms(parseAndRun(arguments, report), report);
        if (CONNECTION_FAILURES.contains(code)) {
            clients.clusters().forget();
        } else if (code != ExitCode.INTERRUPTED.code()) {
            clients.learnMembers(environment.state().contexts());
        }
        if (timed && timing) {
            double millis = (System.nanoTime() - startNanos) / 1e6;
            environment.err().print(String.format(Locale.ROOT, "took %.1f ms\n", millis));
            environment.err().flush();
        }
        return code;
    }

    /** Reports the programs that have failed during a line of a script or prompt. In a script, that fails the line. */
    private int withFailedPrograms(int code, FailureReport report) {
        if (nesting > 0 || outer.isEmpty()) {
            return code;
        }
        List<String> failures = state.programs().takeFailures();
        String remedy = inputUse.isScript() ? "" : "; 'app logs NAME' shows its output";
        failures.stream()
                .filter(failure -> !failure.equals(thrownLast))
                .forEach(failure -> report.tell(ExitCode.REJECTED, failure + remedy, List.of()));
        return code == 0 && !failures.isEmpty() && inputUse.isScript() ? ExitCode.REJECTED.code() : code;
    }

    private int parseAndRun(List<String> arguments, FailureReport report) {
        return tree.root()
                .setExecutionExceptionHandler((thrown, command, parsed) -> failed(explained(thrown), report))
                .setParameterExceptionHandler((thrown, words) -> notUnderstood(thrown, arguments, report))
                .setExecutionStrategy(parsed -> unknownCommand(parsed)
                        .map(thrown -> notUnderstood(thrown, arguments, report))
                        .or(() -> report.misreadWord(parsed))
                        .orElseGet(() -> run(parsed, arguments, report)))
                .execute(arguments.toArray(String[]::new));
    }

    private int run(ParseResult parsed, List<String> arguments, FailureReport report) {
        ParseResult last = last(parsed);
        if (listsCommands(parsed) && tree.growWhole()) {
            return parseAndRun(arguments, report);
        }
        try {
            DashAsFile.refuse(parsed);
        } catch (Failure dash) {
            return failed(dash, report);
        }
        if (parsed.hasSubcommand() && (check || parsed.hasMatchedOption("--from-line"))) {
            return failed(CommandInput.withoutScript(), report);
        }
        Object command = last.commandSpec().userObject();
        if (readsOnly
                && command instanceof ShellCommand
                && !(command instanceof Trait.Repeatable)
                && !(command instanceof ReadingCommand reading && reading.onlyReads())) {
            return failed(
                    Failure.usage("--within repeats only commands that change nothing, and this '"
                            + last.commandSpec().qualifiedName().substring("ftq ".length())
                            + "' is not one; wait with a command such as 'queue size', and then run it once"),
                    report);
        }
        if (context.isCheck() && command instanceof ShellCommand && !(command instanceof NestingCommand)) {
            return ExitCode.APPLIED.code();
        }
        return new RunLast().execute(parsed);
    }

    /** A group does so when it stands alone, and a value among the arguments may be called like one of its commands. */
    private static boolean listsCommands(ParseResult parsed) {
        return parsed.isUsageHelpRequested()
                || (parsed.hasSubcommand()
                        ? listsCommands(parsed.subcommand())
                        : parsed.commandSpec().userObject() instanceof CommandGroup);
    }

    private static ParseResult last(ParseResult parsed) {
        return parsed.hasSubcommand() ? last(parsed.subcommand()) : parsed;
    }

    /** The parser forgives it where help is asked for, and the help of another command would look like an answer. */
    private static Optional<ParameterException> unknownCommand(ParseResult parsed) {
        ParseResult last = last(parsed);
        CommandLine command = last.commandSpec().commandLine();
        return last.unmatched().isEmpty() || command.getSubcommands().isEmpty()
                ? Optional.empty()
                : Optional.of(new UnmatchedArgumentException(command, last.unmatched()));
    }

    private Exception explained(Exception thrown) {
        return thrown instanceof Output.ReaderGone
                ? thrown
                : QueueHint.explained(NoQuorum.explained(Failures.of(thrown), invocation()), invocation());
    }

    private int failed(Exception thrown, FailureReport report) {
        thrownLast = String.valueOf(thrown.getMessage());
        boolean askAgain =
                thrown instanceof Failure failure && failure.request().isPresent();
        return report.ofExecution(thrown, askAgain ? options.anywhere(environment) : options);
    }

    /** Only the whole tree knows what may have been meant. */
    private int notUnderstood(ParameterException thrown, List<String> arguments, FailureReport report) {
        return tree.growWhole() ? parseAndRun(arguments, report) : report.ofParsing(thrown);
    }

    boolean timing() {
        return timing;
    }

    /** From the next command on. */
    void timing(boolean on) {
        if (outer.isEmpty()) {
            throw Failure.usage("timing works only in the shell and in scripts, for the commands after it: ftq -e"
                    + " 'timing on; …'");
        }
        timing = on;
    }

    @Override
    public Invocation invocation() {
        outer.ifPresent(options::inherit);
        Environment world = variablesOfLine.isEmpty() ? environment : environment.withVariables(variablesOfLine);
        return new Invocation(world, clients, state, options, outer, inputUse, current);
    }

    @Override
    public Optional<Path> script() {
        return context.files().stream().reduce((outerFile, inner) -> inner);
    }

    @Override
    public Integer call() throws IOException {
        if (outer.isPresent()) {
            throw Failure.usage("options were given without a command; 'help' lists the commands");
        }
        if (version) {
            return new VersionCommand().run(invocation()).code();
        }
        ScriptContext script =
                new ScriptContext(keepGoing, echo, check ? BatchReader.Mode.CHECK : BatchReader.Mode.RUN, List.of());
        return new CommandInput(this, expressions, Optional.ofNullable(file), script, fromLine).run();
    }
}
