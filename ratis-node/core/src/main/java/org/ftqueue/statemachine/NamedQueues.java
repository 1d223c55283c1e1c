package org.ftqueue.statemachine;

import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.List;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.Label;
import org.ftqueue.api.Lease;
import org.ftqueue.api.Machine;
import org.ftqueue.api.QueueRef;
import org.ftqueue.internal.wire.queue.QueueOps;

/** Finds the queues that a request names, for the report of a halt. It reads the components of records, so it knows every command. */
final class NamedQueues {
    private NamedQueues() {}

    /** Returns the queues, with repetitions; none if the request cannot be decoded, which may be the bug. */
    static List<QueueRef> of(Envelope request) {
        List<QueueRef> found = new ArrayList<>();
        try {
            if (request.machine() == Machine.QUEUE && request.kind() == Envelope.Kind.COMMAND) {
                collect("", QueueOps.decodeCommand(request.command()), found);
            } else if (request.machine() == Machine.QUEUE && request.kind() == Envelope.Kind.READ) {
                collect("", QueueOps.decodeQuery(request.command()), found);
            }
            return found;
        } catch (ReflectiveOperationException | RuntimeException | StackOverflowError undecodable) {
            return List.of();
        }
    }

    private static void collect(String name, Object value, List<QueueRef> found) throws ReflectiveOperationException {
        if (value instanceof QueueRef queue) {
            found.add(queue);
        } else if (value instanceof Lease lease) {
            found.add(QueueRef.of(lease.queueId()));
        } else if (value instanceof Label label && name.equals("queue")) {
            found.add(QueueRef.of(label));
        } else if (value instanceof List<?> list) {
            for (Object element : list) {
                collect(name, element, found);
            }
        } else if (value instanceof Record) {
            for (RecordComponent component : value.getClass().getRecordComponents()) {
                collect(component.getName(), component.getAccessor().invoke(value), found);
            }
        }
    }
}
