package org.ftqueue.shell.command.queue;

import java.util.List;
import org.ftqueue.api.QueueRef;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Which queue: its label, or its id. */
final class QueueArgument {
    @Parameters(index = "0", arity = "0..1", paramLabel = "LABEL", description = "Label of the queue.")
    private String label;

    @Option(names = "--id", paramLabel = "N", description = "Id of the queue, instead of its label.")
    private Integer id;

    QueueRef queue() {
        return QueueCommands.queues(label == null ? List.of() : List.of(label), id)
                .get(0);
    }

    boolean isGiven() {
        return label != null || id != null;
    }

    /** As the person named it. */
    String display() {
        return id != null ? "id " + id : "'" + label + "'";
    }
}
