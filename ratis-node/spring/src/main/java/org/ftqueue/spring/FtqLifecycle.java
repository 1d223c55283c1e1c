package org.ftqueue.spring;

import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.context.SmartLifecycle;

/** Starts workers after everything else in the application, and stops them first. */
final class FtqLifecycle implements SmartLifecycle {
    private final Supplier<Supervisor> supervisors;
    private final FtqProperties properties;
    private final Runnable startRelay;
    private volatile @Nullable Supervisor running;

    FtqLifecycle(Supplier<Supervisor> supervisors, FtqProperties properties, Runnable startRelay) {
        this.supervisors = supervisors;
        this.properties = properties;
        this.startRelay = startRelay;
    }

    @Override
    public void start() {
        Supervisor supervisor = supervisors.get();
        running = supervisor;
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

    @Override
    public void stop(Runnable done) {
        var unused = stopped().thenRun(done);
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
        return supervisor == null ? Map.of() : supervisor.problems();
    }
}
