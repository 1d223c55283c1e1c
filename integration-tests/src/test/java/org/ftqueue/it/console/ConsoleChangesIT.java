package org.ftqueue.it.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.ftqueue.api.BatchDefinition;
import org.ftqueue.api.BatchInfo;
import org.ftqueue.api.GroupInfo;
import org.ftqueue.api.Item;
import org.ftqueue.api.ItemFilter;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.ItemState;
import org.ftqueue.api.JobCommand.Checkpoint;
import org.ftqueue.api.Label;
import org.ftqueue.api.NodeId;
import org.ftqueue.api.Progress;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueCommand.GiveBack;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.QueuedItem;
import org.ftqueue.api.ScheduleDefinition;
import org.ftqueue.api.ScheduleInfo;
import org.ftqueue.api.Timetable;
import org.ftqueue.client.FtqClient;
import org.ftqueue.edge.http.ConsoleToken;
import org.ftqueue.internal.queue.TakenItem;
import org.ftqueue.internal.wire.queue.JobOps;
import org.ftqueue.internal.wire.queue.ManagementOps;
import org.ftqueue.it.Browser;
import org.ftqueue.it.Scenario;
import org.ftqueue.it.process.SharedCluster;
import org.ftqueue.it.process.TestCluster;
import org.ftqueue.it.sqs.SecuredSqsNode;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** A second client changes the data while the console is open: the page follows, and a click reaches only what the user saw. */
class ConsoleChangesIT {
    private static final String OUTCOME = "#outcome-text";
    private static final String LEFT_ALONE = "Left alone, because changed or gone meanwhile: ";

    @RegisterExtension
    static final Scenario SCENARIO = Scenario.on(SharedCluster.ONE_NODE);

    private static ConsolePage page;

    private FtqClient client;
    private String address;

    @BeforeAll
    static void startBrowser() throws Exception {
        assumeTrue(Browser.isThere(), "there is no chromium");
        page = new ConsolePage();
    }

