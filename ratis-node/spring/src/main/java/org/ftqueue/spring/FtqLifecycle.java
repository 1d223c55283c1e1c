package org.ftqueue.spring;

import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.context.SmartLifecycle;

/** Starts workers after everything else in the application, and begins their grace period first. */
final class FtqLifecycle implements SmartLifecycle {
    private final Supplier<Supervisor> supervisors;
    private final FtqProperties properties;
    private final Runnable startRelay;
    private final WorkersEnd end;
    private volatile @Nullable Supervisor running;

    FtqLifecycle(Supplier<Supervisor> supervisors, FtqProperties properties, Runnable startRelay, WorkersEnd end) {
        this.end = end;
        this.supervisors = supervisors;
        this.properties = properties;
        this.startRelay = startRelay;
    }

    @Override
    public void start() {
        Supervisor supervisor = supervisors.get();
        running = supervisor;
        if (properties.withoutCluster()) {
            return;
        }
        if (!properties.inMemory()) {
            supervisor.start(startRelay);
            return;
        }
        supervisor.runPending();
        if (!supervisor.problems().isEmpty()) {
            throw new IllegalStateException("declarations were refused: " + supervisor.problems());
        }
    }

    @Override
    public void stop() {
        stopped().join();
    }

    /** Spring stops one phase after the other, so a wait here would postpone the web server's grace period. */
    @Override
    public void stop(Runnable done) {
        end.expect(stopped());
        done.run();
    }

    private CompletableFuture<?> stopped() {
        Supervisor supervisor = running;
        running = null;
        return supervisor == null
                ? CompletableFuture.completedFuture(true)
                : supervisor.stop(properties.workers().shutdownGrace());
    }

    @Override
    public boolean isRunning() {
        return running != null;
    }

    Map<String, String> problems() {
        Supervisor supervisor = running;
        if (supervisor == null) {
            return Map.of();
        }
        Map<String, String> all = new TreeMap<>(supervisor.problems());
        all.putAll(supervisor.conflicts());
        return all;
    }
}
