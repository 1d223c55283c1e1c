package org.ftqueue.it.campaign;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.ftqueue.it.check.HistoryText;
import org.ftqueue.it.check.Verdict;
import org.ftqueue.it.check.chat.ChatHistory;
import org.ftqueue.it.check.progress.CpuShortage;
import org.ftqueue.it.check.progress.Observation;
import org.ftqueue.it.check.work.WorkHistory;
import org.ftqueue.it.check.work.WorkHistoryText;
import org.ftqueue.it.fault.FaultChoice;
import org.ftqueue.it.fault.FaultKind;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a run leaves can be judged again, and the report says what was found. */
class RunFilesTest {
    private static final long SECOND = 1_000_000_000L;

    @TempDir
    Path directory;

    private static Recorded run(String answer, String... incidents) {
        Plan plan = new Plan(
                7,
                3,
                1,
                List.of(FaultChoice.parse("kill-leader")),
                1,
                0,
                1,
                true,
                true,
                true,
                128,
                true,
                Transport.GRPC);
        FaultInterval interval = new FaultInterval(
                FaultChoice.parse("kill-leader"), "kill n1", 2 * SECOND, 2 * SECOND + 5, 3 * SECOND, 5 * SECOND);
        return new Recorded(
                plan,
                List.of(interval),
                List.of(
                        new LeaderInterval(0, 1, 1),
                        new LeaderInterval(2 * SECOND, 0, 0),
                        new LeaderInterval(3 * SECOND, 2, 2)),
                HistoryText.read("""
                        c1#1 1000000000..1100000000 create a = 1 @1-0
                        c1#2 1200000000..1900000000 push 1 5 = 1 @2-0
                        c1#3 2100000000..4400000000 pop 1 1 = %s @9-0
                        c1#4 5000000000..5100000000 pop 1 1 = QUEUE_EMPTY @10-0
                        """.formatted(answer)),
                new ChatHistory(List.of(), List.of()),
                WorkHistoryText.read("c1#1 5..6 push 2 7 = 1 @7-0\nc1#2 8..9 purge 2 = 1 @8-0\noutage 7..8"),
                Optional.empty(),
                new Verdict.Passed(),
                List.of(incidents),
                Optional.of(List.of(Observation.parse("5 faulty,silent,0,0 healthy,ok,4,3 healthy,fails,4,4 1>2"))),
                List.of(new CpuShortage(0, 60 * SECOND)));
    }

    @Test
    void anIncidentBreaksTheRunAlsoWhenItIsJudgedAgain() throws Exception {
        RunFiles files = new RunFiles(directory);
        files.begin(run("[5]").plan());
        files.write(run("[5]", "n2 exited by itself with code 3"));
        assertThat(files.report(files.read()))
                .extracting(Recorded.Judgement::verdict)
                .contains(new Verdict.Violated(List.of("n2 exited by itself with code 3")));
    }

    @Test
    void aRunComesBackAsItWas() throws Exception {
        RunFiles files = new RunFiles(directory.resolve("run"));
        files.begin(run("[5]").plan());
        files.write(run("[5]"));
        assertThat(files.read()).isEqualTo(run("[5]"));
    }

    @Test
    void theReportSaysThatAllHeldAndHowToDoItAgain() throws Exception {
        RunFiles files = new RunFiles(directory);
        files.begin(run("[5]").plan());
        files.write(run("[5]"));
        assertThat(files.report(files.read()))
                .extracting(Recorded.Judgement::verdict)
                .containsOnly(new Verdict.Passed());
        assertThat(Files.readString(directory.resolve("report.md")))
                .startsWith("# Every guarantee held\n")
                .contains("| kill-leader | 1 | 2500 | 2500 |")
                .contains(
                        "integration-tests/faults run --seed 7 --nodes 3 --faults 1 --clients 1 --users 0 --workers 1 --brief --tls --intermediate-ca --backlog-for-heap 128 --items-in-heap --transport grpc --kinds kill-leader");
        assertThat(Files.readString(files.html())).contains("<title>n2 leads term 2</title>");
    }

    @Test
    void theReportBeginsWithWhatWasBroken() throws Exception {
        RunFiles files = new RunFiles(directory);
        files.report(run("[6]"));
        assertThat(Files.readString(directory.resolve("report.md")))
                .startsWith("# A guarantee was broken\n")
                .contains("> **replay: c1\\#3 pop 1 1 = \\[6\\] @9-0 must answer \\[5\\]**"
                        .replace("\\[", "[")
                        .replace("\\]", "]"));
    }

    private RunFiles written(Optional<List<Observation>> observations) throws Exception {
        return written(Optional.empty(), observations);
    }

