package org.ftqueue.edge.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.ftqueue.api.BatchDefinition;
import org.ftqueue.api.Item;
import org.ftqueue.api.Label;
import org.ftqueue.api.Lease;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueCommand.GiveBack;
import org.ftqueue.api.QueueOptions;
import org.ftqueue.api.QueueRef;
import org.ftqueue.edge.FakeConnection;
import org.ftqueue.edge.KeyCheck;
import org.ftqueue.edge.NodeSession;
import org.ftqueue.edge.ObservedNode;
import org.ftqueue.edge.Origin;
import org.ftqueue.edge.RequestRouter;
import org.ftqueue.internal.cluster.Level;
import org.ftqueue.internal.env.Randomness;
import org.ftqueue.internal.env.VirtualClock;
import org.ftqueue.internal.env.VirtualThread;
import org.ftqueue.statemachine.Rig;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The queue {@code jobs} has the items {@code 1} and {@code 2}, and allows one delivery of each. */
class ItemPagesTest {
    private static final ConsoleToken TOKEN = ConsoleToken.random(Randomness.seeded(1));
    private static final QueueRef JOBS = QueueRef.of(Label.of("jobs"));
    private static final Lease FIRST_LEASE = new Lease(1, 0, 1);

    private final VirtualClock clock = new VirtualClock();
    private final VirtualThread thread = new VirtualThread(clock);
    private final FakeConnection connection = new FakeConnection(thread);

    private ObservedNode node;
    private ConsoleAccess console;
    private NodeSession client;

    private void start(Level level) {
        node = new ObservedNode(level);
        RequestRouter router = node.router(clock, thread);
        console = new ConsoleAccess(node, router, new KeyCheck(node, router), TOKEN);
        client = new NodeSession(router, Origin.of(connection), thread);
        apply(Rig.create("jobs"));
        apply(new QueueCommand.SetOptions(JOBS, new QueueOptions(1, Optional.empty())));
        apply(new QueueCommand.Push(JOBS, List.of(Item.of(1), Item.of(2))));
    }

    private <T> T await(Consumer<Consumer<T>> request) {
        List<T> answers = new ArrayList<>();
        request.accept(answers::add);
        thread.pass(Duration.ofSeconds(20));
        assertThat(answers).hasSize(1);
        return answers.get(0);
    }

    private void apply(QueueCommand command) {
        Outcome outcome = await(answer -> client.submit(command, answer));
        assertThat(outcome).isInstanceOf(Outcome.Applied.class);
    }

    /** The part after a {@code #} is the body. */
    private static HttpRequest request(String target) {
        URI uri = URI.create(target);
        Map<String, String> fields = Map.of(
                ConsoleAccess.FIELD, "yes", "authorization", TOKEN.fragment().replace("#token=", "Bearer "));
        return new HttpRequest(
                ItemPages.methodOf(uri.getPath()),
                uri,
                false,
                fields,
                HttpBody.of(Objects.requireNonNullElse(uri.getFragment(), "")));
    }

    private Page ask(String target) {
        return await(answer -> console.answer(request(target), connection, answer));
    }

    private void assertRefusedWithoutChange(String target, int status, String text) {
        String before = node.state.digest();
        Page answer = ask(target);
        assertThat(answer.text()).as(target).contains(text);
        assertThat(answer.status()).as(target).isEqualTo(status);
        assertThat(node.state.digest()).as(target).isEqualTo(before);
    }

    @Test
    void atLevel2QueuesAndItemsNameTheUpgrade() {
        start(Level.SECOND);

        for (String path :
                List.of("/queue", "/queues", "/items", "/delete-items", "/retry-items", "/pause", "/resume")) {
            assertRefusedWithoutChange(path + "?queue=jobs#ready:1-1@0/0", 409, "ftq cluster upgrade");
        }
    }

    @Test
    void aFilterIsTextAndNoPattern() {
        start(Level.THIRD);
        apply(Rig.create("j*b?\\"));

        assertThat(ask("/queues?match=*b%3F%5C").text()).contains("\"id\":2,").doesNotContain("\"id\":1,");
        assertThat(ask("/queues?match=j*s").text()).isEqualTo("{\"queues\":[],\"next\":null}");
        assertRefusedWithoutChange("/queues?match=" + "x".repeat(256), 400, "at most 255 bytes");
    }

    @Test
    void aListHasTheBeginningOfEachBodyAndOneItemHasMoreAndItsAttributes() {
        start(Level.THIRD);
        apply(new QueueCommand.Push(JOBS, List.of(new byte[100_000]), PushOptions.NONE.withAttribute("a", "b")));

        assertThat(ask("/items?queue=jobs&count=200").text())
                .contains("\"bytes\":100000,", "\"base64\":\"" + "A".repeat(342) + "==\"}")
                .doesNotContain("attributes");
        assertThat(ask("/items?queue=jobs&id=1-2").text())
                .contains("\"base64\":\"" + "A".repeat(87_382) + "==\"}", "\"attributes\":{\"a\":\"b\"}");
    }

