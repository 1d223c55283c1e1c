package org.ftqueue.it;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;
import org.ftqueue.it.terminal.FtqCommand;
import org.ftqueue.it.terminal.UserEnvironment;
import org.ftqueue.lab.clock.Event;
import org.ftqueue.lab.clock.RunSettings;
import org.ftqueue.lab.clock.analysis.ClockCondition;
import org.ftqueue.lab.clock.log.RecordedRun;
import org.ftqueue.lab.clock.log.RunDirectory;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Clock machines as real processes, by the commands that a person types. */
@Tag("release")
class ClocksIT {
    /** Twenty times the rates of the classic example, so that four seconds are as good as eighty. */
    private static final String RATES = "20,60,120";

    private static final double DEVIATIONS = 6;

    private static final int SECONDS_TO_START = 60;
    private static final int SECONDS_TO_END = 60;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path temporary;

    private FtqCommand ftq;

    @BeforeEach
    void findCommand() throws IOException {
        ftq = FtqCommand.in(UserEnvironment.at(Files.createDirectory(temporary.resolve("home"))));
    }

    private Path directory(String name) {
        return temporary.resolve(name);
    }

    private static RecordedRun read(Path directory) throws IOException {
        return new RunDirectory(directory).read();
    }

    /**
     * Holds of every run, however it ended: Lamport's clock condition, and that of what a machine sent to another one the
     * first so many were received, in their order, and the rest are queued.
     */
    private static void isSound(RecordedRun run) {
        assertThat(ClockCondition.violations(run.events())).isEmpty();
        int machines = run.settings().machines();
        long[] queued = new long[machines];
        for (int from = 0; from < machines; from++) {
            for (int to = 0; to < machines; to++) {
                List<Long> sent = sent(run, from, to);
                List<Long> received = received(run, from, to);
                assertThat(received).isEqualTo(sent.subList(0, Math.min(sent.size(), received.size())));
                queued[to] += sent.size() - received.size();
            }
        }
        assertThat(run.figures().end().queued())
                .containsExactly(Arrays.stream(queued).boxed().toArray(Long[]::new));
        long[] waiting = new long[machines];
        for (Event event : run.events()) {
            if (event.kind() == Event.Kind.SEND) {
                event.peers().forEach(peer -> waiting[peer]++);
            } else if (event.kind() == Event.Kind.RECEIVE) {
                waiting[event.machine()]--;
                assertThat(event.queueLength()).as("%s", event).isLessThanOrEqualTo(waiting[event.machine()]);
            }
        }
    }

    private static void everyLineHasItsTimeOfDay(Path directory, RecordedRun run) throws IOException {
        Instant beganAt = run.beganAt().orElseThrow();
        for (int machine = 0; machine < run.settings().machines(); machine++) {
            List<String> lines = Files.readAllLines(new RunDirectory(directory).log(machine));
            assertThat(lines.subList(1, lines.size())).allSatisfy(line -> {
                String[] columns = line.split(",");
                assertThat(Instant.parse(columns[11]))
                        .isEqualTo(beganAt.plusNanos(Long.parseLong(columns[2])).truncatedTo(ChronoUnit.MICROS));
            });
        }
    }

    private static List<Long> sent(RecordedRun run, int from, int to) {
        return run.events().stream()
                .filter(event -> event.kind() == Event.Kind.SEND && event.machine() == from)
                .filter(event -> event.peers().contains(to))
                .map(Event::number)
                .toList();
    }

    private static List<Long> received(RecordedRun run, int from, int to) {
        return run.events().stream()
                .filter(event -> event.kind() == Event.Kind.RECEIVE && event.machine() == to)
                .filter(event -> event.peers().contains(from))
                .map(Event::message)
                .toList();
    }

    /**
     * The real world against the virtual one, by the ticks that the computer had time for: a second of virtual time in which
     * each machine makes as many. A figure of one run may differ from the mean over 400 seeds by six standard deviations,
     * and the mean over both real runs by six of its own.
     */
    @Test
    @Tag("hunt")
    void realRunsAgreeWithVirtualOnes() throws Exception {
        List<Process> runs = new ArrayList<>();
        for (String seed : List.of("1", "2")) {
            runs.add(start(
                    directory("err-" + seed),
                    "--rates",
                    RATES,
                    "--seconds",
                    "4",
                    "--seed",
                    seed,
                    "--out",
                    directory("run-" + seed).toString()));
        }
        List<double[]> distances = new ArrayList<>();
        for (int seed = 1; seed <= 2; seed++) {
            Process run = runs.get(seed - 1);
            assertThat(run.waitFor(SECONDS_TO_END, TimeUnit.SECONDS)).isTrue();
            assertThat(run.exitValue())
                    .as(Files.readString(directory("err-" + seed)))
                    .isZero();
            Path directory = directory("run-" + seed);
            assertThat(directory.resolve("report.html")).isNotEmptyFile();
            assertThat(directory.resolve("run.shiviz")).isNotEmptyFile();
            RecordedRun recorded = read(directory);
            isSound(recorded);
            everyLineHasItsTimeOfDay(directory, recorded);
            distances.add(VirtualTwins.of(recorded, 400).distances());
        }
        for (int figure = 0; figure < distances.get(0).length; figure++) {
            double one = distances.get(0)[figure];
            double other = distances.get(1)[figure];
            assertThat(one).as("figure %d of the first run", figure).isBetween(-DEVIATIONS, DEVIATIONS);
            assertThat(other).as("figure %d of the second run", figure).isBetween(-DEVIATIONS, DEVIATIONS);
            assertThat((one + other) / Math.sqrt(2))
                    .as("figure %d of both", figure)
                    .isBetween(-DEVIATIONS, DEVIATIONS);
        }
    }

