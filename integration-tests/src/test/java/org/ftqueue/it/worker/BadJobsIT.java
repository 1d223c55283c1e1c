package org.ftqueue.it.worker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.logging.Logger;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ftqueue.api.Item;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.ItemState;
import org.ftqueue.api.Label;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.Pushed;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.Reason;
import org.ftqueue.client.ClientOptions;
import org.ftqueue.client.FtqClient;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.client.WorkOptions;
import org.ftqueue.client.Worker;
import org.ftqueue.env.DaemonThreads;
import org.ftqueue.harness.Waits;
import org.ftqueue.it.process.Python;
import org.ftqueue.it.process.SharedCluster;
import org.ftqueue.it.process.TestCluster;
import org.ftqueue.it.sqs.SecuredSqsNode;
import org.ftqueue.it.worker.BadJob.Fate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Work goes on beside each {@link BadJob}. A trial is a real worker of two queues, with the bad job at the head of the first. It runs until
 * its queues are empty, so its end shows that it holds nothing. All trials run at once, since a refused checkpoint waits for 30 seconds.
 */
@Timeout(value = 10, unit = TimeUnit.MINUTES)
class BadJobsIT {
    private static final int HEALTHY = 5;
    private static final Duration CHECKPOINT_WAIT = Duration.ofSeconds(35);

    private final Queue<String> log = new ConcurrentLinkedQueue<>();
    private final ExecutorService threads = Executors.newCachedThreadPool(DaemonThreads.named("bad-job"));
    private final List<FtqClient> clients = new ArrayList<>();

    private record Trial(String prefix, BadJob job, boolean checkpoint, int slots, boolean python) {
        String named(String text) {
            return text.replace("@", prefix);
        }

        QueueRef queue(String name) {
            return QueueRef.of(Label.of(prefix + name));
        }

        /** A checkpoint keeps the only slot, so its worker cannot drain the second queue for it. It passes the limit of its own queue. */
        Fate fate() {
            boolean passes = job.fate() == Fate.DONE && !job.body().contains("@second");
            return checkpoint && slots == 1 && !passes ? Fate.GOES_BACK : job.fate();
        }
    }

    private static List<Trial> trials() {
        List<Trial> all = new ArrayList<>();
        for (Reason reason : Reason.values()) {
            for (BadJob job : BadJob.of(reason)) {
                for (int bits = 0; bits < 8; bits++) {
                    all.add(new Trial(
                            "a-" + all.size() + "-", job, (bits & 1) != 0, (bits & 2) != 0 ? 4 : 1, (bits & 4) != 0));
                }
            }
        }
        return all;
    }

    @Test
    void healthyJobsFinishAndTheCauseIsLogged(@TempDir Path directory) throws Exception {
        Logger logger = Logger.getLogger(Worker.class.getName());
        logger.setFilter(line -> !log.add(line.getMessage() + ": " + line.getThrown()));
        SecuredSqsNode secured = SecuredSqsNode.start(directory);
        Process python = Python.withSources()
                .command("-m", "tests.cluster.bad_jobs")
                .directory(Python.project().toFile())
                .redirectErrorStream(true)
                .start();
        threads.execute(() -> python.inputReader(StandardCharsets.UTF_8).lines().forEach(log::add));
        try (TestCluster cluster = secured.cluster();
                RefusingProxy proxy = new RefusingProxy(
                        SharedCluster.ONE_NODE.take().addresses().get(0));
                PrintWriter orders = new PrintWriter(python.outputWriter(StandardCharsets.UTF_8), true)) {
            secured.admin().done("access", "grant", "bob", "push,take,manage", "a-*");
            String address = NodeAddress.join(cluster.addresses());
            String key = secured.admin().done("access", "key", "bob").strip();
            var asBob = Map.of(
                    "FTQ_CONNECT", address, "FTQ_AUTHORITY", secured.authority().toString(), "FTQ_ACCESS_KEY", key);
            var byProxy = Map.of("FTQ_CONNECT", proxy.address().hostAndPort());
            FtqClient admin = connect(Map.of(
                    "FTQ_CONNECT",
                    address,
                    "FTQ_CERTIFICATE",
                    secured.adminCertificate().toString()));
            FtqClient plain = connect(Map.of(
                    "FTQ_CONNECT",
                    NodeAddress.join(SharedCluster.ONE_NODE.take().addresses())));

            Map<Trial, ItemId> badJobs = new HashMap<>();
            trials().forEach(trial ->
                    badJobs.put(trial, fill(trial, trial.job.setup().isPresent() ? admin : plain)));
            secured.admin()
                    .done(
                            "-e",
                            trials().stream()
                                    .map(trial -> trial.named(trial.job.setup().orElse("")))
                                    .collect(Collectors.joining("\n")));

            List<CompletableFuture<String>> failures = new ArrayList<>();
            for (Trial trial : trials()) {
                Optional<String> setup = trial.job.setup();
                start(trial, setup.isPresent() ? asBob : byProxy, orders);
                failures.add(CompletableFuture.runAsync(
                                () -> {
                                    check(trial, badJobs.get(trial), setup.isPresent() ? admin : plain);
                                    assertThat(proxy.hasRefused(trial.named(trial.job.body())))
                                            .isEqualTo(setup.isEmpty());
                                },
                                threads)
                        .handle((passed, why) ->
                                why == null ? "" : trial + ": " + why.getCause() + linesOf(trial) + "\n"));
            }
            assertThat(failures.stream().map(CompletableFuture::join).collect(Collectors.joining()))
                    .isEmpty();
        } finally {
            python.destroyForcibly();
            clients.forEach(FtqClient::abort);
            threads.shutdownNow();
            logger.setFilter(null);
            SharedCluster.ONE_NODE.destroyQueues();
        }
    }

