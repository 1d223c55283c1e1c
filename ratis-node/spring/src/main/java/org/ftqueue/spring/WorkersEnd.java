package org.ftqueue.spring;

import java.util.concurrent.CompletableFuture;
import org.springframework.context.SmartLifecycle;

/** Waits for the workers that {@link FtqLifecycle} has told to stop, while the web server waits for its requests. Thread-safe. */
final class WorkersEnd implements SmartLifecycle {
    /** That of Spring Boot's graceful shutdown, whose constant is in different classes in versions 3 and 4. */
    private static final int WEB_SERVER_PHASE = DEFAULT_PHASE - 1024;

    private volatile CompletableFuture<?> ended = CompletableFuture.completedFuture(true);
    private volatile boolean running;

    void expect(CompletableFuture<?> workersEnded) {
        ended = workersEnded;
    }

    @Override
    public int getPhase() {
        return WEB_SERVER_PHASE;
    }

    @Override
    public void start() {
        running = true;
    }

    @Override
    public void stop() {
        running = false;
        ended.join();
    }

    @Override
    public void stop(Runnable done) {
        running = false;
        var unused = ended.thenRun(done);
    }

    @Override
    public boolean isRunning() {
        return running;
    }
}