    @Test
    @Tag("hunt")
    void aMachineThatIsKilledIsNamedAndTheOthersGoOn() throws Exception {
        Path directory = directory("killed");
        Path err = directory("err");
        Process run = start(err, "--rates", RATES, "--seconds", "4", "--out", directory.toString());
        awaitEvents(directory, "B.csv");
        machine(run, "B").destroyForcibly();
        assertThat(run.waitFor(SECONDS_TO_END, TimeUnit.SECONDS)).isTrue();
        assertThat(run.exitValue()).isEqualTo(1);
        assertThat(Files.readString(err))
                .contains(
                        "ftq: machine B died: it was killed by signal 9; the others continue\n",
                        "ftq: the log of B ends at ");
        RecordedRun recorded = read(directory);
        isSound(recorded);
        assertThat(recorded.durationNanos()).isEqualTo(recorded.settings().durationNanos());
        assertThat(last(recorded, 2)).isGreaterThan(last(recorded, 1));
        assertThat(directory.resolve("report.html")).isNotEmptyFile();
    }

    @Test
    @Tag("hunt")
    void anInterruptLeavesCompleteLogsAndAReport() throws Exception {
        Path directory = directory("interrupted");
        Path err = directory("err");
        Process run = start(err, "--rates", RATES, "--seconds", "600", "--out", directory.toString());
        awaitEvents(directory, "A.csv");
        List<ProcessHandle> machines = run.descendants().toList();
        assertThat(machines).hasSize(3);
        signal("INT", run.pid());
        assertThat(run.waitFor(SECONDS_TO_END, TimeUnit.SECONDS)).isTrue();
        assertThat(run.exitValue()).isEqualTo(130);
        assertThat(machines).noneMatch(ProcessHandle::isAlive);
        assertThat(Files.readString(err)).containsPattern("ftq: the run was stopped after [0-9.]+ s of 600.000 s\n");
        RecordedRun recorded = read(directory);
        isSound(recorded);
        assertThat(recorded.missing()).noneMatch(line -> line.contains("is incomplete"));
        assertThat(recorded.durationNanos()).isLessThan(600 * RunSettings.SECOND);
        assertThat(directory.resolve("report.html")).isNotEmptyFile();
        assertThat(directory.resolve("report.md")).isNotEmptyFile();
    }

    /** A computer that has no time for a start is told of, too. */
    private static List<String> failures(String err) {
        return err.lines().filter(line -> !line.startsWith("ftq: waiting for ")).toList();
    }

    private static void endsWithNothingLeft(Process run, int code, Path err, String line, Path directory)
            throws Exception {
        assertThat(run.waitFor(SECONDS_TO_END, TimeUnit.SECONDS)).isTrue();
        assertThat(run.exitValue()).isEqualTo(code);
        assertThat(failures(Files.readString(err))).containsExactly(line);
        assertThat(directory).doesNotExist();
    }

    @Test
    @Tag("hunt")
    void machinesThatTakeTooLongAreNamedAndLeaveNothing() throws Exception {
        Path directory = directory("slow");
        Path err = directory("err");
        Process run = start(err, "--wait", "1ms", "--out", directory.toString());
        String line = "ftq: machines A, B and C did not start within 1 ms; raise the timeout with --wait";
        endsWithNothingLeft(run, 7, err, line, directory);
    }

    @Test
    void aPortInUseIsNamed() throws IOException {
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            int port = taken.getLocalPort();
            FtqCommand.Ended ended = ftq.run(
                    "clocks",
                    "run",
                    "--machines",
                    "2",
                    "--port",
                    Integer.toString(port),
                    "--seconds",
                    "1",
                    "--out",
                    directory("port").toString());
            assertThat(ended.code()).isEqualTo(7);
            // Somebody else may have the next one, and that is told first if it is found first.
            assertThat(failures(ended.err()))
                    .singleElement()
                    .asString()
                    .matches("ftq: machine (A did not start: cannot listen on 127\\.0\\.0\\.1:" + port
                            + "|B did not start: cannot listen on 127\\.0\\.0\\.1:" + (port + 1) + "): .*");
            assertThat(directory("port")).doesNotExist();
        }
    }

    private Process start(Path err, String... options) throws IOException {
        // Whoever runs the tests in the background of a shell has them ignore interrupts, and what they start.
        List<String> line = new ArrayList<>(List.of("env", "--default-signal=INT"));
        line.addAll(List.of(ftq.program().toString(), "clocks", "run"));
        line.addAll(List.of(options));
        return new ProcessBuilder(line)
                .redirectInput(Path.of("/dev/null").toFile())
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .redirectError(err.toFile())
                .start();
    }

    private static void awaitEvents(Path directory, String log) {
        Awaitility.await().atMost(SECONDS_TO_START, TimeUnit.SECONDS).until(() -> {
            Path file = directory.resolve(log);
            return Files.exists(file) && Files.readAllLines(file).size() > 3;
        });
    }

    private static ProcessHandle machine(Process run, String name) {
        return find(run, name).orElseThrow();
    }

    private static Optional<ProcessHandle> find(Process run, String name) {
        return run.descendants()
                .filter(process -> process.info()
                        .arguments()
                        .map(Arrays::asList)
                        .orElse(List.of())
                        .contains(name))
                .findFirst();
    }

    private static long last(RecordedRun run, int machine) {
        return run.events().stream()
                .filter(event -> event.machine() == machine)
                .mapToLong(Event::timeNanos)
                .max()
                .orElseThrow();
    }

    private static void signal(String name, long pid) throws Exception {
        assertThat(new ProcessBuilder("sh", "-c", "kill -s " + name + " " + pid)
                        .start()
                        .waitFor())
                .isZero();
    }
}