    @BeforeEach
    void findConsole() throws IOException {
        client = SCENARIO.client();
        NodeId leader = SCENARIO.cluster().awaitLeader();
        address = "http://" + SCENARIO.cluster().httpAddress(leader) + "/"
                + ConsoleToken.read(SCENARIO.cluster().dataOf(leader)).fragment();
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

    private List<ItemId> push(QueueRef queue, int count, PushOptions options) {
        return client.pushForIds(queue, Collections.nCopies(count, Item.of("row")), options)
                .join()
                .ids();
    }

    private List<TakenItem> take(QueueRef queue, int count) {
        return client.takeItems(List.of(queue), count, Duration.ofMinutes(10), Duration.ZERO, "w")
                .join();
    }

    private void reject(List<TakenItem> jobs) {
        jobs.forEach(job -> client.settle(new QueueCommand.Reject(job.lease())).join());
    }

    private List<QueuedItem> items(QueueRef queue) {
        return client.items(queue, ItemFilter.ALL, Optional.empty(), 100).join().items();
    }

    @Test
    void selectedJobsThatHaveChangedAreLeftAloneAndTheListKeepsTheUsersPlace() throws Exception {
        QueueRef mail = create("mail");
        List<ItemId> ids = push(mail, 6, PushOptions.NONE);
        reject(take(mail, 6));
        page.open(address + "&queue=mail&state=dead");
        page.click("#choose-all", "");
        page.run("const field = await find('#search', ''); field.focus(); field.value = 'half a wo';");

        // Two run, one has failed again, one waits, and two are as they were.
        client.retry(mail, ids.subList(0, 4)).join();
        List<TakenItem> running = take(mail, 3);
        reject(running.subList(2, 3));
        page.await("#items-news", "3 dead letters");
        assertThat(page.texts("#items .gone th")).hasSize(3);
        assertThat(page.run("return document.activeElement.value;")).isEqualTo("half a wo");
        page.assertFitsEveryWindow("changed-selection");
        page.click("Delete 6");

        page.await(OUTCOME, "Deleted 2 items. " + LEFT_ALONE + "4 items.");
        assertThat(items(mail)).map(QueuedItem::id).containsExactlyInAnyOrderElementsOf(ids.subList(0, 4));
        page.enter("#search", ids.get(2).toString());
        page.click("Retry all that match");
        page.await(OUTCOME, "Retried 1 item.");

        page.enter("#search", "");
        page.click("Leased");
        page.select(ids.get(0));
        client.call(JobOps.CHECKPOINT, Checkpoint.of(running.get(1).lease(), new Progress(7, OptionalLong.of(9), "")))
                .join();
        client.giveBack(new GiveBack(running.get(0).lease(), GiveBack.How.RELEASE, 3_600_000, "later"))
                .join();
        page.await("#items .progress", "7 of 9");
        page.click("Cancel 1");
        page.await(OUTCOME, LEFT_ALONE + "1 item.");

        client.destroy(mail, false).join();
        page.await("#trouble", "mail");
        page.awaitNone("#items, #pause, #headline, #queue-tabs");
    }

    @Test
    void aPageThatStandsStillShowsItsAgeAndItsButtonsReachNoChangedJob() throws Exception {
        QueueRef bills = create("bills");
        ItemId id = push(bills, 1, PushOptions.NONE).get(0);
        List<TakenItem> job = take(bills, 1);
        client.call(JobOps.CHECKPOINT, Checkpoint.of(job.get(0).lease(), "charged", "1"))
                .join();
        reject(job);
        page.open(address + "&queue=bills&item=" + id);
        page.await("#item-record", "dead");
        page.stopUpdates();
        page.await("#age", "s ago: the cluster, the sign-in, and the item.");

        int failures = 0;
        for (String button : List.of("Delete", "Retry", "Retry from the start")) {
            client.retry(bills, List.of(id)).join();
            String reason = "failure " + ++failures;
            client.giveBack(new GiveBack(take(bills, 1).get(0).lease(), GiveBack.How.REJECT, 0, reason))
                    .join();
            page.click("#item-actions button", button);
            page.await("#failure-reason", reason);
            assertThat(page.texts(OUTCOME)).containsExactly(LEFT_ALONE + "1 item. ");
        }
        assertThat(items(bills)).singleElement().satisfies(kept -> {
            assertThat(kept.state()).isEqualTo(ItemState.DEAD);
            assertThat(kept.checkpoints()).containsKey("charged");
        });

        page.click("#item-queue", "bills");
        page.await("#pause", "Pause queue");
        client.call(ManagementOps.PAUSE, new QueueCommand.Pause(bills)).join();
        page.click("Refresh");
        page.await("#pause", "Resume queue");
        page.click("Done");
        page.await("#items-news", "No done items");
        page.awaitNoRequest();
        client.destroy(bills, false).join();
        QueueRef again = create("bills");
        page.enter("#keep-time", "1h");
        page.await(OUTCOME, "destroyed and created again");
        assertThat(client.details(again).join().settings().keepDoneMillis()).isZero();
    }

    @Test
    void noRowMovesUnderThePointerAndASecondClickUndoesNothing() throws Exception {
        create("ticks");
        List<String> names = IntStream.range(10, 54).mapToObj(i -> "s" + i).toList();
        names.stream().map(this::addSchedule).toList().forEach(CompletableFuture::join);
        page.open(address + "&view=schedules");
        page.pointAt("tr[data-key=s40] button");

        // The second click comes at the moment when the button has become another.
        page.pressMouse();
        page.await("tr[data-key=s40] button", "Resume");
        page.run("const since = performance.now(); window.clock = performance.now; performance.now = () => since;");
        page.pressMouse();
        page.run("performance.now = clock; document.activeElement.blur();");
        addSchedule("s00").join();
        List.of("s11", "s12", "s53").forEach(name -> client.removeSchedule(name).join());
        page.await("#schedules-news", "42 schedules");

        assertThat(page.pointedRow()).isEqualTo("s40");
        assertThat(page.texts("#schedules .gone th")).containsExactly("s11", "s12");
        assertThat(client.schedules().join())
                .filteredOn(ScheduleInfo::paused)
                .map(schedule -> schedule.definition().name())
                .containsExactly("s40");

        // A notice appears above the table, and goes again.
        page.pointAt("tr[data-key=s10] button");
        page.stopUpdates();
        page.await("#age", "ago");
        assertThat(page.pointedRow()).isEqualTo("s10");
        page.pointAt("tr[data-key=s10] button");
        page.click("#live", "");
        page.awaitNone("#age");
        assertThat(page.pointedRow()).isEqualTo("s10");
        client.schedules().join().stream()
                .map(schedule -> client.removeSchedule(schedule.definition().name()))
                .toList()
                .forEach(CompletableFuture::join);
    }

    private CompletableFuture<?> addSchedule(String name) {
        return client.addSchedule(
                new ScheduleDefinition(name, Timetable.cron("0 9 1 1 *", "UTC"), Label.of("ticks"), Item.of("x")));
    }

    @Test
    void aBatchThatHasChangedIsNeitherClosedNorRemoved() throws Exception {
        QueueRef rows = create("rows");
        Label name = Label.of("nightly");
        client.call(
                        JobOps.OPEN_BATCH,
                        new QueueCommand.OpenBatch(new BatchDefinition(name, Label.of("rows"), Item.of("end"))))
                .join();
        push(rows, 3, PushOptions.NONE.inBatch(name));
        page.open(address + "&view=batches&batch=nightly");
        page.await("#batches", "3 pending");
        page.stopUpdates();

        for (String button : List.of("Close", "Remove")) {
            reject(take(rows, 1));
            page.click("#batches button", button);
            page.await(OUTCOME, "has changed since it was shown");
            page.click("#outcome-close", "Close");
        }

        assertThat(client.query(JobOps.SHOW_BATCH, new QueueCommand.Query.ShowBatch(name))
                        .join()
                        .state())
                .isEqualTo(BatchInfo.State.OPEN);
        client.call(JobOps.REMOVE_BATCH, new QueueCommand.RemoveBatch(name)).join();
    }

    @Test
    void aTenantHasItsOwnPageAndItsNewerItemsAndASimilarNameAreNotTouched() throws Exception {
        Label tenant = Label.of("<b>t&1");
        Label other = Label.of("<b>t&12");
        QueueRef queue = create("tenants");
        create("parked");
        client.groups(queue).makeFair().join();
        push(queue, 300, PushOptions.NONE.inGroup(tenant));
        push(queue, 2, PushOptions.NONE.inGroup(tenant).delayedBy(3_600_000));
        push(queue, 3, PushOptions.NONE.inGroup(other));
        push(queue, 1, PushOptions.NONE.inGroup(Label.of("gone")));
        reject(take(queue, 3));
        page.open(address + "&queue=tenants");

        page.click("#groups button", "Pause");
        page.await("#groups .badge", "its pause");
        page.enter("#group-search", "gone");
        page.await("#group-figures", "Ready0Leased0Delayed0Dead1");
        page.back();
        page.click("#groups a", tenant.toString());
        page.await("#group-verdict", "paused");
        assertThat(page.texts("#queue-title, #groups, #pause")).containsExactly("tenants / " + tenant);
        page.click("#group-figures a.bad", "1");
        page.await("#items-news", "1 dead letter");
        page.assertFitsEveryWindow("one-group");
        page.click("Retry all of this group");
        page.await("#group-figures", "Ready300");
        page.stopUpdates();
        push(queue, 5, PushOptions.NONE.inGroup(tenant));
        page.enter("#move-target", "parked");
        page.await(OUTCOME, "Moved 300 items.");
        page.await("#group-figures", "Ready5");
        push(queue, 4, PushOptions.NONE.inGroup(tenant));
        page.click("Purge group");
        page.await(OUTCOME, "Deleted 7 items.");
        page.click("Resume group");
        page.await(OUTCOME, "Resumed group");

        assertThat(client.groups(queue).largest(9).join().groups())
                .extracting(GroupInfo::ready)
                .containsExactly(4L, 2L);
        assertThat(client.details(queue).join().dead()).isEqualTo(2);
    }

    @Test
    void anyTextIsCorrectedByteForByteAndSurvivesAReload() throws Exception {
        QueueRef files = create("files");
        for (String body : List.of(
                "\uFEFFid,name\r\n1,WRONG\r\n" + ("2," + "ü".repeat(298) + "\r\n").repeat(1_700),
                "{\"a\": WRONG\r\n\u240d\n\r")) {
            ItemId id = client.pushForIds(files, List.of(Item.of(body)), PushOptions.NONE)
                    .join()
                    .ids()
                    .get(0);
            reject(take(files, 1));
            page.open(address + "&queue=files&item=" + id);
            page.click("Edit and retry");
            page.run("""
                    const field = await find('#repair-body', '');
                    field.value = field.value.replace('WRONG', 'right');
                    field.dispatchEvent(new Event('input'));
                    """);
            page.reload();
            page.click("Retry with this body");
            page.await(OUTCOME, "with the new body");

            TakenItem job = take(files, 1).get(0);
            assertThat(job.item().body()).isEqualTo(Item.of(body.replace("WRONG", "right")));
            assertThat(page.run("return String(window.question);"))
                    .isEqualTo(
                            body.startsWith("{") ? "The body is not valid JSON. Retry with it anyway?" : "undefined");
            client.settle(new QueueCommand.Acknowledge(job.lease())).join();
        }
    }

    @Test
    void aUserSignsInWithAnInvitationStaysSignedInAndSignsOut(@TempDir Path directory) throws Exception {
        SecuredSqsNode node = SecuredSqsNode.startInThisJvm(directory);
        try (TestCluster cluster = node.cluster()) {
            Path file = directory.resolve("shop.context");
            node.admin().done("invite", "shop", "--role", "worker", "--queues", "shop.*", "--out", file.toString());
            node.admin().done("queue", "create", "shop.mail");
            node.admin().done("queue", "create", "payroll");
            page.open("https://" + cluster.httpAddress(cluster.awaitLeader()) + "/");
            page.await("#secret-news", "key");
            page.assertFitsEveryWindow("sign-in");

            page.enter("#secret", Files.readString(file));
            page.await("#caller", "Signed in as shop");
            page.reload();
            page.await("#caller", "Signed in as shop");
            assertThat(page.await("#queues", "shop.mail")).doesNotContain("payroll");

            page.clickForNewPage("Sign out");
            page.await("#secret-news", "key");
            assertThat(page.run("return sessionStorage.length;")).isEqualTo(0);
            assertThat(page.await("body", "Sign in")).doesNotContain("shop");
            page.choose("#secret-file", file);
            page.await("#caller", "Signed in as shop");
        }
    }

    @Test
    void aReloadSaysThatItHasStoppedAChange() throws Exception {
        QueueRef feeds = create("feeds");
        push(feeds, 1, PushOptions.NONE);
        reject(take(feeds, 1));
        page.open(address + "&queue=feeds&state=dead");
        page.await("#items-news", "1 dead letter");
        page.run(
                "const real = fetch; window.fetch = (path, how) => how.method === 'POST' ? new Promise(() => { window.posted = true; }) : real(path, how);");

        page.click("Retry all");
        page.run("await until('the change to be sent', () => window.posted);");
        page.reload();

        page.await(OUTCOME, "The reload has stopped a change");
    }
}
