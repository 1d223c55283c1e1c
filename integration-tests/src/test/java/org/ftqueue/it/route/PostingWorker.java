package org.ftqueue.it.route;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.ftqueue.client.FtqClient;
import org.ftqueue.client.WorkItem;
import org.ftqueue.client.WorkListener;
import org.ftqueue.client.WorkOptions;
import org.ftqueue.client.Worker;
import org.ftqueue.internal.env.DaemonThreads;
import org.ftqueue.shell.command.work.route.RouteAddress;
import org.ftqueue.shell.command.work.route.RouteHost;
import org.ftqueue.shell.command.work.route.RouteWorker;

/** The worker of {@code ftq work --url} without its command, so that a test can stop it without a signal. Thread-safe. */
public final class PostingWorker implements RouteHost, WorkListener, AutoCloseable {
    private final RouteWorker route;
    private final CompletableFuture<Worker> worker = new CompletableFuture<>();
    private final List<String> told = new CopyOnWriteArrayList<>();
    private volatile WorkItem newest;

    public PostingWorker(String url, WorkOptions options) {
        route = new RouteWorker(
                RouteAddress.of(url, false, List.of(), Map.of("FTQ_URL_SECRET", TestRoute.SECRET)), options, this);
    }

    /** Does not block. The future completes at the worker's end. */
    public CompletableFuture<Void> start(FtqClient client) {
        DaemonThreads.start("posting-worker", () -> {
            try {
                route.awaitApplication(new CompletableFuture<>());
                worker.complete(route.start(client, this));
            } catch (InterruptedException | RuntimeException e) {
                worker.completeExceptionally(e);
            }
        });
        return worker.thenCompose(Worker::ended);
    }

    /** Acts as SIGTERM does. */
    public void stop(Duration grace) {
        worker.join().stop(grace);
    }

    /** Returns the item that was delivered last. */
    public WorkItem item() {
        return newest;
    }

    /** Returns the remarks, and how deliveries have ended that were not done. */
    public String told() {
        return String.join("\n", told);
    }

    @Override
    public void begin(WorkItem item) {
        newest = item;
    }

    @Override
    public void addResult(WorkItem item, byte[] result) {
        item.result(result);
    }

    @Override
    public boolean pushesJoinTheBatch() {
        return false;
    }

    @Override
    public void remark(String line) {
        told.add(line);
    }

    @Override
    public void failed(WorkItem item, Throwable why, Duration delay) {
        told.add("failed: " + why.getMessage());
    }

    @Override
    public void stopped(WorkItem item) {
        told.add("stopped");
    }

    @Override
    public void unsettled(WorkItem item) {
        told.add("unsettled");
    }

    @Override
    public void close() {
        var unused = worker.thenAccept(Worker::stopNow);
        route.close();
    }
}
