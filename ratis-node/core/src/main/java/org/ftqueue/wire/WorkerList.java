package org.ftqueue.wire;

import java.util.List;
import java.util.function.Predicate;
import org.ftqueue.api.Label;

/**
 * The workers that are connected to one node.
 *
 * @param complete false if workers or their names are missing, because the node's memory for them or the reply is full
 */
public record WorkerList(List<ConnectedWorker> workers, boolean complete) {
    public WorkerList {
        workers = List.copyOf(workers);
    }

    /** Returns the list without any other queue, and without the workers that serve only other queues. */
    public WorkerList only(Predicate<Label> wanted) {
        return new WorkerList(
                workers.stream()
                        .map(worker -> new ConnectedWorker(
                                worker.name(),
                                worker.identity(),
                                worker.address(),
                                worker.heardMillis(),
                                worker.queues().stream()
                                        .filter(queue -> wanted.test(queue.label()))
                                        .toList()))
                        .filter(worker -> !worker.queues().isEmpty())
                        .toList(),
                complete);
    }
}
