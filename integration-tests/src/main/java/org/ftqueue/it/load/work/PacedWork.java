package org.ftqueue.it.load.work;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.ftqueue.api.Rate;
import org.ftqueue.it.check.work.WorkOperation.Push;
import org.ftqueue.it.check.work.WorkOperation.SetPace;
import org.ftqueue.it.load.RecordingClient;
import org.ftqueue.it.load.UserThreads.User;

/**
 * Ids of the queues with groups and with limits on their deliveries, which have workers of their own. From level 3 on.
 *
 * @param grouped gets most of its items in a few groups
 * @param limited likewise, and is at its rate or at its limit on leased items in turn
 * @param slow    delivers so rarely that no election is long enough to hide one delivery too many
 */
record PacedWork(int grouped, int limited, int slow) {
    private static final int WORKERS = 3;
    private static final int GROUPS = 10;
    private static final Rate RATE = Rate.perSecond(10);
    private static final int MAX_LEASED = 5;
    private static final Rate SLOW_RATE = new Rate(1, 10_000);

    /** Enough for half an hour. */
    private static final int SLOW_ITEMS = 180;

    /** Creates the queues, and returns those who push to them, work on them and operate them. */
    static List<User> users(
            RecordingClient creator, Supplier<WorkClient> clients, WorkRecorder recorder, WorkQueues others) {
        PacedWork queues = new PacedWork(
                WorkQueues.createLikeTasks(creator, "work.grouped"),
                WorkQueues.createLikeTasks(creator, "work.limited"),
                WorkQueues.createLikeTasks(creator, "work.slow"));
        try (WorkClient client = clients.get()) {
            client.require(new SetPace(queues.limited, RATE, MAX_LEASED));
            client.require(new SetPace(queues.slow, SLOW_RATE, 0));
            List<Integer> values =
                    Stream.generate(recorder::nextValue).limit(SLOW_ITEMS).toList();
            client.require(new Push(queues.slow, values, 0, Optional.empty(), Optional.empty(), false));
        }
        List<User> users = new ArrayList<>();
        for (int i = 0; i < WORKERS; i++) {
            users.add(new Worker(clients::get, recorder, others, queues::any));
        }
        List<Integer> withGroups = List.of(queues.grouped, queues.limited);
        for (int queue : withGroups) {
            users.add(new Pusher(clients.get(), recorder, queue, GROUPS));
        }
        users.add(new ItemOperator(clients.get(), withGroups));
        return users;
    }

    private List<Integer> any(SplittableRandom random) {
        return switch (random.nextInt(4)) {
            case 0 -> List.of(grouped);
            case 1 -> List.of(limited);
            default -> List.of(slow, limited, grouped);
        };
    }
}
