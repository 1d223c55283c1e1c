package org.ftqueue.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.time.Duration;
import java.util.List;
import org.ftqueue.api.Item;
import org.ftqueue.api.Label;
import org.ftqueue.api.LeasedItem;
import org.ftqueue.api.NodeId;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueRef;
import org.ftqueue.client.FtqClient;
import org.ftqueue.edge.http.ConsoleToken;
import org.ftqueue.it.process.TestCluster;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The console in a browser: what somebody does with it happens, and what users wrote stays text. */
class ConsoleIT {
    private static final String LABEL = "<img src=x onerror=hacked()>";
    private static final QueueRef QUEUE = QueueRef.of(Label.of(LABEL));
    private static final QueueRef DEAD = QueueRef.of(Label.of(LABEL + ".dead"));

    /** Presses a button as the keyboard does, and returns the item that is shown when the news begin so. */
    private static final String HELP = """
            const until = async look => {
              while (!look()) await new Promise(again => setTimeout(again, 20));
              return look();
            };
            const press = async (part, button, news) => {
              const pressed = document.getElementById(`${part}-${button}`);
              pressed.focus();
              pressed.click();
              await until(() => document.getElementById(`${part}-news`).textContent.trim().startsWith(news));
              return document.getElementById(`${part}-text`).textContent;
            };
            """;

    @RegisterExtension
    static final Scenario SCENARIO = Scenario.onSharedNodes();

    @Test
    void deadLettersAreSeenMovedBackAndDeleted() throws Exception {
        assumeTrue(Browser.isThere(), "there is no chromium");
        TestCluster cluster = SCENARIO.cluster();
        FtqClient client = SCENARIO.client();
        client.create(Label.of(LABEL)).join();
        client.push(QUEUE, List.of(Item.of("<script>hacked()</script>"), Item.of("second")))
                .join();
        for (LeasedItem item : client.take(List.of(QUEUE), 2, Duration.ofMinutes(1), Duration.ZERO)
                .join()) {
            client.settle(new QueueCommand.Reject(item.lease())).join();
        }

        NodeId leader = cluster.awaitLeader();
        String fragment = ConsoleToken.read(cluster.dataOf(leader)).fragment();
        try (Browser browser = new Browser("http://" + cluster.httpAddress(leader) + "/")) {
            assertThat(browser.run(HELP + """
                    window.hacked = () => { window.wasHacked = true; };
                    window.confirm = () => true;
                    const name = '<img src=x onerror=hacked()>';
                    (await until(() => [...document.querySelectorAll('#queues button')].find(each => each.textContent === name))).click();
                    const seen = [await press('dead', 'look', 'Items need')];
                    location.hash = 'FRAGMENT';
                    await until(() => !location.hash);
                    seen.push(await press('dead', 'look', 'This is'));
                    seen.push(await press('dead', 'move', 'Moved back. This is'));
                    await press('dead', 'delete', 'Deleted. queue');
                    seen.push(document.activeElement.id, Boolean(window.wasHacked));
                    return seen;
                    """.replace("FRAGMENT", fragment)))
                    .isEqualTo(List.of("", "<script>hacked()</script>", "second", "dead-look", false));
        }

        assertThat(client.pop(QUEUE, 2).join()).extracting(Item::text).containsExactly("<script>hacked()</script>");
        assertThat(client.size(DEAD).join()).isZero();
    }
}
