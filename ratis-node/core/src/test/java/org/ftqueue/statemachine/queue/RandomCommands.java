package org.ftqueue.statemachine.queue;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;
import org.ftqueue.api.CallDigest;
import org.ftqueue.api.Fairness;
import org.ftqueue.api.Item;
import org.ftqueue.api.ItemFilter;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.ItemPage;
import org.ftqueue.api.ItemState;
import org.ftqueue.api.JobCommand.RememberedPush;
import org.ftqueue.api.Label;
import org.ftqueue.api.Lease;
import org.ftqueue.api.LeasedItem;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueCommand.GiveBack;
import org.ftqueue.api.QueueCommand.Query;
import org.ftqueue.api.QueueLimits;
import org.ftqueue.api.QueueOptions;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.Rate;
import org.ftqueue.api.ScheduleDefinition;
import org.ftqueue.api.Timetable;
import org.ftqueue.internal.cluster.Level;
import org.ftqueue.internal.queue.TakenItem;
import org.ftqueue.internal.wire.queue.ItemCodec;
import org.ftqueue.internal.wire.queue.QueueOps;
import org.ftqueue.internal.wire.queue.QueueReplies;
import org.ftqueue.statemachine.queue.store.ColdBody;

/** Seeded commands and queries over a few queues, so that they meet each other. */
public final class RandomCommands {
    /** The time of day at which a random load begins, in milliseconds since 1970. */
    public static final long FIRST_DAY_MILLIS = 1_800_000_000_000L;

    private static final int LABELS = 8;
    private static final int LEASES_KNOWN = 20;
    private static final int IDS_KNOWN = 30;
    private static final long HOUR_MILLIS = 3_600_000;

    /** Texts of attributes, reasons and workers, and what listings search for. */
    private static final List<String> WORDS = List.of("", "", "a", "aab", "ab", "größe", "re", "1", "#");

    private static final List<Label> GROUPS = List.of(Label.of("g"), Label.of("größe"), Label.of("re"));

    private static final List<Rate> RATES =
            List.of(Rate.NONE, Rate.NONE, Rate.NONE, new Rate(1, 1_000), new Rate(7, 1_000), new Rate(100, 3_000));

    private final Random random;
    private int scheduleCommands;
    private int jobCommands;
    private String lastAdded = "s0";
    private final int labels;
    private final RandomJobs jobs;
    private final RandomFairness fairness;
    private final RandomRepairs repairs;
    private final List<Lease> leases = new ArrayList<>();
    private final List<Known> known = new ArrayList<>();
    private int lastItem;
    private long dayMillis = FIRST_DAY_MILLIS;
    private String padding = "";

    /** How many of ten pushes have a group. */
    private int grouped = 2;

    private boolean single;

    /** An item, and a queue through which it could once be reached. */
    record Known(QueueRef queue, ItemId id) {}

    public RandomCommands(Random random) {
        this(random, LABELS);
    }

    /** @param labels how many queues there are, beside their dead-letter queues */
    public RandomCommands(Random random, int labels) {
        this.random = random;
        this.repairs = new RandomRepairs(random, this);
        this.labels = labels;
        this.jobs = new RandomJobs(random, this);
        this.fairness = new RandomFairness(random, this);
    }

    /** From now on, the items that are no numbers are so long that a leased or delayed one can have its body on disk. */
    public void lengthenItems() {
        padding = ".".repeat(ColdBody.SHORT_BYTES);
    }

    /** From now on, so many of ten pushes have a group. Without groups, no queue becomes fair. */
    public void groupItems(int ofTen) {
        grouped = ofTen;
    }

    /** From now on, each request asks for one item. With groups on disk, a longer one may get fewer than there are. */
    void askForSingleItems() {
        single = true;
    }

    int count(int most) {
        return single ? 1 : 1 + random.nextInt(most);
    }

    /** Returns a leader's time of day after so long. Now and then it is another leader, whose clock is a little or far off. */
    public long dayMillisAfter(long nanos) {
        dayMillis += TimeUnit.NANOSECONDS.toMillis(nanos);
        int dice = random.nextInt(200);
        if (dice < 6) {
            dayMillis += random.nextInt(4_000) - 2_000;
        } else if (dice == 6) {
            dayMillis += random.nextBoolean() ? 2 * HOUR_MILLIS : -2 * HOUR_MILLIS;
        }
        return dayMillis;
    }

