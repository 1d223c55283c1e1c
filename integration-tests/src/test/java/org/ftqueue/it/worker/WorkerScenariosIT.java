package org.ftqueue.it.worker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.BufferedReader;
import java.io.BufferedWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.logging.Logger;
import java.util.stream.Stream;
import org.ftqueue.api.RejectedException;
import org.ftqueue.client.ClientOptions;
import org.ftqueue.client.FtqClient;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.client.PermanentFailureException;
import org.ftqueue.client.ScriptedQueue;
import org.ftqueue.client.WorkItem;
import org.ftqueue.client.WorkOptions;
import org.ftqueue.client.Worker;
import org.ftqueue.client.WorkerFaultException;
import org.ftqueue.internal.worker.WorkerClock;
import org.ftqueue.it.process.Python;
import org.ftqueue.it.route.TestRoute;
import org.ftqueue.it.terminal.FtqCommand.Ended;
import org.ftqueue.it.terminal.InProcessFtq;
import org.ftqueue.it.terminal.UserEnvironment;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Every worker follows {@code worker-scenarios.txt}. A change to the policy of workers begins with a row there. */
@Timeout(value = 5, unit = TimeUnit.MINUTES)
class WorkerScenariosIT {
    private static final Path TABLE =
            Python.repository().resolve("ratis-node/client/src/test/resources/worker-scenarios.txt");

    private static final Duration BEYOND_THE_TIMEOUT = Duration.ofMillis(1_200);
    private static final String AFTER_GOOD = "good+";

    private interface Subject {
        /** Runs a worker; returns "returns" or "error", followed by all that it has told. */
        String work(NodeAddress node, String handler, WorkerClock clock) throws Exception;
    }

    private static List<String> rowsOf(Stream<String> lines) {
        return lines.filter(line -> !line.isBlank() && !line.startsWith("#")).toList();
    }

    private static void assertFollowsTheTable(Predicate<String> applies, Subject subject) throws Exception {
        List<String> rows = rowsOf(Files.readAllLines(TABLE).stream().filter(applies));

        assertThat(rows).isNotEmpty();
        List<String> deviations = new ArrayList<>();
        for (String row : rows) {
            String[] cells = row.split(" *\\| *", -1);
            WorkerClock clock = new WorkerClock();
            try (ScriptedQueue queue = new ScriptedQueue(cells[1], () -> clock.pass(BEYOND_THE_TIMEOUT))) {
                String end = subject.work(queue.address(), cells[0], clock);
                boolean endsRight = cells[2].equals("either") || end.startsWith(cells[2]);
                if (!queue.exchange().equals(cells[1])
                        || !endsRight
                        || !end.toLowerCase(Locale.ROOT).contains(cells[3])) {
                    deviations.add(row + "\n  but: " + queue.exchange() + " | " + end);
                }
            }
        }
        assertThat(deviations).isEmpty();
    }

    private static int count(String handler) {
        return handler.startsWith(AFTER_GOOD) ? 2 : 1;
    }

    @Test
    void java() throws Exception {
        assertFollowsTheTable(row -> true, WorkerScenariosIT::workInJava);
    }

    private static String workInJava(NodeAddress node, String handler, WorkerClock clock) {
        WorkOptions options = WorkOptions.of("jobs")
                .withCount(count(handler))
                .withDelays(Duration.ofSeconds(2), Duration.ofMinutes(10))
                .withLimit(Duration.ofSeconds(1));
        options = handler.equals("inherits") ? options.withSameGroup() : options;
        List<String> told = new CopyOnWriteArrayList<>();
        Logger log = Logger.getLogger(Worker.class.getName());
        log.setFilter(line -> !told.add(line.getMessage() + ": " + line.getThrown()));
        try (FtqClient client = clock.connect(ClientOptions.of(List.of(node)))) {
            CompletableFuture<Worker> worker = new CompletableFuture<>();
            worker.complete(client.work(handler.equals("waits") ? options : options.withUntilEmpty(), item -> {
                if (handler.equals("outlasts")) {
                    worker.join().stop(Duration.ofMillis(100));
                } else if (handler.equals("yields")) {
                    worker.join().stop();
                }
                handle(item.text().equals("good") ? "succeeds" : handler.replace(AFTER_GOOD, ""), item, clock);
            }));
            worker.join().run();
            return "returns " + told;
        } catch (RejectedException | WorkerFaultException cause) {
            return "error " + told;
        } finally {
            log.setFilter(null);
        }
    }

    private static void handle(String handler, WorkItem item, WorkerClock clock) throws Exception {
        switch (handler) {
            case "pushes", "inherits" -> List.of("a", "b", "c").forEach(result -> item.push("results", result));
            case "fails" -> throw new IllegalStateException("on purpose");
            case "rejects" -> throw new PermanentFailureException("on purpose");
            case "broken" -> throw new WorkerFaultException("on purpose");
            case "hangs", "lasts" -> {
                if (handler.equals("lasts")) {
                    item.checkpoint("a", "1");
                }
                clock.pass(BEYOND_THE_TIMEOUT);
                new CountDownLatch(1).await();
            }
            case "swallows", "outlasts" -> {
                if (handler.equals("swallows")) {
                    clock.pass(BEYOND_THE_TIMEOUT);
                }
                try {
                    new CountDownLatch(1).await();
                } catch (InterruptedException e) {
                    Thread.currentThread().interrupt();
                }
            }
            default -> LongJobHandlers.handle(handler, item);
        }
    }

