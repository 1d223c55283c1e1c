package org.ftqueue.internal.worker;

import java.util.Map;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.internal.wire.queue.QueueOps;
import org.jspecify.annotations.Nullable;

/** Passes the W3C trace context of an item on to its results. Thread-safe. */
public final class TraceContext {
    private static final String PARENT = "traceparent";
    private static final String STATE = "tracestate";

    private TraceContext() {}

    /** Returns the acknowledgement with traced results. A trace never fails a job: it is left out where it would exceed a limit. */
    public static QueueCommand passOn(Map<String, String> ofItem, QueueCommand.Transaction acknowledgement) {
        String parent = ofItem.get(PARENT);
        if (parent == null) {
            return acknowledgement;
        }
        QueueCommand traced = new QueueCommand.Transaction(acknowledgement.operations().stream()
                .map(step -> step instanceof QueueCommand.Push push ? traced(push, parent, ofItem.get(STATE)) : step)
                .toList());
        return QueueOps.encode(traced).length <= Envelope.MAX_COMMAND_BYTES ? traced : acknowledgement;
    }

    /** Returns the push with the item's trace context, unless it has its own or no space. */
    static QueueCommand.Push passOn(Map<String, String> ofItem, QueueCommand.Push push) {
        String parent = ofItem.get(PARENT);
        return parent == null ? push : traced(push, parent, ofItem.get(STATE));
    }

    private static QueueCommand.Push traced(QueueCommand.Push push, String parent, @Nullable String state) {
        if (push.options().attributes().values().containsKey(PARENT)) {
            return push;
        }
        try {
            PushOptions options = push.options().withAttribute(PARENT, parent);
            return new QueueCommand.Push(
                    push.queue(), push.items(), state == null ? options : options.withAttribute(STATE, state));
        } catch (IllegalArgumentException tooLarge) {
            return push;
        }
    }
}
