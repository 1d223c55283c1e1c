package org.ftqueue.shell.command.work;

import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.ftqueue.api.Label;
import org.ftqueue.api.QueueCommand.Query;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.RejectionDetail.MissingRight;
import org.ftqueue.client.FtqClient;
import org.ftqueue.client.WorkHandler;
import org.ftqueue.client.WorkOptions;
import org.ftqueue.client.Worker;
import org.ftqueue.client.WorkerFaultException;
import org.ftqueue.env.ChildProcesses;
import org.ftqueue.internal.text.Durations;
import org.ftqueue.internal.text.ShellWord;
import org.ftqueue.internal.worker.Grants;
import org.ftqueue.shell.command.work.route.RemoteWorker;
import org.ftqueue.shell.command.work.route.RouteAddress;
import org.ftqueue.shell.command.work.route.RouteWorker;
import org.ftqueue.shell.environment.ClusterChoice;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.environment.Failures;
import org.ftqueue.shell.environment.Trait;
import org.ftqueue.shell.invocation.DashedWords;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.invocation.Operations;
import org.ftqueue.shell.invocation.ProgramCluster;
import org.ftqueue.shell.invocation.ShellCommand;
import org.ftqueue.tls.Tls;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

@Command(
        name = "work",
        customSynopsis = {
            "ftq work [OPTIONS] LABEL… -- PROGRAM [ARGUMENT…]",
            "       ftq work [OPTIONS] LABEL… --url URL"
        },
        description = {
            "Run a program for each job of a queue, until Ctrl-C.",
            "The job is its standard input. Exit code 0 acknowledges the job; after any other, or if this",
            "computer dies, it comes again. After 20 attempts it becomes a dead letter in LABEL.dead, with the",
            "exit code and the end of standard error. A fault of the worker uses up no attempt.",
            "Of several queues, the first that has a job is served.",
            "",
            "Ctrl-C lets running programs finish; a second one or --grace ends them, and their jobs go back.",
            "What a program leaves running when it ends is ended, too. A program gets FTQ_ITEM (the job's id),",
            "FTQ_DELIVERY, FTQ_QUEUE, FTQ_GROUP and FTQ_BATCH if it has them, and FTQ_ATTR_NAME per attribute.",
            "FTQ_IDEMPOTENCY_KEY recognises a job that runs again; ids repeat in a new cluster.",
            "FTQ_DELIVERY is the number of the attempt, from 1. Unlike 'ftq queue take', it skips uncounted runs.",
            "A long job saves its state with 'ftq queue checkpoint' and FTQ_LEASE; its next run gets it as",
            "JSON in FTQ_CHECKPOINTS. A checkpoint restarts --timeout, and after Ctrl-C it ends the program.",
            "",
            "With --url, each job is posted as JSON to a route of your application, with the bearer token",
            "in FTQ_URL_SECRET. The route answers {\"outcome\":\"done\"}, or continue, retry or reject. No job is",
            "taken until it answers {\"probe\":true} with done. See docs/clients/http.md.",
            "",
            "Exit code 1 if jobs failed until --count or --until-empty ended it, 5 if it may not take jobs,",
            "7 if the program cannot be run, or the route does not check the secret."
        },
        footer = {
            "",
            "Examples:",
            "  ftq work photos --parallel 4 --grace 20s -- ./resize.sh",
            "  ftq work mail --parallel 4 --url http://127.0.0.1:3000/jobs",
            "  ftq work urgent jobs -- python3 work.py          urgent ones first",
            "  ftq work pages --to words -- wc -w               push what it prints, exactly once",
            "  ftq work reports --keep-output -- ./report.sh    for 'ftq queue status'",
            "  ftq work dirs --to files --lines --same-batch -- ./list.sh",
            "  ftq work mail --reject-on 65 -- ./send.sh        no retry after exit code 65",
            "  ftq work jobs --until-empty -- cat               in a script",
            "  ftq work jobs -o json -- ./job.sh | jq .outcome  a line for each job"
        })
