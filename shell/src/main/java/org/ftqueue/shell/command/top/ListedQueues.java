package org.ftqueue.shell.command.top;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import org.ftqueue.api.Diagnosis;
import org.ftqueue.api.QueueDetails;
import org.ftqueue.api.QueueOutcomes;
import org.ftqueue.api.QueuePage;
import org.ftqueue.api.QueuePage.QueueSummary;

/**
 * One page of a listing.
 *
 * @param lastId as in {@link QueuePage}
 */
record ListedQueues(List<Queue> queues, int lastId, boolean more) {

    record Queue(QueueSummary summary, Held held, long deadLettered) {}

    /**
     * What else there is to a queue than its ready items.
     *
     * @param waiting consumers at the node that was asked
     * @param times   the known ones of {@link QueueDetails#times}
     */
    record Held(
            long leased,
            long delayed,
            long dead,
            long oldestReadyMillis,
            int waiting,
            QueueOutcomes outcomes,
            Map<String, OptionalLong> times,
            Optional<Diagnosis> diagnosis) {}

    static ListedQueues of(QueueDetails.Page page) {
        return new ListedQueues(
                page.queues().stream()
                        .map(queue -> new Queue(
                                queue.summary(), held(queue), queue.outcomes().deadLettered()))
                        .toList(),
                page.lastId(),
                page.more());
    }

    private static Held held(QueueDetails queue) {
        return new Held(
                queue.leased(),
                queue.delayed(),
                queue.dead(),
                queue.oldestReadyMillis(),
                queue.traffic().waiting(),
                queue.outcomes(),
                queue.times().entrySet().stream()
                        .filter(time -> time.getValue().isPresent())
                        .collect(Collectors.toUnmodifiableMap(Map.Entry::getKey, Map.Entry::getValue)),
                queue.traffic().diagnosis());
    }
}
