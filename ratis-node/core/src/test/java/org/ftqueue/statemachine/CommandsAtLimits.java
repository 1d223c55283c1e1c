package org.ftqueue.statemachine;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Random;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.ftqueue.api.Attributes;
import org.ftqueue.api.BatchDefinition;
import org.ftqueue.api.Item;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.Label;
import org.ftqueue.api.Lease;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueCommand.Push;
import org.ftqueue.api.QueueCommand.Take;
import org.ftqueue.api.QueueCommand.Transaction;
import org.ftqueue.api.QueueLimits;
import org.ftqueue.api.QueueOptions;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.QueuedItem;
import org.ftqueue.internal.cluster.Level;
import org.ftqueue.internal.queue.TakenItem;
import org.ftqueue.internal.wire.queue.ItemCodec;

/** Seeded sequences of queue commands whose counts, sizes and answers are as large as they may be. */
final class CommandsAtLimits {
    private static final Label LONGEST = Label.of("l".repeat(Label.MAX_BYTES));
    private static final QueueRef QUEUE = QueueRef.of(LONGEST);
    private static final Label OTHER = Label.of("other");

    /** How many items share the bytes of one batch. */
    private static final int[] COUNTS = {1, 2, 256, 2_051, 2_052, 9_000, QueueCommand.MAX_BATCH};

    private static final Attributes LARGEST_ATTRIBUTES = new Attributes(IntStream.range(0, Attributes.MAX_COUNT)
            .boxed()
            .collect(Collectors.toMap(
                    i -> String.format("%0" + Attributes.MAX_NAME_LENGTH + "d", i),
                    i -> "v".repeat(Attributes.MAX_BYTES / Attributes.MAX_COUNT - Attributes.MAX_NAME_LENGTH))));

    private final Random random;

    /** Of the last take with records. */
    private List<TakenItem> taken = List.of();

    CommandsAtLimits(Random random) {
        this.random = random;
    }

    /** Lets the later commands of a sequence use the leases and ids of a reply. */
    void answered(QueueCommand command, byte[] reply) {
        if (command instanceof QueueCommand.TakeItems) {
            taken = ItemCodec.decodeTaken(reply);
        }
    }

    /** Fills a queue, takes as much from it as one command may, and destroys it. Each command is made when its turn comes. */
    List<Supplier<?>> sequence(Level level) {
        List<Supplier<?>> commands = new ArrayList<>();
        commands.add(() -> new QueueCommand.SetLimits(QueueLimits.DEFAULT));
        if (level.isAtLeast(Level.SEVENTH)) {
            commands.add(() -> new QueueCommand.ChangeLimits(
                    OptionalInt.of(Integer.MAX_VALUE), OptionalLong.empty(), OptionalLong.of(Long.MAX_VALUE)));
        }
        commands.add(() -> new QueueCommand.Create(LONGEST));
        commands.add(() -> new QueueCommand.Create(OTHER));
        if (level.isAtLeast(Level.FOURTH) && random.nextInt(3) == 0) {
            commands.addAll(withResults());
        } else if (level.isAtLeast(Level.THIRD) && random.nextBoolean()) {
            commands.addAll(withRecords());
        } else {
            commands.addAll(Collections.nCopies(2, () -> new Push(QUEUE, batch())));
        }
        commands.addAll(
                Collections.nCopies(2, () -> level.isAbove(Level.FIRST) ? workCommand() : pop(QueueCommand.MAX_BATCH)));
        commands.add(() -> new QueueCommand.Destroy(QUEUE, false));
        commands.add(() -> new QueueCommand.Destroy(QueueRef.of(OTHER), false));
        return commands;
    }

    /** Items fail with the longest reason, some become dead letters, and all are retried or deleted and taken again. */
    private List<Supplier<?>> withRecords() {
        return List.of(
                () -> new QueueCommand.SetOptions(QUEUE, new QueueOptions(2, Optional.of(OTHER))),
                this::pushWithAttributes,
                this::takeWithRecords,
                this::giveAllBack,
                () -> random.nextInt(4) == 0
                        ? new QueueCommand.DeleteItems(QUEUE, mostIds())
                        : new QueueCommand.RetryItems(QUEUE, mostIds()),
                () -> random.nextBoolean() ? takeWithRecords() : new Transaction(List.of(takeWithRecords(), take(1))));
    }

