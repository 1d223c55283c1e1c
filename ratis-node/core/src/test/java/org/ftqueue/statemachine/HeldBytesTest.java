package org.ftqueue.statemachine;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.assertj.core.data.Percentage;
import org.ftqueue.Slow;
import org.ftqueue.Tier;
import org.ftqueue.api.AccessCommand;
import org.ftqueue.api.Attributes;
import org.ftqueue.api.BatchDefinition;
import org.ftqueue.api.CallDigest;
import org.ftqueue.api.ChatCommand;
import org.ftqueue.api.ChatRules;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.Fairness;
import org.ftqueue.api.GroupOverrides;
import org.ftqueue.api.Item;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.JobCommand.Cancel;
import org.ftqueue.api.JobCommand.Checkpoint;
import org.ftqueue.api.JobCommand.RememberedPush;
import org.ftqueue.api.Label;
import org.ftqueue.api.Lease;
import org.ftqueue.api.LoginId;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.PasswordRecipe;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueCommand.AcknowledgeWith;
import org.ftqueue.api.QueueCommand.CloseBatch;
import org.ftqueue.api.QueueCommand.GiveBack;
import org.ftqueue.api.QueueCommand.OpenBatch;
import org.ftqueue.api.QueueCommand.Pop;
import org.ftqueue.api.QueueCommand.Push;
import org.ftqueue.api.QueueCommand.Take;
import org.ftqueue.api.QueueOptions;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.Rate;
import org.ftqueue.api.ScheduleDefinition;
import org.ftqueue.api.SessionId;
import org.ftqueue.api.SqsCommands;
import org.ftqueue.api.StoredPassword;
import org.ftqueue.api.Timetable;
import org.ftqueue.api.UserName;
import org.ftqueue.internal.cluster.Level;
import org.ftqueue.internal.wire.queue.QueueReplies;
import org.ftqueue.schedule.Planner;
import org.ftqueue.statemachine.queue.RandomCommands;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.openjdk.jol.info.GraphStats;

/** The heap that the state says it holds is within 20 % of the objects that it reaches, for every kind of content. */
@Slow
class HeldBytesTest {
    private static final Percentage TOLERANCE = Percentage.withPercentage(20);
    private static final int MANY = 2_000;
    private static final long HOUR = 3_600_000;
    private static final QueueRef JOBS = QueueRef.of(1);

    private final Rig rig = new Rig();
    private SessionId session;
    private long number;