    private FtqClient connect(Map<String, String> variables) {
        clients.add(FtqClient.connect(ClientOptions.fromEnvironment(variables)
                .withOnlyThese()
                .withDeadline(Duration.ofSeconds(Waits.SECONDS))));
        return clients.get(clients.size() - 1);
    }

    /** The bad job also pushes to the target of the healthy ones. Returns its id. */
    private static ItemId fill(Trial trial, FtqClient operator) {
        Stream.of("first", "second", "out", "side")
                .map(name -> operator.create(Label.of(trial.prefix + name)))
                .toList()
                .forEach(CompletableFuture::join);
        String body = trial.named("push @out 1; " + trial.job.body() + (trial.checkpoint ? "; checkpoint" : ""));
        Pushed bad = operator.pushForIds(trial.queue("first"), List.of(Item.of(body)), PushOptions.NONE)
                .join();
        for (String name : List.of("first", "second")) {
            operator.push(trial.queue(name), Collections.nCopies(HEALTHY, Item.of(trial.named("push @out 1"))))
                    .join();
        }
        return bad.ids().get(0);
    }

    private void start(Trial trial, Map<String, String> variables, PrintWriter python) {
        if (trial.python) {
            python.println(trial.prefix + "\t" + trial.slots + "\t"
                    + variables.entrySet().stream().map(Object::toString).collect(Collectors.joining("\t")));
            return;
        }
        WorkOptions options = WorkOptions.of(trial.prefix + "first", trial.prefix + "second")
                .withParallel(trial.slots)
                .withDelays(Duration.ofHours(1), Duration.ofHours(1))
                .withUntilEmpty();
        FtqClient client = connect(variables);
        var unused = client.work(options, BadJob::run).ended().thenRun(() -> {
            client.close();
            log.add(trial.prefix + " has ended");
        });
    }

    private void check(Trial trial, ItemId bad, FtqClient operator) {
        Callable<Long> results = () -> operator.size(trial.queue("out")).join();
        if (trial.fate() != Fate.DONE) {
            String cause = trial.named(trial.job.cause()).toLowerCase(Locale.ROOT);
            expect(
                    "the cause",
                    () -> linesOf(trial).stream()
                            .anyMatch(line -> line.contains("item " + bad)
                                    && line.toLowerCase(Locale.ROOT).contains(cause)));
            if (trial.fate() == Fate.WAITS_FOR_SPACE && trial.slots == 1) {
                expect(
                        "the second queue",
                        () -> operator.details(trial.queue("second"))
                                        .join()
                                        .summary()
                                        .popped()
                                == HEALTHY);
                // One take may have crossed the refusal.
                assertThat(operator.size(trial.queue("first")).join())
                        .as("held back")
                        .isGreaterThanOrEqualTo(HEALTHY - 1);
            } else {
                expect("the healthy jobs", () -> results.call() == 2 * HEALTHY);
            }
            var before = operator.cancel(trial.queue("first"), List.of(bad)).join();
            if (trial.fate() != Fate.GOES_BACK && !trial.checkpoint) {
                assertThat(before).containsExactly(Optional.of(ItemState.LEASED));
            }
        }
        expect("the worker's end", () -> log.contains(trial.prefix + " has ended"));
        assertThat(operator.size(trial.queue("out")).join())
                .isEqualTo(2 * HEALTHY + (trial.fate() == Fate.DONE ? 1 : 0));
        assertThat(operator.details(trial.queue("first")).join().leased()).isZero();
    }

    private List<String> linesOf(Trial trial) {
        return log.stream().filter(line -> line.contains(trial.prefix)).toList();
    }

    private static void expect(String what, Callable<Boolean> condition) {
        await(what)
                .dontCatchUncaughtExceptions()
                .pollInSameThread()
                .pollInterval(Duration.ofSeconds(1))
                .atMost(CHECKPOINT_WAIT.plusSeconds(Waits.SECONDS))
                .until(condition);
    }
}
