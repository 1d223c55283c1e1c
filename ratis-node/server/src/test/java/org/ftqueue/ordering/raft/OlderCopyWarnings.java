package org.ftqueue.ordering.raft;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import java.util.concurrent.CopyOnWriteArrayList;
import org.ftqueue.api.NodeId;
import org.slf4j.LoggerFactory;

/** Listens to the nodes of this JVM, until it is closed. */
final class OlderCopyWarnings implements AutoCloseable {
    private final Logger events = (Logger) LoggerFactory.getLogger("org.ftqueue.node");
    private final ListAppender<ILoggingEvent> lines = new ListAppender<>();

    OlderCopyWarnings() {
        lines.list = new CopyOnWriteArrayList<>();
        lines.start();
        events.addAppender(lines);
    }

    /** Returns whether a node has taken the disk of this one for an older copy. */
    boolean name(NodeId node) {
        return lines.list.stream()
                .anyMatch(line -> line.getFormattedMessage().contains("node " + node + " had committed entry"));
    }

    @Override
    public void close() {
        events.detachAppender(lines);
    }
}
