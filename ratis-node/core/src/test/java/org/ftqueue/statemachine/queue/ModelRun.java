package org.ftqueue.statemachine.queue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.ftqueue.statemachine.queue.QueueModelTest.write;

import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.ftqueue.api.Item;
import org.ftqueue.api.ItemFilter;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.ItemPage;
import org.ftqueue.api.ItemState;
import org.ftqueue.api.JobCommand.Cancel;
import org.ftqueue.api.JobCommand.RememberedPush;
import org.ftqueue.api.JobCommand.Repair;
import org.ftqueue.api.JobCommand.RetryFromStart;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Position;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueCommand.Query;
import org.ftqueue.api.QueueDetails;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.QueuedItem;
import org.ftqueue.api.Reason;
import org.ftqueue.internal.cluster.Level;
import org.ftqueue.internal.queue.PushedCall;
import org.ftqueue.internal.queue.TakenItem;
import org.ftqueue.internal.wire.ItemReplies;
import org.ftqueue.internal.wire.queue.CallOps;
import org.ftqueue.internal.wire.queue.ItemCodec;
import org.ftqueue.internal.wire.queue.ItemOps;
import org.ftqueue.internal.wire.queue.QueueOps;
import org.ftqueue.internal.wire.queue.QueueReplies;
import org.ftqueue.statemachine.access.Permissions;
import org.ftqueue.statemachine.machine.StateMachine.Reading;
import org.ftqueue.statemachine.queue.QueueModel.Expected;
import org.ftqueue.statemachine.queue.paging.MachineProgress;
import org.ftqueue.statemachine.queue.state.BacklogCommand;
import org.ftqueue.statemachine.queue.state.NumberJump;
import org.ftqueue.statemachine.queue.store.HeapItemStore;
import org.ftqueue.statemachine.queue.view.Traffic;

/** Gives the same entries to a queue machine and to the {@link QueueModel}, and asserts that they answer alike. */
final class ModelRun {
    final QueueModel model = new QueueModel();

    private final long seed;
    private final Random random;
    private final RandomCommands commands;
    private final Set<String> seen;
    private final Set<ItemId> givenIds = new HashSet<>();
    private final RandomPaging paging;
    private final JobAnswers jobs;
    private boolean spills;
    private QueueStateMachine machine;
    private Position at = new Position(1, 0);
    private long stampNanos;
    private long logEra;

    /** @param seen collects the kinds of requests with their answers */
    ModelRun(long seed, Random random, RandomCommands commands, Set<String> seen) {
        this.seed = seed;
        this.random = random;
        this.commands = commands;
        this.seen = seen;
        this.jobs = new JobAnswers(model, seen);
        this.paging = new RandomPaging(seed, seen);
        this.machine = machine();
        model.state.progress = new MachineProgress(() -> machine.backlog(), seen);
    }

    /** From now on items go to chunks and come back between the entries, which the model knows nothing of. */
    void spillAtRandom() {
        spills = true;
        commands.lengthenItems();
    }

    /** Changes where items are stored, as a leader would. */
    void page(BacklogCommand command) {
        assertThat(machine.applyToBacklog(at, command.encode(new HeapItemStore())))
                .isInstanceOf(Outcome.Applied.class);
    }

    /** The model knows the levels from 3 on. Only a run without entries can go down. */
    void setLevel(Level level) {
        model.state.setLevel(level);
        machine.setLevel(level);
    }

    private QueueStateMachine machine() {
        QueueStateMachine fresh = new QueueStateMachine(Ignored.CHANGES, Traffic.UNSEEN, paging.chunks);
        fresh.setLevel(model.state.level);
        return fresh;
    }

