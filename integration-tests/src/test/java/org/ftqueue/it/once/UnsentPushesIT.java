package org.ftqueue.it.once;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.ftqueue.Tier;
import org.ftqueue.api.Item;
import org.ftqueue.api.ItemFilter;
import org.ftqueue.api.Label;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.QueuedItem;
import org.ftqueue.client.ClientOptions;
import org.ftqueue.client.FtqClient;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.config.ClusterConfig;
import org.ftqueue.config.ClusterConfigFile;
import org.ftqueue.config.NodeConfig;
import org.ftqueue.harness.Waits;
import org.ftqueue.it.process.ConfigPorts;
import org.ftqueue.it.process.Distribution;
import org.ftqueue.it.process.FileTree;
import org.ftqueue.it.process.Python;
import org.ftqueue.it.release.Releases;
import org.ftqueue.it.terminal.InProcessFtq;
import org.ftqueue.it.terminal.UserEnvironment;
import org.ftqueue.it.upgrade.Release;
import org.ftqueue.node.FtqNode;
import org.ftqueue.node.StartMode;
import org.ftqueue.outbox.Sql;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.sqlite.SQLiteDataSource;

/**
 * Workers of this build send the pushes that crashed workers of a release have left in {@code ftq_once}, and repeat none that the
 * cluster has. The label of a queue tells where the cluster has the serials of its job, and which worker has written the rows.
 */
class UnsentPushesIT {
    private static final List<String> RUN_AGAIN = List.of("snapshot.java", "log.python");
    private static final List<String> CANCELLED = List.of("snapshot.python", "log.java");
    private static final List<String> QUEUES =
            Stream.concat(RUN_AGAIN.stream(), CANCELLED.stream()).toList();
    private static final long UNCONFIRMED = 1L << 62;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path files;

    private FtqNode node;
    private Process worker;

    /** The second tier takes only the last release. */
    static Stream<Arguments> releasesAndLanguages() {
        return Releases.files("serials.txt").stream()
                .map(Path::getParent)
                .filter(release -> Tier.sized(release.endsWith(Release.PREVIOUS.toString()), true))
                .flatMap(release -> Stream.of(Arguments.of(release, "java"), Arguments.of(release, "python")));
    }

    @AfterEach
    void stop() throws InterruptedException {
        if (worker != null) {
            worker.destroyForcibly().waitFor();
        }
        if (node != null) {
            node.close();
        }
    }

    @ParameterizedTest
    @MethodSource("releasesAndLanguages")
    void theyArriveOnceWhetherOrNotTheirJobRunsAgain(Path release, String language) throws Exception {
        List<NodeAddress> nodes = startCluster(release);
        makeRowsDue();
        try (FtqClient client = FtqClient.connect(ClientOptions.of(nodes).withDeadline(Waits.TIMEOUT))) {
            assertReceipts(client, "sent");
            for (String queue : CANCELLED) {
                client.cancel(
                                QueueRef.of(Label.of(queue)),
                                List.of(items(client, queue).get(0).id()))
                        .join();
            }

            startWorker(language, nodes);

            Awaitility.await("the pushes; the worker's log is in " + files)
                    .atMost(Waits.TIMEOUT)
                    .untilAsserted(() -> {
                        assertThat(QUEUES)
                                .allSatisfy(queue ->
                                        assertThat(items(client, queue)).isEmpty());
                        assertReceipts(client, "sent", "unsent");
                    });
        }
    }

    private List<NodeAddress> startCluster(Path release) throws IOException {
        try (FileSystem left = FileSystems.newFileSystem(release.resolve("left.zip"))) {
            FileTree.copy(left.getPath("/serials"), files);
        }
        Path file = files.resolve("cluster.yaml");
        ConfigPorts.renew(file);
        new InProcessFtq(UserEnvironment.at(files.resolve("home")))
                .done("node", "readdress", "--id=n1", "--yes", "--config=" + file);
        ClusterConfig config = ClusterConfigFile.read(file);
        NodeConfig only = config.nodes().get(0);
        node = FtqNode.start(config, only.id(), StartMode.REFUSE, line -> {});
        return List.of(new NodeAddress(only.host(), only.binaryPort()));
    }

    /** This machine's clock may be behind the one that wrote them. */
    private void makeRowsDue() throws SQLException {
        SQLiteDataSource database = new SQLiteDataSource();
        database.setUrl("jdbc:sqlite:" + files.resolve("once.sqlite"));
        Sql.run(database, "UPDATE ftq_once SET check_at_ms = ? WHERE check_at_ms > ?", UNCONFIRMED, UNCONFIRMED);
    }

    private void startWorker(String language, List<NodeAddress> nodes) throws IOException {
        ProcessBuilder program = language.equals("python")
                ? Python.withSources().command("src/test/release/owe.py")
                : new ProcessBuilder(
                        Distribution.javaExecutable().toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-Dftq.jvm=owing",
                        "-cp",
                        System.getProperty("java.class.path"),
                        OwingWorker.class.getName());
        program.command().addAll(List.of(files.resolve("once.sqlite").toString(), "finish"));
        program.command().addAll(QUEUES);
        program.environment().put("FTQ_CONNECT", NodeAddress.join(nodes));
        worker = program.redirectErrorStream(true)
                .redirectOutput(files.resolve("worker.log").toFile())
                .start();
    }

    private static void assertReceipts(FtqClient client, String... bodies) {
        for (String queue : QUEUES) {
            assertThat(items(client, queue + ".receipts"))
                    .as("receipts of %s", queue)
                    .extracting(item -> Item.text(item.body()))
                    .containsExactly(bodies);
        }
    }

    private static List<QueuedItem> items(FtqClient client, String queue) {
        return client.items(QueueRef.of(Label.of(queue)), ItemFilter.ALL, Optional.empty(), 10)
                .join()
                .items();
    }
}
