package org.ftqueue.internal.worker;

import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.logging.Logger;
import org.ftqueue.client.FtqClient;
import org.ftqueue.client.WorkItem;
import org.ftqueue.client.WorkListener;
import org.ftqueue.client.WorkOptions;
import org.ftqueue.client.Worker;
import org.ftqueue.internal.connection.Requests;
import org.ftqueue.internal.env.Randomness;

/** Runs {@link WorkLoop} with the real dispatcher and sessions. Until it is closed, it takes over the log of all workers in this JVM. */
final class JavaWorkers implements SimulatedWorkers {
    private final Logger log = Logger.getLogger(Worker.class.getName());
    private final Map<Integer, Runnable> stops = new HashMap<>();
    private final Map<Integer, Runnable> kills = new HashMap<>();
    private final Map<Integer, ProcessTurns> processes = new HashMap<>();
    private final UnreliableCluster cluster;
    private final WorkerHistory history;
    private final ScriptedHandler handler;
    private final Randomness jitter;

    JavaWorkers(UnreliableCluster cluster, WorkerHistory history, long seed) {
        this.cluster = cluster;
        this.history = history;
        this.handler = new ScriptedHandler(cluster, history);
        this.jitter = Randomness.seeded(seed);
        log.setFilter(line -> {
            history.logged(line.getMessage() + (line.getThrown() == null ? "" : ": " + line.getThrown()));
            return false;
        });
    }

    @Override
    public void start(int worker, int process, Settings settings) {
        Duration backoff = Duration.ofMillis(settings.backoffMillis());
        WorkOptions options = WorkOptions.of(settings.queues().toArray(String[]::new))
                .withParallel(settings.slots())
                .withLease(Duration.ofMillis(settings.leaseMillis()))
                .withLimit(Duration.ofMillis(TIMEOUT_MILLIS))
                .withDelays(backoff, backoff);
        options = settings.sameGroup() ? options.withSameGroup() : options;
        FtqClient client = cluster.client(WorkerFixture.OPTIONS);
        WorkLoop loop = new WorkLoop(
                new Requests(client.dispatcher()),
                settings.untilEmpty() ? options.withUntilEmpty() : options,
                item -> handler.handle(worker, client, item),
                listener(worker),
                // One event starts one thread, so handlers never run beside each other.
                call -> cluster.execute(() -> cluster.handlers().execute(call)),
                Runnable::run,
                jitter,
                processes.computeIfAbsent(process, number -> ProcessTurns.ofAWorkersProcess()));
        var unused = loop.ended()
                .whenComplete((nothing, why) ->
                        history.workerEnded(worker, Optional.ofNullable(why).map(Throwable::toString)));
        stops.put(worker, () -> loop.stop(settings.graceMillis()));
        kills.put(worker, () -> {
            client.abort();
            cluster.execute(loop::leave);
        });
        cluster.execute(loop::start);
    }

    /** Hears every method, also one that is added later, and logs as the default listener does. */
    private WorkListener listener(int worker) {
        WorkListener logging = new LoggedWork();
        return (WorkListener) Proxy.newProxyInstance(
                WorkListener.class.getClassLoader(), new Class<?>[] {WorkListener.class}, (self, method, arguments) -> {
                    String lease = arguments != null && arguments[0] instanceof WorkItem item
                            ? item.lease().toString()
                            : "";
                    history.heard(worker, method.getName(), lease);
                    return method.invoke(logging, arguments);
                });
    }

    @Override
    public void stop(int worker) {
        cluster.execute(stops.get(worker));
    }

    @Override
    public void kill(int worker) {
        kills.get(worker).run();
    }

    @Override
    public Set<String> corrections() {
        return Set.of("unsettled");
    }

    @Override
    public void close() {
        log.setFilter(null);
    }
}