    /** The largest item replaces a unique one and ends its batch with the largest result. The follow-up is as large as it may be. */
    private List<Supplier<?>> withResults() {
        PushOptions member = PushOptions.NONE.inBatch(LONGEST).inGroup(LONGEST).replacing(LONGEST);
        return List.of(
                () -> QueueCommand.Configure.keepDone(QUEUE, PushOptions.MAX_MILLIS),
                () -> new QueueCommand.OpenBatch(new BatchDefinition(
                                LONGEST,
                                LONGEST,
                                new byte[BatchDefinition.MAX_ITEM_BYTES],
                                PushOptions.MAX_MILLIS,
                                Optional.empty())
                        .withAlways()),
                () -> new Push(QUEUE, List.of(new byte[0]), member),
                () -> new Push(QUEUE, List.of(new byte[Item.MAX_BYTES]), member.withAttributes(LARGEST_ATTRIBUTES)),
                () -> new QueueCommand.CloseBatch(LONGEST),
                this::takeWithRecords,
                () -> taken.isEmpty()
                        ? pop(1)
                        : new QueueCommand.AcknowledgeWith(
                                taken.get(0).lease(), new byte[QueueCommand.AcknowledgeWith.MAX_RESULT_BYTES]),
                () -> new QueueCommand.RemoveBatch(LONGEST));
    }

    private QueueCommand pushWithAttributes() {
        PushOptions largest = PushOptions.NONE.withAttributes(LARGEST_ATTRIBUTES);
        return new QueueCommand.PushForIds(
                switch (random.nextInt(3)) {
                    case 0 -> new Push(QUEUE, List.of(new byte[Item.MAX_BYTES]), largest);
                    case 1 -> new Push(QUEUE, Collections.nCopies(64, new byte[0]), largest);
                    default ->
                        new Push(
                                QUEUE,
                                Collections.nCopies(QueueCommand.MAX_BATCH, new byte[99]),
                                PushOptions.NONE.withAttribute("a", "").expiringAfter(PushOptions.MAX_MILLIS));
                });
    }

    private QueueCommand takeWithRecords() {
        return new QueueCommand.TakeItems(
                new Take(List.of(QUEUE), QueueCommand.MAX_BATCH, Lease.MAX_MILLIS),
                "w".repeat(QueueCommand.TakeItems.MAX_WORKER_BYTES));
    }

    private QueueCommand giveAllBack() {
        String reason = "r".repeat(QueuedItem.Failure.MAX_REASON_BYTES);
        List<QueueCommand> steps = taken.stream()
                .limit(Transaction.MAX_OPERATIONS)
                .<QueueCommand>map(item -> new QueueCommand.GiveBack(
                        item.lease(), QueueCommand.GiveBack.How.values()[random.nextInt(3)], 0, reason))
                .toList();
        return steps.isEmpty() ? pop(1) : new Transaction(steps);
    }

    private List<ItemId> mostIds() {
        ItemId first =
                taken.isEmpty() ? new ItemId(1, 0, 0) : taken.get(0).item().id();
        return IntStream.range(0, QueueCommand.MAX_IDS).mapToObj(first::plus).toList();
    }

    private List<byte[]> batch() {
        int count = COUNTS[random.nextInt(COUNTS.length)];
        return Collections.nCopies(count, new byte[random.nextInt(8) == 0 ? 0 : QueueCommand.MAX_BATCH_BYTES / count]);
    }

    private QueueCommand workCommand() {
        return switch (random.nextInt(8)) {
            case 0 -> pop(QueueCommand.MAX_BATCH);
            case 1 -> new QueueCommand.Move(QUEUE, QueueRef.of(OTHER), QueueCommand.MAX_BATCH);
            case 2 -> new Transaction(List.of(take(QueueCommand.MAX_BATCH), pop(1)));
            case 3 ->
                new Transaction(
                        Collections.nCopies(Transaction.MAX_OPERATIONS, random.nextBoolean() ? pop(9) : take(9)));
            case 4 ->
                new Transaction(IntStream.range(0, Transaction.MAX_OPERATIONS)
                        .<QueueCommand>mapToObj(CommandsAtLimits::keyedPush)
                        .toList());
            default -> take(QueueCommand.MAX_BATCH);
        };
    }

    private static Push keyedPush(int number) {
        Label key = Label.of(String.format("%0" + Label.MAX_BYTES + "d", number));
        return new Push(
                QUEUE,
                List.of(new byte[0]),
                new PushOptions(PushOptions.MAX_MILLIS, Optional.of(key), PushOptions.MAX_MILLIS));
    }

    private static QueueCommand pop(int count) {
        return new QueueCommand.Pop(QUEUE, count, false);
    }

    private Take take(int count) {
        return new Take(List.of(QUEUE), count, random.nextBoolean() ? 0 : Lease.MAX_MILLIS);
    }
}
