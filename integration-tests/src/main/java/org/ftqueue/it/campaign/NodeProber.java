package org.ftqueue.it.campaign;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.ftqueue.api.NodeId;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.client.Answer;
import org.ftqueue.client.ClientOptions;
import org.ftqueue.client.FtqClient;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.it.check.progress.NodeView;
import org.ftqueue.it.check.progress.NodeView.Readyz;
import org.ftqueue.it.process.TestCluster;
import org.ftqueue.it.protocol.HttpConnection;

/**
 * Asks one node for {@code /readyz}, an ordered read and a local read, over the links of the clients. Each question has its own
 * connection, so that none waits for another. For one thread; no method waits for the node.
 */
final class NodeProber implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofSeconds(2);
    private static final QueueCommand.Query QUERY = new QueueCommand.Query.Limits();

    private final TestCluster cluster;
    private final NodeId node;
    private final NodeAddress httpAddress;
    private final Reads served;
    private final Reads applied;
    private HttpConnection http;
    private CompletableFuture<Readyz> nextReadyz;
    private Readyz readyz = Readyz.SILENT;

    NodeProber(TestCluster cluster, NodeId node) {
        this.cluster = cluster;
        this.node = node;
        ClientOptions options = ClientOptions.of(List.of(cluster.address(node))).withOnlyThese();
        served = new Reads(options, client -> client.read(QUERY));
        applied = new Reads(options, client -> client.staleRead(QUERY));
        httpAddress = cluster.address(node).another(cluster.httpAddress(node));
        http = new HttpConnection(httpAddress);
        nextReadyz = askReadyz();
    }

    /** Returns the latest answers, and repeats each question that is no longer in flight. */
    NodeView poll() {
        if (nextReadyz.isDone()) {
            readyz = nextReadyz.join();
            if (readyz == Readyz.SILENT) {
                http.close();
                http = new HttpConnection(httpAddress);
            }
            nextReadyz = askReadyz();
        }
        return new NodeView(cluster.isHealthy(node), readyz, served.poll(), applied.poll());
    }

    private CompletableFuture<Readyz> askReadyz() {
        return http.send("GET /readyz HTTP/1.1\r\nHost: " + httpAddress + "\r\n\r\n")
                .thenApply(response -> response.status() == 200 ? Readyz.OK : Readyz.FAILS)
                .orTimeout(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                .exceptionally(unanswered -> Readyz.SILENT);
    }

    @Override
    public void close() {
        http.close();
        served.client.abort();
        applied.client.abort();
    }

    /** One read after another, and the log index of the latest that was answered. */
    private static final class Reads {
        private final FtqClient client;
        private final Function<FtqClient, CompletableFuture<Answer>> read;
        private CompletableFuture<Answer> next;
        private long index;

        Reads(ClientOptions options, Function<FtqClient, CompletableFuture<Answer>> read) {
            this.client = FtqClient.connect(options);
            this.read = read;
            this.next = read.apply(client);
        }

        long poll() {
            if (next.isDone()) {
                if (next.join().outcome() instanceof Outcome.Applied answer) {
                    index = Math.max(0, answer.position().index());
                }
                next = read.apply(client);
            }
            return index;
        }
    }
}