    static Stream<Named<Consumer<HeldBytesTest>>> contents() {
        Map<String, Consumer<HeldBytesTest>> all = new LinkedHashMap<>();
        for (int size : new int[] {0, 1, 100, 4_095, 4_096}) {
            all.put("ready items of " + size, test -> test.push(JOBS, size < 100 ? 10_000 : 200, size));
            all.put("leased items of " + size, test -> test.lease(size));
            all.put("items of " + size + " whose leases expired", test -> {
                test.lease(size);
                test.rig.after(Duration.ofMillis(HOUR)).deliver();
            });
            all.put("delayed items of " + size, test -> test.apply(new Push(JOBS, items(200, size), delayed())));
        }
        all.put("checkpoints", test -> {
            test.lease(1);
            times(200, i -> test.apply(Checkpoint.of(new Lease(1, i, 1), "a", "1".repeat(1_000))));
        });
        all.put("remembered calls", test -> {
            test.lease(1);
            Push mail = new Push(JOBS, List.of(new byte[0]));
            times(200 * 30, i -> test.apply(new RememberedPush(new Lease(1, i % 200, 1), new CallDigest(0, i), mail)));
        });
        all.put(
                "cancelled leases",
                test -> times(20, i -> {
                    QueueRef queue = test.create(name(i, 8));
                    test.push(queue, 1_000, 0);
                    test.apply(new Take(List.of(queue), 1_000, HOUR));
                    test.apply(new Cancel(
                            queue,
                            Stream.iterate(new ItemId(i + 2, 0, 0), id -> id.plus(1))
                                    .limit(1_000)
                                    .toList()));
                }));
        all.put("largest items", test -> times(3, i -> test.push(JOBS, 1, Item.MAX_BYTES)));
        all.put("a largest item leased ahead of another", test -> {
            times(2, i -> test.push(JOBS, 1, Item.MAX_BYTES));
            test.apply(new Take(List.of(JOBS), 1, HOUR));
        });
        all.put("small items between large ones", test -> times(200, i -> test.push(JOBS, 1, i % 2 * 4_096)));
        all.put(
                "ready items between delayed ones",
                test -> times(
                        MANY, i -> test.apply(new Push(JOBS, items(1, 0), i % 2 == 0 ? PushOptions.NONE : delayed()))));
        all.put(
                "an item each second",
                test -> times(MANY, i -> {
                    test.rig.after(Duration.ofSeconds(1));
                    test.push(JOBS, 1, 1);
                }));
        all.put(
                "queues that were drained but for one item",
                test -> times(50, i -> {
                    QueueRef queue = test.create(name(i, 8));
                    test.push(queue, 1_000, 100);
                    test.apply(new Pop(queue, 999, false));
                }));
        for (int length : new int[] {4, Label.MAX_BYTES}) {
            all.put(
                    "keys of " + length,
                    test -> times(MANY, i -> {
                        test.apply(new Push(JOBS, items(1, 0), keyed(name(i, length))));
                        test.apply(new Pop(JOBS, 1, false));
                    }));
            all.put("empty queues named by " + length, test -> times(MANY, i -> test.create(name(i, length))));
            all.put(
                    "queues with options named by " + length,
                    test -> times(MANY, i -> {
                        QueueOptions options = new QueueOptions(1, Optional.of(Label.of(name(i, length))));
                        test.apply(new QueueCommand.SetOptions(test.create("q" + i), options));
                    }));
        }
        all.put(
                "queues with one of everything",
                test -> times(MANY, i -> {
                    QueueRef queue = test.create(name(i, 8));
                    test.apply(new Push(queue, items(2, 1), keyed("k")));
                    test.apply(new Take(List.of(queue), 1, HOUR));
                }));
        all.put(
                "rights to chat",
                test -> times(ChatRules.MAX_CLIENTS, i -> test.apply(new AccessCommand.GrantChat(name(i, 20)))));
        all.put(
                "tokens and deduplication ids of SQS",
                test -> times(MANY, i -> {
                    Label jobs = Label.of("jobs");
                    test.apply(new SqsCommands.SqsSend(
                            jobs,
                            "t" + i,
                            List.of(new SqsCommands.Message(
                                    new byte[1], Attributes.NONE, 1, -1, Optional.of(jobs), "d" + i, false))));
                    test.apply(new Pop(JOBS, 1, false));
                }));
        all.put(
                "queues with attributes and tags of SQS",
                test -> times(
                        200,
                        i -> test.apply(new SqsCommands.SqsSetQueue(
                                Label.of(name(i, 8)),
                                "",
                                true,
                                Map.of("MessageRetentionPeriod", "60", "Policy", "€".repeat(500)),
                                Optional.empty(),
                                Map.of("team", "billing", "stage", "test"),
                                List.of()))));
        all.put(
                "large attributes of SQS",
                test -> times(
                        100,
                        i -> test.apply(new SqsCommands.SqsSend(
                                Label.of("jobs"),
                                "",
                                List.of(new SqsCommands.Message(
                                        new byte[1],
                                        Attributes.NONE,
                                        30_000,
                                        i % 2,
                                        Optional.empty(),
                                        "",
                                        false,
                                        List.of(new SqsCommands.LargeAttribute("k", "Binary", new byte[20_000]))))))));
        all.put("queues to which an item was moved", test -> {
            test.push(JOBS, 500, 1);
            times(500, i -> test.apply(new QueueCommand.Move(JOBS, test.create(name(i, 8)), 1)));
        });
        for (int length : new int[] {4, Label.MAX_BYTES}) {
            all.put(
                    "unique keys of " + length,
                    test -> times(
                            MANY,
                            i -> test.apply(new Push(
                                    JOBS, items(1, 1), PushOptions.NONE.uniqueBy(Label.of(name(i, length)))))));
            all.put(
                    "keys of begun jobs of " + length,
                    test -> times(MANY, i -> {
                        test.apply(new Push(
                                JOBS, items(1, 1), PushOptions.NONE.uniqueUntilDone(Label.of(name(i, length)))));
                        test.apply(new QueueCommand.Take(List.of(JOBS), 1, 60_000));
                    }));
            for (boolean finished : List.of(false, true)) {
                all.put(
                        (finished ? "finished" : "open") + " batches named by " + length,
                        test -> times(MANY, i -> {
                            Label batch = Label.of(name(i, length));
                            test.apply(new OpenBatch(new BatchDefinition(batch, Label.of("jobs"), new byte[length])));
                            test.apply(
                                    finished
                                            ? new CloseBatch(batch)
                                            : new Push(JOBS, items(1, 1), PushOptions.NONE.inBatch(batch)));
                        }));
            }
            all.put("done items with results of " + length, test -> {
                test.rig.withTimeOfDay();
                test.apply(QueueCommand.Configure.keepDone(JOBS, HOUR));
                test.push(JOBS, MANY, 1);
                test.apply(new Take(List.of(JOBS), MANY, HOUR));
                times(MANY, i -> test.apply(new AcknowledgeWith(new Lease(1, MANY - 1 - i, 1), new byte[length])));
            });
        }
        all.put("dead letters", test -> {
            test.push(JOBS, MANY, 100);
            test.apply(new Take(List.of(JOBS), MANY, HOUR));
            times(MANY, i -> test.apply(new QueueCommand.Reject(new Lease(1, i, 1))));
        });
        for (int length : new int[] {1, 1_000}) {
            PushOptions attribute = PushOptions.NONE.withAttribute("a", "x".repeat(length));
            all.put(
                    "attributes of " + length,
                    test -> times(
                            MANY,
                            i -> test.apply(new Push(JOBS, items(1, 1), i % 2 == 0 ? attribute : PushOptions.NONE))));
            for (GiveBack.How how : GiveBack.How.values()) {
                all.put(how + " with reasons of " + length, test -> {
                    test.push(JOBS, MANY, 1);
                    test.apply(new QueueCommand.TakeItems(new Take(List.of(JOBS), MANY, HOUR), "w".repeat(length)));
                    times(MANY, i -> test.apply(new GiveBack(new Lease(1, i, 1), how, HOUR, name(i, length))));
                });
            }
        }
        all.put(
                "items with a time to live",
                test -> test.apply(new Push(JOBS, items(MANY, 1), PushOptions.NONE.expiringAfter(HOUR))));
        all.put("expired items", test -> {
            times(
                    MANY,
                    i -> test.apply(new Push(
                            JOBS,
                            items(1, 1),
                            PushOptions.NONE.expiringAfter(HOUR).withAttribute("a", "x".repeat(i % 2)))));
            test.rig.after(Duration.ofMillis(HOUR)).deliver();
        });
        for (int length : new int[] {4, Label.MAX_BYTES}) {
            Consumer<HeldBytesTest> groups = test -> times(
                    MANY,
                    i -> test.apply(new Push(JOBS, items(1, 1), PushOptions.NONE.inGroup(Label.of(name(i, length))))));
            all.put("groups named by " + length, groups);
            all.put(
                    "leased groups named by " + length,
                    groups.andThen(test -> test.apply(new Take(List.of(JOBS), MANY, HOUR))));
            Consumer<HeldBytesTest> held = groups.andThen(test -> {
                test.apply(new Take(List.of(JOBS), MANY, HOUR));
                times(MANY, i -> test.apply(new QueueCommand.Reject(new Lease(1, i, 1))));
            });
            // Until it goes to disk, a dead letter shares the name with its group.
            all.put("held groups named by " + length, held.andThen(test -> test.spillAll(1_000)));
            all.put(
                    "dead letters that are back in groups named by " + length,
                    held.andThen(test -> test.apply(new QueueCommand.Move(QueueRef.of(2), JOBS, MANY))));
            all.put("items that wait behind a group named by " + length, test -> {
                test.apply(new Push(JOBS, items(MANY, 1), PushOptions.NONE.inGroup(Label.of(name(0, length)))));
                test.apply(new Take(List.of(JOBS), 1, HOUR));
            });
        }
        for (int length : new int[] {4, Label.MAX_BYTES}) {
            Consumer<HeldBytesTest> fair = test -> test.apply(QueueCommand.Configure.fairness(
                    JOBS, Fairness.Change.NONE.withFair(true).withGroupRate(new Rate(1, HOUR))));
            Consumer<HeldBytesTest> groups = fair.andThen(test -> times(
                    MANY,
                    i -> test.apply(new Push(JOBS, items(1, 1), PushOptions.NONE.inGroup(Label.of(name(i, length)))))));
            all.put("fair groups named by " + length, groups);
            all.put(
                    "emptied fair groups named by " + length,
                    groups.andThen(test -> test.apply(new Pop(JOBS, MANY, false))));
            all.put(
                    "overrides of groups named by " + length,
                    fair.andThen(test -> times(
                            MANY,
                            i -> test.apply(new QueueCommand.SetGroup(
                                    JOBS,
                                    Label.of(name(i, length)),
                                    GroupOverrides.NONE.withMaxLeased(1).withRate(Rate.perSecond(1)))))));
        }
        all.put(
                "empty fair queues",
                test -> times(
                        MANY,
                        i -> test.apply(QueueCommand.Configure.fairness(
                                test.create(name(i, 8)), Fairness.Change.NONE.withFair(true)))));
        all.put("moved items between deleted ones", test -> {
            QueueRef other = test.create("other");
            test.push(JOBS, MANY, 1);
            test.apply(new QueueCommand.Move(JOBS, other, MANY));
            test.apply(new QueueCommand.DeleteItems(
                    other,
                    IntStream.range(1, MANY / 3)
                            .mapToObj(i -> new ItemId(1, 3L * i, 0))
                            .toList()));
        });
        all.put("a few items after many queues were destroyed", test -> {
            test.push(JOBS, 200, 100);
            times(MANY, i -> {
                QueueRef queue = test.create("gone");
                test.apply(new Push(queue, items(1, 1), keyed("k").delayedBy(HOUR)));
                test.apply(new QueueCommand.Destroy(queue, false));
            });
        });
        all.put("a few items after rejected transactions", test -> {
            test.push(JOBS, 200, 100);
            List<QueueCommand> operations =
                    List.of(new Push(JOBS, items(100, 1_000)), new Pop(QueueRef.of(9), 1, false));
            times(50, i -> test.ask(new QueueCommand.Transaction(operations)));
        });
        for (String letter : List.of("a", "ж", "🎈")) {
            all.put(
                    "accounts named with " + letter,
                    test -> times(MANY, i -> test.account(letter.repeat(59) + i, false)));
        }
        all.put("accounts with short names", test -> times(MANY, i -> test.account("u" + i, false)));
        for (int size : new int[] {0, 1_000}) {
            all.put("schedules with items of " + size, test -> test.schedules(size));
        }
        all.put("accounts with passwords", test -> times(MANY, i -> test.account("u" + i, true)));
        all.put("logins", test -> times(MANY, i -> test.logIn("u" + i)));
        all.put("ended logins", test -> times(MANY, i -> test.apply(new ChatCommand.LogOut(test.logIn("u" + i)))));
        for (int length : new int[] {1, 5_000}) {
            all.put("messages of " + length, test -> {
                LoginId anna = test.logIn("anna");
                times(
                        MANY,
                        i -> test.apply(new ChatCommand.Send(
                                anna, UserName.parse("anna").key(), "x".repeat(length))));
            });
        }
        return all.entrySet().stream().map(each -> Named.of(each.getKey(), each.getValue()));
    }

