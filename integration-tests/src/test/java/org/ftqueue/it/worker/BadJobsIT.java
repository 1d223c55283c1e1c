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
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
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
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueRef;
import org.ftqueue.client.ClientOptions;
import org.ftqueue.client.FtqClient;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.client.WorkItem;
import org.ftqueue.client.WorkOptions;
import org.ftqueue.client.Worker;
import org.ftqueue.harness.Waits;
import org.ftqueue.internal.env.DaemonThreads;
import org.ftqueue.it.process.Python;
import org.ftqueue.it.process.TestCluster;
import org.ftqueue.it.sqs.SecuredSqsNode;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Work goes on beside a job whose push a real node refuses, with sockets, TLS and threads. A trial is a worker of two queues, with the bad
 * job at the head of the first. It runs until its queues are empty, so its end shows that it holds nothing. The node's {@code BadJobTrial}
 * tries every kind of refusal in virtual time.
 */
@Timeout(value = 5, unit = TimeUnit.MINUTES)
@Tag("release")
class BadJobsIT {
    private static final int HEALTHY = 5;

    private final Queue<String> log = new ConcurrentLinkedQueue<>();
    private final ExecutorService threads = Executors.newCachedThreadPool(DaemonThreads.named("bad-job"));
    private final List<FtqClient> clients = new ArrayList<>();

    /** In its texts, {@code @} stands for the prefix of a trial's names. */
    private enum Refusal {
        NO_RIGHT("other-@", "ftq access grant bob push other-@"),
        FULL("@full", "'@full' holds 1 item"),
        NO_QUEUE("@missing", "@missing");

        final String target;

        /** The worker must log it with the job's id. */
        final String cause;

        Refusal(String target, String cause) {
            this.target = target;
            this.cause = cause;
        }
    }

    private record Trial(String prefix, Refusal refusal, boolean checkpoint, boolean python) {
        static final int SLOTS = 4;

        String named(String text) {
            return text.replace("@", prefix);
        }

        QueueRef queue(String name) {
            return QueueRef.of(Label.of(prefix + name));
        }
    }

    private static List<Trial> trials() {
        List<Trial> all = new ArrayList<>();
        for (Refusal refusal : Refusal.values()) {
            for (int bits = 0; bits < 4; bits++) {
                all.add(new Trial("a-" + all.size() + "-", refusal, (bits & 1) != 0, (bits & 2) != 0));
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
                PrintWriter orders = new PrintWriter(python.outputWriter(StandardCharsets.UTF_8), true)) {
            secured.admin().done("access", "grant", "bob", "push,take,manage", "a-*");
            String address = NodeAddress.join(cluster.addresses());
            String key = secured.admin().done("access", "key", "bob").strip();
            var asBob = Map.of(
                    "FTQ_CONNECT", address, "FTQ_AUTHORITY", secured.authority().toString(), "FTQ_ACCESS_KEY", key);
            FtqClient admin = connect(Map.of(
                    "FTQ_CONNECT",
                    address,
                    "FTQ_CERTIFICATE",
                    secured.adminCertificate().toString()));

            Map<Trial, ItemId> badJobs = new HashMap<>();
            trials().forEach(trial -> badJobs.put(trial, fill(trial, admin)));

            List<CompletableFuture<String>> failures = new ArrayList<>();
            for (Trial trial : trials()) {
                start(trial, asBob, orders);
                failures.add(CompletableFuture.runAsync(() -> check(trial, badJobs.get(trial), admin), threads)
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
        Stream.of("first", "second", "out", "full")
                .map(name -> operator.create(Label.of(trial.prefix + name)))
                .toList()
                .forEach(CompletableFuture::join);
        operator.configure(new QueueCommand.Configure(
                        trial.queue("full"),
                        Optional.empty(),
                        Optional.empty(),
                        OptionalLong.of(1),
                        OptionalLong.empty()))
                .join();
        operator.push(trial.queue("full"), List.of(Item.of("x"))).join();
        String body = trial.named(
                "push @out 1; push " + trial.refusal.target + " 1" + (trial.checkpoint ? "; checkpoint" : ""));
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
            python.println(trial.prefix + "\t" + Trial.SLOTS + "\t"
                    + variables.entrySet().stream().map(Object::toString).collect(Collectors.joining("\t")));
            return;
        }
        WorkOptions options = WorkOptions.of(trial.prefix + "first", trial.prefix + "second")
                .withParallel(Trial.SLOTS)
                .withDelays(Duration.ofHours(1), Duration.ofHours(1))
                .withUntilEmpty();
        FtqClient client = connect(variables);
        var unused = client.work(options, BadJobsIT::run).ended().thenRun(() -> {
            client.close();
            log.add(trial.prefix + " has ended");
        });
    }

    /** The handler of all jobs; {@code bad_jobs.py} understands the same statements. */
    private static void run(WorkItem item) {
        for (String statement : item.text().split("; ")) {
            if (statement.equals("checkpoint")) {
                item.checkpoint("a", "1");
            } else {
                item.push(statement.split(" ")[1], "x");
            }
        }
    }

    private void check(Trial trial, ItemId bad, FtqClient operator) {
        String cause = trial.named(trial.refusal.cause);
        expect(
                "the cause",
                () -> linesOf(trial).stream().anyMatch(line -> line.contains("item " + bad) && line.contains(cause)));
        expect("the healthy jobs", () -> operator.size(trial.queue("out")).join() == 2 * HEALTHY);
        var before = operator.cancel(trial.queue("first"), List.of(bad)).join();
        if (trial.refusal != Refusal.NO_QUEUE && !trial.checkpoint) {
            assertThat(before).containsExactly(Optional.of(ItemState.LEASED));
        }
        expect("the worker's end", () -> log.contains(trial.prefix + " has ended"));
        assertThat(operator.size(trial.queue("out")).join()).isEqualTo(2 * HEALTHY);
        assertThat(operator.details(trial.queue("first")).join().leased()).isZero();
    }

    private List<String> linesOf(Trial trial) {
        return log.stream().filter(line -> line.contains(trial.prefix)).toList();
    }

    private static void expect(String what, Callable<Boolean> condition) {
        await(what).dontCatchUncaughtExceptions().pollInSameThread().until(condition);
    }
}
