package org.ftqueue.it.terminal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import javax.sql.DataSource;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.harness.Waits;
import org.ftqueue.it.PageBlocks;
import org.ftqueue.it.process.DatabaseServer;
import org.ftqueue.it.process.FreePorts;
import org.ftqueue.it.process.MySql;
import org.ftqueue.it.process.Postgres;
import org.ftqueue.it.process.SharedDatabases;
import org.ftqueue.it.terminal.FtqCommand.Ended;
import org.ftqueue.outbox.Outbox;
import org.ftqueue.outbox.relay.Sql;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** {@code ftq outbox} from the distribution, with real servers. */
class OutboxCommandIT {
    @RegisterExtension
    static final Desk DESK = new Desk();

    private static final String SECRET = "sesame";
    private static final String PASSWORD = "open/" + SECRET + "@1+";
    private static final String IN_URL = "open%2F" + SECRET + "@1+";
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final int ROWS = 40;

    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final int port = FreePorts.take(1).pop();

    @Test
    void thePageWorksOnPostgres() throws Exception {
        Postgres server = SharedDatabases.postgres();
        Sql.run(server.dataSource(), "CREATE USER relay PASSWORD '" + PASSWORD + "'");
        server.requirePasswordOf("relay");
        followThePage(server, "relay", "");
    }

    @Test
    void theSchemaOfThePageIsCreatedAndKeepsAllTablesOutOfPublic() throws Exception {
        Postgres server = SharedDatabases.postgres();
        String export = PageBlocks.of("clients/outbox.md", "sh")
                .get(0)
                .lines()
                .findFirst()
                .orElseThrow();
        String url = "postgresql://postgres@" + server.url().replaceAll(".*//|\\?.*", "")
                + export.replaceAll(".*(\\?.*)'", "$1");
        Ended created =
                FtqCommand.in(UserEnvironment.at(DESK.home())).run("outbox", "create-tables", "--database", url);
        assertThat(created.code()).as(created.err()).isZero();
        Sql.run(server.dataSource(), PageBlocks.of("clients/outbox.md", "sql").get(0));
        assertThat(Sql.run(server.dataSource(), "SELECT schemaname FROM pg_tables WHERE tablename LIKE 'ftq%'"))
                .containsExactly("ftq", "ftq", "ftq");
        Sql.run(server.dataSource(), "DROP SCHEMA ftq CASCADE");
    }

    @Test
    @Tag("hunt")
    void thePageWorksOnMySql() throws Exception {
        MySql server = SharedDatabases.mariaDb();
        Sql.run(server.dataSource(), "CREATE USER relay@localhost IDENTIFIED BY '" + PASSWORD + "'");
        followThePage(server, "relay@localhost", "?allowPublicKeyRetrieval=true");
    }

    private void followThePage(DatabaseServer server, String account, String query) throws Exception {
        DataSource database = server.dataSource();
        String queue = "receipts-" + port;
        String shown = server.url().replaceAll("jdbc:|\\?.*", "");
        FtqCommand ftq = FtqCommand.in(UserEnvironment.at(DESK.home())
                .with("FTQ_CONNECT", NodeAddress.join(DESK.cluster().addresses())));
        List<String> page =
                PageBlocks.of("clients/outbox.md", "sh").get(0).lines().toList();
        assertThat(page.get(0)).startsWith("export FTQ_DATABASE_URL=");
        Ended created = ftq.with("FTQ_DATABASE_URL", server.url())
                .shell(page.get(1).replace("receipts", queue) + "\n" + page.get(2));
        assertThat(created.out()).as(created.err()).endsWith(shown + "\n");
        Sql.run(database, "GRANT SELECT, UPDATE, DELETE ON ftq_outbox TO " + account);
        Sql.run(database, "GRANT SELECT, INSERT, UPDATE ON ftq_outbox_identity TO " + account);

        Ended denied = ftq.with("FTQ_DATABASE_URL", shown.replace("//", "//relay:wrong" + SECRET + "@") + query)
                .run("outbox", "create-tables", "--debug");
        assertThat(denied.code()).as(denied.err()).isEqualTo(5);
        assertThat(denied.err()).contains(shown).doesNotContain(SECRET);

        Path log = DESK.home().resolve("relay-" + port + ".log");
        ProcessBuilder builder = new ProcessBuilder(
                        page.get(3).replace("ftq", ftq.program().toString()).split(" "))
                .redirectErrorStream(true)
                .redirectOutput(log.toFile());
        builder.command().addAll(List.of("--http", "127.0.0.1:" + port));
        ftq.environment().applyTo(builder.environment());
        builder.environment().put("FTQ_DATABASE_URL", shown.replace("//", "//relay:" + IN_URL + "@") + query);
        Process relay = builder.start();
        try {
            Sql.run(
                    database,
                    PageBlocks.of("clients/outbox.md", "sql")
                            .get(0)
                            .replace("ftq.", "")
                            .replace("receipts", queue));
            awaitPage(
                    "/metrics",
                    200,
                    "ftqueue_outbox_moved_total 1.0",
                    "ftqueue_outbox_ready 1.0",
                    "ftqueue_outbox_active 1.0");
            assertThat(kinds(get("/metrics").body(), "# TYPE (\\S+) (\\S+)"))
                    .isEqualTo(kinds(
                            Files.readString(Path.of("../ratis-node/docs/reference/metrics.md")),
                            "`(ftqueue_outbox_\\w+)` \\| (\\w+)"));
            assertThat(Files.readString(Path.of("/proc/" + relay.pid() + "/cmdline")))
                    .contains("relay")
                    .doesNotContain(SECRET, "lib/jdbc");

            Sql.run(database, "INSERT INTO ftq_outbox (queue, body) VALUES ('misspelt', 'x')");
            Sql.run(database, "INSERT INTO ftq_outbox (queue, body, ttl_ms) VALUES ('malformed', 'x', -1)");
            awaitPage("/readyz", 503, "queues that do not exist");
            awaitPage("/metrics", 200, "ftqueue_outbox_size 2.0", "ftqueue_outbox_refusals 2.0");
            assertThat(get("/livez").statusCode()).isEqualTo(200);
            listAndDropBothRows(server.url());
            assertThat(server.number("SELECT count(*) FROM ftq_outbox")).isZero();

            for (int row = 0; row < ROWS; row++) {
                if (row == ROWS / 2) {
                    server.killAndRestart();
                }
                Sql.run(database, "INSERT INTO ftq_outbox (queue, body) VALUES (?, ?)", queue, String.valueOf(row));
            }
            await().atMost(TIMEOUT).until(() -> server.number("SELECT count(*) FROM ftq_outbox") == 0);
            awaitPage("/readyz", 200, "ok");
            relay.destroy();
            assertThat(relay.waitFor(Waits.SECONDS, TimeUnit.SECONDS)).isTrue();
            assertThat(relay.exitValue()).isZero();
        } finally {
            relay.destroyForcibly();
        }
        assertThat(ftq.run("queue", "pop", queue, "--count", "1000")
                        .out()
                        .lines()
                        .skip(1))
                .containsExactlyElementsOf(
                        IntStream.range(0, ROWS).mapToObj(String::valueOf).toList());
        assertThat(Files.readString(log))
                .startsWith(shown + "\n")
                .contains("ttl_ms must be", "keeps trying", "works again")
                .doesNotContain(SECRET, "\tat ");
    }

