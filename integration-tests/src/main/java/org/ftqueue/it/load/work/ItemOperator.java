package org.ftqueue.it.load.work;

import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.ItemState;
import org.ftqueue.it.check.Result;
import org.ftqueue.it.check.work.WorkOperation;
import org.ftqueue.it.check.work.WorkOperation.Delete;
import org.ftqueue.it.check.work.WorkOperation.ListItems;
import org.ftqueue.it.check.work.WorkOperation.Retry;
import org.ftqueue.it.load.UserThreads;

/**
 * Lists a queue, and deletes or retries a few of the listed items, sometimes twice. Workers go on meanwhile, so an item can be in any
 * state by then, or gone.
 */
final class ItemOperator implements UserThreads.User {
    private static final int LONGEST_PAGE = 40;
    private static final int MOST_IDS = 3;
    private static final int COMMANDS_PER_REPETITION = 4;

    private final WorkClient client;
    private final List<Integer> queues;

    ItemOperator(WorkClient client, List<Integer> queues) {
        this.client = client;
        this.queues = queues;
    }

    @Override
    public void step(SplittableRandom random) {
        int queue = queues.get(random.nextInt(queues.size()));
        Optional<ItemState> state = anyState(random);
        List<Result.Row> rows = client.list(new ListItems(queue, 1 + random.nextInt(LONGEST_PAGE), state));
        if (rows.isEmpty()) {
            return;
        }
        List<ItemId> ids = random.ints(1 + random.nextInt(MOST_IDS), 0, rows.size())
                .mapToObj(index -> rows.get(index).id())
                .distinct()
                .toList();
        WorkOperation operation = random.nextInt(3) == 0 ? new Delete(queue, ids) : new Retry(queue, ids);
        client.perform(operation);
        if (random.nextInt(COMMANDS_PER_REPETITION) == 0) {
            client.perform(operation);
        }
    }

    private static Optional<ItemState> anyState(SplittableRandom random) {
        return switch (random.nextInt(8)) {
            case 0 -> Optional.of(ItemState.READY);
            case 1 -> Optional.of(ItemState.LEASED);
            case 2 -> Optional.of(ItemState.DELAYED);
            case 3, 4, 5 -> Optional.of(ItemState.DEAD);
            default -> Optional.empty();
        };
    }

    @Override
    public void close() {
        client.close();
    }
}
