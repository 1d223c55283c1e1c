package org.ftqueue.lab.causal.node;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.ftqueue.FreePorts;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.harness.Waits;
import org.ftqueue.lab.causal.Write;
import org.ftqueue.lab.causal.client.CausalClient;
import org.ftqueue.lab.causal.client.CausalOperator;
import org.ftqueue.lab.causal.config.CausalConfig;
import org.ftqueue.lab.causal.config.DataCentreConfig;
import org.ftqueue.lab.causal.config.LinkConfig;
import org.ftqueue.lab.causal.config.LinkDelay;
import org.ftqueue.lab.causal.log.LogFile;
import org.ftqueue.lab.causal.wire.DataCentreStatus;
import org.ftqueue.lab.causal.wire.LinkChange;

/** The data centres of a run in this JVM, on free ports, with what they say. */
final class DataCentres implements AutoCloseable {
    static final Duration PATIENCE = Waits.TIMEOUT;

    private final Path data;
    private final CausalConfig config;
    private final Map<Integer, DataCentreNode> running = new TreeMap<>();
    private final Map<Integer, Lines> lines = new TreeMap<>();
    private final List<CausalClient> clients = new ArrayList<>();

    DataCentres(Path data, int count, LinkConfig... links) {
        this.data = data;
        List<DataCentreConfig> dataCentres = new ArrayList<>();
        for (int port : FreePorts.take(count)) {
            dataCentres.add(new DataCentreConfig(dataCentres.size() + 1, "127.0.0.1", port));
        }
        config = new CausalConfig("test", dataCentres, List.of(links), CausalConfig.RING, 1);
        dataCentres.forEach(dataCentre -> lines.put(dataCentre.id(), new Lines()));
    }

    static LinkConfig slow(int from, int to, String delay) {
        return new LinkConfig(from, to, LinkDelay.parse(delay));
    }

    CausalConfig config() {
        return config;
    }

    Path directory(int id) {
        return data.resolve("dc" + id);
    }

    NodeAddress address(int id) {
        return new NodeAddress("127.0.0.1", config.dataCentre(id).port());
    }

    Lines lines(int id) {
        return lines.get(id);
    }

    DataCentres start(int... ids) {
        for (int id : ids) {
            start(id, UnaryOperator.identity());
        }
        return this;
    }

    DataCentreNode start(int id, UnaryOperator<LogFile> disk) {
        return start(id, ConnectionLimits.USUAL, disk);
    }

    DataCentreNode start(int id, ConnectionLimits limits, UnaryOperator<LogFile> disk) {
        CausalLog log = new CausalLog(id, lines.get(id)::add);
        DataCentreNode node = DataCentreNode.start(config, id, directory(id), true, log, limits, disk);
        running.put(id, node);
        return node;
    }

    void stop(int id) {
        running.remove(id).close();
    }

    CausalClient client(String name, int home) throws Exception {
        CausalClient client = get(CausalClient.connect(address(home), name, PATIENCE));
        clients.add(client);
        return client;
    }

    Write put(CausalClient client, String key, String value) throws Exception {
        return get(client.put(key, value, told -> {}));
    }

    DataCentreStatus status(int id) throws Exception {
        return get(CausalOperator.status(address(id), PATIENCE));
    }

    void change(int from, int to, LinkChange change) throws Exception {
        get(CausalOperator.change(address(from), to, change, PATIENCE));
    }

    /** Asks again and again until it is so. */
    DataCentreStatus await(int id, Predicate<DataCentreStatus> wanted) throws Exception {
        long deadline = System.nanoTime() + PATIENCE.toNanos();
        DataCentreStatus status = status(id);
        while (!wanted.test(status)) {
            if (System.nanoTime() - deadline > 0) {
                throw new AssertionError("it never came to that at data centre " + id + ": " + status);
            }
            status = status(id);
        }
        return status;
    }

    /** Until a data centre has applied so many writes of another. */
    void awaitApplied(int id, int origin, long number) throws Exception {
        await(id, status -> status.figures().applied().get(origin) >= number);
    }

    static <T> T get(CompletableFuture<T> future) throws Exception {
        try {
            return future.get(PATIENCE.toSeconds(), TimeUnit.SECONDS);
        } catch (ExecutionException e) {
            throw e.getCause() instanceof Exception cause ? cause : e;
        } catch (TimeoutException e) {
            throw new AssertionError("no answer in " + PATIENCE, e);
        }
    }

    @Override
    public void close() {
        clients.forEach(CausalClient::close);
        running.values().forEach(DataCentreNode::close);
    }
}