    @Test
    void ftqWork(@TempDir Path home) throws Exception {
        Path waiting = home.resolve("waiting");
        String table = Files.readString(TABLE);
        assertFollowsTheTable(row -> !table.contains("# " + row.split(" ", -1)[0] + "*"), (node, handler, clock) -> {
            String options = "work jobs --count " + count(handler)
                    + (handler.equals("yields") ? "" : " --grace 100ms")
                    + " --backoff 2s..10m --reject-on 9 --to results --lines --connect "
                    + node + (handler.equals("waits") ? "" : " --until-empty")
                    + (handler.equals("inherits") ? " --same-group" : "")
                    + " --limit 1s";
            List<String> words = new ArrayList<>(List.of(options.split(" ")));
            words.addAll(List.of(
                    "--",
                    "sh",
                    "-c",
                    "waiting() { : >'" + waiting + "'; }; [ $(cat) = good ] && exit; "
                            + program(handler.replace(AFTER_GOOD, ""))));
            InProcessFtq ftq = new InProcessFtq(UserEnvironment.at(home), clock::connect);
            return endOf(timingOutAt(waiting, clock, () -> ftq.run(words)), handler);
        });
    }

    @Test
    void ftqWorkWithUrl(@TempDir Path home) throws Exception {
        UserEnvironment user = UserEnvironment.at(home).with("FTQ_URL_SECRET", TestRoute.SECRET);
        try (RouteHandlers route = new RouteHandlers()) {
            assertFollowsTheTable(RouteHandlers::applies, (node, handler, clock) -> {
                String url = route.serve(handler.replace(AFTER_GOOD, ""), clock);
                if (handler.equals("yields")) {
                    return "returns " + route.workUntilStopped(node);
                }
                String words = "work jobs --backoff 2s..10m --limit 1s --lease 1h --url " + url + " --connect " + node
                        + " --count " + count(handler) + (handler.equals("waits") ? "" : " --until-empty")
                        + (handler.equals("inherits") ? " --same-group" : "");
                return endOf(new InProcessFtq(user, clock::connect).run(words.split(" ")), handler);
            });
        }
    }

    private static String endOf(Ended ended, String handler) {
        boolean returns = ended.code() == 0 || ended.err().contains("1 of " + count(handler) + " runs failed");
        return (returns ? "returns " : "error ") + ended.err();
    }

    /** Runs a command, and lets the timeout of its program pass when that creates the file. */
    private static Ended timingOutAt(Path waiting, WorkerClock clock, Callable<Ended> command) throws Exception {
        FutureTask<Ended> run = new FutureTask<>(command);
        new Thread(run).start();
        try {
            await().pollInterval(Duration.ofMillis(10)).until(() -> run.isDone() || Files.exists(waiting));
            if (Files.deleteIfExists(waiting)) {
                clock.pass(BEYOND_THE_TIMEOUT);
            }
            return run.get();
        } finally {
            run.cancel(true);
        }
    }

    private static String program(String handler) {
        return switch (handler) {
            case "pushes", "inherits" -> "echo a; echo b; echo c";
            case "fails" -> "exit 1";
            case "rejects" -> "exit 9";
            case "broken" -> "exit 127";
            case "hangs" -> "waiting; exec sleep 1000";
            case "swallows" -> "trap 'exit 0' TERM; sleep 1000 & waiting; wait";
            // The worker runs in this JVM, and handles its signals meanwhile.
            case "outlasts" ->
                "trap 'exit 0' TERM; kill " + ProcessHandle.current().pid() + "; sleep 1000 & wait";
            default -> LongJobHandlers.program(handler).orElse("true");
        };
    }

    /** Python moves a clock of its own. */
    @ParameterizedTest
    @ValueSource(strings = {"threads", "tasks", "processes"})
    void python(String mode) throws Exception {
        Process python = Python.withSources()
                .command("-m", "tests.cluster.scenarios", mode)
                .directory(Python.project().toFile())
                .redirectErrorStream(true)
                .start();
        CompletableFuture.delayedExecutor(5, TimeUnit.MINUTES).execute(python::destroyForcibly);
        try (BufferedReader ends = python.inputReader(StandardCharsets.UTF_8);
                BufferedWriter orders = python.outputWriter(StandardCharsets.UTF_8)) {
            assertFollowsTheTable(
                    row -> !mode.equals("processes") || !row.startsWith("survives"), (node, handler, clock) -> {
                        orders.write(node + " " + handler + "\n");
                        orders.flush();
                        return String.valueOf(ends.readLine());
                    });
        } finally {
            python.destroyForcibly();
        }
    }
}
