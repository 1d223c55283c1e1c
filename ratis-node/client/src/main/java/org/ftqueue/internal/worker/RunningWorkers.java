package org.ftqueue.internal.worker;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.ftqueue.client.WorkHandler;
import org.ftqueue.client.WorkListener;
import org.ftqueue.client.WorkOptions;
import org.ftqueue.internal.connection.Requests;

/** Knows the workers of this JVM, outside test kits. For FTQueue's own libraries, not for applications. Thread-safe. */
public final class RunningWorkers {
    private static final Map<WorkLoop, Requests> CLIENTS = new ConcurrentHashMap<>();
    private static volatile Consumer<JobStates> atStart = client -> {};
    private static volatile Consumer<JobStates> atEnd = client -> {};

    private RunningWorkers() {}

    /**
     * Sets what is called for the workers from now on.
     *
     * @param started after each start; it must not block
     * @param lastEnds before the last worker of a client reports its end; it may block for a short time
     */
    public static void follow(Consumer<JobStates> started, Consumer<JobStates> lastEnds) {
        atStart = started;
        atEnd = lastEnds;
    }

    /** Returns whether a handler runs on this thread. */
    public static boolean isInHandler() {
        return HandlerCall.currentItem().isPresent();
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
    public static WorkLoop make(Requests client, WorkOptions options, WorkHandler handler, WorkListener listener) {
        ProcessTurns process = handler instanceof RemoteWork.Handler remote
                ? ProcessTurns.ofAnApplication(remote::crashes)
                : ProcessTurns.OF_THIS_JVM;
        WorkLoop worker = WorkLoop.onOwnThreads(client, options, handler, listener, process);
        CLIENTS.values().removeIf(each -> each.dispatcher().isClosed());
        CLIENTS.put(worker, client);
        var unused = worker.over().thenRun(() -> {
            CLIENTS.remove(worker);
            if (!CLIENTS.containsValue(client)) {
                worker.log(() -> atEnd.accept(new JobStates(client)));
            }
        });
        atStart.accept(new JobStates(client));
        return worker;
    }
}
