package org.ftqueue.shell.command.doctor;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import org.ftqueue.api.Diagnosis;
import org.ftqueue.api.QueueDetails;

/** Turns the diagnoses of the leader into warnings. Each cause has its own rows, so that a frequent one hides no other. */
final class StuckQueues {
    /** The name of the check in these rows. Their findings and remedies quote names and the texts of jobs. */
    static final String CHECK = "standstill";

    private static final int MOST_NAMED_OF_CAUSE = 5;

    private StuckQueues() {}

    static boolean isStuck(QueueDetails queue) {
        return diagnosisOf(queue).isPresent();
    }

    private static Optional<Diagnosis> diagnosisOf(QueueDetails queue) {
        return queue.traffic().diagnosis().filter(Diagnosis::isStuck);
    }

    /**
     * Returns a warning for each stuck queue of a listing, or for the first few of its cause.
     *
     * @param described reads one queue again, since a listing has no words
     */
    static List<Finding> of(List<QueueDetails> listed, Function<QueueDetails, Optional<QueueDetails>> described) {
        Map<String, List<QueueDetails>> byCause = new TreeMap<>();
        for (QueueDetails queue : listed) {
            diagnosisOf(queue)
                    .ifPresent(found -> byCause.computeIfAbsent(found.cause(), cause -> new ArrayList<>())
                            .add(queue));
        }
        List<Finding> rows = new ArrayList<>();
        byCause.forEach((cause, queues) -> {
            queues.stream()
                    .sorted(Comparator.comparingLong(
                            queue -> -diagnosisOf(queue).orElseThrow().stillMillis()))
                    .limit(MOST_NAMED_OF_CAUSE)
                    .flatMap(queue -> described.apply(queue).stream())
                    .forEach(queue -> diagnosisOf(queue).ifPresent(found -> rows.add(warning(queue, found))));
            if (queues.size() > MOST_NAMED_OF_CAUSE) {
                rows.add(new Finding(
                        CHECK,
                        "queues",
                        Verdict.WARNING,
                        cause + ": " + (queues.size() - MOST_NAMED_OF_CAUSE) + " more with this cause",
                        "'ftq top' shows the cause of each queue"));
            }
        });
        return rows;
    }

    private static Finding warning(QueueDetails queue, Diagnosis found) {
        return new Finding(
                CHECK,
                "queue " + queue.summary().label(),
                Verdict.WARNING,
                found.cause() + ": " + found.finding(),
                found.remedy().isEmpty() ? "'ftq queue show' has its figures" : found.remedy());
    }
}