    @Test
    void aChangeAnswersTheStateThatEachItemHad() {
        start(Level.NEWEST);
        apply(new QueueCommand.TakeItems(new QueueCommand.Take(List.of(JOBS), 1, 60_000), "w1"));
        apply(new GiveBack(FIRST_LEASE, GiveBack.How.REJECT, 0, "no such address"));

        assertThat(ask("/items?queue=jobs&state=dead").text())
                .contains("\"state\":\"dead\",\"queue\":\"jobs.dead\"", "\"reason\":\"no such address\"", "\"w1\"");
        String shown = seen();
        assertThat(ask("/retry-from-start?queue=jobs#" + shown + ",ready:1-9@0/0")
                        .text())
                .isEqualTo("{\"states\":[\"ready\",\"dead\",null]}");
        assertThat(ask("/delete-items?queue=jobs#" + shown).text()).isEqualTo("{\"states\":[\"ready\",null]}");
    }

    private String seen() {
        return Pattern.compile("\"seen\":\"([^\"]*)")
                .matcher(ask("/items?queue=jobs&count=9").text())
                .results()
                .map(found -> found.group(1))
                .collect(Collectors.joining(","));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "/items?queue=jobs&state=gone      | 400 | a state is ready, leased, delayed, retrying, dead or done",
                "/items?queue=jobs&count=201       | 400 | count is a whole number from 1 to 200",
                "/items?queue=jobs&count=-1        | 400 | count is a whole number from 1 to 200",
                "/items?queue=jobs&from=7          | 400 | not a cursor",
                "/items?queue=jobs&id=seven        | 400 | not an item id",
                "/queues?from=99999999999999999999 | 400 | from is a whole number",
                "/delete-items?queue=jobs&ids=1-0  | 400 | reload the page",
                "/delete-items?queue=jobs#dead:x@0/0 | 400 | not an item id",
                "/purge-group?queue=jobs&group=a&seen=9999999999:0 | 400 | 9999999999",
                "/delete-items?queue=gone#dead:1-0@0/0  | 409 | gone",
                "/failures?queue=jobs&source=done  | 400 | a source is dead, ready or retrying",
                "/failed-items?queue=jobs&source=dead&cause=x | 400 | not the id of a cause",
                "/failed-ids?queue=jobs&source=dead&cause=0123456789ab&lastAt=now | 400 | lastAt is a time",
                "/pause?queue=gone                 | 409 | gone"
            })
    void aWrongRequestIsToldWhatIsWrong(String target, int status, String text) {
        start(Level.NEWEST);

        assertRefusedWithoutChange(target, status, text);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "/batches?",
                "/batch?",
                "/close-batch?seen=open:0&",
                "/close-batch-always?seen=open:0&",
                "/remove-batch?seen=open:0&",
                "/purge-group?seen=1:0&group=a&",
                "/move-group?seen=1:0&group=a&to=b&",
                "/group-items?group=a&",
                "/item-status?",
                "/repair-item?seen=dead:1-0@5/6&",
                "/pause-schedule?name=a&",
                "/cancel-items?",
                "/retry-from-start?",
                "/failures?source=retrying&",
                "/keep-done?seen=1:0&time=1h&",
                "/items?state=done&",
                "/items?state=retrying&"
            })
    void atLevel3BatchesAndDoneItemsNameTheUpgrade(String target) {
        start(Level.THIRD);
        assertRefusedWithoutChange(target + "queue=jobs&batch=b&id=1-0#ready:1-0@0/0", 409, "ftq cluster upgrade");
    }

    @Test
    void aFilteredPageOfBatchesLeadsToTheNextAndWrongRequestsChangeNothing() {
        start(Level.NEWEST);
        for (int i = 1000; i <= 1500; i++) {
            apply(new QueueCommand.OpenBatch(
                    new BatchDefinition(Label.of("b" + i), Label.of("jobs"), Item.of(1)).withAlways()));
        }

        assertThat(ask("/batches?match=1500").text()).isEqualTo("{\"batches\":[],\"next\":\"b1499\"}");
        assertThat(ask("/batches?state=unfinished&from=b1499").text()).contains("\"b1500\"", "\"next\":null");
        assertRefusedWithoutChange("/batches?state=gone", 400, "a state is unfinished");
        assertRefusedWithoutChange("/close-batch?batch=other&seen=open:0", 409, "there is no batch 'other'");
        assertRefusedWithoutChange("/keep-done?queue=jobs&time=24", 400, "such as 24h");
        assertRefusedWithoutChange("/keep-done?queue=jobs&time=9999d", 400, "days");
    }
}