    @ParameterizedTest
    @MethodSource("contents")
    void oneKindOfContent(Consumer<HeldBytesTest> content) throws IOException {
        rig.one(Rig.raiseLevel());
        session = rig.open();
        create("jobs");
        Size empty = Size.of(rig);
        content.accept(this);
        // Acknowledges the last answer, which may share its bytes with an item.
        create("jobs");
        Size.of(rig).assertCountedSince(empty);
        Size.of(Rig.restored(rig.snapshot())).assertCountedSince(empty);
    }

    @ParameterizedTest
    @ValueSource(strings = {"ready", "delayed", "dead", "waiting"})
    void referencesToChunks(String state) throws IOException {
        rig.one(Rig.raiseLevel());
        session = rig.open();
        create("jobs");
        Size empty = Size.of(rig);
        PushOptions grouped = PushOptions.NONE.inGroup(Label.of("g"));
        apply(new Push(
                JOBS,
                items(MANY, 100),
                state.equals("delayed") ? delayed() : state.equals("waiting") ? grouped : PushOptions.NONE));
        if (state.equals("waiting")) {
            apply(new Take(List.of(JOBS), 1, HOUR));
        }
        if (state.equals("dead")) {
            apply(new Take(List.of(JOBS), MANY, HOUR));
            times(MANY, i -> apply(new QueueCommand.Reject(new Lease(1, i, 1))));
        }
        create("jobs");
        spillAll(1_000);

        assertThat(rig.host.backlog().memory().movableBytes()).isZero();
        Size.of(rig).assertCountedSince(empty);
        Size.of(Rig.restored(rig.snapshot())).assertCountedSince(empty);
    }