    /** Remembers the leases and ids of a reply, for later commands. */
    public void answered(QueueCommand command, byte[] reply) {
        forEachStep(command, reply, (step, bytes) -> {
            jobs.answered(step, bytes);
            fairness.answered(step);
            leasesIn(step, bytes).forEach(lease -> remember(leases, lease, LEASES_KNOWN));
            if (step instanceof QueueCommand.TakeItems) {
                ItemCodec.decodeTaken(bytes)
                        .forEach(taken -> saw(
                                QueueRef.of(taken.item().queue()), taken.item().id()));
            } else if (step instanceof QueueCommand.PushForIds push) {
                ItemCodec.decodePushed(bytes)
                        .ids()
                        .forEach(id -> saw(push.push().queue(), id));
            }
        });
    }

    /** Passes each step of a command with its reply. */
    static void forEachStep(QueueCommand command, byte[] reply, BiConsumer<QueueCommand, byte[]> action) {
        List<QueueCommand> steps = QueueOps.steps(command);
        List<byte[]> replies =
                command instanceof QueueCommand.Transaction ? QueueReplies.decodeReplies(reply) : List.of(reply);
        for (int i = 0; i < steps.size(); i++) {
            action.accept(steps.get(i), replies.get(i));
        }
    }

    static List<Lease> leasesIn(QueueCommand step, byte[] reply) {
        if (step instanceof QueueCommand.TakeItems) {
            return ItemCodec.decodeTaken(reply).stream().map(TakenItem::lease).toList();
        }
        return step instanceof QueueCommand.Take
                ? QueueReplies.decodeLeasedItems(reply).stream()
                        .map(LeasedItem::lease)
                        .toList()
                : List.of();
    }

    /** Remembers the failed jobs of a page, to repair them. */
    public void listed(QueueRef queue, ItemPage page) {
        repairs.listed(queue, page);
    }

    /** Remembers an item to delete or retry. */
    void saw(QueueRef queue, ItemId id) {
        remember(known, new Known(queue, id), IDS_KNOWN);
    }

    private static <T> void remember(List<T> list, T element, int most) {
        list.add(element);
        if (list.size() > most) {
            list.remove(0);
        }
    }

    // ---- commands

    /** Any command that a cluster at this level knows. */
    public QueueCommand command(Level level) {
        QueueCommand command = withWholeValues(level);
        if (level.isAtLeast(Level.EIGHTH)) {
            command = sometimesPausing(command);
        }
        if (level.isAtLeast(Level.NINTH)) {
            command = sometimesOfRunningJob(command);
        }
        return level.isAtLeast(Level.SEVENTH) ? sometimesSingle(command) : command;
    }

    /** Makes every second push with ids a remembered one, and varies settlements and takes likewise. It draws nothing. */
    private QueueCommand sometimesOfRunningJob(QueueCommand command) {
        int turn = jobCommands++;
        if (command instanceof QueueCommand.Transaction all) {
            return new QueueCommand.Transaction(all.operations().stream()
                    .map(step -> step instanceof QueueCommand.Settlement ? sometimesOfRunningJob(step) : step)
                    .toList());
        } else if (turn % 2 == 0) {
            return command;
        } else if (command instanceof QueueCommand.PushForIds push) {
            Lease lease = leases.isEmpty() ? new Lease(1, 0, 1) : leases.get(leases.size() - 1);
            return new RememberedPush(lease, new CallDigest(0, turn % 4), push.push());
        } else if (command instanceof QueueCommand.TakeItems take) {
            return new QueueCommand.TakeItems(
                    take.take(), take.worker(), take.take().count() - 1);
        } else if (command instanceof QueueCommand.AcknowledgeWith ack) {
            return new QueueCommand.AcknowledgeAndKeep(
                    ack.lease(), Optional.of(ack.result()).filter(any -> turn % 3 > 0));
        } else if (command instanceof QueueCommand.AcknowledgeUnkept ack) {
            return new QueueCommand.AcknowledgeUnkept(ack.lease(), true);
        }
        return command instanceof GiveBack back
                ? new GiveBack(back.lease(), back.how(), back.delayMillis(), back.reason(), true)
                : command;
    }

