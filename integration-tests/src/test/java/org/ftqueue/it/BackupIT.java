package org.ftqueue.it;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.ftqueue.api.NodeId;
import org.ftqueue.client.ClientOptions;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.config.ClusterConfigFile;
import org.ftqueue.it.check.Checks;
import org.ftqueue.it.check.Ending;
import org.ftqueue.it.check.Event;
import org.ftqueue.it.check.History;
import org.ftqueue.it.check.Verdict;
import org.ftqueue.it.cluster.Roles;
import org.ftqueue.it.load.Drain;
import org.ftqueue.it.load.Load;
import org.ftqueue.it.load.Recorder;
import org.ftqueue.it.load.RecordingClient;
import org.ftqueue.it.process.ClusterSpec;
import org.ftqueue.it.process.TestCluster;
import org.ftqueue.it.terminal.InProcessFtq;
import org.ftqueue.it.terminal.UserEnvironment;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** The state of a cluster outlives it, in a backup or on the one disk that is left; both under load, and both exactly. */
@Alone
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("release")
class BackupIT {
    private static final Pattern INDEX = Pattern.compile("\"index\":([0-9]+)");
    private static final long SOME_ANSWERS = 500;

    @RegisterExtension
    static final Scenario SCENARIO = Scenario.on(ClusterSpec.ofThree().withSnapshotEvery(200));

    @TempDir
    Path directory;

    private String ftq(String... words) {
        return new InProcessFtq(UserEnvironment.at(directory.resolve("home"))).done(words);
    }

    /** What was done up to the backup, and what is found in the cluster that was made out of it, are one history. */
    @Test
    @Order(1)
    void aBackupUnderLoadIsTheStateOfOneMoment() throws IOException {
        Recorder recorder = SCENARIO.recorder();
        Load load = SCENARIO.load();
        recorder.awaitFurtherAnswers(SOME_ANSWERS);
        String file = directory.resolve("monday.ftqb").toString();
        String nodes = NodeAddress.join(SCENARIO.cluster().addresses());

        long begun = recorder.now();
        Matcher index = INDEX.matcher(ftq("backup", "create", file, "--connect", nodes, "-o", "json"));
        assertThat(index.find()).isTrue();
        long last = Long.parseLong(index.group(1));
        load.finish();
        History before = upTo(last, recorder.history());
        assertThat(recorder.history().inOrderOfPosition())
                .as("whatever was answered when the command was given is in the backup")
                .filteredOn(event -> event.answer().returned() < begun)
                .isNotEmpty()
                .allMatch(event -> event.answer().position().index() <= last);
        assertThat(before.answered()).isLessThan(recorder.history().answered());

        Path restored = directory.resolve("restored");
        ftq("local", "start", "--dir", restored.toString(), "--from", file, "--no-paused");
        try {
            ftq("cluster", "verify", "--dir", restored.toString());
            List<Event> events = new ArrayList<>(before.events());
            events.addAll(drained(restored, recorder));
            assertThat(Checks.verdict(new History(events))).isEqualTo(new Verdict.Passed());
        } finally {
            ftq("local", "stop", "--dir", restored.toString());
        }
        // Whoever restores a node on another machine gets a member of the same cluster.
        Path elsewhere = directory.resolve("elsewhere");
        String config = restored.resolve("cluster.yaml").toString();
        assertThat(ftq(
                        "backup",
                        "restore",
                        file,
                        "--config",
                        config,
                        "--id",
                        "2",
                        "--set",
                        "data=" + elsewhere,
                        "--no-paused"))
                .isEqualTo(elsewhere.resolve("n2") + "\n");
        assertThat(elsewhere.resolve("n2").resolve("node.json"))
                .hasSameTextualContentAs(restored.resolve("data").resolve("n2").resolve("node.json"));
        SCENARIO.conclude();
    }

    private static History upTo(long index, History history) {
        return new History(history.events().stream()
                .filter(event ->
                        !event.isAnswered() || event.answer().position().index() <= index)
                .toList());
    }

    /** Pops all that is in the other cluster, and returns the pops as if they had been made by one more client of this. */
    private static List<Event> drained(Path cluster, Recorder recorder) {
        Recorder own = new Recorder();
        long offset = recorder.now();
        int number = recorder.nextClient();
        List<NodeAddress> nodes = ClusterConfigFile.read(cluster.resolve("cluster.yaml")).nodes().stream()
                .map(node -> new NodeAddress(node.host(), node.binaryPort()))
                .toList();
        try (RecordingClient client = new RecordingClient(ClientOptions.of(nodes), own)) {
            Drain.all(client, recorder);
            return own.history().events().stream()
                    .map(pop -> new Event(
                            number,
                            pop.id(),
                            pop.invoked() + offset,
                            pop.operation(),
                            new Ending.Answered(
                                    pop.answer().returned() + offset,
                                    pop.answer().position(),
                                    pop.answer().result())))
                    .toList();
        }
    }

    /** The clients of the lost cluster go on with what is left of it, under their old sessions. */
    @Test
    @Order(2)
    void oneNodeOfThreeGoesOnWithEverythingThatItHeld() {
        TestCluster cluster = SCENARIO.cluster();
        Recorder recorder = SCENARIO.recorder();
        Load load = SCENARIO.load();
        Roles roles = Roles.of(cluster);
        NodeId survivor = roles.followers().get(0);
        recorder.awaitFurtherAnswers(SOME_ANSWERS);
        // From here on the two others must both have what is acknowledged.
        cluster.kill(roles.followers().get(1));
        recorder.awaitFurtherAnswers(SOME_ANSWERS);
        cluster.killAll();

        String data =
                cluster.directory().resolve("data").resolve(survivor.value()).toString();
        assertThat(ftq("recover", data)).matches(survivor + "\t[0-9]+\t[0-9]+\t[0-9]+\tyes\n");
        ftq("recover", data, "--apply", "--yes", "--no-paused");
        cluster.restart(survivor);

        recorder.awaitFurtherAnswers(SOME_ANSWERS);
        load.finish();
        Drain.all(SCENARIO.recordingClient(cluster.address(survivor)), recorder);
        assertThat(Checks.verdict(recorder.history())).isEqualTo(new Verdict.Passed());
    }
}
