package org.ftqueue.it.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import org.awaitility.Awaitility;
import org.ftqueue.api.Label;
import org.ftqueue.api.NodeId;
import org.ftqueue.api.QueueRef;
import org.ftqueue.client.ClientOptions;
import org.ftqueue.client.FtqClient;
import org.ftqueue.edge.http.ConsoleToken;
import org.ftqueue.it.cluster.Roles;
import org.ftqueue.it.process.SharedCluster;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** {@code ftq worker list} and the console find the workers at every node. */
class WorkerListIT {
    private static final String ADDRESS = "\t-\t127\\.0\\.0\\.1:\\d+\t";

    @RegisterExtension
    static final Desk DESK = new Desk(SharedCluster.THREE_NODES);

    private static FtqClient connectTo(NodeId node) {
        return FtqClient.connect(
                ClientOptions.of(List.of(DESK.cluster().address(node))).withOnlyThese());
    }

    /** Takes one job, or goes on waiting for it. */
    private static void take(FtqClient client, String queue, String name) {
        var unused = client.takeItems(
                List.of(QueueRef.of(Label.of(queue))), 1, Duration.ofMinutes(10), Duration.ofMinutes(10), name);
    }

    private static void awaitList(String pattern) {
        Awaitility.await()
                .untilAsserted(() ->
                        assertThat(DESK.inProcess().done("worker", "list")).matches(pattern));
    }

    @Test
    void workersAtAnyNodeAreListedWhileTheyAreConnected() throws IOException {
        InProcessFtq ftq = DESK.inProcess();
        ftq.done("queue", "create", "mail");
        ftq.done("queue", "create", "photos");
        ftq.done("queue", "push", "photos", "cat");
        Roles roles = Roles.of(DESK.cluster());
        NodeId follower = roles.followers().get(0);
        String busyRow = "web:7\tbusy\t1\t\\d+\tphotos" + ADDRESS + roles.leader() + "\n";

        try (FtqClient busy = connectTo(roles.leader())) {
            take(busy, "photos", "web:7");
            try (FtqClient idle = connectTo(follower)) {
                take(idle, "mail", "a\u001b[2J\tb");
                awaitList("a.u001b.2J.tb\tidle\t0\t\\d+\tmail" + ADDRESS + follower + "\n" + busyRow);
                assertThat(ftq.done("worker", "list", "photos")).matches(busyRow);
                assertThat(JsonFields.of(ftq.done("worker", "list", "-o", "json"))
                                .values())
                        .containsKeys("complete", "workers[].name", "workers[].heardMillis", "workers[].queues");
                assertThat(consoleOf(roles.followers().get(1))).contains("\"web:7\"", "\"idle\"", "[\"mail\"]");
            }
            awaitList(busyRow);
        }
        awaitList("");

        FtqCommand.Ended misspelt = ftq.run("worker", "list", "mial");
        assertThat(misspelt.err()).contains("NO_SUCH_QUEUE");
        assertThat(misspelt.code()).isOne();
    }

    @Test
    void aScriptDestroysAQueueOfWaitingWorkersWithAWarning() {
        InProcessFtq ftq = DESK.inProcess();
        ftq.done("queue", "create", "awaited");
        try (FtqClient client =
                FtqClient.connect(ClientOptions.of(DESK.cluster().addresses()))) {
            QueueRef queue = QueueRef.of(Label.of("awaited"));
            take(client, "awaited", "web:7");
            Awaitility.await()
                    .until(() -> client.details(queue).join().traffic().waiting() == 1);

            FtqCommand.Ended refused = ftq.run("queue", "destroy", "awaited");

            assertThat(refused.err()).startsWith("ftq: queue 'awaited' has 1 waiting worker,");
            assertThat(refused.code()).isEqualTo(2);
            assertThat(ftq.done("queue", "destroy", "awaited", "--force")).isEqualTo("0\n");
        }
    }

    private static String consoleOf(NodeId node) throws IOException {
        String fragment = ConsoleToken.read(DESK.cluster().dataOf(node)).fragment();
        var request = (HttpURLConnection) URI.create("http://" + DESK.cluster().httpAddress(node) + "/workers")
                .toURL()
                .openConnection();
        request.setRequestProperty("ftqueue-console", "1");
        request.setRequestProperty("Authorization", "Bearer " + fragment.substring(fragment.indexOf('=') + 1));
        try (var body = request.getInputStream()) {
            return new String(body.readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
