package org.ftqueue.shell.command.work;

import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.stream.Stream;
import org.ftqueue.api.Label;
import org.ftqueue.api.QueueCommand.Query;
import org.ftqueue.api.QueueRef;
import org.ftqueue.client.FtqClient;
import org.ftqueue.client.WorkHandler;
import org.ftqueue.client.WorkOptions;
import org.ftqueue.client.Worker;
import org.ftqueue.env.ChildProcesses;
import org.ftqueue.shell.environment.ClusterChoice;
import org.ftqueue.shell.environment.Environment;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.environment.Failures;
import org.ftqueue.shell.invocation.DashedWords;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.invocation.Operations;
import org.ftqueue.shell.invocation.ShellCommand;
import org.ftqueue.text.ShellWord;
import org.ftqueue.tls.Tls;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

@Command(
        name = "work",
        customSynopsis = "ftq work [OPTIONS] LABEL… -- PROGRAM [ARGUMENT…]",
        description = {
            "Run a program for each item of a queue, until Ctrl-C.",
            "The item is its standard input. Exit code 0 acknowledges the item; after any other, or if this",
            "computer dies, it comes again. After 20 deliveries it moves to LABEL.dead.",
            "Of several queues, the first that has an item is served.",
            "",
            "Ctrl-C lets running programs finish; a second one ends them and gives their items back. What a",
            "program leaves running when it ends is ended, too. FTQ_ITEM names the item, the same each time it",
            "comes, and FTQ_DELIVERY counts.",
            "",
            "Exit code 1 if items failed until --count or --until-empty ended it, 7 if the program cannot be run."
        },
        footer = {
            "",
            "Examples:",
            "  ftq work photos --parallel 4 -- ./resize.sh",
            "  ftq work urgent jobs -- python3 work.py          urgent ones first",
            "  ftq work pages --to words -- wc -w               push what it prints, exactly once",
            "  ftq work jobs --until-empty -- cat               in a script",
            "  ftq work jobs -o json -- ./job.sh | jq .outcome  a line for each item"
        })
public final class WorkCommand extends ShellCommand implements DashedWords {
    @Spec
    private CommandSpec own;

    @Parameters(arity = "0..*", paramLabel = "LABEL", description = "Queues; after --, the program and its arguments.")
    private List<String> words = List.of();

    @Option(names = "--parallel", paramLabel = "N", defaultValue = "1", description = "How many run at once; 1.")
    private int parallel;

    @Option(
            names = "--to",
            paramLabel = "LABEL",
            description = "Push what the program prints to this queue, in the same step as the acknowledgement.")
    private Label to;

    @Option(names = "--lines", description = "With --to: each line is an item of its own.")
    private boolean lines;

    @Option(names = "--raw", description = "With --to: push all bytes, also the line end behind a text.")
    private boolean raw;

    @Option(names = "--count", paramLabel = "N", description = "End after so many items.")
    private Long count;

    @Option(names = "--until-empty", description = "End when no item is ready.")
    private boolean untilEmpty;

    @Option(
            names = "--lease",
            paramLabel = "DURATION",
            description = "How soon others get the items of a worker that died; 30s.")
    private Duration lease;

    @Option(
            names = "--limit",
            paramLabel = "DURATION",
            description = "Longest run; the program is ended then, and has failed. 1h.")
    private Duration limit;

    @Option(
            names = "--pass-secrets",
            description =
                    "Give the program FTQ_ACCESS_KEY, FTQ_PASSWORD and private keys in FTQ_ variables (default: it gets none).")
    private boolean passSecrets;

