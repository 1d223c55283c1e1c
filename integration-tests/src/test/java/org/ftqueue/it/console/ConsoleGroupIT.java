package org.ftqueue.it.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import org.ftqueue.api.GroupInfo;
import org.ftqueue.api.Item;
import org.ftqueue.api.Label;
import org.ftqueue.api.NodeId;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueRef;
import org.ftqueue.client.FtqClient;
import org.ftqueue.edge.http.ConsoleToken;
import org.ftqueue.it.Browser;
import org.ftqueue.it.Scenario;
import org.ftqueue.it.process.SharedCluster;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** An operator deals with one tenant in the console, and a tenant with a similar name is not touched. */
class ConsoleGroupIT {

    private static final String OUTCOME = "#outcome-text";
    private static final Label TENANT = Label.of("<b>t&1");
    private static final Label OTHER = Label.of("<b>t&12");

    @RegisterExtension
    static final Scenario SCENARIO = Scenario.on(SharedCluster.ONE_NODE);

    @Test
    void oneTenantIsPausedListedRetriedMovedAndPurged() throws Exception {
        assumeTrue(Browser.isThere(), "there is no chromium");
        FtqClient client = SCENARIO.client();
        QueueRef queue = QueueRef.of(client.create(Label.of("tenants")).join());
        client.create(Label.of("parked")).join();
        client.groups(queue).makeFair().join();
        List<byte[]> rows = Collections.nCopies(300, Item.of("row"));
        client.push(queue, rows, PushOptions.NONE.inGroup(TENANT)).join();
        client.push(queue, rows.subList(0, 2), PushOptions.NONE.inGroup(TENANT).delayedBy(3_600_000))
                .join();
        client.push(queue, rows.subList(0, 3), PushOptions.NONE.inGroup(OTHER)).join();
        client.takeItems(List.of(queue), 2, Duration.ofMinutes(10), Duration.ZERO, "w")
                .join()
                .forEach(item ->
                        client.settle(new QueueCommand.Reject(item.lease())).join());
        NodeId leader = SCENARIO.cluster().awaitLeader();

        try (ConsolePage page = new ConsolePage()) {
            page.open("http://" + SCENARIO.cluster().httpAddress(leader) + "/"
                    + ConsoleToken.read(SCENARIO.cluster().dataOf(leader)).fragment() + "&queue=tenants");
            page.click("#groups button", "Pause");
            page.await("#groups .badge", "its pause");
            page.click("#groups a", TENANT.toString());
            page.await("#one-group-name", TENANT.toString());
            page.click("Dead");
            page.await("#items-news", "1 dead letter");
            page.assertFitsEveryWindow("one-group");
            page.click("Retry all of this group");
            page.await(OUTCOME, "Retried 1 item.");
            page.enter("#move-target", "parked");
            page.await(OUTCOME, "Moved 300 items.");
            page.click("Purge group");
            page.await(OUTCOME, "Deleted 2 items.");
            page.click("#groups button", "Resume");
            page.await(OUTCOME, "Resumed group");
            page.assertNoFault();
        }
        assertThat(client.groups(queue).largest(9).join().groups())
                .extracting(GroupInfo::ready)
                .containsExactly(2L);
        assertThat(client.details(queue).join().dead()).isOne();
    }
}
