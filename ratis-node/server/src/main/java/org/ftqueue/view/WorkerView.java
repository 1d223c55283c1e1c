package org.ftqueue.view;

import org.ftqueue.wire.ConnectedWorker;

/** A connected worker in {@code ftq worker list} and in the console. */
public final class WorkerView {
    private WorkerView() {}

    /** Returns the fields of a worker. */
    public static View<ConnectedWorker> create() {
        return new View<ConnectedWorker>()
                .field("name", worker -> View.unlessEmpty(worker.name()))
                .field("state", worker -> worker.state().word())
                .field("running", ConnectedWorker::running)
                .field("heardMillis", worker -> new View.Millis(worker.heardMillis()))
                .field(
                        "queues",
                        worker -> worker.queues().stream()
                                .map(ConnectedWorker.Queue::label)
                                .toList())
                .field("identity", worker -> View.unlessEmpty(worker.identity()))
                .field("address", ConnectedWorker::address);
    }
}
