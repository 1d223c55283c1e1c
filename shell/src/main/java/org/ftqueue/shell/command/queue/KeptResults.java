package org.ftqueue.shell.command.queue;

import java.util.stream.Stream;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.internal.wire.queue.QueueReplies;
import org.ftqueue.shell.render.Field;
import org.ftqueue.shell.render.Output;

/** Tells of each result of one command that the cluster did not keep. For one thread. */
final class KeptResults {
    private final Output output;
    private int sent;
    private int kept;

    KeptResults(Output output) {
        this.output = output;
    }

    /** Notes the reply to one acknowledgement. */
    void answered(QueueCommand.AcknowledgeAndKeep ack, byte[] reply) {
        sent++;
        if (QueueReplies.decodeNumber(reply) > 0) {
            kept++;
        } else {
            output.remark("ftq: lease " + ack.lease()
                    + " is acknowledged, but its result is not kept: the cluster has no space for done jobs");
        }
    }

    /** Returns the fields, followed by the number of kept results if any result was sent. */
    Field[] withCount(Field... fields) {
        return sent == 0
                ? fields
                : Stream.concat(Stream.of(fields), Stream.of(Field.onlyData("resultsKept", kept)))
                        .toArray(Field[]::new);
    }
}