    @Test
    void fairGroupsOnDisk() throws IOException {
        rig.one(Rig.raiseLevel());
        session = rig.open();
        create("jobs");
        Size empty = Size.of(rig);
        apply(QueueCommand.Configure.fairness(JOBS, Fairness.Change.NONE.withFair(true)));
        times(
                3 * MANY,
                i -> apply(new Push(JOBS, items(1, 100), PushOptions.NONE.inGroup(Label.of(name(i % MANY, 8))))));
        create("jobs");
        spillAll(1 << 20);
        Size.of(rig).assertCountedSince(empty);
        Size.of(Rig.restored(rig.snapshot())).assertCountedSince(empty);
    }

    @Test
    void theMeasureIsThatOfJol() {
        Object mixed =
                List.of(new TreeMap<>(Map.of("€", new byte[13], "k", 7L)), new Push(JOBS, items(3, 5), keyed("k")));
        assertThat(ReachableBytes.of(mixed))
                .isEqualTo(GraphStats.parseInstance(mixed).totalSize());
    }

    static LongStream seeds() {
        return LongStream.rangeClosed(1, Tier.sized(1, 3));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void allKindsMixed(long seed) {
        Size empty = Size.of(rig);
        int compared = 0;
        for (var entry : new Workload(seed, Level.NEWEST, true).entries(600)) {
            rig.deliver(entry);
            if (entry.index() % 10 == 0 && rig.host.heldBytes() > 100_000) {
                rig.digests.clear();
                Size.of(rig).assertCountedSince(empty);
                compared++;
            }
        }
        assertThat(compared).isPositive();
    }

    private void spillAll(int chunkBytes) {
        rig.host
                .backlog()
                .view()
                .spills(1 << 30, 1 << 30, chunkBytes, id -> 0, id -> false)
                .forEach(spill -> rig.one(Envelope.backlog(spill)));
    }

    /** Half of them have run, and failed. */
    private void schedules(int size) {
        rig.withTimeOfDay();
        QueueRef gone = create("gone");
        for (int i = 0; i < ScheduleDefinition.MAX_SCHEDULES; i++) {
            Timetable times = i % 2 == 0 ? new Timetable.Every(1_000) : Timetable.cron("0 9 1 1 *", "Europe/Berlin");
            apply(new QueueCommand.AddSchedule(
                    new ScheduleDefinition("s" + i, times, Label.of("gone"), new byte[size]), false));
        }
        apply(new QueueCommand.Destroy(gone, false));
        new Planner(line -> {})
                .steps(rig.queues.storedSchedules(), RandomCommands.FIRST_DAY_MILLIS + HOUR)
                .forEach(step -> rig.one(Envelope.schedule(step.encode())));
    }

    private record Size(long counted, long real) {
        static Size of(Rig rig) {
            return new Size(rig.host.heldBytes() - rig.queues.reservedBytes(), ReachableBytes.of(rig.host));
        }

        void assertCountedSince(Size before) {
            assertThat(counted - before.counted).isCloseTo(real - before.real, TOLERANCE);
        }
    }

    // ---- what clients do

    private static void times(int count, IntConsumer step) {
        IntStream.range(0, count).forEach(step);
    }

    private static String name(int number, int length) {
        return String.format("%0" + length + "d", number);
    }

    private static List<byte[]> items(int count, int size) {
        return Collections.nCopies(count, new byte[size]);
    }

    private static PushOptions delayed() {
        return PushOptions.NONE.delayedBy(HOUR);
    }

    private static PushOptions keyed(String key) {
        return PushOptions.NONE.onceFor(Label.of(key), HOUR);
    }

    private Outcome ask(Object command) {
        number++;
        return rig.one(RandomRequests.envelope(session, number, number - 1, command));
    }

    private Outcome.Applied apply(Object command) {
        Outcome outcome = ask(command);
        assertThat(outcome).isInstanceOf(Outcome.Applied.class);
        return (Outcome.Applied) outcome;
    }

    private QueueRef create(String label) {
        apply(Rig.create(label));
        return QueueRef.of(Label.of(label));
    }

    private void push(QueueRef queue, int count, int size) {
        apply(new Push(queue, items(count, size)));
    }

    private void lease(int size) {
        push(JOBS, 200, size);
        apply(new Take(List.of(JOBS), 200, HOUR));
    }

    private long account(String name, boolean withPassword) {
        StoredPassword password =
                new StoredPassword(new PasswordRecipe(1_000, new byte[16]), new byte[StoredPassword.HASH_BYTES]);
        Outcome.Applied created = apply(new ChatCommand.CreateAccount(
                UserName.parse(name), Optional.of(password).filter(any -> withPassword)));
        return QueueReplies.decodeNumber(created.reply());
    }

    private LoginId logIn(String name) {
        long account = account(name, false);
        return new LoginId(
                account,
                apply(new ChatCommand.LogIn(account, 7, Optional.empty())).position(),
                7);
    }
}
