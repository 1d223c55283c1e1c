package org.ftqueue.it.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.ftqueue.api.Item;
import org.ftqueue.api.ItemFilter;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.ItemState;
import org.ftqueue.api.JobCommand.Checkpoint;
import org.ftqueue.api.Label;
import org.ftqueue.api.Lease;
import org.ftqueue.api.NodeId;
import org.ftqueue.api.Progress;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueCommand.GiveBack;
import org.ftqueue.api.QueueOptions;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.QueuedItem;
import org.ftqueue.client.FtqClient;
import org.ftqueue.edge.http.ConsoleToken;
import org.ftqueue.internal.queue.TakenItem;
import org.ftqueue.internal.wire.queue.JobOps;
import org.ftqueue.internal.wire.queue.ManagementOps;
import org.ftqueue.it.Browser;
import org.ftqueue.it.Scenario;
import org.ftqueue.it.process.SharedCluster;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The console says which task is slow, why jobs fail, and how far a long job is. */
class ConsoleJobsIT {
    private static final String MARKUP = "<img src=x onerror=hacked()>";
    private static final String OUTCOME = "#outcome-text";

    @RegisterExtension
    static final Scenario SCENARIO = Scenario.on(SharedCluster.ONE_NODE);

    private static ConsolePage page;

    private FtqClient client;
    private String address;
    private String token;

    @BeforeAll
    static void startBrowser() throws Exception {
        assumeTrue(Browser.isThere(), "there is no chromium");
        page = new ConsolePage();
    }

    @BeforeEach
    void findConsole() throws IOException {
        client = SCENARIO.client();
        NodeId leader = SCENARIO.cluster().awaitLeader();
        address = "http://" + SCENARIO.cluster().httpAddress(leader) + "/";
        token = ConsoleToken.read(SCENARIO.cluster().dataOf(leader)).fragment();
    }

    @AfterEach
    void noScriptHasFailed() throws Exception {
        page.assertNoFault();
    }

    @AfterAll
    static void stopBrowser() throws IOException {
        if (page != null) {
            page.close();
        }
    }

    private QueueRef create(String label) {
        return QueueRef.of(client.create(Label.of(label)).join());
    }

    private List<TakenItem> take(QueueRef queue, int count) {
        return client.takeItems(List.of(queue), count, Duration.ofMinutes(10), Duration.ZERO, "web-1")
                .join();
    }

    /** Pushes calls of a task to a queue that has no ready items, and takes them. */
    private List<TakenItem> start(QueueRef queue, String task, int count) {
        String call = "{\"task\": \"" + task + "\", \"args\": [";
        List<byte[]> bodies = IntStream.range(0, count)
                .mapToObj(i -> Item.of(call + i + "], \"kwargs\": {\"lang\": \"de\"}}"))
                .toList();
        client.push(queue, bodies, PushOptions.NONE).join();
        return take(queue, count);
    }

    private void finish(List<TakenItem> jobs) {
        jobs.stream()
                .map(job -> client.settle(new QueueCommand.Acknowledge(job.lease())))
                .toList()
                .forEach(CompletableFuture::join);
    }

    private void fail(List<TakenItem> jobs, GiveBack.How how, IntFunction<String> reason) {
        long delayMillis = how == GiveBack.How.REJECT ? 0 : 3_600_000;
        IntStream.range(0, jobs.size())
                .mapToObj(i -> client.giveBack(new GiveBack(jobs.get(i).lease(), how, delayMillis, reason.apply(i))))
                .toList()
                .forEach(CompletableFuture::join);
    }

    private List<QueuedItem> items(QueueRef queue, ItemState state) {
        return client.items(queue, ItemFilter.ALL.in(state), Optional.empty(), 1_000)
                .join()
                .items();
    }

    private static String reason(QueuedItem job) {
        return job.failure().orElseThrow().reason();
    }

