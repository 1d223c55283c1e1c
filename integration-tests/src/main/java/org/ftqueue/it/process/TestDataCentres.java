package org.ftqueue.it.process;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.function.Predicate;
import org.awaitility.Awaitility;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.lab.causal.client.CausalClient;
import org.ftqueue.lab.causal.client.CausalOperator;
import org.ftqueue.lab.causal.config.CausalConfig;
import org.ftqueue.lab.causal.config.CausalConfigFile;
import org.ftqueue.lab.causal.config.DataCentreConfig;
import org.ftqueue.lab.causal.config.LinkConfig;
import org.ftqueue.lab.causal.wire.DataCentreStatus;
import org.ftqueue.lab.causal.wire.LinkChange;
import org.ftqueue.lab.causal.wire.LinkStatus;

/**
 * Causal data centres as processes, in a directory of their own. Verbs return when what they say has happened, and fail with
 * the end of a log when a data centre died that nobody killed.
 */
public final class TestDataCentres implements AutoCloseable {
    /** Several JVMs that start on two busy cores need seconds; this is only where patience ends. */
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    private static final Duration BETWEEN_LOOKS = Duration.ofMillis(20);
    private static final Duration ANSWER_TIME = Duration.ofSeconds(5);

    private final Path directory;
    private final CausalConfig config;
    private final List<NodeProcess> processes = new ArrayList<>();
    private final Deque<CausalClient> clients = new ArrayDeque<>();
    private final Thread killAtExit = new Thread(this::killAll, "kill-test-data-centres");

    private TestDataCentres(Path directory, CausalConfig config) {
        this.directory = directory;
        this.config = config;
    }

    /** Writes the file of a run on loopback ports that are free now; starts nothing. */
    public static TestDataCentres of(Distribution distribution, int dataCentres, LinkConfig... links) {
        try {
            Path directory = Files.createTempDirectory("ftq-it-");
            List<DataCentreConfig> all = new ArrayList<>();
            for (int port : FreePorts.take(dataCentres)) {
                all.add(new DataCentreConfig(all.size() + 1, "127.0.0.1", port));
            }
            TestDataCentres run = new TestDataCentres(
                    directory, new CausalConfig("it", all, List.of(links), CausalConfig.RING, CausalConfig.USUAL_SEED));
            Files.writeString(run.file(), CausalConfigFile.write(run.config));
            for (DataCentreConfig dataCentre : all) {
                List<String> command = distribution.dataCentreCommand(
                        "--config",
                        run.file().toString(),
                        "--dc",
                        Integer.toString(dataCentre.id()),
                        "--dir",
                        directory.toString());
                run.processes.add(
                        new NodeProcess(command, directory.resolve("data-centre-" + dataCentre.id() + ".log")));
            }
            Runtime.getRuntime().addShutdownHook(run.killAtExit);
            return run;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Starts all and waits until every link is up. */
    public TestDataCentres start() {
        config.dataCentres().forEach(dataCentre -> start(dataCentre.id()));
        config.dataCentres().forEach(dataCentre -> awaitLinked(dataCentre.id()));
        return this;
    }

    /** Does not wait for it. */
    public void start(int id) {
        process(id).start();
    }

    /** SIGKILL. */
    public void kill(int id) {
        process(id).kill();
    }

    public void killAll() {
        processes.forEach(NodeProcess::kill);
    }

    /** Where they keep their logs and records. */
    public Path directory() {
        return directory;
    }

    /** The file that all of them have. */
    public Path file() {
        return directory.resolve("causal.yaml");
    }

    /** Waits until the data centre listens; closed together with this. */
    public CausalClient client(String name, int home) {
        CausalClient client =
                CausalClient.connect(address(home), name, PATIENCE).join();
        clients.push(client);
        return client;
    }

    public void change(int from, int to, LinkChange change) {
        CausalOperator.change(address(from), to, change, ANSWER_TIME).join();
    }

    /** How it stands; empty if it does not answer in time. */
    public Optional<DataCentreStatus> status(int id) {
        try {
            return Optional.of(CausalOperator.status(address(id), ANSWER_TIME).join());
        } catch (CompletionException notAnswering) {
            return Optional.empty();
        }
    }

    /** Waits until every link that leads away from it is up. */
    public void awaitLinked(int id) {
        await(id, status -> status.links().stream().allMatch(link -> link.state() == LinkStatus.State.UP));
    }

    /** Waits until it has shown so many writes. */
    public void awaitShown(int id, long writes) {
        await(id, status -> shown(status) >= writes);
    }

    public static long shown(DataCentreStatus status) {
        return status.figures().applied().values().stream()
                .mapToLong(Long::longValue)
                .sum();
    }

    /** Waits until the data centre says this of itself. */
    public void await(int id, Predicate<DataCentreStatus> condition) {
        Awaitility.await("data centre " + id)
                .atMost(PATIENCE)
                .pollDelay(Duration.ZERO)
                .pollInterval(BETWEEN_LOOKS)
                .until(() -> {
                    processes.forEach(NodeProcess::assertNotDead);
                    return status(id).filter(condition).isPresent();
                });
    }

    private NodeAddress address(int id) {
        DataCentreConfig dataCentre = config.dataCentre(id);
        return new NodeAddress(dataCentre.host(), dataCentre.port());
    }

    private NodeProcess process(int id) {
        return processes.get(id - 1);
    }

    /** Copies logs and records. */
    public void keepEvidence(Path target) {
        FileTree.copy(directory, target);
    }

    /** Kills all and deletes what they left. */
    @Override
    public void close() {
        clients.forEach(CausalClient::close);
        killAll();
        Runtime.getRuntime().removeShutdownHook(killAtExit);
        FileTree.delete(directory);
    }
}
