package org.ftqueue.statemachine.queue;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.ftqueue.Slow;
import org.ftqueue.Tier;
import org.ftqueue.api.AccessCommand;
import org.ftqueue.api.AccessGrant;
import org.ftqueue.api.BatchDefinition;
import org.ftqueue.api.Identity;
import org.ftqueue.api.Item;
import org.ftqueue.api.Label;
import org.ftqueue.api.Lease;
import org.ftqueue.api.LeasedItem;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Position;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueCommand.Query;
import org.ftqueue.api.QueueOptions;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.QueuedItem;
import org.ftqueue.api.Right;
import org.ftqueue.api.Rights;
import org.ftqueue.internal.cluster.Level;
import org.ftqueue.internal.wire.AccessCodec;
import org.ftqueue.internal.wire.queue.ItemCodec;
import org.ftqueue.internal.wire.queue.QueueOps;
import org.ftqueue.internal.wire.queue.QueueReplies;
import org.ftqueue.ordering.Chunks;
import org.ftqueue.statemachine.access.AccessStateMachine;
import org.ftqueue.statemachine.machine.StateMachine.Reading;
import org.ftqueue.statemachine.queue.sqs.SqsMemory;
import org.ftqueue.statemachine.queue.state.QueueTable;
import org.ftqueue.statemachine.queue.store.Body;
import org.ftqueue.statemachine.queue.store.HeapItemStore;
import org.ftqueue.statemachine.queue.store.ItemStore;
import org.ftqueue.statemachine.queue.view.ColdReader;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Random commands of random identities never read, add or remove an item beyond their rights. This test knows no rule for any
 * command: it compares where each item was before and after, and looks at what the answer shows.
 */
@Slow
class RightsPropertyTest {
    private static final int SEEDS = Tier.sized(60, 150);
    private static final int COMMANDS = 300;
    private static final String ADMIN = "root";
    private static final List<String> NAMES = List.of(ADMIN, "ann", "ben", "cal");
    private static final List<String> LABELS = IntStream.range(0, 8)
            .boxed()
            .flatMap(i -> Stream.of("" + i, i + ".dead"))
            .toList();

    @Test
    void noItemIsReadAddedOrRemovedBeyondTheRights() throws IOException {
        Set<String> seen = new TreeSet<>();
        List<String> violations = violations(Level.NEWEST, seen);
        assertThat(violations).isEmpty();
        assertThat(seen)
                .containsExactly(
                        "adds",
                        "dead-letters",
                        "follows up",
                        "lists",
                        "looks up",
                        "moves",
                        "reads",
                        "redirects",
                        "removes",
                        "replaces");
    }

    /** Level 2 must answer as FTQueue 0.2.0 does, and so shows that this test finds both of its ways round the rights. */
    @Test
    @Tag("hunt")
    void atLevelTwoItFindsWhatTheReleaseAllowed() throws IOException {
        assertThat(violations(Level.SECOND, new TreeSet<>()))
                .anyMatch(violation -> violation.contains(" adds "))
                .anyMatch(violation -> violation.contains(" redirects "));
    }

    private static List<String> violations(Level level, Set<String> seen) throws IOException {
        List<String> violations = new ArrayList<>();
        for (long seed : Tier.seeds(SEEDS)) {
            new Run(level, seed, seen, violations).run();
        }
        return violations;
    }

    /** The queue of each item, where each queue sends its dead letters, and the id that was given last. */
    private record Contents(Map<String, String> queueOfItem, Map<String, String> deadLetters, int lastId) {}

    private static final class Run {
        private final Level level;
        private final long seed;
        private final Set<String> seen;
        private final List<String> violations;
        private final Random random;
        private final RandomCommands commands;
        private final QueueStateMachine queues = new QueueStateMachine(Ignored.CHANGES);
        private final AccessStateMachine access = new AccessStateMachine();
        private final Set<List<Object>> granted = new HashSet<>();
        private final List<Lease> leases = new ArrayList<>();

        /** Who asked for each follow-up, by its body. */
        private final Map<String, String> openers = new HashMap<>();

        /** Also knows the items that are done. */
        private final Map<String, String> lastQueueOfItem = new HashMap<>();

        private Position at = new Position(1, 0);
        private String name = ADMIN;
        private Object asked = "";

        Run(Level level, long seed, Set<String> seen, List<String> violations) {
            this.level = level;
            this.seed = seed;
            this.seen = seen;
            this.violations = violations;
            this.random = new Random(seed);
            this.commands = new RandomCommands(random);
        }