    @Test
    void theSlowTaskBothReasonsAndTheRetryOfOneAreWithinThreeClicks() throws Exception {
        QueueRef shop = create("shop");
        // The slow jobs run while all others do, and while a page loads.
        List<TakenItem> slow = start(shop, "shop.render_invoice", 4);
        List.of("shop.send_mail", "shop.resize_image", "shop.update_index", "shop.charge_card")
                .forEach(task -> finish(start(shop, task, 40)));
        IntFunction<String> timeout = i -> "TimeoutError: no answer from 10.0.0." + i + ":443 after " + (30 + i) + " s";
        fail(start(shop, "shop.charge_card", 30), GiveBack.How.REJECT, timeout);
        fail(
                start(shop, "shop.charge_card", 18),
                GiveBack.How.REJECT,
                i -> "CardDeclined: payment " + UUID.nameUUIDFromBytes(Item.of(i)) + " was refused");
        fail(start(shop, "shop.charge_card", 6), GiveBack.How.RELEASE, timeout);
        page.open(address + token);
        page.await("#queues td.bad a[href*=shop]", "48");
        finish(slow);

        page.click("shop");
        page.await("#tasks tbody tr:first-child", "shop.render_invoice");
        page.await("#brief-news", "54 jobs with 2 causes.");
        assertThat(page.texts("#tasks tbody th")).hasSize(5);
        assertThat(page.texts("#tasks tr:has(.bad) :is(th, .bad)")).containsExactly("shop.charge_card", "54");
        assertThat(page.texts("#brief .reason"))
                .map(cause -> cause.replaceAll(":.*", ""))
                .containsExactly("TimeoutError", "CardDeclined");
        assertThat(page.await("#headline", "48 dead")).containsPattern("Wait time, p95[0-9].*Run time, p95[0-9]");
        assertThat(page.clicks()).isOne();
        page.assertFitsEveryWindow("overview");

        page.click("#brief button[aria-label*=TimeoutError]", "Retry");
        page.await(OUTCOME, "Retried 36 jobs.");
        assertThat(page.clicks()).isEqualTo(3);
        assertThat((String) page.run("return question;")).startsWith("Retry 36 jobs of task 'shop.charge_card'");
        assertThat(items(shop, ItemState.READY))
                .hasSize(36)
                .allMatch(job -> reason(job).startsWith("TimeoutError"));
        assertThat(items(shop, ItemState.DEAD)).hasSize(18);

        // An update leaves the keyboard where it is.
        page.await("#brief-news", "18 jobs with 1 cause.");
        page.run("(await find('#tasks a', '54')).focus();");
        fail(take(shop, 1), GiveBack.How.REJECT, timeout);
        page.await("#tasks a", "55");
        assertThat(page.run("return document.activeElement.textContent;")).isEqualTo("55");

        QueueRef spare = create("spare");
        var unused = client.takeItems(List.of(spare), 1, Duration.ofMinutes(10), Duration.ofMinutes(10), "web-1");
        Awaitility.await().until(() -> client.details(spare).join().traffic().waiting() == 1);
        page.click("Workers");
        assertThat(page.await("#workers .connection", "spare. Connected to n1 from 127.0.0.1:"))
                .startsWith("idle");
        page.await("#workers .recent", "164 done, 55 failed");
        page.await("#workers .holder", "web-1 holds no item now");
        page.assertFitsEveryWindow("busy-worker");

        client.close();
        page.await("#workers-news", "No worker connected");
        assertThat(page.texts("#workers .holder")).noneMatch(heading -> heading.contains("holds no item"));
    }

    @Test
    void theFailuresOfAllQueuesAreListedAndOnlyTheCountedJobsAreDeleted() throws Exception {
        QueueRef feeds = create("feeds");
        QueueRef hooks = create("hooks");
        IntFunction<String> missing = i -> "feed " + i + " is missing";
        fail(start(feeds, "fetch", 600), GiveBack.How.REJECT, missing);
        fail(start(feeds, "parse", 1), GiveBack.How.REJECT, missing);
        fail(start(feeds, "fetch", 600), GiveBack.How.REJECT, missing);
        fail(start(hooks, MARKUP, 2), GiveBack.How.RELEASE, i -> MARKUP + "\u202e " + "W".repeat(90));
        page.open(address + token);

        page.click("Failures");
        page.await("#causes tr:has(button)", "1,200");
        assertThat(page.await("#causes .cause", "queue hooks")).startsWith(MARKUP);
        page.assertFitsEveryWindow("failures");

        page.stopUpdates();
        // After the count, one job runs again, one fails again, and one fails for the first time.
        List<ItemId> again = items(feeds, ItemState.DEAD).stream()
                .limit(2)
                .map(QueuedItem::id)
                .toList();
        client.retry(feeds, again).join();
        List<TakenItem> running = take(feeds, 2);
        fail(running.subList(0, 1), GiveBack.How.REJECT, missing);
        fail(start(feeds, "fetch", 1), GiveBack.How.REJECT, missing);
        page.click("#causes button[aria-label*='1,200']", "Delete dead");
        page.await(OUTCOME, "Deleted 1,198 jobs. Left alone, because they have run again or are gone: 2.");
        assertThat(items(feeds, ItemState.DEAD)).hasSize(3);
        finish(running.subList(1, 2));

        fail(start(hooks, "call", 60), GiveBack.How.RELEASE, i -> "gone");
        page.click("Jobs");
        page.click("Show more");
        page.await("#failed-jobs code", "(59, lang=\"de\")");
        assertThat(page.texts("#failed-jobs .name")).contains("feeds", "hooks");
        page.assertFitsEveryWindow("failed-jobs");
        page.click("By cause");
        page.click("#causes a", "gone");
        page.click("Show more");
        page.await("#failures-news", "60 jobs of this cause.");

        page.run("location.hash = 'view=failures&queue=feeds.dead';");
        page.click("#causes button[aria-label*='2 jobs']", "Retry");
        page.await(OUTCOME, "Retried 2 jobs.");
        assertThat(client.size(feeds).join()).isEqualTo(2);
    }

