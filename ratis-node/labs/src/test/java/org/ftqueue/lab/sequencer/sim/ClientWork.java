package org.ftqueue.lab.sequencer.sim;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.Item;
import org.ftqueue.api.Label;
import org.ftqueue.api.Machine;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.RequestId;
import org.ftqueue.api.SessionId;
import org.ftqueue.internal.wire.queue.QueueOps;

/** What a client asks for: its share of the pushes, pops and looks at two queues. */
final class ClientWork {
    private static final int QUEUES = 2;
    private static final int MOST_REQUESTS = 3;

    private final int client;
    private final SplittableRandom random;
    private long lastRequest;
    private int lastItem;

    ClientWork(int client, SplittableRandom random) {
        this.client = client;
        this.random = random;
    }

    Operation open(long nowNanos) {
        return new Operation(Envelope.open(), nowNanos);
    }

    /** Numbered commands of a session, and looks between them. The session's first commands create the queues. */
    List<Operation> commands(SessionId session, long nowNanos) {
        List<Operation> operations = new ArrayList<>();
        for (int left = 1 + random.nextInt(MOST_REQUESTS); left > 0; left--) {
            if (random.nextInt(5) == 0) {
                operations.add(look(nowNanos));
            } else {
                lastRequest++;
                RequestId id = new RequestId(session, lastRequest);
                byte[] command = QueueOps.encode(command());
                operations.add(new Operation(Envelope.command(Machine.QUEUE, id, 0, command), nowNanos));
            }
        }
        return operations;
    }

    private QueueCommand command() {
        if (lastRequest <= QUEUES) {
            return new QueueCommand.Create(label((int) lastRequest - 1));
        }
        if (random.nextInt(5) < 2) {
            return new QueueCommand.Pop(queue(), 1 + random.nextInt(2), false);
        }
        lastItem++;
        return new QueueCommand.Push(queue(), List.of(Item.of(client + "." + lastItem)));
    }

    /** Requests that belong to no session. */
    List<Operation> looks(long nowNanos) {
        List<Operation> operations = new ArrayList<>();
        for (int left = 1 + random.nextInt(MOST_REQUESTS); left > 0; left--) {
            operations.add(look(nowNanos));
        }
        return operations;
    }

    private Operation look(long nowNanos) {
        QueueCommand.Query query = random.nextBoolean()
                ? new QueueCommand.Query.Size(queue())
                : new QueueCommand.Query.Top(queue(), false);
        return new Operation(Envelope.read(Machine.QUEUE, QueueOps.encode(query)), nowNanos);
    }

    private QueueRef queue() {
        return QueueRef.of(label(random.nextInt(QUEUES)));
    }

    private static Label label(int queue) {
        return Label.of(queue);
    }
}