    private RunFiles written(
            Optional<WorkHistory> jobs, Optional<List<Observation>> observations, CpuShortage... shortages)
            throws Exception {
        Recorded run = run("[5]");
        RunFiles files = new RunFiles(directory);
        files.begin(run.plan());
        files.write(new Recorded(
                run.plan(),
                run.strikes(),
                run.reigns(),
                run.queues(),
                run.chat(),
                run.work(),
                jobs,
                run.replicas(),
                List.of(),
                observations,
                List.of(shortages)));
        return files;
    }

    @Test
    void aRunThatNeverTestedAClaimAboutJobsIsUndecided() throws Exception {
        Optional<WorkHistory> jobs = Optional.of(WorkHistoryText.read("c1#1 5..6 show-batch b = NO_SUCH_BATCH @7-0"));
        RunFiles files = written(jobs, Optional.empty());
        assertThat(files.read().jobs()).isEqualTo(jobs);
        files.report(files.read());
        assertThat(Files.readString(directory.resolve("report.md")))
                .startsWith("# Not everything could be judged\n")
                .contains("not decided: the run had no follow-ups", "| reads of a batch | 1 |", "| follow-ups | 0 |");
    }

    @Test
    void aStopBreaksTheRunAlsoWhenItIsJudgedAgain() throws Exception {
        RunFiles files = written(stopSeenAt(IntStream.range(0, 20)));
        files.report(files.read());
        assertThat(Files.readString(files.html()))
                .contains("A guarantee was broken", "for 17.1 s from second 1.9, no push", "/readyz of n1 said ok");
    }

    /** No push is acknowledged from second 1.9 to 19. */
    @ParameterizedTest
    @CsvSource({
        "0,  20, 3, Not everything could be judged",
        "5,  15, 3, Not everything could be judged",
        "5,  10, 1, A guarantee was broken",
        "19, 60, 1, A guarantee was broken"
    })
    void aStopIsUndecidedOnlyIfLackOfCpuTimeExplainsIt(int from, int to, int code, String title) throws Exception {
        RunFiles files = written(
                Optional.empty(), stopSeenAt(IntStream.range(0, 20)), new CpuShortage(from * SECOND, to * SECOND));
        assertThat(Faults.commands().execute("report", directory.toString())).isEqualTo(code);
        assertThat(Files.readString(files.html())).contains(title, "for 17.1 s from second 1.9, no push");
    }

    @Test
    void aStopDoesNotPassBecauseTheObserverLackedCpuTimeToo() throws Exception {
        RunFiles files =
                written(Optional.empty(), stopSeenAt(IntStream.of(0, 1, 18, 19)), new CpuShortage(SECOND, 18 * SECOND));
        files.report(files.read());
        assertThat(Files.readString(files.html())).contains("not decided: the run lacked CPU time: for 17.1 s");
    }

    private static Optional<List<Observation>> stopSeenAt(IntStream seconds) {
        return Optional.of(seconds.mapToObj(
                        second -> Observation.parse(second * SECOND + " faulty,ok,2,2 healthy,ok,2,2 healthy,ok,2,2"))
                .toList());
    }

    @Test
    void lackOfCpuTimeExcusesNeitherAWrongAnswerNorACrash() {
        String timeout = CpuShortage.EXCUSE + ": no leader reached n2";
        assertThat(worst(run("[5]", timeout))).isEqualTo(new Verdict.Undecided(timeout));
        assertThat(worst(run("[6]", timeout))).isInstanceOf(Verdict.Violated.class);
        assertThat(worst(run("[5]", timeout, "n2 exited"))).isEqualTo(Verdict.of(List.of("n2 exited")));
    }

    private static Verdict worst(Recorded run) {
        return Verdict.worst(
                run.judge().stream().map(Recorded.Judgement::verdict).toList());
    }

    @Test
    void aRunThatObservedNothingIsUndecided() throws Exception {
        assertThat(written(Optional.of(List.of())).read().judge())
                .filteredOn(judgement -> judgement.verdict() instanceof Verdict.Undecided)
                .hasSize(2);
    }

    @Test
    void aRunOfAnEarlierReleaseKeepsItsPlanAndItsVerdict() throws Exception {
        RunFiles files = written(Optional.empty());
        Files.write(
                directory.resolve("plan.properties"),
                List.of("seed=7", "nodes=3", "faults=1", "kinds=fail-disk", "clients=1", "users=0"));
        assertThat(files.plan().transport()).isEqualTo(Transport.FRAMES);
        assertThat(files.plan().kinds()).containsExactly(new FaultChoice(FaultKind.FAIL_DISK, Optional.empty()));
        files.report(files.read());
        assertThat(Files.readString(files.html())).contains("Every guarantee held", "Progress is not judged");
    }

    @Test
    void aDirectoryWithoutARunIsNamed() {
        assertThatThrownBy(() -> new RunFiles(directory).read())
                .hasMessage("there is no run in " + directory + ": plan.properties is missing");
    }
}
