package org.ftqueue.it.load.work;

import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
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
 * @param mostlyPaused gets work like {@code tasks}, so that most snapshots have a pause and items that wait; from level 3 on
 */
record WorkQueues(int tasks, int results, int deadLetters, OptionalInt mostlyPaused) {
    private static final int MOST_DELIVERIES = 5;

    /** Creates them. The history of the queues must know of every queue, since it judges ids. */
    static WorkQueues create(RecordingClient creator, Opcodes opcodes) {
        Label dead = Label.of("work.dead");
        WorkQueues queues = new WorkQueues(
                creator.create("work"),
                creator.create("work.results"),
                creator.create(dead.toString()),
                opcodes == Opcodes.ALL ? OptionalInt.of(creator.create("work.paused")) : OptionalInt.empty());
        FtqClient client = creator.library();
        QueueOptions ofTasks = new QueueOptions(MOST_DELIVERIES, Optional.of(dead));
        client.setOptions(QueueRef.of(queues.tasks), ofTasks).join();
        queues.mostlyPaused.ifPresent(
                id -> client.setOptions(QueueRef.of(id), ofTasks).join());
        for (int each : List.of(queues.results, queues.deadLetters)) {
            client.setOptions(QueueRef.of(each), new QueueOptions(0, Optional.of(dead)))
                    .join();
        }
        return queues;
    }

    /** Returns the ids of all of them. */
    List<Integer> all() {
        return IntStream.concat(IntStream.of(tasks, results, deadLetters), mostlyPaused.stream())
                .boxed()
                .toList();
    }

    /** What one worker serves, the first before the others. */
    List<Integer> any(SplittableRandom random) {
        return switch (random.nextInt(4)) {
            case 0 -> List.of(results, tasks);
            case 1 -> List.of(deadLetters, results, tasks);
            case 2 -> mostlyPaused.isPresent() ? List.of(mostlyPaused.getAsInt(), tasks) : List.of(tasks);
            default -> List.of(tasks);
        };
    }
}
