package org.ftqueue.it.sqs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.ftqueue.api.NodeId;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.edge.http.ConsoleToken;
import org.ftqueue.it.Scenario;
import org.ftqueue.it.process.SharedCluster;
import org.ftqueue.it.protocol.Json;
import org.ftqueue.it.terminal.InProcessFtq;
import org.ftqueue.it.terminal.UserEnvironment;
import org.ftqueue.view.JobView;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** A field of {@link JobView} reaches the shell, the console and the JSON API without another edit. */
class JobViewIT {
    @RegisterExtension
    static final Scenario SCENARIO = Scenario.on(SharedCluster.THREE_NODES);

    private static final HttpClient HTTP = HttpClient.newHttpClient();

    @Test
    void eachInterfaceHasEachField(@TempDir Path home) throws Exception {
        InProcessFtq ftq = new InProcessFtq(UserEnvironment.at(home)
                .with("FTQ_CONNECT", NodeAddress.join(SCENARIO.cluster().addresses())));
        NodeId leader = SCENARIO.cluster().awaitLeader();
        JsonCaller api = new JsonCaller(HTTP, SqsSdk.endpoint(SCENARIO.cluster(), leader));
        String queue = SqsTestQueue.newName();
        String jobs = "/v1/queues/" + queue + "/jobs";
        ftq.done("queue", "create", queue);
        String id = api.post(jobs, "{\"item\":\"abc\"}").ids().get(0);

        Map<?, ?> shell = Json.object(ftq.done("queue", "status", queue, id, "-o", "json"));
        Map<?, ?> http = api.get(jobs + "/" + id).json(200);
        Map<?, ?> console = console(leader, "/item-status?queue=" + queue + "&id=" + id);

        assertThat(JobView.create().fields().keySet()).isNotEmpty().allSatisfy(field -> {
            assertThat(shell.get(field)).as(field).isNotNull().isEqualTo(http.get(field));
            // The console gets the body as Base64, and the checkpoints as a list.
            if (!Set.of("item", "checkpoints").contains(field)) {
                assertThat(console.get(field)).as(field).isEqualTo(shell.get(field));
            }
        });
        assertThat(console.get("base64")).isEqualTo("YWJj");
        assertThat(console.get("checkpoints")).isEqualTo(List.of());
    }

    private static Map<?, ?> console(NodeId node, String path) throws IOException, InterruptedException {
        String token = ConsoleToken.read(SCENARIO.cluster().dataOf(node)).fragment();
        HttpRequest request = HttpRequest.newBuilder(
                        URI.create("http://" + SCENARIO.cluster().httpAddress(node) + path))
                .header("ftqueue-console", "yes")
                .header("Authorization", token.replace("#token=", "Bearer "))
                .build();
        Map<?, ?> page = Json.object(
                HTTP.send(request, HttpResponse.BodyHandlers.ofString()).body());
        return (Map<?, ?>) ((List<?>) page.get("items")).get(0);
    }
}
