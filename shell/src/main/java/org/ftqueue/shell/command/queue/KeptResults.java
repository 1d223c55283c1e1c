package org.ftqueue.shell.command.queue;

import java.util.stream.Stream;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.shell.invocation.Operations;
import org.ftqueue.shell.render.Field;
import org.ftqueue.shell.render.Output;

/** Sends the acknowledgements with a result of one command, and tells of each result that the cluster did not keep. For one thread. */
final class KeptResults {
    private final Output output;
    private final Operations operations;
    private int sent;
    private int kept;

    KeptResults(Output output, Operations operations) {
        this.output = output;
        this.operations = operations;
    }

    /** Blocks until it is answered. The first request of a command is the one that {@code --request-id} names. */
    Operations.Done send(QueueCommand.AcknowledgeAndKeep ack, boolean first) {
        Operations.Done done = first ? operations.change(ack) : operations.changeAnew(ack);
        sent++;
        if (done.number() > 0) {
            kept++;
        } else {
            output.remark("ftq: lease " + ack.lease()
                    + " is acknowledged, but its result is not kept: the cluster has no space for done jobs");
        }
        return done;
    }

    /** Returns the fields, followed by the number of kept results if any result was sent. */
    Field[] withCount(Field... fields) {
        return sent == 0
                ? fields
                : Stream.concat(Stream.of(fields), Stream.of(Field.onlyData("resultsKept", kept)))
                        .toArray(Field[]::new);
    }
}
