package org.ftqueue.it.route;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.ftqueue.api.Item;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.ItemState;
import org.ftqueue.api.Label;
import org.ftqueue.api.QueueRef;
import org.ftqueue.client.ClientOptions;
import org.ftqueue.client.FtqClient;
import org.ftqueue.client.WorkOptions;
import org.ftqueue.harness.Waits;
import org.ftqueue.internal.worker.WorkerClock;
import org.ftqueue.it.route.TestRoute.Reply;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The ways in which jobs over HTTP are usually lost, doubled or killed. A counted failure makes a dead letter here, unless a test allows more. */
class RouteTrapsIT extends RouteFixture {
    private static final WorkOptions OPTIONS =
            WorkOptions.of("jobs").withDelays(Duration.ZERO, Duration.ZERO).withLease(Duration.ofHours(1));
    private static final WorkOptions LONG_LIMIT = OPTIONS.withLimit(Duration.ofHours(2));

    /** On a busy machine a 502 can be slow, and its job then waits for the deadline. */
    private static final WorkOptions SHORT_LIMIT = OPTIONS.withLimit(Duration.ofSeconds(5));

    private static final Duration PACE = Duration.ofMillis(200);

    private PostingWorker worker;
    private CompletableFuture<Void> ended;

    private void start(WorkOptions options, FtqClient own) {
        worker = closedAfter(new PostingWorker(route.url(), options));
        ended = worker.start(own);
        closedAfter(() -> {
            worker.close();
            ended.get(Waits.SECONDS, TimeUnit.SECONDS);
        });
    }

    private WorkerClock startInVirtualTime(WorkOptions options) {
        return startInVirtualTime(options, new WorkerClock());
    }

    private WorkerClock startInVirtualTime(WorkOptions options, WorkerClock clock) {
        start(options, closedAfter(clock.connect(ClientOptions.of(cluster.addresses()))));
        return clock;
    }

    /** Waits until the lease covers the deadline of a worker with {@link #LONG_LIMIT}. */
    private void awaitKept(ItemId id) {
        Instant beyondTheLease = Instant.now().plus(Duration.ofMinutes(90));
        await().until(() -> status(id).dueAt().filter(beyondTheLease::isBefore).isPresent());
        assertThat(status(id).state()).isEqualTo(ItemState.LEASED);
    }

    private void awaitTold(String text) {
        await().untilAsserted(() -> assertThat(worker.told()).contains(text));
    }

    private void assertEndsAs(ItemId id, ItemState end) {
        await().until(() -> {
            ItemState state = status(id).state();
            return state == ItemState.DONE || state == ItemState.DEAD;
        });
        assertThat(status(id).state()).as(worker.told()).isEqualTo(end);
    }

    @Test
    void nothingIsTakenBeforeTheApplicationIsReady() throws IOException {
        serve(job -> TestRoute.DONE);
        route.intercept(new Reply(401, ""));
        ItemId id = push("a");
        start(OPTIONS, client);

        await().until(() -> route.intercepted() >= 3);
        assertThat(worker.item()).isNull();
        assertThat(worker.told()).contains("taking no jobs", "HTTP 401 Unauthorized (check FTQ_URL_SECRET");

        route.intercept(null);
        assertEndsAs(id, ItemState.DONE);
    }

    @ParameterizedTest
    @ValueSource(ints = {200, 302, 307})
    void aLoginPageIsNoSuccessAndNoRedirectIsFollowed(int code) throws IOException {
        TestRoute login = closedAfter(new TestRoute(job -> TestRoute.DONE));
        login.intercept(TestRoute.DONE);
        serve(job -> TestRoute.DONE);
        start(OPTIONS, client);
        assertEndsAs(push("before"), ItemState.DONE);

        route.intercept(new Reply(code, "<html><h1>Sign in</h1></html>", Map.of("Location", login.url())));
        ItemId id = push("a");
        awaitTold("failed: HTTP " + code);
        route.intercept(null);

        assertEndsAs(id, ItemState.DONE);
        assertThat(route.jobs()).hasSize(2);
        assertThat(login.intercepted()).isZero();
    }

