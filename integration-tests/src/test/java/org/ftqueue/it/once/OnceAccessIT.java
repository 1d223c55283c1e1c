package org.ftqueue.it.once;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.sql.DataSource;
import org.ftqueue.client.ClientOptions;
import org.ftqueue.client.FtqClient;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.client.WorkHandler;
import org.ftqueue.client.WorkOptions;
import org.ftqueue.harness.Waits;
import org.ftqueue.internal.worker.JobRun;
import org.ftqueue.internal.worker.JobStates;
import org.ftqueue.it.process.Postgres;
import org.ftqueue.it.process.SharedDatabases;
import org.ftqueue.it.sqs.SecuredSqsNode;
import org.ftqueue.outbox.Once;
import org.ftqueue.outbox.once.OnceScenario;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@link Once} in a worker that lacks rights. */
class OnceAccessIT {
    private static SecuredSqsNode node;
    private static Map<String, String> asBob;

    private final AtomicReference<JobStates> states = new AtomicReference<>();
    private Postgres postgres;
    private DataSource database;
    private FtqClient bob;

    @BeforeAll
    static void start(@TempDir Path directory) throws IOException {
        node = SecuredSqsNode.start(directory);
        asBob = Map.of(
                "FTQ_CONNECT", NodeAddress.join(node.cluster().addresses()),
                "FTQ_AUTHORITY", node.authority().toString(),
                "FTQ_ACCESS_KEY", ftq("access key bob").strip());
    }

    @AfterAll
    static void stop() {
        node.cluster().close();
    }

    @BeforeEach
    void deploy() throws IOException, SQLException {
        postgres = SharedDatabases.postgres();
        database = postgres.dataSource();
        OnceScenario.prepare(database);
        bob = FtqClient.connect(ClientOptions.fromEnvironment(asBob));
    }

    @AfterEach
    void close() {
        bob.close();
        Once.removeDatabase(database);
    }

    private static String ftq(String words) {
        return node.admin().done(words.split(" "));
    }

    @Test
    void aJobThatPushesCommitsNothingAndUsesNoAttemptUntilTheWorkerMayRelay() throws Exception {
        ftq("queue create orders");
        ftq("queue create mail");
        ftq("queue set orders --max-deliveries 1");
        ftq("queue push orders a");
        ftq("access grant bob take,read orders");
        ftq("access grant bob push mail");
        WorkHandler bill = item -> Once.run(database, item, "bill", connection -> {
            item.push("mail", OnceScenario.book(connection, 5));
            return null;
        });
        WorkOptions options = WorkOptions.of("orders").withDelays(Duration.ofMillis(1), Duration.ofMillis(1));

        Throwable fault = catchThrowable(() -> bob.work(options, bill).ended().get(Waits.SECONDS, TimeUnit.SECONDS));
        Matcher grant = Pattern.compile("ftq (access grant bob \\S+ ftq\\.outbox\\.\\w+)")
                .matcher(fault.toString());
        assertThat(grant.find()).as("%s names a grant", fault).isTrue();
        assertThat(OnceScenario.balance(database)).isZero();

        ftq(grant.group(1));
        bob.work(options, bill);
        await().untilAsserted(() -> assertThat(ftq("queue size mail -o plain")).isEqualTo("1\n"));
        assertThat(OnceScenario.balance(database)).isEqualTo(5);
    }

    @Test
    void aRowStaysWithAWarningUntilTheWorkerMayRead() throws Exception {
        ftq("queue create jobs");
        ftq("queue push jobs a");
        ftq("access grant bob take jobs");
        bob.work(WorkOptions.of("jobs").withUntilEmpty(), item -> {
                    states.set(JobRun.of(item).states());
                    Once.run(database, item, "job", connection -> null);
                })
                .ended()
                .get(2, TimeUnit.MINUTES);

        assertThat(warningsOfAMonth()).isNotEmpty().allMatch(line -> line.contains("'read'"));
        assertThat(postgres.number("SELECT count(*) FROM ftq_once")).isOne();
        ftq("access grant bob read jobs");
        assertThat(warningsOfAMonth()).isEmpty();
        assertThat(postgres.number("SELECT count(*) FROM ftq_once")).isZero();
    }

    private List<String> warningsOfAMonth() throws SQLException {
        List<String> warnings = new ArrayList<>();
        for (int round = 0; round < 3; round++) {
            warnings.addAll(OnceScenario.age(database, states.get(), 10));
        }
        return warnings;
    }
}
