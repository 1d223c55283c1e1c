package org.ftqueue.it.route;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import org.ftqueue.api.Item;
import org.ftqueue.api.ItemId;
import org.ftqueue.it.PageBlocks;
import org.ftqueue.it.process.ClassArchive;
import org.ftqueue.it.process.FreePorts;
import org.ftqueue.it.process.Python;
import org.ftqueue.it.route.TestRoute.Reply;
import org.ftqueue.it.sqs.SqsPrograms;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The page on HTTP, and the programs in {@code conf/http}. */
class RouteExamplesIT extends RouteFixture {
    private static final String PAGE = "clients/http.md";
    private static final Path EXAMPLES = Python.repository().resolve("conf/http");

    private final int port = FreePorts.take(1).remove();
    private final URI gateway = SqsPrograms.freeEndpoint();
    private SqsPrograms programs;

    @BeforeEach
    void prepare(@TempDir Path directory) {
        programs = closedAfter(new SqsPrograms(directory, gateway));
        user.variables().forEach(programs::set);
        ClassArchive.variables(cluster.distribution()).forEach(programs::set);
        programs.set("PATH", cluster.distribution().home().resolve("bin") + ":" + System.getenv("PATH"));
        programs.set("PORT", port);
    }

    private SqsPrograms.Running type(String commands) throws IOException {
        return programs.start(
                "bash",
                "-ec",
                commands.replace(":3000/", ":" + port + "/")
                        .replace("127.0.0.1:9324", gateway.getAuthority())
                        .replace("conf/http", "'" + EXAMPLES + "'"));
    }

    @Test
    void thePageGoesFromCurlToAFinishedJob() throws Exception {
        assertThat(EXAMPLES.resolve("app.mjs"))
                .content()
                .contains(PageBlocks.of(PAGE, "js").get(0));
        SqsPrograms.Running servers = type(PageBlocks.of(PAGE, "sh").get(0) + "wait");
        await().untilAsserted(() -> assertThat(servers.output()).contains(gateway.toString()));
        String id = ftq("queue id pages").out().strip() + "-0";
        List<String> lines =
                PageBlocks.of(PAGE, "text").get(0).replace("1-0", id).lines().toList();

        assertThat(lines).hasSize(4);
        for (int i = 0; i < lines.size(); i += 2) {
            assertThat(type(lines.get(i).substring("$ ".length())).finish())
                    .containsSubsequence(lines.get(i + 1).split("…"));
        }
    }

    @Test
    void phpFinishesAndRejectsJobs() throws IOException {
        programs.start("php", "-S", "127.0.0.1:" + port, EXAMPLES.resolve("app.php"));
        ItemId words = push("één twee");
        ItemId blank = push(" ");

        ftq("work jobs --until-empty --url http://127.0.0.1:" + port + "/jobs");

        assertThat(status(words).result().map(Item::text)).contains("2 words");
        assertThat(reason(blank)).isEqualTo("no text");
    }

    /** A function that was frozen meets a dead connection in the same way. */
    @Test
    void nodePushesOnceThoughAnswersAreLost() throws Exception {
        URI api = URI.create("http://" + cluster.sqsAddress(cluster.awaitLeader()) + "/v1/queues/out/jobs");
        HttpClient http =
                HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
        serve(push -> {
            HttpResponse<String> stored = http.send(
                    HttpRequest.newBuilder(api)
                            .header(
                                    "Idempotency-Key",
                                    push.headers().get("Idempotency-Key").get(0))
                            .POST(HttpRequest.BodyPublishers.ofString(push.body()))
                            .build(),
                    HttpResponse.BodyHandlers.ofString());
            return switch (route.jobs().size()) {
                case 1 -> TestRoute.NONE;
                case 2 -> new Reply(502, "");
                default -> new Reply(stored.statusCode(), stored.body());
            };
        });
        programs.set("FTQ_API", route.url());
        programs.set("FTQ_ACCESS_KEY", TestRoute.SECRET);

        String printed =
                programs.start("node", EXAMPLES.resolve("push.mjs"), "out", "a").finish();

        assertThat(pushed())
                .singleElement()
                .satisfies(item -> assertThat(printed).contains(item.id() + "\n"));
    }
}
