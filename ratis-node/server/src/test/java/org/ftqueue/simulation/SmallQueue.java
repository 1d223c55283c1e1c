package org.ftqueue.simulation;

import java.util.List;
import org.ftqueue.api.BatchDefinition;
import org.ftqueue.api.Item;
import org.ftqueue.api.Label;
import org.ftqueue.api.Lease;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueRef;

/** A queue of a few items, whose user must not notice the trouble of other queues. */
final class SmallQueue {
    /** How many leases {@link #use} leaves. */
    static final int LEASES = 2;

    private static final int ATTEMPTS = 10;

    /** The second item waits for the first, so a take has to pass it. */
    private static final List<String> GROUPS = List.of("a", "a", "b");

    private final World world;
    private final Cluster cluster;
    private final Client client;
    private final Label label;
    private final QueueRef queue;

    /** Creates the queue and its items. */
    SmallQueue(World world, Cluster cluster, Client client, Label label) {
        this.world = world;
        this.cluster = cluster;
        this.client = client;
        this.label = label;
        this.queue = QueueRef.of(label);
        client.insist(new QueueCommand.Create(label));
        GROUPS.forEach(group -> client.insist(push(group)));
    }

    private QueueCommand push(String group) {
        return new QueueCommand.Push(queue, List.of(Item.of(group)), PushOptions.NONE.inGroup(Label.of(group)));
    }

    /** Leases the first item of each group, pushes one more, and opens a batch. Works once. */
    void use() {
        QueueCommand take = new QueueCommand.Take(List.of(queue), 1, Lease.DEFAULT_MILLIS);
        if (succeeds(take, Check.SMALL_QUEUE_DELIVERS)) {
            succeeds(take, Check.SMALL_QUEUE_DELIVERS);
        }
        succeeds(push("c"), Check.SMALL_QUEUE_ACCEPTS);
        if (succeeds(
                new QueueCommand.OpenBatch(new BatchDefinition(label, label, Item.of("d"))),
                Check.SMALL_QUEUE_ACCEPTS)) {
            client.insist(new QueueCommand.RemoveBatch(label));
        }
    }

    private boolean succeeds(QueueCommand command, Check check) {
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            if (client.call(command) instanceof Outcome.Applied) {
                return true;
            }
            world.pass(300);
        }
        world.violated(check, "a queue of three items answers " + client.lastOutcome() + "; " + cluster.foremost());
        return false;
    }
}
