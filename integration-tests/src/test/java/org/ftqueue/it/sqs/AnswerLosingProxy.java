package org.ftqueue.it.sqs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.ftqueue.FreePorts;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.it.process.TestCluster;

/** Forwards each new connection to the SQS port of the next node, and can close a connection in place of an answer. Thread-safe. */
final class AnswerLosingProxy implements AutoCloseable {
    private final ServerSocket listener = new ServerSocket(FreePorts.take(), 0, InetAddress.getLoopbackAddress());
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final AtomicBoolean losing = new AtomicBoolean();

    AnswerLosingProxy(TestCluster cluster) throws IOException {
        List<NodeAddress> nodes =
                cluster.nodes().stream().map(cluster::sqsAddress).toList();
        threads.execute(() -> accept(nodes));
    }

    URI endpoint() {
        return URI.create("http://127.0.0.1:" + listener.getLocalPort());
    }

    /** Runs a call of an SDK and loses its first answer, so that the SDK retries through another node. */
    <T> T losingTheFirstAnswer(Supplier<T> call) {
        losing.set(true);
        T result = call.get();
        assertThat(losing).as("no answer was lost").isFalse();
        return result;
    }

    private void accept(List<NodeAddress> nodes) {
        try {
            for (int accepted = 0; ; accepted++) {
                Socket client = listener.accept();
                NodeAddress next = nodes.get(accepted % nodes.size());
                Socket node = new Socket(next.host(), next.port());
                threads.execute(() -> copy(client, node, () -> false));
                threads.execute(() -> copy(node, client, () -> losing.getAndSet(false)));
            }
        } catch (IOException closed) {
            threads.shutdown();
        }
    }

    private static void copy(Socket from, Socket to, BooleanSupplier loses) {
        try (from;
                to) {
            byte[] bytes = new byte[8_192];
            int count;
            while ((count = from.getInputStream().read(bytes)) > 0 && !loses.getAsBoolean()) {
                to.getOutputStream().write(bytes, 0, count);
            }
        } catch (IOException closed) {
            // The other direction has ended first.
        }
    }

    /** Stops listening. Connections end when a client or a node closes them. */
    @Override
    public void close() throws IOException {
        listener.close();
    }
}