    @Override
    protected ExitCode run(Invocation shell) throws IOException, InterruptedException {
        List<String> arguments = own.root().commandLine().getParseResult().originalArgs();
        int dashes = arguments.indexOf("--");
        int programWords = dashes < 0 ? 0 : arguments.size() - dashes - 1;
        List<String> labels = words.subList(0, words.size() - programWords);
        if (labels.isEmpty() || programWords == 0) {
            throw Failure.usage("which queue, and which program? 'ftq work LABEL -- PROGRAM'");
        }
        if ((lines || raw) && to == null || lines && raw) {
            throw Failure.usage("--lines or --raw says how --to pushes what the program prints");
        }
        if (shell.options().requestId().isPresent()) {
            throw Failure.usage("--request-id asks about one request, and a worker sends many");
        }
        WorkOptions options = Invocation.checked(() -> options(labels));
        Stream.concat(labels.stream().map(Label::of), Stream.ofNullable(to))
                .forEach(label -> requireQueue(label, shell));
        try (Program program =
                Program.of(words.subList(labels.size(), words.size()), secrets(shell), shell.environment())) {
            return work(options, program, shell);
        }
    }

    /** With the access key that is in use, also if it came from a file. */
    private Map<String, String> secrets(Invocation shell) {
        if (!passSecrets) {
            return Map.of();
        }
        Map<String, String> secrets =
                new HashMap<>(ChildProcesses.secrets(shell.environment().variables()));
        shell.cluster()
                .nodes()
                .get(0)
                .tls()
                .flatMap(Tls::key)
                .ifPresent(key -> secrets.put(ClusterChoice.KEY_VARIABLE, key.text()));
        return secrets;
    }

    private WorkOptions options(List<String> labels) {
        WorkOptions options = WorkOptions.of(labels.toArray(String[]::new)).withParallel(parallel);
        options = lease == null ? options : options.withLease(lease);
        options = limit == null ? options : options.withLimit(limit);
        options = count == null ? options : options.withCount(count);
        return untilEmpty ? options.withUntilEmpty() : options;
    }

    /** Otherwise the worker would give items back for ever. */
    private static void requireQueue(Label label, Invocation shell) {
        if (new Operations(shell).readNow(new Query.Id(label)).number() < 0) {
            throw new Failure(
                    ExitCode.REJECTED,
                    "no queue has the label '" + label + "'; 'ftq queue create " + ShellWord.operands(label)
                            + "' makes one");
        }
    }

    private ExitCode work(WorkOptions options, Program program, Invocation shell) throws InterruptedException {
        FtqClient client = shell.client();
        shell.clients().usesSession(client);
        CompletableFuture<ProgramFailure> broken = new CompletableFuture<>();
        Optional<StatusLine> status = statusLine(shell);
        WorkReport report = new WorkReport(shell.output(), status);
        WorkHandler handler =
                new ItemProgram(program, Optional.ofNullable(to).map(QueueRef::of), cut(), report, broken);
        int signals;
        try (Worker worker = client.work(options, handler, report);
                StopSignals stop = new StopSignals(
                        () -> {
                            report.finishing();
                            worker.stop();
                        },
                        worker::stopNow)) {
            broken.thenRun(worker::stopNow);
            report.unread().thenRun(worker::stopNow);
            worker.ended().get();
            signals = stop.received();
        } catch (ExecutionException e) {
            throw Failures.of(e);
        } finally {
            report.summary();
        }
        if (report.unread().isDone()) {
            throw report.unread().join();
        }
        if (broken.isDone()) {
            throw Failure.configuration(
                    "the program cannot be run: " + broken.join().getMessage());
        }
        return end(signals, report);
    }

    private static ExitCode end(int signals, WorkReport report) {
        if (signals > 1) {
            return ExitCode.INTERRUPTED;
        }
        if (signals == 0 && report.failed() > 0) {
            throw new Failure(
                    ExitCode.REJECTED,
                    report.failed() + " of " + report.ended() + " runs failed; their items come again");
        }
        return ExitCode.APPLIED;
    }

    private Results.Cut cut() {
        return raw ? Results.Cut.RAW : lines ? Results.Cut.LINES : Results.Cut.WHOLE;
    }

    /** Where a person sees both streams, on a terminal that can erase a line. */
    private static Optional<StatusLine> statusLine(Invocation shell) {
        Environment environment = shell.environment();
        boolean watched = shell.output().forPeople()
                && environment.terminal().output()
                && environment.terminal().error()
                && !environment.variables().getOrDefault("TERM", "dumb").equals("dumb");
        return watched
                ? Optional.of(new StatusLine(environment.err(), environment.screen()::columns))
                : Optional.empty();
    }
}