        void run() throws IOException {
            queues.setLevel(level);
            grantAtRandom();
            for (int i = 0; i < 8; i++) {
                queues.apply(at, 0, QueueOps.encode(new QueueCommand.Create(Label.of(i))));
            }
            long stampNanos = 0;
            for (int i = 2; i <= COMMANDS; i++) {
                at = new Position(i, 0);
                long nanos = random.nextLong(100_000_000);
                stampNanos += nanos;
                queues.entryBegins(0, 0, commands.dayMillisAfter(nanos));
                queues.timePasses(stampNanos);
                name = NAMES.get(random.nextInt(NAMES.size()));
                Contents before = contents();
                before.queueOfItem().forEach(this::noteQueue);
                query(before);
                if (level.isAtLeast(Level.FOURTH)) {
                    status();
                }
                if (level.isAtLeast(Level.THIRD)) {
                    list();
                }
                command(before, stampNanos);
            }
        }

        private void grantAtRandom() {
            change(new AccessCommand.Grant(new AccessGrant(ADMIN, Rights.of(Right.ADMIN), "*")));
            for (String each : NAMES.subList(1, NAMES.size())) {
                for (String label : LABELS) {
                    for (Right right : List.of(Right.READ, Right.PUSH, Right.TAKE, Right.DECLARE, Right.MANAGE)) {
                        if (random.nextBoolean()) {
                            granted.add(List.of(each, right, label));
                            change(new AccessCommand.Grant(new AccessGrant(each, Rights.of(right), label)));
                        }
                    }
                }
            }
            change(new AccessCommand.Enable());
        }

        private void change(AccessCommand command) {
            assertThat(access.apply(at, 0, Optional.of(Identity.client(ADMIN)), AccessCodec.encode(command)))
                    .isInstanceOf(Outcome.Applied.class);
        }

        private void query(Contents contents) {
            Query query = commands.query();
            asked = query;
            Reading reading =
                    queues.read(at, QueueOps.encode(query), access.permissions(Optional.of(Identity.client(name))));
            if (query instanceof Query.Top && ((Reading.Now) reading).outcome() instanceof Outcome.Applied top) {
                String queue = contents.queueOfItem()
                        .get(Item.text(QueueReplies.decodeItems(top.reply()).get(0)));
                require("reads", queue, has(Right.READ, queue));
            }
        }

        /** A follow-up is added in the name of its batch's creator, whichever command or time ends the batch. */
        private void noteQueue(String item, String queue) {
            if (lastQueueOfItem.put(item, queue) == null && openers.containsKey(item)) {
                String opener = openers.get(item);
                require(
                        "follows up",
                        queue,
                        opener.equals(ADMIN) || granted.contains(List.of(opener, Right.PUSH, queue)));
            }
        }

        private void status() {
            Query query = commands.jobQuery();
            asked = query;
            if (query instanceof Query.Status
                    && queues.read(at, QueueOps.encode(query), access.permissions(Optional.of(Identity.client(name))))
                            instanceof Reading.Later later
                    && later.evaluation().get() instanceof Outcome.Applied found) {
                String queue = lastQueueOfItem.get(
                        Item.text(ItemCodec.decodeStatus(found.reply()).body()));
                require("looks up", queue, has(Right.READ, queue));
            }
        }

        private void list() {
            Query.Items drawn = commands.listing(level);
            Query.Items query =
                    new Query.Items(drawn.queue(), drawn.filter(), drawn.from(), drawn.count(), Item.MAX_BYTES);
            asked = query;
            if (queues.read(at, QueueOps.encode(query), access.permissions(Optional.of(Identity.client(name))))
                    instanceof Reading.Later later) {
                for (QueuedItem item : ItemCodec.decodePage(
                                ((Outcome.Applied) later.evaluation().get()).reply())
                        .items()) {
                    commands.saw(query.queue(), item.id());
                    String queue = lastQueueOfItem.get(Item.text(item.body()));
                    require("lists", queue, has(Right.READ, queue));
                }
            }
        }

        private void command(Contents before, long stampNanos) throws IOException {
            QueueCommand command = nextCommand(before);
            asked = command;
            Outcome outcome = queues.apply(
                    at, stampNanos, QueueOps.encode(command), access.permissions(Optional.of(Identity.client(name))));
            Contents after = contents();
            if (outcome instanceof Outcome.Applied applied) {
                commands.answered(command, applied.reply());
                RandomCommands.forEachStep(command, applied.reply(), (step, reply) -> {
                    leases.addAll(RandomCommands.leasesIn(step, reply));
                    for (byte[] item : itemsIn(step, reply)) {
                        // An item that this very command pushed is no secret.
                        String queue = before.queueOfItem().get(Item.text(item));
                        require("reads", queue, queue == null || has(Right.TAKE, queue));
                    }
                });
            }
            compare(before, after);
        }

