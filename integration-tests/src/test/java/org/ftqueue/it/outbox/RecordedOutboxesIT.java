package org.ftqueue.it.outbox;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.ftqueue.api.Item;
import org.ftqueue.api.Label;
import org.ftqueue.api.QueueRef;
import org.ftqueue.client.ClientOptions;
import org.ftqueue.client.FtqClient;
import org.ftqueue.harness.Waits;
import org.ftqueue.it.process.MySql;
import org.ftqueue.it.process.Postgres;
import org.ftqueue.it.process.SharedDatabases;
import org.ftqueue.it.terminal.RecordedHome;
import org.ftqueue.outbox.relay.Sql;
import org.ftqueue.outbox.relay.TestedRelay;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.sqlite.SQLiteDataSource;

/** An invited worker of this version relays the outboxes of a release, whose relay has died between its push and its delete. */
@Tag("data")
class RecordedOutboxesIT {
    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path files;

    static Stream<Arguments> releasesAndLanguages() {
        return RecordedHome.releases()
                .flatMap(release -> Stream.of(Arguments.of(release, "java"), Arguments.of(release, "python")));
    }

    @ParameterizedTest
    @MethodSource("releasesAndLanguages")
    void listedAndWaitingRowsArriveOnce(Path release, String language) throws Exception {
        TestedRelay.Language relays = language.equals("java") ? TestedRelay.JAVA : PythonRelays.withDriversOfDjango();
        try (RecordedHome home = new RecordedHome(release, files)) {
            home.start(RecordedHome.INSTALLED);
            home.ftq().done("--context=prod", "cluster", "upgrade", "--deadline=60s");
            ClientOptions worker =
                    ClientOptions.ofContext(files.resolve("shop.context").toString());
            try (FtqClient client = FtqClient.connect(worker.withDeadline(Waits.TIMEOUT))) {
                for (Map.Entry<String, DataSource> database : databases().entrySet()) {
                    QueueRef queue = QueueRef.of(Label.of("shop." + database.getKey()));
                    assertThat(client.size(queue).join()).isEqualTo(2);
                    assertThat(rows(database.getValue())).hasSize(4);

                    relays.relay(database.getValue(), client).flush();

                    assertThat(client.pop(queue, 10).join())
                            .as(database.getKey())
                            .map(Item::text)
                            .containsExactly("listed-1", "listed-2", "waiting-1", "waiting-2");
                    assertThat(rows(database.getValue())).isEmpty();
                }
            }
        }
    }

    private static List<String> rows(DataSource database) throws Exception {
        return Sql.run(database, "SELECT id FROM ftq_outbox");
    }

    private Map<String, DataSource> databases() throws Exception {
        SQLiteDataSource sqlite = new SQLiteDataSource();
        sqlite.setUrl("jdbc:sqlite:" + files.resolve("sqlite.db"));
        Postgres postgres = SharedDatabases.postgres();
        load("postgresql.sql", "psql", "-X", "-vON_ERROR_STOP=1", "-h127.0.0.1", "-p" + postgres.port(), "-Upostgres");
        MySql mariaDb = SharedDatabases.mariaDb();
        load("mariadb.sql", "mariadb", "--no-defaults", "-S" + mariaDb.socket(), "-uroot", "shop");
        return Map.of("sqlite", sqlite, "postgresql", postgres.dataSource(), "mariadb", mariaDb.dataSource());
    }

    private void load(String dump, String... client) throws Exception {
        Process process = new ProcessBuilder(client)
                .redirectInput(files.resolve(dump).toFile())
                .redirectErrorStream(true)
                .start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
    }
}
