package org.ftqueue.shell.command.install;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.ftqueue.FreePorts;
import org.ftqueue.Slow;
import org.ftqueue.api.NodeId;
import org.ftqueue.config.ClusterConfigFile;
import org.ftqueue.env.FileTree;
import org.ftqueue.node.FtqNode;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Installed nodes in this JVM. A machine's name is its directory. */
@Slow
@Timeout(value = 5, unit = TimeUnit.MINUTES)
class InstalledStartTest {
    private static final String ADMIN = " --context prod --deadline 2m";

    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final Map<String, Future<FtqNode>> running = new HashMap<>();
    private final BlockingQueue<String> lines = new LinkedBlockingQueue<>();

    private SetUp operator = new SetUp(Path.of(""));

    /** Other tests use the default ports. */
    private void init(Path root, String hosts) throws IOException {
        operator = new SetUp(root);
        operator.init(hosts);
        Path file = operator.path("prod/cluster.yaml");
        Files.writeString(
                file,
                Pattern.compile("(?<=: )[0-9]{4}(?=[,}])")
                                .matcher(Files.readString(file))
                                .replaceAll(port -> Integer.toString(FreePorts.take()))
                        + "raft: {electionTimeoutMinMillis: 1500}\n");
        operator.ftq("init prod --out ~/prod");
    }

    private void installAndStart(String node, String machine) {
        operator.install(node, machine);
        start(node, machine);
    }

    private void start(String node, String machine) {
        Path file = operator.path(machine + "/cluster.yaml");
        assertThat(InstalledStart.appliesTo(file)).isTrue();
        running.put(
                machine,
                threads.submit(
                        () -> InstalledStart.start(ClusterConfigFile.read(file), NodeId.parse(node), lines::add)));
    }

    private FtqNode started(String machine) throws Exception {
        return Objects.requireNonNull(running.get(machine)).get();
    }

    private void stop(String machine) throws Exception {
        started(machine).close();
        running.remove(machine);
    }

    @AfterEach
    void stopAll() throws Exception {
        threads.shutdownNow();
        assertThat(threads.awaitTermination(1, TimeUnit.MINUTES)).isTrue();
        for (Future<FtqNode> node : running.values()) {
            try {
                node.get().close();
            } catch (ExecutionException wasStillWaiting) {
                // It has released everything.
            }
        }
    }

    @Test
    void aMachineIsReplacedUnderItsNameInThreeCommands(@TempDir Path root) throws Exception {
        init(root, "localhost:1001,localhost:1002,localhost:1003");
        List.of("1", "2", "3").forEach(number -> installAndStart("n" + number, "m" + number));
        operator.ftq("queue create jobs" + ADMIN);
        operator.ftq("queue push jobs kept" + ADMIN);
        operator.ftq("cert client stranger --dir ~/prod/certs");
        String address =
                operator.bundle("n3").configuration().parse().nodes().get(2).binaryAddress();
        operator.ftq(
                5, "queue purge jobs --yes --deadline 2m --certificate ~/prod/certs/stranger.pem --connect " + address);
        operator.ftq("cluster verify" + ADMIN);
        stop("m3");
        byte[] revoked = Files.readAllBytes(operator.path("prod/n3.bundle"));

        operator.ftq("init prod --out ~/prod");
        installAndStart("n3", "new");
        started("new");
        operator.ftq("cluster replace n3 " + address + ADMIN);

        assertThat(lines).anyMatch(line -> line.contains("n3 joins cluster prod as a new node"));
        assertThat(operator.mayFound("n3", "new")).isFalse();
        assertThat(operator.ftq("queue pop jobs --only n3" + ADMIN)).isEqualTo("kept\n");

        stop("new");
        lines.clear();
        Files.write(operator.path("prod/n3.bundle"), revoked);
        installAndStart("n3", "reimaged");
        while (!lines.take().contains("n3 joins cluster prod as a new node")) {
            assertThat(operator.path("reimaged/data/n3/node.json")).doesNotExist();
        }
        assertThat(operator.mayFound("n3", "reimaged")).isFalse();
    }

    @Test
    void theOnlyNodeFoundsNothingWithoutItsDiskAndCanBeRestored(@TempDir Path root) throws Exception {
        init(root, "127.0.0.1");
        assertThat(operator.ftq("node install ~/prod/n1.bundle --dir ~/a --backups ~/backups"))
                .contains("ftq backup create ~/backups --keep 24 --dir ~/a\n");
        start("n1", "a");
        operator.ftq("queue create jobs" + ADMIN);
        operator.ftq("queue push jobs kept" + ADMIN);
        operator.ftq("backup create ~/backup.ftqb --dir ~/a --deadline 2m");
        stop("a");
        assertThat(operator.mayFound("n1", "a")).isFalse();

        FileTree.delete(operator.path("a/data"));
        installAndStart("n1", "a");
        assertThat(lines.take()).contains("is empty, so n1 joins");
        assertThat(lines.take()).contains("must report the members");
        assertThat(operator.path("a/data/n1/node.json")).doesNotExist();

        operator.ftq("node install ~/prod/n1.bundle --dir ~/new --no-start");
        operator.ftq("backup restore ~/backup.ftqb --config ~/new/cluster.yaml --id n1");
        assertThat(operator.mayFound("n1", "new")).isFalse();
        assertThat(operator.install("n1", "new")).contains("keeps its data");
    }
}