    /**
     * Begins an entry after a random time.
     *
     * @param hasTimeOfDay false as in a sequencer group
     * @param restored     whether it is the first entry of a restored cluster
     */
    void nextEntry(boolean hasTimeOfDay, boolean restored) {
        if (spills) {
            paging.step(machine);
            model.state.followConversions();
            if (model.state.level.isAtLeast(Level.FOURTH)) {
                model.state.queues.values().forEach(queue -> paging.relistSometimes(machine, queue.id, queue.pushed));
            }
        }
        if (model.state.level.isAtLeast(Level.FOURTH)) {
            paging.evictSometimes(machine).forEach(model.state::evict);
        }
        int dice = random.nextInt(300);
        long nanos = TimeUnit.MILLISECONDS.toNanos(dice == 0 ? 60_000 : dice < 60 ? 100L * random.nextInt(10) : 0);
        at = new Position(at.index() + 1, 0);
        stampNanos += nanos;
        long dayMillis = hasTimeOfDay ? commands.dayMillisAfter(nanos) : 0;
        if (model.state.countsOutages() && at.index() % 41 == 0) {
            // As after the leader's clock was set.
            dayMillis = 0;
        }
        int crc = random.nextInt() | 1;
        if (restored) {
            logEra++;
            model.era = crc;
            model.state.skipNumbers(new NumberJump(crc));
        }
        machine.entryBegins(logEra, crc, dayMillis);
        machine.countOutage(stampNanos, dayMillis);
        boolean holdersLostAccess = at.index() % 5 == 0;
        machine.timePasses(stampNanos, name -> holdersLostAccess ? Long.MAX_VALUE : 0);
        machine.runTasks(creator -> Permissions.ALL);
        model.timePasses(stampNanos, dayMillis, holdersLostAccess);
    }

    void apply(QueueCommand command) {
        if (command instanceof QueueCommand.Destroy destroy && model.state.level.isAtLeast(Level.NINTH)) {
            // The model learns how many of the expired done items are left.
            read(new Query.Describe(destroy.queue()));
        }
        Outcome outcome = paging.answer(machine, command, () -> {
            model.state.followConversions();
            return machine.apply(at, stampNanos, QueueOps.encode(command));
        });
        if (outcome instanceof Outcome.Applied applied) {
            commands.answered(command, applied.reply());
            RandomCommands.forEachStep(command, applied.reply(), this::learn);
        }
        assertAgree(command, outcome, model.apply(command));
        if (model.state.level.isAtLeast(Level.FOURTH)) {
            read(new Query.ListBatches(Optional.empty()));
        }
    }

    private void learn(QueueCommand step, byte[] reply) {
        if (step instanceof QueueCommand.TakeItems) {
            ItemCodec.decodeTaken(reply).forEach(taken -> model.records.machineShowed(taken.item()));
        } else if (step instanceof QueueCommand.PushForIds push
                && ItemCodec.decodePushed(reply).ready() == QueueCommand.STORED_BEFORE) {
            ItemCodec.decodePushed(reply)
                    .ids()
                    .forEach(id -> seen.add(push.push().options().replace() ? "replaced" : "duplicate"));
        } else if (step instanceof QueueCommand.PushForIds) {
            assertThat(ItemCodec.decodePushed(reply).ids()).as(about(step)).allMatch(givenIds::add);
        } else if (step instanceof RememberedPush) {
            PushedCall call = CallOps.PUSH_REMEMBERED.decodeReply(reply);
            seen.add(call.skipped() ? "call skipped" : call.remembered() ? "call remembered" : "call only pushed");
        } else if (step instanceof Repair repair) {
            ItemOps.REPAIR.decodeReply(reply).forEach(verdict -> seen.add(repair.action() + " " + verdict));
        } else if (step instanceof QueueCommand.DeleteItems
                || step instanceof QueueCommand.RetryItems
                || step instanceof Cancel
                || step instanceof RetryFromStart) {
            ItemCodec.decodeStates(reply)
                    .forEach(state -> seen.add(
                            name(step) + " " + state.map(ItemState::word).orElse("none")));
        }
    }

    void read(Query query) {
        if (JobAnswers.covers(query)) {
            withSeed(() -> jobs.check(query, answer(query)));
        } else {
            assertAgree(query, answer(query), model.read(query));
        }
    }

