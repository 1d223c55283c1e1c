package org.ftqueue.it.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.ftqueue.api.BatchDefinition;
import org.ftqueue.api.Fairness;
import org.ftqueue.api.GroupOverrides;
import org.ftqueue.api.Item;
import org.ftqueue.api.ItemFilter;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.ItemState;
import org.ftqueue.api.Label;
import org.ftqueue.api.NodeId;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueCommand.GiveBack;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.QueuedItem;
import org.ftqueue.api.Rate;
import org.ftqueue.api.ScheduleDefinition;
import org.ftqueue.api.ScheduleInfo;
import org.ftqueue.api.Timetable;
import org.ftqueue.client.FtqClient;
import org.ftqueue.client.Groups;
import org.ftqueue.edge.http.ConsoleToken;
import org.ftqueue.internal.cluster.Level;
import org.ftqueue.internal.queue.TakenItem;
import org.ftqueue.internal.wire.queue.JobOps;
import org.ftqueue.it.Browser;
import org.ftqueue.it.Scenario;
import org.ftqueue.it.process.SharedCluster;
import org.ftqueue.it.process.TestCluster;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The console in one browser: what a user does with it happens, and what users wrote stays text. */
class ConsoleIT {
    private static final String MARKUP = "<img src=x onerror=hacked()>";
    private static final String IDS = "#items tbody th";
    private static final String LIST_NEWS = "#items-news";
    private static final String OUTCOME = "#outcome-text";
    private static final PushOptions TOMORROW =
            PushOptions.NONE.delayedBy(Duration.ofDays(1).plusMinutes(30).toMillis());

    @RegisterExtension
    static final Scenario SCENARIO = Scenario.on(SharedCluster.THREE_NODES);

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

    private List<ItemId> push(QueueRef queue, PushOptions options, List<byte[]> bodies) {
        return client.pushForIds(queue, bodies, options).join().ids();
    }

    private static List<byte[]> mails(int count) {
        return IntStream.range(0, count)
                .mapToObj(i -> Item.of("{\"to\": \"user" + i + "@example.com\"}"))
                .toList();
    }

    private List<TakenItem> take(QueueRef queue, int count, String worker) {
        return client.takeItems(List.of(queue), count, Duration.ofMinutes(10), Duration.ZERO, worker)
                .join();
    }

    private void fail(QueueRef queue, int count, String worker, String reason) {
        take(queue, count, worker).stream()
                .map(item -> client.giveBack(new GiveBack(item.lease(), GiveBack.How.REJECT, 0, reason)))
                .toList()
                .forEach(CompletableFuture::join);
    }

    private Optional<ItemState> stateOf(QueueRef queue, ItemId id) {
        return client.item(queue, id).join().map(QueuedItem::state);
    }

    private static List<String> texts(List<ItemId> ids) {
        return ids.stream().map(ItemId::toString).toList();
    }

    @Test
    void theLimitsOfAQueueAndTheGroupOfAnItemAreShown() throws Exception {
        QueueRef events = create("events");
        client.configure(new QueueCommand.Configure(
                        events, Optional.empty(), Optional.of(true), OptionalLong.empty(), OptionalLong.of(3 << 19)))
                .join();
        client.configure(QueueCommand.Configure.pace(events, Rate.perSecond(100), 20))
                .join();
        List<ItemId> ids = push(events, PushOptions.NONE.inGroup(Label.of("<b>ann</b>")), mails(1));
        page.open(address + token);

        page.click("events");
        page.await("#figures dd", "100/s");
        assertThat(page.texts("#figures dt"))
                .contains(
                        "Rate limit", "Max leased", "Max bytes", "Drop expired", "Max deliveries", "Dead-letter queue");
        assertThat(page.texts("#figures dd")).contains("1.5 MiB", "yes", "20", "events.dead");
        page.click("Ready");
        page.click(ids.get(0).toString());
        page.await("#item-record", "<b>ann</b>");
    }