public final class WorkCommand extends ShellCommand implements DashedWords, Trait.RunsProgram {
    private static final int HIGHEST_EXIT_CODE = 255;

    /** How long a worker that was told to stop waits for a reader of its last output. */
    private static final long LAST_OUTPUT_MILLIS = 5_000;

    @Spec
    private CommandSpec own;

    @Parameters(arity = "0..*", paramLabel = "LABEL", description = "Queues; after --, the program and its arguments.")
    private List<String> words = List.of();

    @Option(names = "--url", paramLabel = "URL", description = "Post each job to this route, and run no program.")
    private String url;

    @Option(names = "--insecure", description = "With --url: allow plain HTTP beyond this machine.")
    private boolean insecure;

    @Option(
            names = "--header",
            paramLabel = "HEADER",
            description = "With --url: add a header, such as 'X-Forwarded-Proto: https'; repeatable. "
                    + "'Connection: keep-alive' reuses connections.")
    private List<String> headers = List.of();

    @Option(
            names = "--parallel",
            paramLabel = "N",
            defaultValue = "1",
            description = "How many programs or requests run at once (default: 1).")
    private int parallel;

    @Option(
            names = "--to",
            paramLabel = "LABEL",
            description = "Push what the program prints to this queue, in the same step as the acknowledgement.")
    private Label to;

    @Option(names = "--lines", description = "With --to: each line is a job of its own.")
    private boolean lines;

    @Option(
            names = "--raw",
            description = "With --to or --keep-output: use all bytes, also the line end behind a text.")
    private boolean raw;

    @Option(names = "--same-batch", description = "With --to: add the output to the batch of the job, if it has one.")
    private boolean sameBatch;

    @Option(names = "--same-group", description = "With --to: the output keeps the group (tenant) of the job.")
    private boolean sameGroup;

    @Option(
            names = "--keep-output",
            description = "Also store what the program prints as the job's result; more than 64 KiB is a failure. "
                    + "Kept for --keep-done, or else a day.")
    private boolean keepOutput;

    @Option(names = "--count", paramLabel = "N", description = "End after so many runs; a retry is a run too.")
    private Long count;

    @Option(
            names = "--until-empty",
            description = "End when no job is ready. A rate or --max-leased of a queue does not end it.")
    private boolean untilEmpty;

    @Option(
            names = "--lease",
            paramLabel = "DURATION",
            description = "How soon others get the jobs of a worker that died (default: 30s).")
    private Duration lease;

    @Option(
            names = {"--timeout", "--limit"},
            paramLabel = "DURATION",
            description =
                    "Timeout for each run; it ends the program and all that it started (default: 1h; with --url: 5m).")
    private Duration limit;

    @Option(
            names = "--grace",
            paramLabel = "DURATION",
            description =
                    "How long programs may run on after Ctrl-C or SIGTERM. Then they are terminated, and their jobs "
                            + "go back uncounted (default: no limit).")
    private Duration grace;

    @Option(
            names = "--backoff",
            paramLabel = "FIRST..LONGEST",
            description = "Delay before a retry; it doubles with each failure and has jitter (default: 1s..10m).")
    private String backoff;

    @Option(
            names = "--reject-on",
            paramLabel = "CODE",
            split = ",",
            description = "Exit codes that make the job a dead letter at once, such as 65,66.")
    private List<Integer> rejectOn = List.of();

    @Option(names = "--fair", description = "Serve several queues in turn, not by priority.")
    private boolean fair;

