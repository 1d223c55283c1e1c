package org.ftqueue.it.once;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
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
import org.ftqueue.client.WorkHandler;
import org.ftqueue.client.WorkOptions;
import org.ftqueue.config.ClusterConfig;
import org.ftqueue.config.ClusterConfigFile;
import org.ftqueue.config.NodeConfig;
import org.ftqueue.harness.Waits;
import org.ftqueue.it.process.ConfigPorts;
import org.ftqueue.it.process.FileTree;
import org.ftqueue.it.process.Python;
import org.ftqueue.it.release.Releases;
import org.ftqueue.it.terminal.InProcessFtq;
import org.ftqueue.it.terminal.UserEnvironment;
import org.ftqueue.it.upgrade.Release;
import org.ftqueue.node.FtqNode;
import org.ftqueue.node.StartMode;
import org.ftqueue.outbox.Once;
import org.ftqueue.outbox.relay.Sql;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.sqlite.SQLiteDataSource;

/**
 * Workers of this build send the pushes that crashed workers of a release have left in {@code ftq_once}, and repeat none that the
 * cluster has. The label of a queue tells where the cluster has the serials of its job, and which worker has written the rows.
 *
 * <p>Each recorded job has called once twice, and its worker has crashed before it sent the second push. The database has no outbox.
 */
@Tag("data")
class UnsentPushesIT {
    private static final List<String> RUN_AGAIN = List.of("snapshot.java", "log.python");
    private static final List<String> CANCELLED = List.of("snapshot.python", "log.java");
    private static final List<String> QUEUES =
            Stream.concat(RUN_AGAIN.stream(), CANCELLED.stream()).toList();
    private static final long UNCONFIRMED = 1L << 62;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path files;

    private FtqNode node;
    private final SQLiteDataSource database = new SQLiteDataSource();
    private Process worker;

    /** These releases stored pushes there. CI takes only the last. */
    static Stream<Arguments> releasesAndLanguages() {
        List<Release> releases =
                Tier.sized(List.of(Release.V0_9_0), List.of(Release.V0_7_0, Release.V0_8_0, Release.V0_9_0));
        return Releases.files("serials.txt").stream()
                .map(Path::getParent)
                .filter(folder -> releases.stream().anyMatch(release -> folder.endsWith(release.toString())))
                .flatMap(release -> Stream.of(Arguments.of(release, "java"), Arguments.of(release, "python")));
    }

    @AfterEach
    void stop() throws InterruptedException {
        Once.removeDatabase(database);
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

            // Rows go when a worker starts or ends after their job has ended, and otherwise only each minute.
            if (language.equals("java")) {
                startJavaWorkers(nodes, client);
            } else {
                startPythonWorkers(nodes);
            }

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

    @Test
    void aJobThatFindsThemSendsThemThoughNobodyHasNamedTheDatabase() throws Exception {
        List<NodeAddress> nodes =
                startCluster((Path) releasesAndLanguages().toList().get(0).get()[0]);
        makeRowsDue();
        try (FtqClient client = FtqClient.connect(ClientOptions.of(nodes))) {
            client.work(
                            WorkOptions.of(RUN_AGAIN.toArray(String[]::new)).withCount(RUN_AGAIN.size()),
                            item -> Once.run(database, item, "first", connection -> null))
                    .ended()
                    .get(Waits.SECONDS, TimeUnit.SECONDS);

            assertThat(RUN_AGAIN)
                    .allSatisfy(queue -> assertThat(items(client, queue + ".receipts"))
                            .extracting(item -> Item.text(item.body()))
                            .containsExactly("sent", "unsent"));
        }
    }

    private List<NodeAddress> startCluster(Path release) throws IOException {
        try (FileSystem left = FileSystems.newFileSystem(release.resolve("left.zip"))) {
            FileTree.copy(left.getPath("/serials"), files);
        }
        Path file = files.resolve("cluster.yaml");
        ConfigPorts.renew(file);
        InProcessFtq ftq = new InProcessFtq(UserEnvironment.at(files.resolve("home")));
        ftq.done("node", "readdress", "--id=n1", "--yes", "--config=" + file);
        ClusterConfig config = ClusterConfigFile.read(file);
        NodeConfig only = config.nodes().get(0);
        node = FtqNode.start(config, only.id(), StartMode.REFUSE, line -> {});
        List<NodeAddress> nodes = List.of(new NodeAddress(only.host(), only.binaryPort()));
        ftq.done("--connect", NodeAddress.join(nodes), "cluster", "upgrade");
        return nodes;
    }

    /** This machine's clock may be behind the one that wrote them. */
    private void makeRowsDue() throws SQLException {
        database.setUrl("jdbc:sqlite:" + files.resolve("once.sqlite"));
        Sql.run(database, "UPDATE ftq_once SET check_at_ms = ? WHERE check_at_ms > ?", UNCONFIRMED, UNCONFIRMED);
    }

    /** The second worker ends with its client. */
    private void startJavaWorkers(List<NodeAddress> nodes, FtqClient client) throws Exception {
        Once.addDatabase(database);
        WorkOptions options = WorkOptions.of(QUEUES.toArray(String[]::new));
        WorkHandler finish = item -> Once.run(database, item, "other", connection -> null);
        try (FtqClient first = FtqClient.connect(ClientOptions.of(nodes))) {
            first.work(options.withCount(RUN_AGAIN.size()), finish).ended().get(Waits.SECONDS, TimeUnit.SECONDS);
        }
        client.work(options, finish);
    }

    private void startPythonWorkers(List<NodeAddress> nodes) throws IOException {
        ProcessBuilder program = Python.withSources()
                .command(
                        nodes,
                        "src/test/jobs/finish.py",
                        files.resolve("once.sqlite").toString());
        program.command().addAll(QUEUES);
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