    @Test
    void deadLettersInAFormerDeadLetterQueueAreNamedAndCanBeRetried() throws Exception {
        QueueRef bills = create("bills");
        create("bills.dead");
        fail(start(bills, "bill", 2), GiveBack.How.REJECT, i -> "declined");
        client.call(
                        ManagementOps.SET_OPTIONS,
                        new QueueCommand.SetOptions(bills, new QueueOptions(1, Optional.of(Label.of("unpaid")))))
                .join();

        page.open(address + token + "&view=failures&queue=bills");
        page.await("#orphaned p", "bills.dead holds 2 dead letters");
        page.click("Failures");
        page.await("#failures-scope", "all queues");
        page.click("#orphaned a", "bills.dead");
        page.await("#failures-scope", "bills.dead");
        page.click("#causes button[aria-label*='2 jobs']", "Retry");
        page.await(OUTCOME, "Retried 2 jobs.");
        assertThat(client.size(bills).join()).isEqualTo(2);
    }

    @Test
    void aDeletionShowsTheReasonsAndTakesRetryingJobsOnlyIfTheyAreChosen() throws Exception {
        QueueRef calls = create("calls");
        fail(start(calls, "call", 3), GiveBack.How.REJECT, i -> "no order " + (i == 0 ? 90210 : 90211));
        fail(start(calls, "call", 4), GiveBack.How.RELEASE, i -> "no order 90212");
        page.open(address + token + "&view=failures&queue=calls");
        page.await("#causes button", "Delete retrying");
        page.assertFitsEveryWindow("deletions");

        page.click("Delete dead");

        page.await(OUTCOME, "Deleted 3 jobs.");
        assertThat((String) page.run("return question;"))
                .contains("delete 3 dead letters", "2 with: no order 90211\n1 with: no order 90210");
        assertThat(items(calls, ItemState.DELAYED)).hasSize(4);
        page.click("Delete retrying");
        page.await(OUTCOME, "Deleted 4 jobs.");
    }

    @Test
    void aDeadLetterIsEditedAndRetriedUnlessItHasFailedAgain() throws Exception {
        QueueRef orders = create("orders");
        List<TakenItem> job = start(orders, "shop.ship", 1);
        client.call(JobOps.CHECKPOINT, Checkpoint.of(job.get(0).lease(), "charged", "1250"))
                .join();
        fail(job, GiveBack.How.REJECT, i -> "ValueError: no such address");
        QueuedItem dead = items(orders, ItemState.DEAD).get(0);
        String body = "{\"task\": \"shop.ship\",\n\"args\": [\"Köln " + MARKUP + "x".repeat(60_000) + "\"]}";
        page.open(address + token + "&queue=orders&item=" + dead.id());
        page.click("Edit and retry");
        page.assertFitsEveryWindow("repair");
        assertThat(page.texts("#item-actions")).isEmpty();
        client.retry(orders, List.of(dead.id())).join();
        fail(take(orders, 1), GiveBack.How.REJECT, i -> "again");

        page.enter("#repair-body", body);
        page.await(OUTCOME, "has run again or is gone");
        assertThat(page.run("return (await find('#repair-body', '')).value;")).isEqualTo(body);
        page.await("#failure-reason", "again");
        page.click("Retry with this body");

        page.await(OUTCOME, "with the new body");
        page.await("#body", "Köln");
        assertThat(page.texts("#repair, #item-edit")).isEmpty();
        QueuedItem repaired = items(orders, ItemState.READY).get(0);
        assertThat(Item.text(repaired.body())).isEqualTo(body);
        assertThat(repaired.idempotencyKey()).isEqualTo(dead.idempotencyKey());
        assertThat(repaired.checkpoints()).containsKey("charged");
    }