    @Option(
            names = "--worker",
            paramLabel = "NAME",
            description = "Name of this worker in listings (default: HOST:PID).")
    private String name;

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
        if (labels.isEmpty() || (programWords == 0 && url == null)) {
            throw Failure.usage(
                    "which queue, and which program? 'ftq work LABEL -- PROGRAM', or 'ftq work LABEL --url URL'");
        }
        Optional<RouteAddress> route = route(programWords > 0, shell);
        if (sameGroup && to == null && route.isEmpty()) {
            throw Failure.usage("--same-group goes with --to, which names the queue of the output");
        }
        if (sameBatch && to == null && route.isEmpty()) {
            throw Failure.usage("--same-batch goes with --to, which names the queue of the new members");
        }
        if ((lines || raw && !keepOutput) && to == null || lines && raw) {
            throw Failure.usage(
                    "give --lines or --raw, not both, and only with --to: they say how the program's output is pushed");
        }
        if (shell.options().requestId().isPresent()) {
            throw Failure.usage("--request-id asks about one request, and a worker sends many");
        }
        WorkOptions options = Invocation.checked(() -> options(labels));
        for (int code : rejectOn) {
            if (code < 1 || code > HIGHEST_EXIT_CODE) {
                throw Failure.usage("--reject-on takes exit codes from 1 to " + HIGHEST_EXIT_CODE + ", not " + code);
            }
        }