    @Test
    void aFairQueueShowsItsLargestGroupsAndWhatHoldsEachBack() throws Exception {
        QueueRef imports = create("imports");
        Groups groups = client.groups(imports);
        groups.configure(Fairness.Change.NONE.withFair(true).withGroupMaxLeased(2))
                .join();
        groups.set(Label.of("bob"), GroupOverrides.NONE.withRate(Rate.parse("1/h")))
                .join();
        push(imports, PushOptions.NONE.inGroup(Label.of(MARKUP + "\u202e" + "W".repeat(70))), mails(90));
        push(imports, PushOptions.NONE.inGroup(Label.of("bob")), mails(30));
        take(imports, 9, "w");
        push(imports, PushOptions.NONE, mails(20));
        IntStream.range(0, 8).forEach(i -> push(imports, PushOptions.NONE.inGroup(Label.of("t" + i)), mails(9 - i)));
        groups.set(Label.of("t0"), GroupOverrides.NONE.withPriority(5)).join();
        page.open(address + token + "&queue=imports");

        page.await("#groups .badge", "an earlier priority");
        assertThat(page.texts("#groups .badge")).startsWith("its limit of 2 leased items", "its rate of 1/h");
        assertThat(page.texts("#groups tbody th"))
                .hasSize(10)
                .contains(MARKUP + "\\u202e" + "W".repeat(70), "without a group");
        page.assertFitsEveryWindow("groups");
        page.enter("#group-search", "t7");
        page.await("#group-figures", "Ready2");
    }

    @Test
    void theEightQuestionsAreAnsweredByClicking() throws Exception {
        QueueRef emails = create("emails");
        List<ItemId> ids = push(emails, PushOptions.NONE, mails(56));
        List<ItemId> scheduled = push(emails, TOMORROW, List.of(Item.of("reminder-900"), Item.of("reminder-901")));
        fail(emails, 50, "web-1:4711", "exit code 1\nTraceback (most recent call last):\nValueError: not an address");
        take(emails, 2, "web-1:4711");
        take(emails, 1, "web-2:815");
        page.open(address + token);

        // What is stuck?
        page.await("#queues td.bad", "50");
        page.await("#all-charts path.blue[d^=M]", "");
        page.assertFitsEveryWindow("queues");
        page.click("emails");
        page.click("Ready");
        page.await(LIST_NEWS, "3 ready items");
        assertThat(page.texts(IDS)).isEqualTo(texts(ids.subList(53, 56)));

        // Show the 50 dead ones.
        page.click("Queues");
        page.click("#queues td.bad a[href*=emails]", "50");
        page.await(LIST_NEWS, "50 dead letters,");
        assertThat(page.texts(IDS)).isEqualTo(texts(ids.subList(0, 50)));
        page.assertFitsEveryWindow("dead");

        // Why did it fail?
        page.click(ids.get(7).toString());
        page.await("#failure-reason", "exit code 1\nTraceback (most recent call last):\nValueError: not an address");
        page.await("#failure-record", "web-1:4711");
        assertThat(page.texts("#body")).containsExactly("{\n  \"to\": \"user7@example.com\"\n}");

        // Retry this one.
        page.click("Retry");
        page.await(OUTCOME, "Retried 1 item.");
        page.await("#item-record", "ready");
        assertThat(stateOf(emails, ids.get(7))).contains(ItemState.READY);

        // Delete that one.
        page.back();
        page.click(ids.get(8).toString());
        page.click("#item-delete", "Delete");
        page.await(OUTCOME, "Deleted 1 item.");
        page.await("#trouble", "no longer kept");
        assertThat(stateOf(emails, ids.get(8))).isEmpty();

        // Cancel a scheduled one.
        page.click("emails");
        page.click("Delayed");
        page.await("#items td", "due in 24 h");
        page.select(scheduled.get(0));
        page.click("Delete 1");
        page.await(LIST_NEWS, "1 delayed item,");
        assertThat(stateOf(emails, scheduled.get(0))).isEmpty();
        page.select(scheduled.get(1));
        page.click("Run 1 now");
        page.await(OUTCOME, "Made 1 item ready.");
        assertThat(stateOf(emails, scheduled.get(1))).contains(ItemState.READY);

        // Pause the queue.
        page.click("Pause queue");
        page.await("#queue-news", "he queue is paused; run");
        assertThat(client.details(emails).join().settings().paused()).isTrue();
        page.click("Queues");
        page.await("#queues .badge", "paused");
        page.click("emails");
        page.click("Resume queue");
        page.await(OUTCOME, "Resumed");
        assertThat(client.details(emails).join().settings().paused()).isFalse();

        // Who holds what?
        page.click("Workers");
        page.await("#workers a", ids.get(52).toString());
        assertThat(page.texts("#workers tbody th"))
                .containsSequence(
                        "web-1:4711 holds 2 items",
                        ids.get(50).toString(),
                        ids.get(51).toString())
                .containsSequence("web-2:815 holds 1 item", ids.get(52).toString());
        page.assertFitsEveryWindow("workers");
    }

