package org.ftqueue.it.once;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import javax.sql.DataSource;
import org.ftqueue.client.ClientOptions;
import org.ftqueue.client.FtqClient;
import org.ftqueue.client.JobRun;
import org.ftqueue.client.JobStates;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.client.WorkOptions;
import org.ftqueue.it.process.Postgres;
import org.ftqueue.it.process.SharedDatabases;
import org.ftqueue.it.process.TestCluster;
import org.ftqueue.it.sqs.SecuredSqsNode;
import org.ftqueue.outbox.Once;
import org.ftqueue.outbox.OnceScenario;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The cleanup of {@link Once} under access control. */
class OnceAccessIT {
    private final AtomicReference<JobStates> states = new AtomicReference<>();

    @Test
    void aRowStaysWithAWarningUntilTheWorkerMayRead(@TempDir Path directory) throws Exception {
        Postgres postgres = SharedDatabases.postgres();
        SecuredSqsNode node = SecuredSqsNode.start(directory);
        try (TestCluster cluster = node.cluster();
                FtqClient bob = FtqClient.connect(ClientOptions.fromEnvironment(Map.of(
                        "FTQ_CONNECT", NodeAddress.join(cluster.addresses()),
                        "FTQ_AUTHORITY", node.authority().toString(),
                        "FTQ_ACCESS_KEY",
                                node.admin().done("access", "key", "bob").strip())))) {
            DataSource database = postgres.dataSource();
            Once.createTable(database);
            node.admin().done("queue", "create", "jobs");
            node.admin().done("queue", "push", "jobs", "a");
            node.admin().done("access", "grant", "bob", "take", "jobs");
            bob.work(WorkOptions.of("jobs").withUntilEmpty(), item -> {
                        states.set(JobRun.of(item).states());
                        Once.run(database, item, "job", connection -> null);
                    })
                    .ended()
                    .get(2, TimeUnit.MINUTES);

            assertThat(warningsOfAMonth(database)).isNotEmpty().allMatch(line -> line.contains("'read'"));
            assertThat(postgres.number("SELECT count(*) FROM ftq_once")).isOne();
            node.admin().done("access", "grant", "bob", "read", "jobs");
            assertThat(warningsOfAMonth(database)).isEmpty();
            assertThat(postgres.number("SELECT count(*) FROM ftq_once")).isZero();
        }
    }

    private List<String> warningsOfAMonth(DataSource database) throws SQLException {
        List<String> warnings = new ArrayList<>();
        for (int round = 0; round < 3; round++) {
            warnings.addAll(OnceScenario.age(database, states.get(), 10));
        }
        return warnings;
    }
}
