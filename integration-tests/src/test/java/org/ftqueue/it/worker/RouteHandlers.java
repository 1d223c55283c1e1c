package org.ftqueue.it.worker;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.stream.IntStream;
import org.ftqueue.client.ClientOptions;
import org.ftqueue.client.FtqClient;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.client.WorkOptions;
import org.ftqueue.internal.worker.WorkerClock;
import org.ftqueue.it.route.PostingWorker;
import org.ftqueue.it.route.TestRoute;
import org.ftqueue.it.route.TestRoute.Reply;

/** The handlers of {@code worker-scenarios.txt} as a route of {@code ftq work --url}. */
final class RouteHandlers implements AutoCloseable {
    /** A limit of one second, and the time for which a request may run on. */
    private static final Duration BEYOND_THE_TIMEOUT = Duration.ofMillis(31_200);

    private final TestRoute route = new TestRoute(this::answer);
    private volatile String handler;
    private volatile WorkerClock clock;
    private volatile PostingWorker stoppable;

    RouteHandlers() throws IOException {}

    /** A route gets no interrupt, has no steps, reports progress only with a checkpoint, and cannot end or kill its worker. */
    static boolean applies(String row) {
        return !row.matches(
                        "(swallows|outlasts|steps|nests|overlaps|retries|repeats|babbles|reports|watches|survives) .*")
                && !(row.contains("broken ") && row.contains("| error"));
    }

    /** Answers further jobs as this handler does, and returns the URL. */
    String serve(String name, WorkerClock time) {
        handler = name;
        clock = time;
        return route.url();
    }

    /** Runs a worker that the handler stops, and returns what it has told. */
    String workUntilStopped(NodeAddress node) {
        try (FtqClient client = clock.connect(ClientOptions.of(List.of(node)));
                PostingWorker worker =
                        new PostingWorker(route.url(), WorkOptions.of("jobs").withCount(1))) {
            stoppable = worker;
            worker.start(client).join();
            return worker.told();
        }
    }

    private Reply answer(TestRoute.Request job) throws InterruptedException {
        boolean first = !job.checkpoints().containsKey("a");
        return switch (job.field("item").equals("good") ? "succeeds" : handler) {
            case "succeeds", "waits" -> TestRoute.DONE;
            case "pushes", "inherits" -> Reply.json("{'outcome':'done','push':" + pushes(3, 1) + "}");
            case "fails" -> Reply.json("{'outcome':'retry'}");
            case "rejects" -> Reply.json("{'outcome':'reject'}");
            case "broken" -> new Reply(503, "");
            case "hangs" -> hang();
            case "lasts" -> first ? save("'a':1", "[]") : hang();
            case "saves" ->
                job.checkpoints().containsKey("b") ? TestRoute.DONE : save(first ? "'a':1" : "'a':1,'b':2", "[]");
            case "cursor" -> first ? save("'a':1", pushes(3, 1)) : TestRoute.DONE;
            case "floods" -> first ? save("'a':1", pushes(1_500, 1)) : TestRoute.DONE;
            case "scatters" -> first ? save("'a':1", pushes(1_500, 2)) : TestRoute.DONE;
            case "garbles" -> save("'a':one", "[]");
            case "bloats" -> save("'a':'" + "1".repeat(70_000) + "'", "[]");
            case "yields" -> {
                stoppable.stop(Duration.ofHours(1));
                yield save(first ? "'a':1" : "'b':2", "[]");
            }
            default -> throw new IllegalArgumentException("no route for the handler " + handler);
        };
    }

    private Reply hang() throws InterruptedException {
        clock.pass(BEYOND_THE_TIMEOUT);
        new CountDownLatch(1).await();
        return TestRoute.DONE;
    }

    private static Reply save(String checkpoints, String pushes) {
        return Reply.json("{'outcome':'continue','checkpoints':{" + checkpoints + "},'push':" + pushes + "}");
    }

    private static String pushes(int count, int queues) {
        return IntStream.range(0, count)
                .mapToObj(i -> "{'queue':'results" + "2".repeat(i % queues) + "','item':'a'}")
                .toList()
                .toString();
    }

    @Override
    public void close() {
        route.close();
    }
}