    @Test
    void pagesAndSearchesHaveAddressesAndManyItemsAreChangedAtOnce() throws Exception {
        QueueRef bulk = create("bulk");
        List<ItemId> ids = push(bulk, PushOptions.NONE, mails(260));
        fail(bulk, 260, "w", "timeout");
        page.open(address + token + "&queue=bulk&state=dead");

        page.click("Next page");
        page.await(LIST_NEWS, "50 dead letters on this page");
        page.reload();
        page.await(LIST_NEWS, "50 dead letters on this page");
        assertThat(page.texts(IDS)).isEqualTo(texts(ids.subList(50, 100)));
        assertThat((String) page.run("return location.href;")).doesNotContain("token");
        page.back();
        page.await(LIST_NEWS, "50 dead letters on this page");
        assertThat(page.texts(IDS)).isEqualTo(texts(ids.subList(0, 50)));

        page.enter("#search", ids.get(200).toString());
        page.await(LIST_NEWS, "1 dead letter,");
        page.enter("#search", "user25");
        page.await(LIST_NEWS, "11 dead letters,");
        page.click("#choose-all", "");
        page.click("Delete 11");
        page.await(LIST_NEWS, "No dead letter contains this text");
        page.enter("#search", "user24");
        page.await(LIST_NEWS, "11 dead letters,");
        page.click("Retry all that match");
        page.await(OUTCOME, "Retried 11 items.");
        page.enter("#search", "");
        page.select(ids.get(0));
        page.select(ids.get(1));
        client.delete(bulk, List.of(ids.get(1))).join();
        page.click("Retry 2");
        page.await(OUTCOME, "Retried 1 item. Left alone, because changed or gone meanwhile: 1 item.");
        page.click("Retry all");
        page.await(OUTCOME, "Retried 236 items.");

        assertThat(client.size(bulk).join()).isEqualTo(248);
        assertThat(client.details(bulk).join().dead()).isZero();
    }

    @Test
    void aRefusedOrUnconfirmedClickChangesNothing() throws Exception {
        QueueRef full = create("full");
        List<ItemId> ids = push(full, PushOptions.NONE, mails(2));
        fail(full, 2, "w", "timeout");
        client.configure(new QueueCommand.Configure(
                        full, Optional.empty(), Optional.empty(), OptionalLong.of(1), OptionalLong.empty()))
                .join();
        page.open(address + "#token=ftqtoken_00&queue=full&state=dead");

        page.await("#secret-news", "This is not the token of this node");
        page.click("Pause queue");
        page.await(OUTCOME, "Refused, and nothing was changed");
        page.enter("#secret", address + token);
        page.await(LIST_NEWS, "2 dead letters");
        page.click("#choose-all", "");
        page.run("consent = false;");
        page.click("Delete 2");
        page.click("Retry 2");
        page.await(OUTCOME, "Refused, and nothing was changed: with the items before " + ids.get(1));
        page.assertFitsEveryWindow("refused");

        assertThat(client.items(full, ItemFilter.ALL.in(ItemState.DEAD), Optional.empty(), 10)
                        .join()
                        .items())
                .extracting(QueuedItem::id)
                .isEqualTo(ids);
        assertThat(client.details(full).join().settings().paused()).isFalse();

        page.run("consent = true;");
        page.click("Retry all");
        page.await(
                OUTCOME, "Retried 1 item. Item " + ids.get(1) + " and those after it stay dead letters: queue 'full'");
        assertThat(client.size(full).join()).isEqualTo(1);
    }

