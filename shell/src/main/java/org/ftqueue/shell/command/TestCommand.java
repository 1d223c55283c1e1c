package org.ftqueue.shell.command;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.ftqueue.shell.command.labs.report.ReportFiles;
import org.ftqueue.shell.command.test.CapturedOutput;
import org.ftqueue.shell.command.test.JunitReport;
import org.ftqueue.shell.command.test.TestFiles;
import org.ftqueue.shell.command.test.TestRun;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.invocation.ChaosSeeds;
import org.ftqueue.shell.invocation.GracefulShutdown;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.recording.RecordedShell;
import org.ftqueue.shell.recording.Recorder;
import org.ftqueue.shell.recording.SafeText;
import org.ftqueue.shell.render.Cell;
import org.ftqueue.shell.render.Column;
import org.ftqueue.shell.render.ErrorLines;
import org.ftqueue.shell.render.Field;
import org.ftqueue.shell.render.Output;
import org.ftqueue.shell.render.StatusLine;
import org.ftqueue.shell.render.Table;
import org.ftqueue.shell.render.Visible;
import org.ftqueue.shell.repl.BatchReader.Mode;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code ftq test}: runs scripts as tests, one after the other, each in a shell of its own. */
@Command(
        name = "test",
        description = {
            "Run scripts as tests, and report which have passed.",
            "Each script is checked for mistakes, and then runs in a fresh shell. It passes if all its commands",
            "succeed; 'expect' and 'load check' make its assertions. A failure shows the script's last lines.",
            "A script has a cluster only if it starts one ('local start --temporary'), or if this command",
            "line names one with --context, --dir or --connect.",
            "Exits with code 1 if a script has failed, or none was found."
        },
        footer = {
            "",
            "Examples:",
            "  ftq test conf/scripts/faults",
            "  ftq test kill-leader.ftq --repeat 20 --junit report.xml",
            "  ftq test kill-leader.ftq --report reports",
            "",
            "A script:",
            "  local start --temporary",
            "  load start; load wait 100",
            "  local kill leader",
            "  load wait 100; load check --max-pause 10s"
        })
final class TestCommand extends NestingCommand {
    private static final int MAX_REPEAT = 10_000;
    private static final int TRANSCRIPT_BYTES = 8 << 10;
    private static final int TRANSCRIPT_LINES = 40;

    private static final Table<TestRun> TABLE = new Table<TestRun>()
            .column(Column.everywhere("script"), TestRun::script)
            .column(Column.everywhere("repetition"), run -> Math.max(1, run.repetition()))
            .column(Column.everywhere("passed"), TestRun::passed)
            .column(Column.everywhere("code"), TestRun::code)
            .column(Column.everywhere("seconds"), run -> new Cell.Real(run.seconds(), 1))
            .column(Column.everywhere("cause"), run -> run.passed() ? Optional.empty() : run.cause())
            .column(Column.everywhere("seed"), TestRun::seed)
            .column(Column.everywhere("rerun"), TestRun::rerun);

    @Parameters(
            arity = "1..*",
            paramLabel = "FILE",
            description = "A script, or a directory whose *.ftq files are run, also those in its subdirectories.")
    private List<Path> paths = new ArrayList<>();

    @Option(names = "--repeat", paramLabel = "N", description = "Run each script N times (default: 1).")
    private int repeat = 1;

    @Option(
            names = "--seed",
            paramLabel = "N",
            description = "Seed for each 'chaos' that has none, to repeat a failure (default: a new one for each run).")
    private @Nullable Long seed;

    @Option(names = "--junit", paramLabel = "FILE", description = "Also write the results as JUnit XML, for CI.")
    private @Nullable Path junit;

    @Option(
            names = "--report",
            paramLabel = "DIR",
            description = "Write an HTML page for each run into this directory: a timeline with the commands, faults,"
                    + " leaders and jobs, and the programs' output.")
    private @Nullable Path reportDirectory;

    @Option(names = "--echo", description = "Print each command with its result on standard error, while it runs.")
    private boolean echo;

    @Override
    protected ExitCode run(Invocation shell) throws IOException, InterruptedException {
        if (repeat < 1 || repeat > MAX_REPEAT) {
            throw Failure.usage("--repeat " + repeat + ": a script runs 1 to " + MAX_REPEAT + " times");
        }
        if (junit != null && (TestFiles.isScript(junit) || Files.isDirectory(junit))) {
            throw Failure.usage("--junit " + junit
                    + " names the file for the report, such as report.xml; it cannot be a script or a directory");
        }
        if (reportDirectory != null && (TestFiles.isScript(reportDirectory) || Files.isRegularFile(reportDirectory))) {
            throw Failure.usage("--report " + reportDirectory
                    + " names the directory for the reports, such as reports; it cannot be a script or another file");
        }
        if (isCheck()) {
            return ExitCode.APPLIED;
        }
        List<Path> scripts = new ArrayList<>();
        for (Path path : paths) {
            if (junit != null) {
                // An older report must not stay green, whatever fails from here on.
                new JunitReport(junit).update(List.of(TestRun.unfinished(path, 0)));
            }
            List<Path> found = TestFiles.of(path);
            if (found.isEmpty()) {
                String cause = "there is no script in " + path + "; their names end in .ftq";
                if (junit != null) {
                    new JunitReport(junit)
                            .finish(List.of(new TestRun(
                                    path, 0, ExitCode.REJECTED.code(), Duration.ZERO, List.of("ftq: " + cause))));
                }
                throw new Failure(ExitCode.REJECTED, cause);
            }
            scripts.addAll(found);
        }
        return GracefulShutdown.of(shell, () -> runAll(scripts, shell));
    }