    /** Turns some commands on schedules into a pause or a resume. It draws nothing, so a seed's other commands stay. */
    private QueueCommand sometimesPausing(QueueCommand command) {
        boolean onSchedule =
                command instanceof QueueCommand.AddSchedule || command instanceof QueueCommand.RemoveSchedule;
        if (!onSchedule) {
            return command;
        }
        int turn = scheduleCommands++ % 7;
        if (turn == 2 || turn == 5) {
            return turn == 2 ? new QueueCommand.PauseSchedule(lastAdded) : new QueueCommand.ResumeSchedule(lastAdded);
        } else if (turn < 2 && command instanceof QueueCommand.AddSchedule add) {
            lastAdded = add.schedule().name();
        }
        return command;
    }

    /** Turns some changes of all limits or both options into a change of a part of them. */
    private static QueueCommand sometimesSingle(QueueCommand command) {
        if (command instanceof QueueCommand.SetLimits set && set.limits().maxBytesPerQueue() % 2 == 0) {
            QueueLimits limits = set.limits();
            return limits.maxItemsPerQueue() % 2 == 0
                    ? new QueueCommand.ChangeLimits(
                            OptionalInt.of(limits.maxQueues()), OptionalLong.empty(), OptionalLong.empty())
                    : new QueueCommand.ChangeLimits(
                            OptionalInt.empty(),
                            OptionalLong.of(limits.maxItemsPerQueue()),
                            OptionalLong.of(limits.maxBytesPerQueue()));
        } else if (command instanceof QueueCommand.Configure change
                && change.options().isPresent()
                && change.maxLeased().isEmpty()) {
            QueueOptions both = change.options().get();
            return change.withOptions(
                    change.rate().isPresent()
                            ? QueueOptions.Change.NONE.withMaxDeliveries(both.maxDeliveries())
                            : new QueueOptions.Change(
                                    OptionalInt.empty(),
                                    Optional.of(both.deadLetters()
                                            .map(Label::toString)
                                            .orElse(""))));
        }
        return command;
    }

    private QueueCommand withWholeValues(Level level) {
        if (!level.isAbove(Level.FIRST)) {
            return ofFirstLevel();
        }
        if (level.isAtLeast(Level.FIFTH) && grouped > 0 && (fairness.goesOn() || random.nextInt(20) == 0)) {
            return fairness.command();
        }
        if (level.isAtLeast(Level.SIXTH) && grouped > 0 && random.nextInt(25) == 0) {
            return fairness.onOneGroup();
        }
        if (level.isAtLeast(Level.SIXTH) && random.nextInt(12) == 0) {
            return jobs.ofLongJob();
        }
        if (level.isAtLeast(Level.SEVENTH) && repairs.isNext()) {
            return level.isAtLeast(Level.NINTH) && random.nextInt(4) == 0 ? repairs.ifUnchanged() : repairs.command();
        }
        if (level.isAtLeast(Level.FOURTH) && random.nextInt(3) == 0) {
            QueueCommand command =
                    level.isAtLeast(Level.NINTH) ? jobs.ofLevelNine(jobs.command(level)) : jobs.command(level);
            // Not random, so that opening a batch again gives an equal one.
            return level.isAtLeast(Level.SIXTH)
                            && grouped > 0
                            && command instanceof QueueCommand.OpenBatch open
                            && open.batch().item().length % 2 == 0
                    ? new QueueCommand.OpenBatch(
                            open.batch().inGroup(open.batch().name()))
                    : command;
        }
        boolean records = level.isAtLeast(Level.THIRD);
        int dice = random.nextInt(records ? 120 : 100);
        if (dice >= 100) {
            return steering();
        } else if (dice < (records ? 35 : 55)) {
            return records && dice < 3 * grouped ? taggedPush() : ofFirstLevel();
        } else if (dice < 55) {
            return taggedPush();
        } else if (dice < 72) {
            return take(records);
        } else if (dice < 88) {
            return settlement(records);
        } else if (dice < 92) {
            return new QueueCommand.Push(queue(), items(), options());
        } else if (dice < 94) {
            return new QueueCommand.Move(queue(), queue(), count(3));
        } else if (dice < 96) {
            return new QueueCommand.SetOptions(queue(), queueOptions());
        }
        return new QueueCommand.Transaction(IntStream.rangeClosed(0, random.nextInt(4))
                .mapToObj(i -> operation(records))
                .toList());
    }