    @Test
    void whatUsersWroteStaysText() throws Exception {
        String wrote = MARKUP + "\u202e\u001b[31m&#=";
        String shown = MARKUP + "\\u202e\\u001b[31m&#=";
        String deep = "[".repeat(1_000) + "]".repeat(1_000);
        String wide = "W".repeat(70);
        QueueRef queue = create(wrote + wide);
        List<ItemId> ids = push(
                queue,
                PushOptions.NONE.withAttribute("__proto__", wrote + wide),
                List.of(
                        Item.of(wrote + wide),
                        Item.of("{\"id\":12345678901234567890,\"2\":1.10,\"2\":[1e400,{ },\"a\\\",{:\"]}"),
                        new byte[] {(byte) 0xff, 0, '<'},
                        Item.of("[\"" + "é".repeat(40_000) + "\"]"),
                        Item.of(deep)));
        fail(queue, 1, wrote, wrote + wide);
        take(queue, 1, wrote + wide);
        page.open(address + token);

        page.await("#queues th", shown + wide + ".dead");
        page.assertFitsEveryWindow("text-queues");
        page.click(shown + wide);
        page.await(LIST_NEWS, "5 items");
        assertThat(page.texts("#queue-title, #items code, #items .reason"))
                .containsSubsequence(shown + wide, "ff 00 3c", shown + wide, shown + wide);
        page.await("#items bdi", shown + wide);
        page.assertFitsEveryWindow("text-items");
        page.click(ids.get(0).toString());
        page.await("#body", shown);
        assertThat(page.texts("#failure-reason, #failure-record bdi, #attributes th, #attributes td"))
                .containsExactly(shown + wide, shown, shown + wide, "__proto__", shown + wide);
        page.assertFitsEveryWindow("text-item");

        assertThat(bodyOf(ids.get(1))).isEqualTo("""
                {
                  "id": 12345678901234567890,
                  "2": 1.10,
                  "2": [
                    1e400,
                    {},
                    "a\\",{:"
                  ]
                }""");
        assertThat(bodyOf(ids.get(4))).as("too deep to indent").isEqualTo(deep);
        assertThat(bodyOf(ids.get(2))).matches("0000 +ff 00 3c +\\.\\.<");
        assertThat(bodyOf(ids.get(3))).isEqualTo("[\n  \"" + "é".repeat(32_767));
        page.await("#body-size", "80,004 bytes, of which the first 65,536 are shown");

        page.click("Workers");
        page.await("#workers .holder", shown + wide);
        page.assertFitsEveryWindow("text-workers");
        assertThat(page.run("return document.querySelectorAll('img').length;")).isEqualTo(0);
    }

    private static String bodyOf(ItemId id) throws Exception {
        page.back();
        page.click(id.toString());
        return page.await("#body", "");
    }

    @Test
    void theFilterAndAnAddressFindAQueueBeyondTheHundredOfTheTable() throws Exception {
        List<Integer> queues =
                IntStream.range(0, 120).mapToObj(i -> client.create(Label.of("tenant-" + i))).toList().stream()
                        .map(CompletableFuture::join)
                        .toList();
        page.open(address + token);

        page.await("#queues th", "others");
        assertThat(page.texts("#queues th a")).doesNotContain("tenant-119");
        page.enter("#filter", "nt-11");
        page.await("#queues th", "tenant-119");
        assertThat(page.texts("#queues th a")).hasSize(11);
        push(QueueRef.of(queues.get(119)), PushOptions.NONE, mails(7));
        page.await("#queues td a[href*=tenant-119]", "7");
        // The node ranks its queues once a second.
        page.await("#space tbody tr:nth-child(5)", "");
        assertThat(page.texts("#space tbody th")).hasSize(10);
        page.click("tenant-119");
        page.await("#figures", "Id" + queues.get(119));
        page.back();
        page.await("#queues th", "tenant-119");

        queues.stream()
                .map(id -> client.destroy(QueueRef.of(id), false))
                .toList()
                .forEach(CompletableFuture::join);
    }