        Stream.concat(labels.stream().map(Label::of), Stream.ofNullable(to))
                .forEach(label -> requireQueue(label, shell));
        if (route.isPresent()) {
            return post(options, route.get(), shell);
        }
        try (Program program = Program.of(
                words.subList(labels.size(), words.size()),
                secrets(shell),
                ProgramCluster.of(shell, passSecrets),
                shell.environment())) {
            return work(options, program, shell);
        }
    }

    private Optional<RouteAddress> route(boolean hasProgram, Invocation shell) {
        if (url == null) {
            if (insecure || !headers.isEmpty()) {
                throw Failure.usage((insecure ? "--insecure" : "--header") + " goes with --url");
            }
            return Optional.empty();
        } else if (hasProgram) {
            throw Failure.usage("give --url or a program, not both");
        } else if (!rejectOn.isEmpty()) {
            throw Failure.usage("--reject-on goes with a program; a route answers {\"outcome\":\"reject\"}");
        } else if (passSecrets) {
            throw Failure.usage("--pass-secrets goes with a program; a route gets only FTQ_URL_SECRET");
        }
        return Optional.of(
                RouteAddress.of(url, insecure, headers, shell.environment().variables()));
    }

    /** With the access key that is in use, also if it came from a file. */
    private Supplier<Map<String, String>> secrets(Invocation shell) {
        if (!passSecrets) {
            return Map::of;
        }
        Optional<Tls> tls = shell.cluster().nodes().get(0).tls();
        return () -> {
            Map<String, String> secrets =
                    new HashMap<>(ChildProcesses.secrets(shell.environment().variables()));
            secrets.remove(ClusterChoice.CONTEXT_VARIABLE);
            tls.flatMap(Tls::key).ifPresent(key -> secrets.put(ClusterChoice.KEY_VARIABLE, key.text()));
            return secrets;
        };
    }

    private WorkOptions options(List<String> labels) {
        WorkOptions options = WorkOptions.of(labels.toArray(String[]::new)).withParallel(parallel);
        options = lease == null ? options : options.withLease(lease);
        options = url == null ? options : options.withLimit(RouteWorker.DEFAULT_LIMIT);
        options = limit == null ? options : options.withLimit(limit);
        options = count == null ? options : options.withCount(count);
        options = backoff == null ? options : withBackoff(options);
        options = name == null ? options : options.withName(name);
        options = fair ? options.withFair() : options;
        options = sameGroup ? options.withSameGroup() : options;
        return untilEmpty ? options.withUntilEmpty() : options;
    }

    /** One duration is a constant delay. */
    private WorkOptions withBackoff(WorkOptions options) {
        String[] bounds = backoff.split("\\.\\.", 2);
        try {
            return options.withDelays(
                    Durations.parse(bounds[0].strip()), Durations.parse(bounds[bounds.length - 1].strip()));
        } catch (IllegalArgumentException wrong) {
            throw Failure.usage(
                    "--backoff takes the first delay and a longest one that is not shorter, such as 1s..10m;" + " not '"
                            + backoff + "'");
        }
    }

    /** Otherwise the worker would give items back for ever. */
    private static void requireQueue(Label label, Invocation shell) {
        long id;
        try {
            id = new Operations(shell).readNow(new Query.Id(label)).number();
        } catch (Failure failure) {
            throw failure.detail(MissingRight.class)
                    .map(missing -> failure.because(failure.getMessage() + Grants.ofWorker(missing)))
                    .orElse(failure);
        }
        if (id < 0) {
            throw new Failure(
                    ExitCode.REJECTED,
                    "no queue has the label '" + label + "'; 'ftq queue create " + ShellWord.operands(label)
                            + "' makes one");
        }
    }

    private ExitCode work(WorkOptions options, Program program, Invocation shell) throws InterruptedException {
        FtqClient client = client(shell);
        try (StopSignals signals = new StopSignals();
                WorkReport report = report(shell, false)) {
            WorkHandler handler = new ItemProgram(program, outputUse(), Set.copyOf(rejectOn), report, signals);
            return awaitEnd(client.work(options, handler, report), report, signals);
        }
    }

    private ExitCode post(WorkOptions options, RouteAddress address, Invocation shell) throws InterruptedException {
        FtqClient client = client(shell);
        try (StopSignals signals = new StopSignals();
                WorkReport report = report(shell, true);
                RouteWorker route = new RouteWorker(address, options, new RouteCommand(outputUse(), report))) {
            if (route.awaitApplication(signals.first())) {
                return awaitEnd(route.start(client, report), report, signals);
            }
            awaitReaders(report, signals);
            return end(signals.received(), report);
        }
    }

    private static WorkReport report(Invocation shell, boolean posts) {
        return new WorkReport(
                shell.output(),
                shell.statusLine(),
                shell.environment().terminal().error(),
                posts);
    }

    private static FtqClient client(Invocation shell) {
        FtqClient client = shell.client();
        shell.clients().usesSession(client);
        return client;
    }

    private OutputUse outputUse() {
        return new OutputUse(Optional.ofNullable(to).map(QueueRef::of), cut(), sameBatch, keepOutput);
    }

    private ExitCode awaitEnd(Worker worker, WorkReport report, StopSignals signals) throws InterruptedException {
        try (worker) {
            outputUse().to().ifPresent(target -> RemoteWorker.setCommonTarget(worker, target));
            signals.obey(
                    () -> {
                        Optional.ofNullable(grace).ifPresentOrElse(worker::stop, worker::stop);
                        report.finishing();
                    },
                    worker::stopNow);
            report.unread().thenRun(worker::stopNow);
            report.resultQueueGone().thenRun(worker::stop);
            worker.ended().get();
        } catch (ExecutionException e) {
            throw failure(e.getCause());
        } finally {
            awaitReaders(report, signals);
        }
        return end(signals.received(), report);
    }

    private static Failure failure(Throwable why) {
        return why instanceof WorkerFaultException
                ? Failure.configuration("the program cannot be run: " + WorkReport.reason(why))
                : Failures.of(why);
    }

    /**
     * All items are settled, and the standard output of the acknowledged ones is written. An ordinary end would flush the streams, and
     * so wait for a reader that may never read.
     */
    private static void awaitReaders(WorkReport report, StopSignals signals) throws InterruptedException {
        while (!report.isWrittenWithin(LAST_OUTPUT_MILLIS)) {
            if (signals.received() > 0) {
                System.exit(ExitCode.INTERRUPTED.code());
            }
        }
    }

    private static ExitCode end(int signals, WorkReport report) {
        if (report.unread().isDone()) {
            throw report.unread().join();
        }
        if (report.resultQueueGone().isDone()) {
            throw Failures.of(report.resultQueueGone().join());
        }
        if (signals > 1) {
            return ExitCode.INTERRUPTED;
        }
        if (signals == 0 && report.failures().isPresent()) {
            throw new Failure(ExitCode.REJECTED, report.failures().orElseThrow());
        }
        return ExitCode.APPLIED;
    }

    private Results.Cut cut() {
        return raw ? Results.Cut.RAW : lines ? Results.Cut.LINES : Results.Cut.WHOLE;
    }
}
