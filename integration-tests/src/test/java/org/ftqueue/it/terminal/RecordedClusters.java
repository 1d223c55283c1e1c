package org.ftqueue.it.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.ftqueue.admin.NodeProbe;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.config.ClusterConfig;
import org.ftqueue.config.ClusterConfigFile;
import org.ftqueue.harness.Waits;
import org.ftqueue.internal.cluster.Level;
import org.ftqueue.internal.cluster.NodeStatus;
import org.ftqueue.internal.env.Clock;
import org.ftqueue.it.process.ConfigPorts;
import org.ftqueue.it.process.FileTree;
import org.ftqueue.it.protocol.Json;
import org.ftqueue.it.release.Releases;
import org.ftqueue.it.upgrade.Release;
import org.ftqueue.node.FtqNode;
import org.ftqueue.node.StartMode;
import org.ftqueue.shell.command.CommandGrammar;
import org.ftqueue.shell.environment.ClusterChoice;
import org.ftqueue.shell.environment.ClusterOptions;
import org.ftqueue.shell.repl.LineParser;
import org.ftqueue.shell.repl.Statement;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.provider.Arguments;

/**
 * Unpacks the files that a release has left, and runs their nodes in this JVM. Their time of day goes on where the recording ended, since
 * the age of the files would count as an outage, and end delays.
 */
abstract class RecordedClusters {
    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path files;

    final Deque<Runnable> ends = new ArrayDeque<>();
    InProcessFtq ftq;
    private FtqNode running;
    private Clock clock;

    private record Earlier(long byMillis) implements Clock {
        @Override
        public long monotonicNanos() {
            return System.nanoTime();
        }

        @Override
        public long timeOfDayMillis() {
            return System.currentTimeMillis() - byMillis;
        }
    }

    /** Each release with the directory of each cluster that it left; a transcript has the same name. */
    static Stream<Arguments> allClusters() {
        return Stream.of(
                        "stopped",
                        "killed",
                        "secured",
                        "records",
                        "jobs",
                        "tenants",
                        "converting",
                        "checkpoints",
                        "serials")
                .flatMap(cluster -> Releases.files(cluster + ".txt").stream()
                        .map(transcript -> Arguments.of(transcript.getParent(), cluster)));
    }

    /** For each level, the cluster of its last release that has the most kinds of data. */
    static Stream<Arguments> richestClusters() {
        Map<Level, Arguments> lastOfLevel = new LinkedHashMap<>();
        allClusters().forEach(cluster -> lastOfLevel.put(levelOf((Path) cluster.get()[0]), cluster));
        return lastOfLevel.values().stream();
    }

    static Level levelOf(Path release) {
        return Release.of(release.getFileName().toString()).level();
    }

    @BeforeEach
    void findCommand() {
        ftq = new InProcessFtq(UserEnvironment.at(files.resolve("home")));
    }

    @AfterEach
    void stop() {
        ends.forEach(Runnable::run);
        stopNode();
    }

    void stopNode() {
        if (running != null) {
            running.close();
            running = null;
        }
    }

    void unpack(Path release) throws IOException {
        try (FileSystem left = FileSystems.newFileSystem(release.resolve("left.zip"))) {
            FileTree.copy(left.getPath("/"), files);
        }
        try (ZipFile left = new ZipFile(release.resolve("left.zip").toFile())) {
            long endMillis = left.stream().mapToLong(ZipEntry::getTime).max().orElseThrow();
            clock = new Earlier(System.currentTimeMillis() - endMillis);
        }
    }

    String quoted(String name) {
        return "'" + files.resolve(name) + "'";
    }

    /** Runs a line that means the cluster, group or run in this directory. */
    FtqCommand.Ended run(String directory, String line) {
        List<String> words =
                new ArrayList<>(List.of("--dir", files.resolve(directory).toString(), "-o", "json"));
        List<Statement> statements = Assertions.assertDoesNotThrow(() -> LineParser.parse(line, new CommandGrammar()));
        // With -e, ftq builds the whole tree of commands, which takes longer than most of them.
        boolean single = statements.size() == 1 && !line.contains(" -o ") && !line.contains(" --dir ");
        words.addAll(single ? statements.get(0).words() : List.of("-e", line));
        return ftq.run(words);
    }

    void succeed(String directory, String line) {
        FtqCommand.Ended ended = run(directory, line);
        assertThat(ended.code()).as("%s: %s", line, ended.err()).isZero();
    }

    void start(String directory, String command, String options) {
        ends.push(() -> run(directory, command + " stop"));
        succeed(directory, command + " start " + options);
    }

    /** Other tests may have the ports that it had. */
    void readdress(String directory) throws IOException {
        String file = directory + "/cluster.yaml";
        ConfigPorts.renew(files.resolve(file));
        succeed(directory, "node readdress --id n1 --yes --config " + quoted(file));
    }

    void startCluster(String directory) throws IOException {
        readdress(directory);
        restartNode(directory);
    }

    /** Runs the only node of a cluster in this JVM, and waits until it answers. */
    void restartNode(String directory) {
        stopNode();
        ClusterConfig config = ClusterConfigFile.read(files.resolve(directory).resolve("cluster.yaml"));
        running = FtqNode.start(config, config.nodes().get(0).id(), StartMode.REFUSE, line -> {}, clock, code -> {
            throw new AssertionError("the node has halted with exit code " + code);
        });
        succeed(directory, "queue limits --deadline 60s");
    }

    NodeAddress node(String directory) {
        return ClusterChoice.choose(
                        new ClusterOptions(Optional.empty(), Optional.of(files.resolve(directory)), Optional.empty()),
                        ftq.environment())
                .nodes()
                .get(0);
    }

    NodeStatus status(String directory) {
        return NodeProbe.status(node(directory), Waits.TIMEOUT).join();
    }

    int level(String directory) {
        return Integer.parseInt(String.valueOf(
                Json.object(run(directory, "cluster status").out()).get("level")));
    }
}
