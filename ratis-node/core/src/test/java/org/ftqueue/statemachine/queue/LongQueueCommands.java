package org.ftqueue.statemachine.queue;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.ftqueue.api.BatchDefinition;
import org.ftqueue.api.Item;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.ItemState;
import org.ftqueue.api.Label;
import org.ftqueue.api.Lease;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueRef;
import org.ftqueue.internal.cluster.Level;

/** Seeded commands that make two queues of thousands of items, and take hundreds at once from their heads and middles. */
record LongQueueCommands(Random random, ModelState state) {
    static final List<Label> LABELS = List.of(Label.of(0), Label.of(1));

    private static final int LONG_ENOUGH = 4_000;
    private static final Label BATCH = Label.of("long");

    /** Must be applied when the level is raised. */
    static final List<QueueCommand> AT_LEVEL_4 = List.of(
            new QueueCommand.OpenBatch(new BatchDefinition(BATCH, LABELS.get(0), Item.of(1)).withAlways()),
            QueueCommand.Configure.keepDone(QueueRef.of(LABELS.get(0)), 3_000),
            QueueCommand.Configure.keepDone(QueueRef.of(LABELS.get(1)), 3_600_000));

    QueueCommand next() {
        List<ModelQueue> queues = List.copyOf(state.queues.values());
        if (state.level.isAtLeast(Level.FOURTH) && random.nextInt(3) == 0) {
            List<QueueCommand> steps = queues.stream()
                    .flatMap(LongQueueCommands::acknowledgements)
                    .limit(QueueCommand.Transaction.MAX_OPERATIONS)
                    .toList();
            if (!steps.isEmpty()) {
                return new QueueCommand.Transaction(steps);
            }
        }
        ModelQueue queue = queues.get(random.nextInt(queues.size()));
        QueueRef ref = QueueRef.of(queue.label);
        int count = 1 + random.nextInt(300);
        int dice = queue.items.isEmpty() ? 0 : random.nextInt(queue.items.size() < LONG_ENOUGH ? 0 : 6, 20);
        if (dice < 6) {
            return push(ref);
        } else if (dice < 12) {
            return new QueueCommand.DeleteItems(ref, ids(queue));
        } else if (dice < 14) {
            return new QueueCommand.RetryItems(ref, ids(queue));
        } else if (dice < 16) {
            return new QueueCommand.Move(ref, QueueRef.of(LABELS.get(random.nextInt(2))), 3 * count);
        } else if (dice < 17) {
            return new QueueCommand.Pop(ref, count, false);
        }
        QueueCommand take = new QueueCommand.Take(List.of(ref), count, 200);
        // The last step fails, so the transaction is undone.
        return dice < 19
                ? take
                : new QueueCommand.Transaction(
                        List.of(take, push(ref), new QueueCommand.Acknowledge(new Lease(99, 0, 1))));
    }

    private static Stream<QueueCommand> acknowledgements(ModelQueue queue) {
        return queue.in(ItemState.LEASED).stream()
                .map(item -> new QueueCommand.AcknowledgeWith(
                        new Lease(queue.id, item.number, item.delivery), Item.of("of " + item.id)));
    }

    private QueueCommand push(QueueRef queue) {
        boolean large = random.nextInt(5) == 0;
        PushOptions options = switch (random.nextInt(8)) {
            case 0 -> PushOptions.NONE.delayedBy(500);
            case 1 -> PushOptions.NONE.expiringAfter(500);
            case 2, 3 -> PushOptions.NONE.withAttribute("a", "b");
            default -> PushOptions.NONE;
        };
        List<byte[]> items = IntStream.rangeClosed(0, random.nextInt(large ? 8 : 1_500))
                .mapToObj(i -> Item.of(i + "x".repeat(random.nextInt(large ? 70_000 : 200))))
                .toList();
        return new QueueCommand.Push(
                queue,
                items,
                state.level.isAtLeast(Level.FOURTH) && random.nextBoolean() ? options.inBatch(BATCH) : options);
    }

    /** Of neighbours, or of every second or third item; in their order or not. */
    private List<ItemId> ids(ModelQueue queue) {
        int step = 1 + random.nextInt(3);
        int first = random.nextInt(1 + random.nextInt(queue.items.size()));
        List<ItemId> ids = IntStream.iterate(first, i -> i < queue.items.size(), i -> i + step)
                .limit(random.nextBoolean() ? QueueCommand.MAX_IDS : 1 + random.nextInt(100))
                .mapToObj(i -> queue.items.get(i).id)
                .collect(Collectors.toCollection(ArrayList::new));
        if (random.nextBoolean()) {
            Collections.shuffle(ids, random);
        }
        return ids;
    }
}