    private static void listAndDropBothRows(String url) {
        InProcessFtq ftq = new InProcessFtq(UserEnvironment.at(DESK.home())
                .with("FTQ_CONNECT", NodeAddress.join(DESK.cluster().addresses()))
                .with("FTQ_DATABASE_URL", url));
        // A relay counts a refusal before it writes it into the row.
        await().untilAsserted(() -> assertThat(ftq.done("outbox", "unsent", "-o", "json"))
                .containsSubsequence(
                        "\"pushesTo\":[\"misspelt\"],\"ageMillis\":",
                        "\"state\":\"refused\"",
                        "there is no queue",
                        "ttl_ms must be"));
        List<String> ids = ftq.done("outbox", "unsent", "-o", "plain")
                .lines()
                .map(line -> line.substring(0, line.indexOf('\t')))
                .toList();
        assertThat(ids).hasSize(2);
        assertThat(ftq.run("outbox", "unsent", "--drop", ids.get(0)).err()).contains("1 row", "--yes");
        assertThat(ftq.run("outbox", "unsent", "--yes", "--send", ids.get(0)).err())
                .contains("only a relay sends");
        assertThat(ftq.run("outbox", "unsent", "--yes", "--drop", ids.get(0), "999999")
                        .err())
                .contains("nothing was done");
        assertThat(ftq.done("outbox", "unsent", "-o", "plain", "--yes", "--drop", ids.get(0), ids.get(1)))
                .isEqualTo("2\n");
    }

    private static List<String> kinds(String text, String regex) {
        return Pattern.compile(regex)
                .matcher(text)
                .results()
                .map(found -> found.group(1) + " " + found.group(2))
                .sorted()
                .toList();
    }

    private void awaitPage(String path, int status, String... parts) {
        await().atMost(TIMEOUT).ignoreExceptions().untilAsserted(() -> {
            HttpResponse<String> page = get(path);
            assertThat(page.body()).contains(parts);
            assertThat(page.statusCode()).isEqualTo(status);
        });
    }

    private HttpResponse<String> get(String path) throws IOException, InterruptedException {
        return http.send(
                HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
                        .build(),
                HttpResponse.BodyHandlers.ofString());
    }

    @Test
    void theSchemaIsPrintedAsItIs() {
        assertThat(DESK.inProcess().done("outbox", "schema", "mysql")).isEqualTo(Outbox.schema("mariadb"));
        assertThat(DESK.inProcess().done("outbox", "schema", "sqlite"))
                .contains("ftq_outbox (", "ftq_outbox_identity (", "ftq_once (");
        assertThat(DESK.inProcess().run("outbox", "schema", "oracle").code()).isEqualTo(2);
    }

    @Test
    void noMistakeOnTheCommandLinePrintsThePassword() {
        String url = "postgresql://shop:" + SECRET + "@127.0.0.1:" + port + "/shop";
        for (String line : List.of(
                "outbox relay --database " + url,
                "outbox relay --database=" + url.replace("shop:" + SECRET + "@", "") + "?password=" + SECRET,
                "outbox relay --database " + url.replace(SECRET, "1/" + SECRET),
                "outbox relay --database " + url.replace("postgresql", "oracle"),
                "outbox relay " + url,
                "outbox relay --databse=" + url,
                "outbox relay --poll " + url,
                "outbox relay --debug --database-file " + url,
                "outbox schema " + url,
                "outbox " + url)) {
            Ended ended = DESK.inProcess().run(line.split(" "));
            assertThat(ended.code()).as(line).isIn(2, 7);
            assertThat(ended.out() + ended.err()).as(line).startsWith("ftq: ").doesNotContain(SECRET);
        }
    }
}
