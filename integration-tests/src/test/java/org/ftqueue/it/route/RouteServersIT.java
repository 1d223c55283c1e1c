package org.ftqueue.it.route;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.ftqueue.NeedsRoot;
import org.ftqueue.api.Item;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.ItemState;
import org.ftqueue.api.QueuePage.QueueSummary;
import org.ftqueue.it.process.Python;
import org.ftqueue.it.sqs.SqsPrograms;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Routes on Debian's web servers. */
@NeedsRoot
@Tag("hunt")
class RouteServersIT extends RouteFixture {
    private WebServers servers;

    @BeforeEach
    void prepare(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory) {
        servers = closedAfter(new WebServers(directory));
    }

    @ParameterizedTest
    @ValueSource(strings = {"go run \"$0/app.go\"", "puma --threads 5:5 --bind tcp://127.0.0.1:$PORT \"$0/config.ru\""})
    void theExampleFinishesAndRejectsJobs(String command) throws IOException {
        servers.programs.set("PORT", servers.http);
        servers.programs.start("sh", "-c", command, Python.repository().resolve("conf/http"));
        ItemId words = push("één twee");
        ItemId blank = push(" ");

        ftq("work jobs --until-empty --url http://127.0.0.1:" + servers.http + "/jobs");

        assertThat(status(words).result().map(Item::text)).contains("2 words");
        assertThat(reason(blank)).isEqualTo("no text");
    }

    @Test
    void theWorkerSendsNoMoreThanPhpHasChildren() throws Exception {
        servers.startPhp();
        List<ItemId> ids = Stream.generate(() -> push("held")).limit(40).toList();
        SqsPrograms.Running worker = servers.work(
                cluster, "jobs --until-empty --parallel 16 --url http://127.0.0.1:" + servers.http + "/php");

        await().untilAsserted(() -> assertThat(worker.output()).contains("beside 5 open requests", "pm.max_children"));
        assertThat(client.size(JOBS).join()).isEqualTo(35);
        servers.release();

        worker.finish();
        assertThat(ids).allMatch(id -> status(id).state() == ItemState.DONE);
    }

    @Test
    void noJobFailsWhenReloadsCloseReusedHttpsConnections() throws Exception {
        servers.startPhp();
        SqsPrograms.Running worker = servers.work(
                cluster,
                "jobs --parallel 4 --header Connection:keep-alive --url https://localhost:" + servers.https + "/php");

        for (int reload = 0; reload < 20; reload++) {
            await().until(() -> {
                if (client.size(JOBS).join() < 200) {
                    client.push(JOBS, Collections.nCopies(200, Item.of("healthy")))
                            .join();
                }
                return servers.sawReuse();
            });
            servers.reloadProxy();
        }

        await().untilAsserted(() -> {
            QueueSummary jobs = client.details(JOBS).join().summary();
            assertThat(jobs.popped()).as(worker.output()).isEqualTo(jobs.pushed());
        });
        assertThat(worker.output()).doesNotContain("failed", "may still run");
    }

    @Test
    void httpsChecksTheNameAndAnEarlyRefusalIsRead() throws Exception {
        servers.startPhp();
        ItemId tooLarge = push("\n".repeat(Item.MAX_BYTES));
        ItemId large = push("x".repeat(1_000_000));

        SqsPrograms.Running wrongName = servers.work(cluster, "jobs --url https://127.0.0.1:" + servers.https + "/php");
        await().untilAsserted(() ->
                assertThat(wrongName.output()).contains("the TLS handshake failed: No subject alternative"));
        servers.work(cluster, "jobs --url https://localhost:" + servers.https + "/php");

        await().until(() -> status(large).state() == ItemState.DONE);
        assertThat(reason(tooLarge)).startsWith("HTTP 413");
    }
}