    @Test
    void schedulesShowTheirTimesAndFailuresAsText() throws Exception {
        QueueRef gone = create("gone");
        QueueRef ticks = create("ticks");
        Label label = Label.of("gone");
        client.addSchedule(new ScheduleDefinition("failing", new Timetable.Every(1_000), label, Item.of(MARKUP)))
                .join();
        client.addSchedule(new ScheduleDefinition(
                                "report",
                                Timetable.cron("0 9 1 1 *", "Europe/Berlin"),
                                Label.of("ticks"),
                                Item.of("x"),
                                PushOptions.NONE
                                        .inGroup(Label.of("eu"))
                                        .expiringAfter(600_000)
                                        .withAttribute("a", MARKUP))
                        .unique())
                .join();
        client.destroy(gone, false).join();
        Awaitility.await().until(() -> client.schedules().join().get(0).failures() > 0);

        page.open(address + token);
        page.click("Schedules");
        page.await("#schedules-news", "2 schedules. The last push of 1 failed.");
        assertThat(page.await("#schedules", MARKUP)).contains("every 1s", "0 9 1 1 * (Europe/Berlin)", "NO_SUCH_QUEUE");
        assertThat(page.texts("#schedules .zero"))
                .containsExactly("unique", "time to live 10 min", "group eu", "a=" + MARKUP);
        page.click("Pause");
        page.await("#schedules .badge", "paused");
        assertThat(client.schedules().join()).extracting(ScheduleInfo::paused).containsExactly(true, false);
        assertThat(page.await("#schedules-news", "2 schedules.")).doesNotContain("failed");
        page.assertFitsEveryWindow("schedules");
        page.click("Resume");
        page.await("#schedules-news", "The last push of 1 failed.");
        client.removeSchedule("failing").join();
        client.removeSchedule("report").join();
        client.destroy(ticks, false).join();
        page.await("#schedules-news", "No schedule");
    }

    private PushOptions openBatch(String name, String queue) {
        client.call(
                        JobOps.OPEN_BATCH,
                        new QueueCommand.OpenBatch(
                                new BatchDefinition(Label.of(name), Label.of(queue), Item.of("end"))))
                .join();
        return PushOptions.NONE.inBatch(Label.of(name));
    }

    private void finish(QueueRef queue, int count, String result) {
        take(queue, count, "w")
                .forEach(item -> client.call(
                                JobOps.ACK_WITH, new QueueCommand.AcknowledgeWith(item.lease(), Item.of(result)))
                        .join());
    }

    @Test
    void batchesShowTheirProgressAndAreClosedAndRemoved() throws Exception {
        QueueRef rows = create("rows");
        QueueRef lost = create("lost");
        String name = MARKUP + "\u202e&#=+" + "W".repeat(70);
        List<ItemId> ids = push(rows, openBatch(name, "rows"), mails(10));
        openBatch("nightly", "lost");
        client.destroy(lost, false).join();
        client.call(JobOps.CLOSE_BATCH, new QueueCommand.CloseBatch(Label.of("nightly")))
                .join();
        finish(rows, 6, "");
        fail(rows, 1, "w", "bad row");
        page.open(address + token);

        page.click("Batches");
        page.await("#batches td:has([aria-valuenow='70'])", "6 done, 1 failed, 3 pending");
        page.await("#batches .reason", "NO_SUCH_QUEUE");
        page.assertFitsEveryWindow("batches");
        page.click("#problems a[href*=blocked]", "Show them");
        page.await("#batches-news", "1 batch,");
        page.click("Remove");
        page.await("#batches-news", "No batch matches");

        page.run("location.hash = 'queue=rows&item=" + ids.get(9) + "';");
        page.click("#item-record a", name.replace("\u202e", "\\u202e"));
        page.click("#batches button", "Close");
        page.await("#batches td", "closed");
        finish(rows, 3, "");
        page.await("#batches .reason", "1 member has failed");
        page.click("Push anyway");
        page.await("#batches tr", "finished9 done, 1 failed, 0 pendingpushed");
        page.click("Remove");
        page.await("#trouble", "there is no batch");
    }