    private void withSeed(Runnable check) {
        try {
            check.run();
        } catch (AssertionError e) {
            throw new AssertionError(about(e.getMessage()).get(), e);
        }
    }

    /** Compares all pages of done items as one: the model does not know their numbers. */
    private void listDone(ModelQueue queue, Query.Items query) {
        List<QueuedItem> items = new ArrayList<>();
        for (Optional<Query.Items> next = Optional.of(query); next.isPresent(); ) {
            ItemPage page = ItemCodec.decodePage(reply(next.get()));
            items.addAll(page.items());
            next = page.next().map(query::at);
        }
        items.stream().limit(2).forEach(item -> commands.saw(query.queue(), item.id()));
        withSeed(() -> jobs.checkDone(queue, query, new ItemPage(items, Optional.empty())));
    }

    private Outcome answer(Query query) {
        return paging.answer(machine, query, () -> answerNow(query));
    }

    private Outcome answerNow(Query query) {
        model.state.followConversions();
        Reading reading = machine.read(at, QueueOps.encode(query));
        return reading instanceof Reading.Later later ? later.evaluation().get() : ((Reading.Now) reading).outcome();
    }

    private byte[] reply(Query query) {
        return ((Outcome.Applied) answer(query)).reply();
    }

    /** Compares one page, which may end anywhere as long as its cursor leads to the rest. Returns the query of the next page. */
    Optional<Query.Items> list(Query.Items query) {
        ModelQueue queue = model.state.find(query.queue());
        if (queue == null) {
            assertAgree(query, answer(query), Expected.refusal(Reason.NO_SUCH_QUEUE));
            return Optional.empty();
        } else if (JobAnswers.covers(query)) {
            listDone(queue, query);
            return Optional.empty();
        }
        ItemPage page = ItemCodec.decodePage(reply(query));
        commands.listed(query.queue(), page);
        for (QueuedItem item : page.items()) {
            model.records.machineShowed(item);
            seen.add("Items "
                    + (query.filter().equals(query.filter().retrying())
                            ? "retrying"
                            : item.state().word()));
            item.failure().ifPresent(failure -> seen.add("Items " + failure.reason()));
            if (item.state() != ItemState.READY || item.failure().isPresent() || random.nextInt(4) == 0) {
                commands.saw(query.queue(), item.id());
            }
        }
        Optional<Query.Items> next = page.next().map(query::at);
        List<Supplier<QueuedItem>> all = model.records.list(queue, query);
        int rest = next.map(following -> model.records.list(queue, following).size())
                .orElse(0);
        assertSame(
                query,
                page.items(),
                all.stream()
                        .limit(Math.max(0, all.size() - rest))
                        .map(Supplier::get)
                        .toList());
        assertThat(page.items().size()).as(about(query)).isLessThanOrEqualTo(query.count());
        page.next().ifPresent(cursor -> {
            assertThat(page.next()).as(about(query)).isNotEqualTo(query.from());
            long end = query.from()
                    .filter(from -> from.queueId() == cursor.queueId())
                    .map(ItemPage.Cursor::end)
                    .orElseGet(() -> Objects.requireNonNull(model.state.queues.get(cursor.queueId())).pushed);
            assertThat(cursor.end()).as(about(query)).isEqualTo(end);
        });
        return next;
    }

    /** Compares all pages. */
    void listAll(Query.Items query) {
        Optional<Query.Items> next = list(query);
        while (next.isPresent()) {
            next = list(next.get());
        }
    }

    /** Compares the counts and settings of all queues. */
    void describeAll() {
        List<QueueDetails> shown = QueueReplies.decodeDescriptions(
                        reply(new Query.DescribeAll(new Query.ListQueues("*", 0, Query.MAX_PAGE))))
                .queues();
        assertThat(shown.stream()
                        .map(queue -> List.of(
                                queue.summary(),
                                queue.leased(),
                                queue.delayed(),
                                queue.options(),
                                queue.settings(),
                                queue.groups()))
                        .toList())
                .as(about("all queues"))
                .isEqualTo(model.state.queues.values().stream()
                        .map(queue -> List.of(
                                queue.summary(),
                                (long) queue.in(ItemState.LEASED).size(),
                                (long) queue.in(ItemState.DELAYED).size(),
                                queue.options,
                                queue.settings,
                                queue.turns.groupsWithItems()))
                        .toList());
        withSeed(() -> shown.forEach(jobs::checkOutcomes));
        assertThat(machine.queueCount()).isEqualTo(model.state.queues.size());
        assertThat(machine.itemCount()).isEqualTo(model.itemCount());
    }