    private void report(Lease lease, long done) {
        client.call(JobOps.CHECKPOINT, Checkpoint.of(lease, new Progress(done, OptionalLong.of(100_000), MARKUP)))
                .join();
    }

    @Test
    void aLongJobShowsItsStepsAndAMovingBarAndIsRestartedAndCancelled() throws Exception {
        QueueRef imports = create("imports");
        client.groups(imports).makeFair().join();
        client.configure(QueueCommand.Configure.keepDone(imports, 3_600_000)).join();
        byte[] call = Item.of(
                "{\"job_class\": \"ImportJob\", \"arguments\": [\"args\", 12345678901234567890, {\"a\": []}], \"kwargs\": {\"args\": [1]}}");
        ItemId id = client.pushForIds(imports, List.of(call), PushOptions.NONE.inGroup(Label.of("acme")))
                .join()
                .ids()
                .get(0);
        List<TakenItem> job = take(imports, 1);
        Lease lease = job.get(0).lease();
        client.call(JobOps.CHECKPOINT, Checkpoint.of(lease, MARKUP, "\"" + MARKUP + "\""))
                .join();
        report(lease, 10_000);
        page.open(address + token + "&queue=imports&state=leased");

        page.await("#items .progress", "10,000 of 100,000");
        assertThat(page.texts("#items td.group, #items .task, #items code"))
                .containsExactly("acme", "ImportJob", "(\"args\", 12345678901234567890, {\"a\": []}, args=[1])");
        report(lease, 20_000);
        page.await("#items progress[value='20000']", "");
        page.assertFitsEveryWindow("running");
        page.await("#headline", "Failed–");
        page.click("#items a", "acme");
        assertThat(page.run("return document.activeElement.tagName;")).isEqualTo("H2");
        page.click(id.toString());
        page.run("(await find('#item-record a', 'imports')).focus();");
        client.call(JobOps.CHECKPOINT, Checkpoint.of(lease, "1", "12345678901234567890"))
                .join();
        report(lease, 64_000);
        page.await("#item-progress:has([value='64000'])", MARKUP);
        assertThat(page.texts("#steps th, #steps td"))
                .containsExactly(MARKUP, "\"" + MARKUP + "\"", "1", "12345678901234567890");
        assertThat(page.run("return document.activeElement.textContent;")).isEqualTo("imports");
        page.assertFitsEveryWindow("steps");

        fail(job, GiveBack.How.REJECT, i -> "bad row");
        page.click("Retry from the start");
        page.await("#item-record", "ready");
        assertThat(items(imports, ItemState.READY).get(0).checkpoints()).isEmpty();
        assertThat(page.texts("#steps, #item-progress progress")).isEmpty();

        take(imports, 1);
        page.await("#item-record", "Stateleased");
        page.click("Cancel job");
        page.await(OUTCOME, "Cancelled 1 item. May still be running");
        page.await("#item-record", "Statecancelled");
        assertThat(page.texts("#item-actions button, #failure")).isEmpty();
        page.click("#item-record a", "imports");
        page.await("#outcomes", "Cancelled1");
        page.click("Done");
        page.await("#items td", "cancelled");
    }

    @Test
    void namesNeedTheToken() throws Exception {
        fail(start(create("private"), "secret_task", 1), GiveBack.How.REJECT, i -> "secret reason");
        page.open(address + "#token=ftqtoken_00&queue=private");

        page.await("#headline", "1 dead");
        page.await("#secret-news", "not the token");
        assertThat((String) page.run("return document.body.innerText + await (await fetch('console.json')).text();"))
                .doesNotContain("secret");

        page.enter("#secret", token);
        page.await("#items .task", "secret_task");
        assertThat(page.await("main", "")).doesNotContain("NaN", "undefined");
        page.await("#caller", "Signed in with the node's token");
    }
}