    @Test
    void aDeploymentEndsNeitherJobsNorTheWorker() throws IOException {
        serve(job -> TestRoute.DONE);
        start(OPTIONS.withParallel(4), client);
        assertEndsAs(push("before"), ItemState.DONE);

        route.stopListening();
        List<ItemId> ids = Stream.generate(() -> push("a")).limit(12).toList();
        awaitTold("failed: no connection");
        route.intercept(new Reply(404, ""));
        route.listen();
        awaitTold("HTTP 404");
        route.intercept(TestRoute.DONE);
        awaitTold("without the secret");
        assertThat(ids).filteredOn(id -> status(id).failure().isPresent()).hasSizeBetween(1, 4);
        route.intercept(null);

        ids.forEach(id -> assertEndsAs(id, ItemState.DONE));
        assertThat(route.jobs()).hasSize(13);
        assertThat(ended).isNotDone();
    }

    @ParameterizedTest
    @ValueSource(ints = {429, 503})
    void aFirstRefusalDelaysTheNextRequestOfItsQueueOnly(int code) throws IOException {
        serve(job ->
                job.field("queue").equals("out") ? TestRoute.DONE : new Reply(code, "", Map.of("Retry-After", "1800")));
        ItemId first = push("a");
        ItemId second = push("b");
        WorkerClock clock =
                startInVirtualTime(WorkOptions.of("jobs", "out").withUntilEmpty(), new WorkerClock().alsoHolding(PACE));

        awaitTold("failed: HTTP " + code);
        client.push(QueueRef.of(Label.of("out")), List.of(Item.of("c"))).join();
        await().until(() -> pushed().isEmpty());

        assertThat(status(first).deliveries()).isZero();
        assertThat(status(first).dueAt().orElseThrow()).isAfter(Instant.now().plus(Duration.ofMinutes(20)));
        assertThat(status(second).state()).isEqualTo(ItemState.READY);
        assertThat(ended).isNotDone();
        clock.pass(PACE);
        await().until(() -> route.jobs().size() == 3);
    }

    /** The job is first in its queue, and the clock stands still after its first refusal. A 503 would count, since another job has succeeded. */
    @Test
    void aRepeated429PausesNothingAndUsesUpNoAttempt() throws IOException {
        AtomicInteger refusals = new AtomicInteger();
        serve(job -> job.field("item").equals("good")
                ? TestRoute.DONE
                : new Reply(429, "", Map.of("Retry-After", refusals.incrementAndGet() == 1 ? "1" : "1800")));
        ItemId bad = push("bad");
        ItemId earlier = push("good");
        WorkerClock clock = startInVirtualTime(OPTIONS, new WorkerClock().alsoHolding(PACE));
        awaitTold("failed: HTTP 429");
        clock.pass(PACE);
        assertEndsAs(earlier, ItemState.DONE);

        await().until(() -> refusals.get() == 2 && status(bad).state() != ItemState.LEASED);

        assertEndsAs(push("good"), ItemState.DONE);
        assertThat(status(bad).deliveries()).isZero();
        assertThat(status(bad).dueAt().orElseThrow()).isAfter(Instant.now().plus(Duration.ofMinutes(20)));
    }

