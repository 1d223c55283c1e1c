package org.ftqueue.edge;

import org.ftqueue.api.Envelope;
import org.ftqueue.internal.wire.AccessCodec;
import org.ftqueue.internal.wire.ChatCodec;
import org.ftqueue.internal.wire.queue.QueueOps;

/** The names under which requests are counted: few, whatever clients send. */
public final class OperationName {
    private OperationName() {}

    public static String of(Envelope envelope) {
        return switch (envelope.kind()) {
            case OPEN -> "session-open";
            case CLOSE -> "session-close";
            case KEEP_ALIVE -> "session-keep-alive";
            case FOUND -> "found";
            case DIGEST -> "digest";
            case RAISE_LEVEL -> "raise-level";
            case BACKLOG -> "backlog";
            case CERTIFICATES -> "note-certificates";
            case SCHEDULE -> "run-schedule";
            case COMMAND, READ ->
                switch (envelope.machine()) {
                    case QUEUE -> QueueOps.operationName(envelope.command());
                    case CHAT -> ChatCodec.operationName(envelope.command());
                    case ACCESS -> AccessCodec.operationName(envelope.command());
                };
        };
    }
}