    private QueueCommand ofFirstLevel() {
        int dice = random.nextInt(100);
        if (dice < 8) {
            return new QueueCommand.Create(label());
        } else if (dice < 12) {
            return new QueueCommand.Destroy(queue(), random.nextBoolean());
        } else if (dice < 55) {
            return new QueueCommand.Push(queue(), items());
        } else if (dice < 95) {
            return new QueueCommand.Pop(queue(), random.nextInt(4) == 0 ? count(5) : 1, dice < 70);
        } else if (dice < 97) {
            return new QueueCommand.Purge(queue());
        }
        return new QueueCommand.SetLimits(
                new QueueLimits(1 + random.nextInt(LABELS + 1), 1 + random.nextInt(100), 1 + random.nextInt(1_000)));
    }

    QueueCommand take(boolean records) {
        List<QueueRef> queues = random.nextInt(4) == 0 ? List.of(queue(), queue()) : List.of(queue());
        QueueCommand.Take take = new QueueCommand.Take(queues, count(3), random.nextInt(4) * 1_000L);
        return records && random.nextBoolean() ? new QueueCommand.TakeItems(take, word()) : take;
    }

    private QueueCommand operation(boolean records) {
        return switch (random.nextInt(records ? 5 : 4)) {
            case 0 -> new QueueCommand.Push(queue(), items(), random.nextBoolean() ? PushOptions.NONE : options());
            case 1 -> new QueueCommand.Pop(queue(), 1, false);
            case 2 -> take(records);
            case 3 -> settlement(records);
            default -> taggedPush();
        };
    }

    private PushOptions options() {
        return random.nextBoolean() ? PushOptions.NONE.delayedBy(millis()) : PushOptions.NONE.onceFor(key(), millis());
    }

    PushOptions taggedOptions() {
        PushOptions options = random.nextInt(3) == 0 ? options() : PushOptions.NONE;
        for (int left = random.nextInt(3); left > 0; left--) {
            options = options.withAttribute(random.nextBoolean() ? "a" : "b.re", word());
        }
        if (random.nextInt(3) == 0) {
            options = options.expiringAfter(millis());
        }
        if (random.nextInt(4) == 0) {
            long ahead = random.nextInt(10) == 0 ? PushOptions.MAX_MILLIS + random.nextInt(2) : millis() - 500;
            options = options.delayedBy(0).at(Instant.ofEpochMilli(dayMillis + ahead));
        }
        if (random.nextInt(10) < grouped) {
            options = (random.nextBoolean() ? options : PushOptions.NONE).inGroup(group());
        }
        return options;
    }

    private QueueCommand taggedPush() {
        PushOptions options = taggedOptions();
        QueueCommand.Push push = new QueueCommand.Push(queue(), items(), options);
        return random.nextBoolean() ? push : new QueueCommand.PushForIds(push);
    }

    private QueueCommand settlement(boolean records) {
        // The newest leases are the most likely to be valid.
        Lease lease = leases.isEmpty() || random.nextInt(20) == 0
                ? new Lease(1 + random.nextInt(LABELS), random.nextInt(100), 1 + random.nextInt(3))
                : leases.get(leases.size() - 1 - random.nextInt(1 + random.nextInt(leases.size())));
        return switch (random.nextInt(records ? 10 : 6)) {
            case 0, 1 -> new QueueCommand.Release(lease, random.nextInt(3) * 1_000L);
            case 2 -> new QueueCommand.Extend(lease, millis());
            case 3 -> new QueueCommand.Reject(lease);
            case 4, 5 -> new QueueCommand.Acknowledge(lease);
            default ->
                new GiveBack(
                        lease,
                        oneOf(List.of(GiveBack.How.values())),
                        random.nextInt(2) * 1_000L,
                        random.nextBoolean() ? "" : word());
        };
    }

    private QueueCommand steering() {
        int dice = random.nextInt(20);
        if (dice < 11) {
            Known first = known();
            List<ItemId> ids = new ArrayList<>(List.of(first.id()));
            for (int left = random.nextInt(3); left > 0; left--) {
                ids.add(random.nextBoolean() ? known().id() : first.id().plus(random.nextInt(3)));
            }
            QueueRef queue = random.nextInt(5) == 0 ? queue() : first.queue();
            return dice < 4 ? new QueueCommand.DeleteItems(queue, ids) : new QueueCommand.RetryItems(queue, ids);
        } else if (dice < 12) {
            return new QueueCommand.Pause(queue());
        } else if (dice < 15) {
            return dice < 14 ? new QueueCommand.Resume(queue()) : new QueueCommand.SkipLost(queue());
        } else if (dice < 17) {
            return dice < 16 ? new QueueCommand.ForgetKey(queue(), key()) : scheduling();
        }
        return new QueueCommand.Configure(
                queue(),
                sometimes(queueOptions()),
                sometimes(random.nextInt(3) == 0),
                limit(20),
                limit(200),
                sometimes(oneOf(RATES)),
                random.nextBoolean() ? OptionalInt.empty() : OptionalInt.of(Math.max(0, random.nextInt(8) - 4)),
                OptionalLong.empty(),
                Fairness.Change.NONE,
                QueueOptions.Change.NONE,
                Optional.empty());
    }

