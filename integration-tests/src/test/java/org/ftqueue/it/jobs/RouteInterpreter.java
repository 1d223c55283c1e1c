package org.ftqueue.it.jobs;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.ftqueue.client.ClientOptions;
import org.ftqueue.client.FtqClient;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.client.WorkItem;
import org.ftqueue.client.WorkOptions;
import org.ftqueue.it.route.PostingWorker;
import org.ftqueue.it.route.TestRoute;
import org.ftqueue.it.route.TestRoute.Reply;

/** Runs programs without once and threads as a route of {@code ftq work --url}. Each request runs the program up to its next checkpoint. */
final class RouteInterpreter implements Interpreter {
    private final Map<String, Run> runs = new ConcurrentHashMap<>();
    private final AtomicInteger started = new AtomicInteger();
    private final TestRoute route = new TestRoute(job -> runs.get(job.query()).answer(job));

    RouteInterpreter() throws IOException {}

    @Override
    public boolean hasOnce() {
        return false;
    }

    @Override
    public CompletableFuture<String> start(NodeAddress node, String queue, boolean graceful, Director director) {
        String name = "run=" + started.incrementAndGet();
        Run run = new Run(
                FtqClient.connect(ClientOptions.of(List.of(node)).withOnlyThese()),
                new PostingWorker(
                        route.url() + "?" + name,
                        WorkOptions.of(queue).withCount(1).withLease(Duration.ofHours(1))),
                graceful,
                director);
        runs.put(name, run);
        return run.worker.start(run.client).handleAsync((nothing, failure) -> {
            runs.remove(name);
            return run.end() + (failure == null ? "" : failure);
        });
    }

    @Override
    public void close() {
        route.close();
    }

    /** Ends a request with the answer {@code continue}, which is its message. */
    private static final class Continued extends Exception {
        private static final long serialVersionUID = 1;

        Continued(String name, int value, List<String> pushes) {
            super("{'outcome':'continue','checkpoints':{'" + name + "':" + value + "},'push':" + pushes + "}");
        }
    }

    private record Run(FtqClient client, PostingWorker worker, boolean graceful, Director director) {
        String end() {
            try (client;
                    worker) {
                if (!graceful && worker.told().contains("stopped before the answer")) {
                    // Saves the delay of a request that may still run.
                    client.retry(worker.item().queue(), List.of(worker.item().id()))
                            .join();
                }
                return worker.told();
            }
        }

        Reply answer(TestRoute.Request job) throws IOException {
            try {
                return Reply.json("{'outcome':'done','push':" + body(Statement.parse(job.field("item")), 0, job) + "}");
            } catch (Continued part) {
                return Reply.json(part.getMessage());
            }
        }

        /** Returns the block's own pushes. */
        private List<String> body(Statement block, int index, TestRoute.Request job) throws IOException, Continued {
            List<String> pushes = new ArrayList<>();
            for (Statement statement : block.body()) {
                reach(statement.point(index));
                String name = statement.name(index);
                Object stored = job.checkpoints().get(name);
                int next = stored == null ? 0 : Integer.parseInt(stored.toString());
                if (statement.verb() == Statement.Verb.PUSH) {
                    pushes.add("{'queue':'" + job.field("queue") + "-out','item':'" + name + "'}");
                } else if (statement.verb() == Statement.Verb.STEP && stored == null) {
                    throw new Continued(name, 1, body(statement, index, job));
                } else if (next < statement.count()) {
                    throw new Continued(name, next + 1, body(statement, next, job));
                }
            }
            reach(block.endPoint(index));
            return pushes;
        }

        private void reach(String point) throws IOException {
            WorkItem item = worker.item();
            while (true) {
                switch (director.at(point, item.lease())) {
                    case GO_ON -> {
                        return;
                    }
                    case THROW -> throw new IOException("a fault");
                    case DIE -> {
                        client.abort();
                        worker.close();
                        throw new IOException("killed");
                    }
                    case STOP -> worker.stop(graceful ? Duration.ofHours(1) : Duration.ZERO);
                    case AWAIT_INTERRUPT -> {
                        item.progress(0, 1);
                        await().dontCatchUncaughtExceptions()
                                .pollInterval(Duration.ofMillis(2))
                                .until(item::wasInterrupted);
                    }
                    case LOSE_COMMIT_ANSWER -> throw new IllegalStateException("a route has no once");
                }
            }
        }
    }
}
