package org.ftqueue.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.ftqueue.simulation.Script.JOBS;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.ftqueue.PlantedBug;
import org.ftqueue.Slow;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.Fairness;
import org.ftqueue.api.Item;
import org.ftqueue.api.ItemFilter;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.ItemPage;
import org.ftqueue.api.ItemState;
import org.ftqueue.api.Label;
import org.ftqueue.api.Lease;
import org.ftqueue.api.Machine;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueCommand.GiveBack;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.QueuedItem;
import org.ftqueue.internal.queue.TakenItem;
import org.ftqueue.internal.wire.queue.DeliveryOps;
import org.ftqueue.internal.wire.queue.ItemOps;
import org.ftqueue.internal.wire.queue.QueueOps;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Leads items through each stored form, and requires that no idempotency key changes. The model checks the same in every random run. A
 * planted bug in each place that copies the time of a push shows that this tour gets there.
 */
@Slow
class IdempotencyKeyTest {
    private static final Duration DELAY = Duration.ofMinutes(2);
    private static final int ITEMS_PER_PUSH = 40;

    private final Script script = new Script();
    private final Map<ItemId, String> keys = new HashMap<>();

    @Test
    void noKeyChanges() {
        QueueRef parked = create("parked");
        QueueRef fair = create("fair");
        script.call(QueueCommand.Configure.fairness(fair, Fairness.Change.NONE.withFair(true)));
        script.call(QueueCommand.Configure.keepDone(fair, Duration.ofDays(1).toMillis()));
        script.call(Script.push("stays in the heap"));
        list(JOBS, ItemFilter.ALL);
        restartAndList(JOBS, ItemFilter.ALL);
        PushOptions plain = PushOptions.NONE;
        for (PushOptions options : List.of(
                plain,
                plain.withAttribute("a", "b"),
                plain.inGroup(Label.of("g")),
                plain.delayedBy(DELAY.toMillis()),
                plain.expiringAfter(PushOptions.MAX_MILLIS),
                plain,
                plain,
                plain)) {
            script.call(new QueueCommand.Push(JOBS, Collections.nCopies(ITEMS_PER_PUSH, new byte[400]), options));
            list(JOBS, ItemFilter.ALL);
            script.pass(Duration.ofMillis(1_700));
        }
        for (String body : List.of("first", "replaced")) {
            script.call(new QueueCommand.Push(JOBS, List.of(Item.of(body)), plain.replacing(Label.of("u"))));
            restartAndList(JOBS, ItemFilter.ALL);
        }
        settleAll(JOBS, lease -> new GiveBack(lease, GiveBack.How.RELEASE, DELAY.toMillis(), "later"));
        restartAndList(JOBS, ItemFilter.ALL);
        script.pass(DELAY);
        script.call(Drain.skippingDead(JOBS, true));
        settleAll(JOBS, QueueCommand.Reject::new);
        restartAndList(JOBS, ItemFilter.ALL.in(ItemState.DEAD));
        keys.keySet().stream()
                .sorted(Collections.reverseOrder())
                .forEach(id -> script.call(new QueueCommand.RetryItems(JOBS, List.of(id))));
        restartAndList(JOBS, ItemFilter.ALL);
        moveAll(JOBS, parked);
        moveAll(parked, fair);
        settleAll(fair, QueueCommand.Acknowledge::new);
        restartAndList(fair, ItemFilter.ALL.in(ItemState.DONE));
        assertThat(keys.values()).hasSize(8 * ITEMS_PER_PUSH + 2).noneMatch(key -> key.endsWith("@0"));
    }

    /** The bug adds a millisecond after the given text. */
    @ParameterizedTest
    @Tag("hunt")
    @CsvSource(delimiter = '|', textBlock = """
            items/FreshItems   | TimeOfDay.UNKNOWN : item.pushedAtMillis()
            items/IndexEntry   | = item.pushedAtMillis()
            items/ItemPack     | .u64(time.dayMillis()
            items/ItemPack     | out.writeLong(item.pushedAtMillis()
            items/ItemPack     | time.stampNanos(), item.pushedAtMillis()
            items/PushTimes    | entry.getValue().dayMillis()
            items/RecordFormat | item.pushedAtMillis()
            items/Runs         | out.writeLong(run.pushedAtMillis()
            paging/Picks       | item.pushedAtMillis()
            state/Queue        | readyAtNanos, item.pushedAtMillis()
            state/Queue        | pushed, item.pushedAtMillis()
            view/DoneItem      | stored.pushedAtMillis()
            """)
    void aFormThatChangesTheTimeIsFound(String type, String time, @TempDir Path directory) {
        PlantedBug bug = new PlantedBug("statemachine/queue/" + type + ".java", time, time + " + 1");
        assertThatThrownBy(() -> bug.call(getClass(), "tour", directory), "%s", bug)
                .rootCause()
                .hasMessageFindingMatch("the key of|other answers|another state");
    }

    static void tour() {
        new IdempotencyKeyTest().noKeyChanges();
    }

    private QueueRef create(String label) {
        script.call(new QueueCommand.Create(Label.of(label)));
        return QueueRef.of(Label.of(label));
    }

    private void moveAll(QueueRef from, QueueRef to) {
        while (list(from, ItemFilter.ALL) > 0) {
            script.call(new QueueCommand.Move(from, to, 100));
        }
        restartAndList(to, ItemFilter.ALL);
    }

    private void settleAll(QueueRef queue, Function<Lease, QueueCommand> settlement) {
        QueueCommand take = new QueueCommand.TakeItems(new QueueCommand.Take(List.of(queue), 20, 60_000), "worker");
        while (script.await(script.send(take)) instanceof Outcome.Applied applied) {
            List<TakenItem> taken = DeliveryOps.TAKE_ITEMS.decodeReply(applied.reply());
            taken.forEach(each -> check(each.item()));
            script.call(new QueueCommand.Transaction(
                    taken.stream().map(TakenItem::lease).map(settlement).toList()));
        }
    }

    /** The leader gets time to move items to disk, and the reads lead to a snapshot. */
    private void restartAndList(QueueRef queue, ItemFilter filter) {
        for (int i = 0; i < 25; i++) {
            script.pass(Duration.ofMillis(200));
            script.size();
        }
        script.cutPower();
        assertThat(list(queue, filter)).isEqualTo(keys.size());
    }

    /** Checks the items, and returns their number. */
    private int list(QueueRef queue, ItemFilter filter) {
        int count = 0;
        Optional<ItemPage.Cursor> from = Optional.empty();
        do {
            byte[] query =
                    QueueOps.encode(new QueueCommand.Query.Items(queue, filter, from, QueueCommand.Query.MAX_PAGE, 0));
            ItemPage page = ItemOps.ITEMS.decodeReply(Script.applied(script.ask(Envelope.read(Machine.QUEUE, query)))
                    .reply());
            page.items().forEach(this::check);
            count += page.items().size();
            from = page.next();
        } while (from.isPresent());
        return count;
    }

    private void check(QueuedItem item) {
        assertThat(item.idempotencyKey())
                .as("the key of %s", item)
                .isEqualTo(keys.computeIfAbsent(item.id(), id -> item.idempotencyKey()));
    }
}
