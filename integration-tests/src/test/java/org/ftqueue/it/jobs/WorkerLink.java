package org.ftqueue.it.jobs;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.internal.env.DaemonThreads;
import org.ftqueue.it.process.FreePorts;

/** The only way from one worker to the node. Each has a loopback address of its own, so a killed worker never gets through again. Thread-safe. */
final class WorkerLink implements AutoCloseable {
    private static final int PORT = FreePorts.take(1).remove();
    private static final AtomicInteger LINKS = new AtomicInteger();
    private static final Executor THREADS = Executors.newCachedThreadPool(DaemonThreads.named("worker-link"));

    private final ServerSocket listener;
    private final AtomicBoolean losesAnswer = new AtomicBoolean();

    WorkerLink(NodeAddress node) {
        int number = LINKS.incrementAndGet();
        try {
            listener = new ServerSocket(
                    PORT, 8, InetAddress.getByAddress(new byte[] {127, 76, (byte) (number >> 8), (byte) number}));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        THREADS.execute(() -> accept(node));
    }

    NodeAddress address() {
        return new NodeAddress(listener.getInetAddress().getHostAddress(), PORT);
    }

    /** Breaks the connection when the node next sends something. The worker can connect again. */
    void loseNextAnswer() {
        losesAnswer.set(true);
    }

    private void accept(NodeAddress address) {
        try {
            while (true) {
                Socket worker = listener.accept();
                Socket node = new Socket(address.host(), address.port());
                THREADS.execute(() -> copy(worker, node, () -> false));
                THREADS.execute(() -> copy(node, worker, () -> losesAnswer.getAndSet(false)));
            }
        } catch (IOException closed) {
            // The run is over.
        }
    }

    private void copy(Socket from, Socket to, BooleanSupplier breaks) {
        try (from;
                to) {
            to.setTcpNoDelay(true);
            byte[] buffer = new byte[4096];
            int count;
            while ((count = from.getInputStream().read(buffer)) > 0 && !listener.isClosed() && !breaks.getAsBoolean()) {
                to.getOutputStream().write(buffer, 0, count);
            }
        } catch (IOException ended) {
            // Both sides see a closed connection.
        }
    }

    /** Lets no further byte pass. */
    @Override
    public void close() {
        try {
            listener.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
