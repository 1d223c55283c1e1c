package org.ftqueue.it.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.ftqueue.api.NodeId;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.config.ClusterConfigFile;
import org.ftqueue.config.NodeConfig;
import org.ftqueue.it.PageBlocks;
import org.ftqueue.it.process.ClusterSpec;
import org.ftqueue.it.process.Distribution;
import org.ftqueue.it.process.StoredChunks;
import org.ftqueue.it.process.TestCluster;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/**
 * Types the commands of the pages about mistakes and lost sites, on three nodes in this JVM that keep their backlog on disk. The test
 * stands in for systemd and its journal.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class RecoveryPagesIT {
    private static final String MISTAKES = "operating/mistakes.md";
    private static final Pattern SYSTEMCTL = Pattern.compile("systemctl (start|stop) ftq@(n\\d)");
    private static final Logger AUDIT = (Logger) LoggerFactory.getLogger("org.ftqueue.access");
    private static final ListAppender<ILoggingEvent> JOURNAL = new ListAppender<>();

    private static TestCluster cluster;

    @TempDir
    private Path home;

    /** Words of the page, and what the reader types instead. */
    private final Map<String, String> instead = new LinkedHashMap<>();

    private InProcessFtq ftq;
    private NodeId follower;

    @BeforeAll
    static void start() {
        JOURNAL.list = new CopyOnWriteArrayList<>();
        JOURNAL.start();
        AUDIT.addAppender(JOURNAL);
        AUDIT.setLevel(Level.INFO);
        cluster = TestCluster.start(
                Distribution.ofSystemProperty(),
                ClusterSpec.inThisJvm(3).withItemMemory(64).withSnapshotEvery(40));
    }

    @AfterAll
    static void stop() {
        AUDIT.setLevel(null);
        AUDIT.detachAppender(JOURNAL);
        cluster.close();
    }

    @BeforeEach
    void findFollower() {
        ftq = new InProcessFtq(UserEnvironment.at(home).with("FTQ_CONNECT", NodeAddress.join(cluster.addresses())));
        follower = cluster.followers().get(0);
        instead.put("n2", follower.value());
        instead.put("/srv/backups/BEFORE.ftqb", home + "/before.ftqb");
        instead.put("/var/lib/ftqueue", cluster.dataOf(follower).getParent().toString());
        instead.put("/var/tmp", home.toString());
        instead.put("/etc/ftqueue/cluster.yaml", cluster.file().toString());
    }

    @Test
    @Order(1)
    void aCopyGivesBackAllJobsOfAPurgedBacklogOnDiskAndABackupTheOlderOnes() throws IOException {
        List<String> jobs = IntStream.range(0, 300)
                .mapToObj(number -> number + "x".repeat(2_000))
                .toList();
        ftq.done("queue", "create", "orders");
        ftq.done("queue", "create", "others");
        push("orders", jobs.subList(0, 200));
        ftq.done("backup", "create", home + "/before.ftqb");
        push("orders", jobs.subList(200, 300));
        Awaitility.await("a snapshot with chunks").until(() -> {
            ftq.done("queue", "size", "orders");
            return !new StoredChunks(cluster, follower).listed().names().isEmpty();
        });
        ftq.done("queue", "purge", "orders", "--yes");
        ftq.done("queue", "push", "others", "after the purge");
        cluster.awaitCaughtUp(follower);

        List<String> blocks = PageBlocks.of(MISTAKES, "console");
        type(blocks.get(0));
        readAuditLine(type(blocks.get(1)), "purge 'orders'; items deleted: 300");
        assertThat(type(blocks.get(2))).contains("300 " + home);
        type(blocks.get(3));

        assertThat(home.resolve("copy")).doesNotExist();
        assertThat(popAll("orders")).isEqualTo(jobs);
        assertThat(popAll("others")).containsExactly("after the purge");

        assertThat(type(blocks.get(4))).contains("200 " + home);
        instead.put("undo-", "undo-again-");
        type(blocks.get(3));
        assertThat(popAll("orders")).isEqualTo(jobs.subList(0, 200));
        ftq.done("cluster", "verify");
    }

    /** The test holds every port of the stopped cluster. So the copy can listen on none, and whatever it sends there shows. */
    @Test
    @Order(2)
    void theCopyOfADestroyedQueueNeitherListensNorSends() throws IOException {
        instead.put("orders", "parcels");
        ftq.done("queue", "create", "parcels");
        ftq.done("queue", "push", "parcels", "leased", "waiting");
        ftq.done("queue", "take", "parcels");
        ftq.done("queue", "destroy", "parcels", "--force");
        cluster.awaitCaughtUp(follower);
        List<String> blocks = PageBlocks.of(MISTAKES, "console");
        type(blocks.get(0));
        readAuditLine(type(blocks.get(1)), "destroy 'parcels'; items deleted: 2");

        cluster.awaitCaughtUp(follower);
        cluster.nodes().forEach(cluster::terminate);
        List<ServerSocket> ports = new ArrayList<>();
        try {
            for (NodeConfig node : ClusterConfigFile.read(cluster.file()).nodes()) {
                for (int port : List.of(
                        node.raftPort(),
                        node.binaryPort(),
                        node.grpcPort().orElseThrow(),
                        node.linePort().orElseThrow(),
                        node.httpPort().orElseThrow())) {
                    ports.add(new ServerSocket(port, 10, InetAddress.getLoopbackAddress()));
                }
            }
            type(blocks.get(2));
            List<Integer> received = new ArrayList<>();
            for (ServerSocket port : ports) {
                received.addAll(bytesOfEachConnection(port));
            }
            assertThat(received)
                    .as("'recover' only looks whether the members run")
                    .containsExactly(0, 0, 0);
        } finally {
            for (ServerSocket port : ports) {
                port.close();
            }
        }
        cluster.heal();

        ftq.done("queue", "create", "parcels");
        type(blocks.get(3));
        assertThat(popAll("parcels")).containsExactly("leased", "waiting");
    }

    @Test
    @Order(3)
    void onlyTheJobsThatWereDoneDuringTheBadDeploymentRunAgain() throws IOException {
        ftq.done("queue", "create", "invoices");
        ftq.done("queue", "set", "invoices", "--keep-done", "1h");
        finishAfterTheLastJob("before");
        instead.put("2027-01-04T14:00", finishAfterTheLastJob("skipped"));
        instead.put("2027-01-04T15:30", finishAfterTheLastJob("after"));

        type(PageBlocks.of(MISTAKES, "console").get(5));

        assertThat(popAll("invoices")).containsExactly("skipped");
    }

    @Test
    @Order(4)
    void threeSitesLoseNothingAndOneNodeAtASecondSiteKeepsWhatItHas() throws IOException {
        NodeId survivor = new NodeId("n3");
        ftq.done("queue", "create", "sites");
        ftq.done("queue", "push", "sites", "first");
        cluster.terminate(new NodeId("n1"));
        ftq.done("queue", "push", "sites", "second");
        cluster.awaitCaughtUp(survivor);
        cluster.terminate(new NodeId("n2"));

        assertThat(type(PageBlocks.of("operating/sites.md", "console").get(0))).contains("sites");

        assertThat(popAll("sites")).containsExactly("first", "second");
    }

    /** Pushes and acknowledges a job, and returns its {@code doneAt}, which is in a later second than that of the jobs before. */
    private String finishAfterTheLastJob(String body) {
        Instant begun = Instant.now();
        Awaitility.await().until(() -> Instant.now().isAfter(begun.plusSeconds(2)));
        ftq.done("queue", "push", "invoices", body);
        ftq.done(
                "queue",
                "ack",
                "invoices",
                ftq.done("queue", "take", "invoices").split("\t", 2)[0]);
        Matcher doneAt = Pattern.compile("\"doneAt\":\"([-0-9T:]+)")
                .matcher(ftq.done("queue", "export", "invoices", "--state", "done", "--match", body));
        assertThat(doneAt.find()).isTrue();
        return doneAt.group(1);
    }

    private void readAuditLine(String found, String expected) {
        Matcher line = Pattern.compile(expected + "; log entry (\\d+)\n").matcher(found);
        assertThat(line.find()).as(found).isTrue();
        instead.put("4711", line.group(1));
    }

    /** Accepts the connections that were made before. */
    private static List<Integer> bytesOfEachConnection(ServerSocket port) throws IOException {
        List<Integer> lengths = new ArrayList<>();
        port.setSoTimeout(1);
        while (true) {
            try (Socket connection = port.accept()) {
                lengths.add(connection.getInputStream().readAllBytes().length);
            } catch (SocketTimeoutException noMore) {
                return lengths;
            }
        }
    }

    private void push(String queue, List<String> bodies) {
        List<String> words = new ArrayList<>(List.of("queue", "push", queue));
        words.addAll(bodies);
        ftq.done(words);
    }

    private List<String> popAll(String queue) {
        List<String> bodies = new ArrayList<>();
        while (!ftq.done("queue", "size", queue).equals("0\n")) {
            bodies.addAll(
                    ftq.done("queue", "pop", queue, "--count", "100").lines().toList());
        }
        return bodies;
    }

    /** Runs the commands of a {@code console} block, each of which must succeed; returns what they print. */
    private String type(String block) throws IOException {
        Pattern words = Pattern.compile(
                String.join("|", instead.keySet().stream().map(Pattern::quote).toList()));
        StringBuilder printed = new StringBuilder();
        for (String line : block.lines().filter(each -> each.startsWith("$ ")).toList()) {
            printed.append(run(words.matcher(line.substring("$ ".length()))
                    .replaceAll(word -> Matcher.quoteReplacement(instead.get(word.group())))));
        }
        return printed.toString();
    }

    private String run(String command) throws IOException {
        Matcher unit = SYSTEMCTL.matcher(command);
        if (unit.matches()) {
            NodeId node = new NodeId(unit.group(2));
            if (unit.group(1).equals("stop")) {
                cluster.terminate(node);
            } else {
                cluster.restart(node);
            }
            return "";
        }
        if (command.startsWith("ftq ")) {
            String[] commandAndFile = command.substring("ftq ".length()).split(" > ", 2);
            String out = ftq.done(commandAndFile[0].split(" ", -1));
            if (commandAndFile.length == 2) {
                Files.writeString(Path.of(commandAndFile[1]), out);
            }
            return out;
        }
        Files.write(
                home.resolve("journal"),
                JOURNAL.list.stream().map(ILoggingEvent::getFormattedMessage).toList());
        FtqCommand.Ended ended =
                FtqCommand.in(UserEnvironment.at(home)).shell("journalctl() { cat ~/journal; }; " + command);
        assertThat(ended.code()).as("%s: %s", command, ended.err()).isZero();
        return ended.out();
    }
}
