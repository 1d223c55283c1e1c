package org.ftqueue.it.spring;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.it.process.Postgres;
import org.ftqueue.it.process.Python;

/** One instance of the applications of {@link DeploymentIT}: a Spring process, and a Python process for each of its queues. */
final class BillingInstance implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofMinutes(3);
    private static final Path SCRIPT = Python.repository().resolve("integration-tests/src/test/deployment/billing.py");

    private final Path hold;
    private final ShopProcess spring;
    private final List<Process> pythons = new ArrayList<>();

    /** @param hold the file that makes its jobs wait halfway */
    BillingInstance(Path jar, int version, Path hold, List<NodeAddress> nodes, Postgres postgres) throws IOException {
        this.hold = hold;
        spring = new ShopProcess(
                jar,
                List.of(
                        "--server.address=127.0.0.1",
                        "--spring.datasource.url=" + postgres.url(),
                        "--spring.datasource.hikari.maximum-pool-size=14",
                        "--ftqueue.connect=" + NodeAddress.join(nodes),
                        "--ftqueue.workers.shutdown-grace=1s",
                        "--billing.version=" + version,
                        "--billing.hold=" + hold));
        String database = postgres.url().replace("jdbc:", "");
        for (String queue : List.of("python-click", "python-tasks", "python-bad")) {
            pythons.add(Python.withSources()
                    .command(nodes, SCRIPT.toString(), queue, String.valueOf(version), hold.toString(), database)
                    .redirectErrorStream(true)
                    .redirectOutput(Path.of("target", "billing-" + hold.getFileName() + "-" + queue + ".log")
                            .toFile())
                    .start());
        }
    }

    void awaitReady() {
        spring.awaitPage("/actuator/health", "UP");
    }

    /** Returns when a job of each of these queues waits halfway. */
    void awaitHeld(List<String> queues) {
        for (String queue : queues) {
            await("a job of " + queue + " that waits; see target/billing-*.log and shop-*.log")
                    .atMost(TIMEOUT)
                    .failFast(
                            "a Python worker has exited",
                            () -> !pythons.stream().allMatch(Process::isAlive))
                    .until(() -> Files.exists(Path.of(hold + "." + queue)));
        }
    }

    /** Sends one SIGTERM to each process, and waits for their exits. */
    void terminate() throws Exception {
        pythons.forEach(Process::destroy);
        spring.terminate();
        await("the exit of the Python workers")
                .atMost(TIMEOUT)
                .until(() -> pythons.stream().noneMatch(Process::isAlive));
    }

    /** Sends SIGKILL. */
    @Override
    public void close() {
        pythons.forEach(python -> python.destroyForcibly().onExit().join());
        spring.close();
    }
}
