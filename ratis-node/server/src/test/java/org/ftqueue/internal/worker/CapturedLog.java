package org.ftqueue.internal.worker;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Logger;
import org.ftqueue.client.FtqClient;
import org.ftqueue.client.Worker;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/** Collects the lines that clients and workers log on the test's thread, which is theirs in virtual time. */
final class CapturedLog implements BeforeEachCallback, AfterEachCallback {
    final List<String> lines = new CopyOnWriteArrayList<>();

    private final List<Logger> loggers =
            List.of(Logger.getLogger(FtqClient.class.getName()), Logger.getLogger(Worker.class.getName()));

    @Override
    public void beforeEach(ExtensionContext context) {
        Thread test = Thread.currentThread();
        loggers.forEach(logger ->
                logger.setFilter(line -> !(Thread.currentThread().equals(test) && lines.add(line.getMessage()))));
    }

    @Override
    public void afterEach(ExtensionContext context) {
        loggers.forEach(logger -> logger.setFilter(null));
    }
}