    private ExitCode runAll(List<Path> scripts, Invocation shell) throws IOException {
        List<TestRun> runs = new ArrayList<>();
        Optional<JunitReport> report = Optional.ofNullable(junit).map(JunitReport::new);
        Optional<ReportFiles> pages = Optional.ofNullable(reportDirectory).map(path -> new ReportFiles(path, scripts));
        for (Path script : scripts) {
            for (int repetition = 1; repetition <= repeat; repetition++) {
                int shown = repeat == 1 ? 0 : repetition;
                // If CI kills the job, the report must not look green.
                runs.add(TestRun.unfinished(script, shown));
                if (report.isPresent()) {
                    report.get().update(runs);
                }
                TestRun run = pages.isPresent()
                        ? runWithReport(script, shown, pages.get(), shell)
                        : run(script, shown, Optional.empty(), shell);
                boolean interrupted = Thread.interrupted() || run.code() == ExitCode.INTERRUPTED.code();
                runs.set(runs.size() - 1, run);
                if (interrupted) {
                    summarise(runs, shell);
                    throw Failure.interrupted();
                }
            }
        }
        return summarise(runs, shell);
    }

    private TestRun runWithReport(Path script, int repetition, ReportFiles pages, Invocation shell) throws IOException {
        Path file = pages.begin(TestRun.unfinished(script, repetition));
        Recorder recorder = Recorder.fromNow(shell.environment().variables());
        TestRun run = run(script, repetition, Optional.of(recorder), shell);
        pages.write(file, run, recorder);
        tell(List.of("    report: " + file), shell);
        return run;
    }

    /** Runs a script, and prints its result. */
    private TestRun run(Path script, int repetition, Optional<Recorder> recorder, Invocation shell) {
        boolean live = echo || root().echoes();
        CapturedOutput transcript = new CapturedOutput(TRANSCRIPT_BYTES);
        SafeText safe = new SafeText(shell.environment().variables());
        List<PrintStream> copies = new ArrayList<>();
        if (live) {
            copies.add(safe.streamTo(shell.environment().err()));
        }
        recorder.map(RecordedShell::output).ifPresent(copies::add);
        PrintStream out = transcript.streamAlsoTo(copies);
        Optional<StatusLine> status = live ? Optional.empty() : shell.statusLine();
        status.ifPresent(line -> line.show("running " + script));
        ChaosSeeds seeds = new ChaosSeeds(seed == null ? OptionalLong.empty() : OptionalLong.of(seed));
        long startNanos = System.nanoTime();
        int code;
        try {
            code = root().runInNewShell(script, Mode.CHECK, out, seeds, Optional.empty());
            code = code == 0 ? root().runInNewShell(script, Mode.TEST, out, seeds, recorder) : code;
        } finally {
            status.ifPresent(StatusLine::close);
            copies.forEach(PrintStream::close);
        }
        Duration took = Duration.ofNanos(System.nanoTime() - startNanos);
        TestRun run = new TestRun(
                script, repetition, code, took, code == 0 ? List.of() : lastLines(transcript, safe), seeds.firstUsed());
        tell(run, shell);
        return run;
    }

    /** A line whose beginning was cut off is left out, since a part of a secret would not be recognised. */
    private static List<String> lastLines(CapturedOutput transcript, SafeText safe) {
        List<String> lines = safe.of(
                transcript.text().lines().skip(transcript.isCut() ? 1 : 0).toList());
        int dropped = Math.max(0, lines.size() - TRANSCRIPT_LINES);
        List<String> shown = new ArrayList<>(dropped > 0 || transcript.isCut() ? List.of("…") : List.of());
        shown.addAll(lines.subList(dropped, lines.size()));
        return shown;
    }

    private static void tell(TestRun run, Invocation shell) {
        List<String> lines = new ArrayList<>(List.of(run.line()));
        run.details().forEach(line -> lines.add(("    " + line).stripTrailing()));
        tell(lines, shell);
    }

    /** Data comes at the end, so a person who waits for it gets these lines on standard error. */
    private static void tell(List<String> lines, Invocation shell) {
        for (String line : lines) {
            if (shell.output().format().isData()) {
                new ErrorLines(shell.environment().err()).remark(line);
            } else {
                print(Visible.line(line), shell);
            }
        }
    }

    /** A reader that has gone ({@code ftq test … | head}) must not turn the verdict into a success. */
    private static void print(String line, Invocation shell) {
        shell.environment().out().print(line + "\n");
        shell.environment().out().flush();
    }

    private ExitCode summarise(List<TestRun> runs, Invocation shell) throws IOException {
        if (junit != null) {
            new JunitReport(junit).finish(runs);
        }
        long passed = runs.stream().filter(TestRun::passed).count();
        long failed = runs.size() - passed;
        if (shell.output().format().isData()) {
            try {
                shell.print(
                        TABLE.of("tests", runs, Field.onlyData("passed", passed), Field.onlyData("failed", failed)));
            } catch (Output.ReaderGone gone) {
                // The exit code still has the verdict.
            }
        } else {
            print(passed + " passed, " + failed + " failed", shell);
        }
        return failed == 0 ? ExitCode.APPLIED : ExitCode.REJECTED;
    }
}