    /** Status 0 is a closed connection, after which some clients repeat a POST. */
    @ParameterizedTest
    @ValueSource(ints = {504, 0})
    void aJobThatAProxyHasCutOffIsNotPostedAgainWhileItMayRun(int code) throws IOException {
        serve(job -> new Reply(code, ""));
        ItemId id = push("a");
        WorkerClock clock =
                startInVirtualTime(OPTIONS.withLimit(Duration.ofMinutes(5)).withCount(1));
        awaitTold("may still run");

        clock.pass(Duration.ofSeconds(329));
        assertThat(worker.item().wasInterrupted()).isFalse();
        assertThat(status(id).state()).isEqualTo(ItemState.LEASED);
        clock.pass(Duration.ofSeconds(2));

        assertEndsAs(id, ItemState.DEAD);
        assertThat(route.jobs()).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource({"open, 0", "away, 0", "504, 1", "0, 1"})
    void aShutdownDelaysAJobThatMayStillRunAndCountsAsWithoutIt(String end, int deliveries) throws IOException {
        allowDeliveries(2);
        serve(job -> switch (end) {
            case "open" -> new CompletableFuture<Reply>().get();
            case "away" -> {
                route.intercept(TestRoute.NONE);
                yield TestRoute.NONE;
            }
            default -> new Reply(Integer.parseInt(end), "");
        });
        ItemId id = push("a");
        start(LONG_LIMIT, client);
        await().until(() -> route.jobs().size() == 1);
        if (!end.equals("open")) {
            awaitKept(id);
        }

        worker.stop(end.equals("open") ? Duration.ZERO : Duration.ofHours(1));
        ended.join();

        Instant deadline = Instant.parse(route.jobs().get(0).field("deadline"));
        assertThat(status(id).state()).isEqualTo(ItemState.DELAYED);
        assertThat(status(id).deliveries()).isEqualTo(deliveries);
        assertThat(status(id).dueAt().orElseThrow()).isBetween(deadline, deadline.plus(Duration.ofMinutes(2)));
    }

    @Test
    void aBrokenConnectionFreesItsSlotAndATimeoutKeepsIt() throws IOException {
        serve(job ->
                job.field("item").equals("a") ? TestRoute.DONE : new Reply(Integer.parseInt(job.field("item")), ""));
        List<ItemId> panics = Stream.generate(() -> push("0")).limit(4).toList();
        start(LONG_LIMIT, client);
        assertEndsAs(push("a"), ItemState.DONE);

        awaitKept(push("504"));
        ItemId next = push("a");

        panics.forEach(this::awaitKept);
        assertThat(status(next).state()).isEqualTo(ItemState.READY);
    }

    @Test
    void jobsThatMayStillRunAreBoundedForEachQueue() throws IOException {
        serve(job -> TestRoute.NONE);
        List<ItemId> ids = Stream.generate(() -> push("x".repeat(Item.MAX_BYTES)))
                .limit(17)
                .toList();
        start(LONG_LIMIT, client);

        awaitKept(ids.get(15));

        assertThat(status(ids.get(16)).state()).isEqualTo(ItemState.READY);
    }

    @Test
    void aCancellationWaitsForTheOpenRequest() throws IOException {
        CompletableFuture<Reply> answer = new CompletableFuture<>();
        serve(job -> answer.get());
        ItemId id = push("a");
        ItemId next = push("b");
        start(OPTIONS, client);
        await().until(() -> route.jobs().size() == 1);

        client.cancel(JOBS, List.of(id)).join();
        worker.item().progress(0, 1);
        await().until(worker.item()::wasInterrupted);

        assertThat(status(next).state()).isEqualTo(ItemState.READY);
        answer.complete(TestRoute.DONE);
        assertEndsAs(next, ItemState.DONE);
    }

    @Test
    void aJobThatCrashesOnlyItsOwnProcessDoesNotRunAlone() throws IOException {
        allowDeliveries(4);
        serve(job -> job.field("item").equals("bad") ? new Reply(502, "") : new CompletableFuture<Reply>().get());
        push("long");
        start(OPTIONS.withParallel(2), client);

        assertEndsAs(push("bad"), ItemState.DEAD);
        awaitTold("may still run");
    }

    @Test
    void aRefusedProbeAfterA429StopsTheWorkerUntilAProbeIsAnswered() throws IOException {
        serve(job -> {
            if (job.field("item").equals("good")) {
                return TestRoute.DONE;
            }
            route.intercept(new Reply(429, ""));
            return new Reply(429, "", Map.of("Retry-After", "1800"));
        });
        push("a");
        start(OPTIONS, client);

        awaitTold("taking no jobs");
        route.intercept(null);

        assertEndsAs(push("good"), ItemState.DONE);
        assertThat(worker.told()).containsSubsequence("failed: HTTP 429", "taking no jobs", "is ready");
    }

    @Test
    void aJobThatWaitsToRunAloneLetsOthersPass() throws IOException {
        AtomicInteger restarts = new AtomicInteger();
        serve(job -> switch (job.field("item")) {
            case "long" -> new CompletableFuture<Reply>().get();
            case "unlucky" -> {
                route.intercept(new Reply(502, ""));
                restarts.incrementAndGet();
                yield new Reply(502, "");
            }
            default -> TestRoute.DONE;
        });
        push("long");
        ItemId unlucky = push("unlucky");
        start(SHORT_LIMIT.withParallel(2), client);
        for (int awaited : List.of(1, 2)) {
            await().until(() -> restarts.get() == awaited && client.size(JOBS).join() == 1);
            route.intercept(null);
        }

        awaitTold("must run alone");
        assertEndsAs(push("a"), ItemState.DONE);
        assertThat(status(unlucky).deliveries()).isZero();
    }

    @Test
    void anOutcomeSoonAfterTheDeadlineCounts() throws IOException {
        CompletableFuture<Reply> late = new CompletableFuture<>();
        serve(job -> late.get());
        ItemId id = push("a");
        start(OPTIONS.withLimit(Duration.ofMillis(1)), client);

        awaitTold("no answer within --timeout 1ms");
        late.complete(TestRoute.DONE);

        assertEndsAs(id, ItemState.DONE);
    }

    @Test
    void aLongJobInPartsNeedsOneDelivery() throws IOException {
        serve(job -> job.checkpoints().size() == 10
                ? TestRoute.DONE
                : Reply.json("{'outcome':'continue','checkpoints':{'part"
                        + job.checkpoints().size() + "':true}}"));
        ItemId id = push("a");
        start(OPTIONS, client);

        assertEndsAs(id, ItemState.DONE);
        assertThat(route.jobs()).hasSize(11);
    }

    @Test
    void aJobThatTakesTheApplicationDownDiesAlone() throws IOException {
        AtomicInteger crashes = new AtomicInteger();
        CyclicBarrier crash = new CyclicBarrier(4, () -> {
            route.intercept(new Reply(502, ""));
            crashes.incrementAndGet();
        });
        ItemId bad = push("bad");
        List<ItemId> healthy = List.of(push("a"), push("b"), push("c"));
        serve(job -> {
            if (crashes.get() < 2) {
                crash.await();
                return new Reply(502, "");
            }
            long leased = Stream.concat(Stream.of(bad), healthy.stream())
                    .filter(id -> status(id).state() == ItemState.LEASED)
                    .count();
            return leased > 1 || job.field("item").equals("bad") ? new Reply(502, "") : TestRoute.DONE;
        });
        start(SHORT_LIMIT.withParallel(4), client);
        for (int awaited : List.of(1, 2)) {
            await().until(() -> crashes.get() == awaited && client.size(JOBS).join() == 4);
            route.intercept(null);
        }

        assertEndsAs(bad, ItemState.DEAD);
        healthy.forEach(id -> assertEndsAs(id, ItemState.DONE));
    }

    /** Each restart lasts until the crashing jobs are first in the queue again. */
    @Test
    @Tag("hunt")
    void jobsThatCrashTheApplicationDoNotBlockANewWorker() throws IOException {
        AtomicInteger crashes = new AtomicInteger();
        serve(job -> {
            if (!job.field("item").equals("bad")) {
                return TestRoute.DONE;
            }
            route.intercept(new Reply(502, ""));
            crashes.incrementAndGet();
            return new Reply(502, "");
        });
        List<ItemId> bad = List.of(push("bad"), push("bad"));
        ItemId healthy = push("a");
        start(SHORT_LIMIT, client);

        for (int crash = 1; crash <= 3 * bad.size(); crash++) {
            int awaited = crash;
            await().until(() -> crashes.get() == awaited && client.size(JOBS).join() == 3);
            route.intercept(null);
        }

        assertEndsAs(healthy, ItemState.DONE);
        await().until(() -> bad.stream().anyMatch(id -> status(id).state() == ItemState.DEAD));
    }

    @Test
    void aNegativeDelayIsNoneAndAResultThatIsTooLongIsNotMadeAgain() throws IOException {
        allowDeliveries(3);
        serve(job -> Reply.json(
                job.field("item").equals("a")
                        ? "{'outcome':'done','push':{'queue':'jobs','item':'b','delay':'-3s'}}"
                        : "{'outcome':'done','result':'" + "x".repeat(70_000) + "'}"));
        push("a");

        work("--until-empty");

        assertThat(route.jobs()).extracting(job -> job.field("item")).containsExactly("a", "b");
        assertThat(client.details(JOBS).join().dead()).isOne();
    }

    @Test
    void errorPagesBecomeDistinctReasonsWithoutHtml() throws IOException {
        serve(job -> job.body().length() > 100_000 ? new Reply(413, "") : new Reply(500, job.field("item")));
        ItemId express = push(
                "<!DOCTYPE html>\n<title>Error</title>\n<body>\n<pre>Error: no &#39;to&#39;<br> &nbsp;at send</pre>");
        ItemId styled =
                push("<!DOCTYPE html><STYLE>p {}</STYLE><script>a()</script><p>1 < 2</p><!--" + "x".repeat(50_000));
        ItemId large = push("x".repeat(150_000));

        work("--until-empty");

        assertThat(reason(express)).isEqualTo("HTTP 500 Internal Server Error: Error: no 'to'");
        assertThat(reason(styled)).isEqualTo("HTTP 500 Internal Server Error: 1 < 2");
        assertThat(reason(large)).startsWith("HTTP 413 Content Too Large (raise the body limit");
        assertThat(ftq("queue failures jobs").out().lines().filter(line -> line.contains("HTTP")))
                .hasSize(3);
    }
}
