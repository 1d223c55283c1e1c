package org.ftqueue.it.load.work;

import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import org.ftqueue.api.Label;
import org.ftqueue.api.QueueOptions;
import org.ftqueue.api.QueueRef;
import org.ftqueue.client.FtqClient;
import org.ftqueue.it.load.RecordingClient;

/**
 * Ids of the queues that all work on.
 *
 * @param tasks       gets work; an item of it has few deliveries
 * @param results     gets what comes of tasks, and gives it out as often as it takes
 * @param deadLetters gets tasks that were given out too often, and whatever is rejected
 * @param mostlyPaused gets work like {@code tasks}, so that most snapshots have a pause and items that wait
 */
record WorkQueues(int tasks, int results, int deadLetters, int mostlyPaused) {
    private static final int MOST_DELIVERIES = 5;
    private static final Label DEAD = Label.of("work.dead");

    /** Creates them. The history of the queues must know of every queue, since it judges ids. */
    static WorkQueues create(RecordingClient creator) {
        WorkQueues queues = new WorkQueues(
                createLikeTasks(creator, "work"),
                creator.create("work.results"),
                creator.create(DEAD.toString()),
                createLikeTasks(creator, "work.paused"));
        FtqClient client = creator.library();
        for (int each : List.of(queues.results, queues.deadLetters)) {
            client.setOptions(QueueRef.of(each), new QueueOptions(0, Optional.of(DEAD)))
                    .join();
        }
        return queues;
    }

    /** Creates one more queue whose items have as few deliveries as tasks, and the same dead-letter queue. Returns its id. */
    static int createLikeTasks(RecordingClient creator, String label) {
        int id = creator.create(label);
        creator.library()
                .setOptions(QueueRef.of(id), new QueueOptions(MOST_DELIVERIES, Optional.of(DEAD)))
                .join();
        return id;
    }

    /** Returns the ids of all of them. */
    List<Integer> all() {
        return List.of(tasks, results, deadLetters, mostlyPaused);
    }

    /** What one worker serves, the first before the others. */
    List<Integer> any(SplittableRandom random) {
        return switch (random.nextInt(4)) {
            case 0 -> List.of(results, tasks);
            case 1 -> List.of(deadLetters, results, tasks);
            case 2 -> List.of(mostlyPaused, tasks);
            default -> List.of(tasks);
        };
    }
}
