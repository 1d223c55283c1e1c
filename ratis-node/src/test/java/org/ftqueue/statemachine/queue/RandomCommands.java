package org.ftqueue.statemachine.queue;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import org.ftqueue.api.Item;
import org.ftqueue.api.Label;
import org.ftqueue.api.Lease;
import org.ftqueue.api.LeasedItem;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueCommand.Query;
import org.ftqueue.api.QueueLimits;
import org.ftqueue.api.QueueOptions;
import org.ftqueue.api.QueueRef;

/** Seeded commands and queries over a few queues, so that they meet each other. */
public final class RandomCommands {
    private static final int LABELS = 8;

    private static final int LEASES_KNOWN = 20;

    private final Random random;
    private final List<Lease> leases = new ArrayList<>();
    private int lastItem;

    public RandomCommands(Random random) {
        this.random = random;
    }

    /** Remembers leases to settle. */
    public void taken(List<LeasedItem> items) {
        items.forEach(item -> leases.add(item.lease()));
        while (leases.size() > LEASES_KNOWN) {
            leases.remove(0);
        }
    }

    /** Any command of the newest level. */
    public QueueCommand newCommand() {
        int dice = random.nextInt(100);
        if (dice < 55) {
            return command();
        } else if (dice < 72) {
            return take();
        } else if (dice < 88) {
            return settlement();
        } else if (dice < 92) {
            return new QueueCommand.Push(queue(), items(), options());
        } else if (dice < 94) {
            return new QueueCommand.Move(queue(), queue(), 1 + random.nextInt(3));
        } else if (dice < 96) {
            Optional<Label> deadLetters = random.nextBoolean() ? Optional.empty() : Optional.of(label());
            return new QueueCommand.SetOptions(queue(), new QueueOptions(random.nextInt(4), deadLetters));
        }
        return new QueueCommand.Transaction(IntStream.rangeClosed(0, random.nextInt(4))
                .mapToObj(i -> operation())
                .toList());
    }

    private QueueCommand take() {
        List<QueueRef> queues = random.nextInt(4) == 0 ? List.of(queue(), queue()) : List.of(queue());
        return new QueueCommand.Take(queues, 1 + random.nextInt(3), random.nextInt(4) * 1_000L);
    }

    private QueueCommand operation() {
        return switch (random.nextInt(4)) {
            case 0 -> new QueueCommand.Push(queue(), items(), random.nextBoolean() ? PushOptions.NONE : options());
            case 1 -> new QueueCommand.Pop(queue(), 1, false);
            case 2 -> take();
            default -> settlement();
        };
    }

    private PushOptions options() {
        return random.nextBoolean()
                ? PushOptions.NONE.delayedBy(1 + random.nextInt(3_000))
                : PushOptions.NONE.onceFor(label(), 1 + random.nextInt(3_000));
    }

    private QueueCommand settlement() {
        Lease lease = leases.isEmpty() || random.nextInt(20) == 0
                ? new Lease(1 + random.nextInt(LABELS), random.nextInt(100), 1 + random.nextInt(3))
                : leases.get(random.nextInt(leases.size()));
        return switch (random.nextInt(6)) {
            case 0, 1 -> new QueueCommand.Release(lease, random.nextInt(3) * 1_000L);
            case 2 -> new QueueCommand.Extend(lease, 1 + random.nextInt(3_000));
            case 3 -> new QueueCommand.Reject(lease);
            default -> new QueueCommand.Acknowledge(lease);
        };
    }

    /** Any command of the first level. */
    public QueueCommand command() {
        int dice = random.nextInt(100);
        if (dice < 8) {
            return new QueueCommand.Create(label());
        } else if (dice < 12) {
            return new QueueCommand.Destroy(queue(), random.nextBoolean());
        } else if (dice < 55) {
            return new QueueCommand.Push(queue(), items());
        } else if (dice < 95) {
            return new QueueCommand.Pop(queue(), random.nextInt(4) == 0 ? 1 + random.nextInt(5) : 1, dice < 70);
        } else if (dice < 97) {
            return new QueueCommand.Purge(queue());
        }
        return new QueueCommand.SetLimits(
                new QueueLimits(1 + random.nextInt(LABELS + 1), 1 + random.nextInt(100), 1 + random.nextInt(1_000)));
    }

    public Query query() {
        return switch (random.nextInt(4)) {
            case 0 -> new Query.Id(label());
            case 1 -> new Query.Size(queue());
            case 2 -> new Query.Limits();
            default -> new Query.Top(queue(), random.nextBoolean());
        };
    }

    private Label label() {
        return Label.of(random.nextInt(LABELS));
    }

    private QueueRef queue() {
        return random.nextBoolean() ? QueueRef.of(label()) : QueueRef.of(random.nextInt(3 * LABELS));
    }

    private List<byte[]> items() {
        List<byte[]> items = new ArrayList<>();
        for (int left = random.nextInt(4) == 0 ? random.nextInt(6) : 0; left >= 0; left--) {
            lastItem++;
            items.add(random.nextInt(6) == 0 ? Item.of("#" + lastItem) : Item.of(lastItem));
        }
        return items;
    }
}