    @Test
    void outcomesRetriesAndResultsAreShownAndAnIdFindsADoneItem() throws Exception {
        QueueRef reports = create("reports");
        List<ItemId> ids = push(reports, PushOptions.NONE, mails(4));
        push(reports, TOMORROW, mails(1));
        finish(reports, 1, "not kept");
        page.open(address + token + "&queue=reports&state=done");
        page.await("#keep-news", "keeps no done items");
        page.enter("#keep-time", "24h");
        page.await("#keep-news", "for 24 h");
        finish(reports, 2, MARKUP + "\u001b" + "W".repeat(300));
        String reason =
                "java.io.IOException: no template\n\tat shop.Mail.render(Mail.java:7)\n\tat shop.Mail.send(Mail.java:3)";
        client.giveBack(new GiveBack(take(reports, 1, "w").get(0).lease(), GiveBack.How.RELEASE, 3_600_000, reason))
                .join();

        page.click("Overview");
        page.await("#outcomes", "Acknowledged3Failed attempts1Dead-lettered0Dropped0Kept as done2");
        page.await("#queue-charts figcaption", "Attempts per second");
        page.click("Retrying");
        page.await(LIST_NEWS, "1 retrying item,");
        assertThat(page.texts("#items .reason, #items .frame"))
                .containsExactly("java.io.IOException: no template", "at shop.Mail.render(Mail.java:7)");
        page.assertFitsEveryWindow("retrying");
        page.click(ids.get(3).toString());
        page.await("#failure-reason", reason);
        page.back();
        page.click("Done");
        page.await(LIST_NEWS, "2 done items");
        assertThat(page.await("#items .result", MARKUP + "\\u001b")).endsWith("…");
        page.assertFitsEveryWindow("done");

        page.click("All");
        page.enter("#search", ids.get(0).toString());
        page.await("#id-news", "no longer kept");
        page.enter("#search", ids.get(0).queueId() + "-999");
        page.await("#id-news", "never given");
        page.enter("#search", ids.get(1).toString());
        page.await(LIST_NEWS, "1 item,");
        page.click("Ready");
        page.click("#id-news a", ids.get(1).toString());
        page.await("#result", MARKUP + "\\u001b" + "W".repeat(300));
        assertThat(page.texts("#item-actions button")).isEmpty();
        page.assertFitsEveryWindow("result");
    }

    @Test
    void aFollowerShowsADeadMemberAndWithoutAMajorityStillItsWorkers() throws Exception {
        TestCluster cluster = SCENARIO.cluster();
        NodeId leader = cluster.awaitLeader();
        NodeId shown = cluster.followers().get(0);
        NodeId dead = cluster.followers().get(1);
        page.open("http://" + cluster.httpAddress(shown) + "/"
                + ConsoleToken.read(cluster.dataOf(shown)).fragment());
        page.run("(await find('#nodes a', '" + dead + "')).focus();");

        cluster.terminate(dead);
        page.await("#problems", "Node " + dead + " does not answer");
        page.await("#nodes tr[data-key=" + dead + "]", "does not answer");
        assertThat(page.run("return document.activeElement.textContent;")).isEqualTo(dead.value());
        page.assertFitsEveryWindow("dead-member");
        cluster.terminate(leader);
        page.click("Workers");

        page.await("#workers-news", "The workers at " + leader + " are missing");
        page.await("#problems", "Node " + leader + " does not answer");
        cluster.heal();
    }

    /** Tells the page that a queue beyond its table is stuck, which takes a minute. {@code DiagnosisTest} has the node's count. */
    @Test
    void theStuckQueuesAreCountedAndListed() throws Exception {
        create("standing");
        create("moving");
        page.open(address + token + "&view=batches");
        page.run("""
                const real = fetch;
                window.fetch = async (target, options) => {
                  const json = await (await real(target, options)).json();
                  if (target.startsWith('console.json')) Object.assign(json, { stuckQueues: 1, queues: [], others: { ...json.others, count: 2 } });
                  json.queues?.forEach(queue => { queue.diagnosis = { cause: 'running', stuck: queue.label === 'standing' }; });
                  return Response.json(json);
                };
                """);

        page.await("#problems", "Stuck queues: 1.");
        page.click("#problems a[href*=stuck]", "Show them");

        page.await("#queues .badge", "stuck: running");
        assertThat(page.texts("#queues th a")).containsExactly("standing");
    }

    /** Tells the page another level. {@code ItemPagesTest} has the node's refusals. */
    @Test
    void aNoticeNamesTheUpgradeUntilTheLevelIsRaised() throws Exception {
        create("old");
        page.open(address + token);
        page.run("""
                window.realFetch = fetch;
                window.fetch = async (target, options) => {
                  const answer = await realFetch(target, options);
                  return target.startsWith('console.json') ? Response.json({ ...await answer.json(), level: 5 }) : answer;
                };
                """);

        assertThat(page.await("#upgrade", "ftq cluster upgrade")).contains("level 5");
        page.await("#queues", "old");
        page.assertFitsEveryWindow("lower-level");

        page.run("window.fetch = realFetch;");
        page.await("#standing", "level\u00a0" + Level.NEWEST.number());
        assertThat(page.texts("#upgrade")).isEmpty();
    }
}
