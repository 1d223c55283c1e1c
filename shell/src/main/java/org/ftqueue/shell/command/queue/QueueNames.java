package org.ftqueue.shell.command.queue;

import java.util.List;
import org.ftqueue.api.QueueRef;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Queues to take items from: their labels in the order in which they are served, or the id of one. */
final class QueueNames {
    @Parameters(
            arity = "0..*",
            paramLabel = "LABEL",
            description = "Labels of the queues, in priority order: the first queue that has jobs is served first.")
    private List<String> labels = List.of();

    @Option(names = "--id", paramLabel = "N", description = "Id of one queue, instead of labels.")
    private Integer id;

    List<QueueRef> queues() {
        return QueueCommands.queues(labels, id);
    }
}
