package org.ftqueue.client;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Knows the workers of this JVM, outside test kits. For FTQueue's own libraries, not for applications. Thread-safe. */
public final class RunningWorkers {
    private static final Map<WorkLoop, Requests> CLIENTS = new ConcurrentHashMap<>();
    private static volatile Runnable atStart = () -> {};

    private RunningWorkers() {}

    /** Sets what is called after the start of each further worker. It must not block. */
    public static void afterEachStart(Runnable action) {
        atStart = action;
    }

    /** Returns a reader for each open client that has a worker. */
    public static List<JobStates> clusters() {
        return CLIENTS.values().stream()
                .distinct()
                .map(JobStates::new)
                .filter(cluster -> !cluster.isClosed())
                .toList();
    }

    /** A {@link WorkLoop.Maker} whose workers are known here until they end. */
    static WorkLoop make(Requests client, WorkOptions options, WorkHandler handler, WorkListener listener) {
        WorkLoop worker = WorkLoop.onOwnThreads(client, options, handler, listener);
        CLIENTS.values().removeIf(each -> each.dispatcher().isClosed());
        CLIENTS.put(worker, client);
        var unused = worker.ended().whenComplete((nothing, failure) -> CLIENTS.remove(worker));
        atStart.run();
        return worker;
    }
}
