package org.ftqueue.shell.command.doctor;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.ftqueue.api.Label;
import org.ftqueue.api.SqsCommands;
import org.ftqueue.client.ClientOptions;
import org.ftqueue.client.FtqClient;
import org.ftqueue.internal.wire.queue.SqsOps;
import org.ftqueue.shell.environment.ClusterChoice;
import org.ftqueue.shell.environment.ClusterView;

/**
 * Warns of queues for which an SQS program has set an access policy or encryption. Says nothing if there are none.
 *
 * @param queues returns the labels of the first such queues
 */
record SqsCheck(Supplier<List<Label>> queues) implements Check {
    private static final int MOST_NAMED = 10;

    /** Returns the check for a cluster. It finds nothing if the cluster does not answer, which other checks report. */
    static SqsCheck of(ClusterChoice cluster, Supplier<ClusterView> look, Duration timeout) {
        return new SqsCheck(() -> {
            if (look.get().leader().isEmpty()) {
                return List.of();
            }
            try (FtqClient client =
                    FtqClient.connect(ClientOptions.of(cluster.nodes()).withDeadline(timeout))) {
                return client.query(
                                SqsOps.LIST,
                                new SqsCommands.SqsList("", Optional.empty(), MOST_NAMED, Optional.empty(), true))
                        .exceptionally(unanswered -> List.of())
                        .join();
            }
        });
    }

    @Override
    public String name() {
        return "sqs";
    }

    @Override
    public List<Finding> examine() {
        return queues.get().stream()
                .map(queue -> warning(
                        "queue " + queue,
                        "its Policy, KMS or SSE attributes are stored, but have no effect",
                        "restrict access with 'ftq access', and encrypt the disks of the nodes"))
                .toList();
    }
}