    private QueueCommand scheduling() {
        String name = "s" + random.nextInt(2);
        if (random.nextInt(3) == 0) {
            return new QueueCommand.RemoveSchedule(name);
        }
        Timetable times = random.nextBoolean() ? new Timetable.Every(1_000) : Timetable.cron("0 9 * * *", "UTC");
        return new QueueCommand.AddSchedule(
                new ScheduleDefinition(name, times, label(), Item.of(7)), random.nextBoolean());
    }

    private OptionalLong limit(int most) {
        return random.nextBoolean()
                ? OptionalLong.empty()
                : OptionalLong.of(random.nextBoolean() ? 0 : random.nextInt(most));
    }

    private QueueOptions queueOptions() {
        return new QueueOptions(random.nextInt(4), sometimes(label()));
    }

    // ---- queries

    /** Any query of the first level, but for the list of queues. */
    public Query query() {
        return switch (random.nextInt(4)) {
            case 0 -> new Query.Id(label());
            case 1 -> new Query.Size(queue());
            case 2 -> new Query.Limits();
            default -> new Query.Top(queue(), random.nextBoolean());
        };
    }

    /** Any query for outcomes, the status of an item, or batches. From level 4 on. */
    public Query jobQuery() {
        return jobs.query();
    }

    /** Any list of groups. From level 5 on. */
    public Query groupQuery() {
        return fairness.query();
    }

    /** The first page of any listing of items that a cluster at this level knows. */
    public Query.Items listing(Level level) {
        Known one = known();
        boolean byId = random.nextInt(6) == 0;
        ItemFilter filter = new ItemFilter(
                sometimes(oneOf(List.of(ItemState.READY, ItemState.LEASED, ItemState.DELAYED, ItemState.DEAD))),
                random.nextInt(3) == 0 ? word() : "",
                byId ? Optional.of(one.id()) : Optional.empty());
        filter = level.isAtLeast(Level.SIXTH) && random.nextInt(3) == 0 ? filter.inGroup(group()) : filter;
        return new Query.Items(
                byId ? one.queue() : queue(),
                level.isAtLeast(Level.FOURTH) ? jobs.varied(filter) : filter,
                Optional.empty(),
                1 + random.nextInt(8),
                random.nextBoolean() ? Item.MAX_BYTES : random.nextInt(3));
    }

    // ---- parts

    <T> T oneOf(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    <T> Optional<T> sometimes(T value) {
        return random.nextBoolean() ? Optional.of(value) : Optional.empty();
    }

    String word() {
        return oneOf(WORDS);
    }

    /** Often the same, so that times meet. */
    private long millis() {
        return random.nextBoolean() ? 1_000 : 1 + random.nextInt(3_000);
    }

    Known known() {
        if (known.isEmpty() || random.nextInt(10) == 0) {
            int queueId = 1 + random.nextInt(labels);
            return new Known(QueueRef.of(queueId), new ItemId(queueId, random.nextInt(20), 0));
        }
        return oneOf(known);
    }

    Label group() {
        return oneOf(GROUPS);
    }

    Label key() {
        return Label.of(random.nextInt(3));
    }

    Label label() {
        return Label.of(random.nextInt(labels) + (random.nextInt(5) == 0 ? ".dead" : ""));
    }

    QueueRef queue() {
        return random.nextInt(4) > 0 ? QueueRef.of(label()) : QueueRef.of(random.nextInt(3 * labels));
    }

    List<byte[]> items() {
        List<byte[]> items = new ArrayList<>();
        for (int left = random.nextInt(4) == 0 ? random.nextInt(6) : 0; left >= 0; left--) {
            lastItem++;
            items.add(random.nextInt(6) == 0 ? Item.of("#" + lastItem + padding) : Item.of(lastItem));
        }
        return items;
    }
}