    /** Compares every item of every queue. */
    void listEverything() {
        for (int id : model.state.queues.keySet()) {
            listAll(new Query.Items(QueueRef.of(id), ItemFilter.ALL, Optional.empty(), Query.MAX_PAGE, Item.MAX_BYTES));
            if (model.state.level.isAtLeast(Level.FOURTH)) {
                listAll(new Query.Items(
                        QueueRef.of(id),
                        ItemFilter.ALL.in(ItemState.DONE),
                        Optional.empty(),
                        Query.MAX_PAGE,
                        Item.MAX_BYTES));
            }
        }
    }

    /** Goes on with another machine that starts from a snapshot of this one. */
    void restart() throws IOException {
        byte[] snapshot = write(machine.freeze());
        machine = machine();
        machine.restore(new DataInputStream(new ByteArrayInputStream(snapshot)));
        machine.restoreTime(stampNanos);
        assertThat(Arrays.equals(write(machine.freeze()), snapshot))
                .as(about("snapshot"))
                .isTrue();
    }

    private Supplier<String> about(Object asked) {
        return () -> "seed " + seed + " at " + at + ": " + asked;
    }

    private static String name(Object asked) {
        return asked.getClass().getSimpleName();
    }

    /** Describes only the first item that differs: a recursive comparison of long lists takes minutes. */
    private void assertSame(Object asked, List<QueuedItem> shown, List<QueuedItem> expected) {
        if (Arrays.equals(bytes(shown), bytes(expected))) {
            return;
        }
        for (int i = 0; i < Math.max(shown.size(), expected.size()); i++) {
            List<QueuedItem> item = shown.stream().skip(i).limit(1).toList();
            List<QueuedItem> wanted = expected.stream().skip(i).limit(1).toList();
            if (!Arrays.equals(bytes(item), bytes(wanted))) {
                assertThat(item)
                        .as(
                                "%s: item %d of %d, the model has %d",
                                about(asked).get(), i + 1, shown.size(), expected.size())
                        .usingRecursiveComparison()
                        .isEqualTo(wanted);
            }
        }
    }

    private static byte[] bytes(List<QueuedItem> items) {
        return ItemReplies.page(new ItemPage(items, Optional.empty()));
    }

    private static List<QueuedItem> taken(byte[] reply) {
        return ItemCodec.decodeTaken(reply).stream().map(TakenItem::item).toList();
    }

    private void assertAgree(Object asked, Outcome outcome, Expected expected) {
        Reason reason = outcome instanceof Outcome.Rejected rejected ? rejected.reason() : null;
        assertThat(reason).as(about(asked)).isEqualTo(expected.reason());
        if (outcome instanceof Outcome.Applied applied) {
            if (asked instanceof QueueCommand.TakeItems) {
                assertSame(asked, taken(applied.reply()), taken(expected.reply()));
            }
            assertThat(applied.reply()).as(about(asked)).isEqualTo(expected.reply());
            assertThat(applied.position()).as(about(asked)).isEqualTo(at);
        } else {
            assertThat(((Outcome.Rejected) outcome).position()).as(about(asked)).contains(at);
        }
        if (outcome instanceof Outcome.Rejected refusal && refusal.hint().contains("group")) {
            Stream.of("its rate", "its limit on leased items", "would exceed its limit")
                    .filter(refusal.hint()::contains)
                    .forEach(limit -> seen.add("a group: " + limit));
        }
        seen.add(name(asked) + (reason == null ? "" : " " + reason));
    }
}
