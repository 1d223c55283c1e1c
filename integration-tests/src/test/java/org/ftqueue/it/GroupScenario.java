package org.ftqueue.it;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDateTime;
import java.time.format.DateTimeFormatter;
import java.util.ArrayDeque;
import java.util.Deque;
import org.ftqueue.Tier;
import org.ftqueue.client.ClientOptions;
import org.ftqueue.it.check.Checks;
import org.ftqueue.it.check.History;
import org.ftqueue.it.check.HistoryText;
import org.ftqueue.it.check.Verdict;
import org.ftqueue.it.load.Drain;
import org.ftqueue.it.load.Load;
import org.ftqueue.it.load.Recorder;
import org.ftqueue.it.load.RecordingClient;
import org.ftqueue.it.load.Workload;
import org.ftqueue.it.process.Distribution;
import org.ftqueue.it.process.FileTree;
import org.ftqueue.it.process.TestGroup;
import org.ftqueue.it.terminal.InProcessFtq;
import org.ftqueue.it.terminal.UserEnvironment;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * A sequencer group for one test, with the history of everything that was recorded on it, and somebody with a home
 * directory of his own who types commands. When a test failed, history and logs are kept under {@code target/evidence}.
 */
final class GroupScenario implements BeforeEachCallback, AfterEachCallback {
    private static final Duration DEADLINE = Duration.ofSeconds(30);

    private final long seed = Tier.seed();
    private final Deque<AutoCloseable> opened = new ArrayDeque<>();
    private Recorder recorder;
    private TestGroup group;
    private Path home;

    @Override
    public void beforeEach(ExtensionContext context) throws IOException {
        recorder = new Recorder();
        home = Files.createTempDirectory("ftq-home-");
    }

    @Override
    public void afterEach(ExtensionContext context) throws Exception {
        try {
            if (context.getExecutionException().isPresent() && group != null) {
                keepEvidence(context);
            }
        } finally {
            while (!opened.isEmpty()) {
                opened.pop().close();
            }
            FileTree.delete(home);
        }
    }

    /** A group of which nothing runs yet. */
    TestGroup group(int members, String... words) {
        return opened(TestGroup.of(Distribution.ofSystemProperty(), members, words));
    }

    /** The same, of a group that begins with one member and has at most so many. */
    TestGroup growingGroup(int most, String... words) {
        return opened(TestGroup.growing(Distribution.ofSystemProperty(), most, words));
    }

    private TestGroup opened(TestGroup made) {
        group = made;
        opened.push(made);
        return made;
    }

    /** Decides what a test leaves to chance; {@code -Dftq.seed} repeats it. */
    long seed() {
        return seed;
    }

    Path home() {
        return home;
    }

    Recorder recorder() {
        return recorder;
    }

    /** Commands mean the group. */
    InProcessFtq ftq() {
        return new InProcessFtq(user().with("FTQ_CONNECT", group.config().address()));
    }

    /** Whose commands mean nothing by themselves. */
    UserEnvironment user() {
        return UserEnvironment.at(home);
    }

    RecordingClient recordingClient() {
        RecordingClient client = new RecordingClient(options(), recorder);
        opened.push(client);
        return client;
    }

    Load load(Workload workload) {
        Load load = Load.start(workload, options(), recorder);
        opened.push(load);
        return load;
    }

    private ClientOptions options() {
        return ClientOptions.of(group.addresses()).withDeadline(DEADLINE);
    }

    /** Drains the queues and checks the history; compares what the members hold. */
    void conclude() {
        group.assertNoneDied();
        Drain.all(recordingClient(), recorder);
        History history = recorder.history();
        Verdict verdict = Checks.verdict(history);
        assertThat(verdict).as("seed " + seed + ": " + verdict).isEqualTo(new Verdict.Passed());
        assertThat(history.unknownCommands())
                .as("nobody crashed, so nothing is unknown")
                .isEmpty();
        long delivered = group.report(0).orElseThrow().protocol().nextDelivered();
        for (int member : group.running()) {
            group.awaitReport(member, report -> report.protocol().nextDelivered() >= delivered);
        }
        System.out.println(history.answered() + " answers checked; longest silence "
                + history.longestSilence().toMillis() + " ms; seed " + seed);
    }

    private void keepEvidence(ExtensionContext context) throws IOException {
        String test = context.getRequiredTestClass().getSimpleName() + "-"
                + context.getDisplayName().replaceAll("[^A-Za-z0-9]+", "-");
        String time = LocalDateTime.now().format(DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss"));
        Path evidence = Files.createDirectories(Path.of("target", "evidence", test + "-" + time));
        for (int member : group.config().ids()) {
            System.out.println("member " + member + ": "
                    + group.report(member).map(Object::toString).orElse("down, paused or silent"));
        }
        group.killAll();
        group.keepEvidence(evidence.resolve("group"));
        Files.writeString(evidence.resolve("history.txt"), HistoryText.write(recorder.history()));
        System.out.println(
                "seed " + seed + " (repeat with -Dftq.seed=" + seed + "); evidence in " + evidence.toAbsolutePath());
    }
}