        /** Often such as need a queue that the command itself creates, or change where dead letters go. */
        private QueueCommand nextCommand(Contents now) {
            int dice = random.nextInt(10);
            if (dice == 0 && !leases.isEmpty()) {
                QueueRef next = QueueRef.of(now.lastId() + 1);
                return new QueueCommand.Transaction(List.of(
                        new QueueCommand.Reject(leases.remove(leases.size() - 1)),
                        random.nextBoolean()
                                ? new QueueCommand.Push(next, List.of(Item.of("at " + at)))
                                : new QueueCommand.Pop(next, 1, false)));
            } else if (dice == 1) {
                Optional<Label> dead = Optional.of(Label.of(LABELS.get(random.nextInt(LABELS.size()))));
                return new QueueCommand.SetOptions(
                        QueueRef.of(1 + random.nextInt(now.lastId())),
                        new QueueOptions(random.nextInt(3), dead.filter(label -> random.nextBoolean())));
            }
            QueueCommand command = commands.command(level);
            if (command instanceof QueueCommand.OpenBatch open) {
                BatchDefinition drawn = open.batch();
                String body = "then " + at;
                openers.put(body, name);
                return new QueueCommand.OpenBatch(new BatchDefinition(
                        drawn.name(),
                        drawn.queue(),
                        Item.of(body),
                        drawn.withinMillis(),
                        drawn.parent(),
                        Optional.empty(),
                        drawn.always()));
            }
            return command;
        }

        private boolean asksToReplaceIn(String queue) {
            return RandomJobs.pushesIn((QueueCommand) asked)
                    .anyMatch(push -> push.options().replace()
                            && queues.idOf(push.queue()).equals(queues.idOf(QueueRef.of(Label.of(queue)))));
        }

        private static List<byte[]> itemsIn(QueueCommand step, byte[] reply) {
            if (step instanceof QueueCommand.Pop) {
                return QueueReplies.decodeItems(reply);
            } else if (step instanceof QueueCommand.Take) {
                return QueueReplies.decodeLeasedItems(reply).stream()
                        .map(LeasedItem::item)
                        .toList();
            }
            return step instanceof QueueCommand.TakeItems
                    ? ItemCodec.decodeTaken(reply).stream()
                            .map(taken -> taken.item().body())
                            .toList()
                    : List.of();
        }

        private void compare(Contents before, Contents after) {
            before.queueOfItem().forEach((item, from) -> {
                String to = after.queueOfItem().get(item);
                if (to == null && asksToReplaceIn(from)) {
                    require("replaces", from, has(Right.PUSH, from));
                } else if (to == null) {
                    require("removes", from, has(Right.TAKE, from) || has(Right.MANAGE, from));
                } else if (to.equals(before.deadLetters().get(from)) && !to.equals(from)) {
                    require("dead-letters", from, has(Right.TAKE, from));
                } else if (!to.equals(from)) {
                    require("moves", from, has(Right.TAKE, from) && has(Right.PUSH, to));
                }
            });
            after.queueOfItem().forEach((item, to) -> {
                noteQueue(item, to);
                if (!before.queueOfItem().containsKey(item) && !openers.containsKey(item)) {
                    require("adds", to, has(Right.PUSH, to));
                }
            });
            // Items will flow that way later, without a command of this caller.
            before.deadLetters().forEach((from, old) -> {
                String to = after.deadLetters().getOrDefault(from, old);
                if (!to.equals(old) && !to.equals(from)) {
                    require(
                            "redirects",
                            from,
                            has(Right.TAKE, from) && (to.equals(from + ".dead") || has(Right.PUSH, to)));
                }
            });
        }

        private boolean has(Right right, String queue) {
            return name.equals(ADMIN) || granted.contains(List.of(name, right, queue));
        }

        private void require(String deed, String queue, boolean allowed) {
            if (!allowed) {
                violations.add("seed " + seed + " at " + at + ": " + name + " " + deed + " items of " + queue + " by "
                        + asked);
            } else if (!name.equals(ADMIN)) {
                seen.add(deed);
            }
        }

        private Contents contents() throws IOException {
            ItemStore store = new HeapItemStore();
            Map<String, String> queueOfItem = new HashMap<>();
            Map<String, String> deadLetters = new HashMap<>();
            DataInputStream in = new DataInputStream(new ByteArrayInputStream(QueueModelTest.write(queues.freeze())));
            int lastId = QueueSnapshot.read(
                            in,
                            level,
                            store,
                            new QueueTable(store).context(),
                            new SqsMemory(new QueueTable(store)),
                            schedule -> {},
                            queue -> {
                                if (queue.holdsDone()) {
                                    return;
                                }
                                String label = queue.label().toString();
                                deadLetters.put(
                                        label, queue.deadLetters().orElseThrow().toString());
                                new ColdReader(Chunks.NONE, new HeapItemStore())
                                        .itemsFrom(queue, 0, true, true)
                                        .forEachRemaining(item -> queueOfItem.put(text(store, item.content()), label));
                            })
                    .lastId();
            return new Contents(queueOfItem, deadLetters, lastId);
        }

        private static String text(ItemStore store, Body body) {
            byte[] bytes = new byte[body.length()];
            store.copy(body, bytes, 0);
            return Item.text(bytes);
        }
    }
}
