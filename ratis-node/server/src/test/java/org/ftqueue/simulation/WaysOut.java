package org.ftqueue.simulation;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BiFunction;
import org.ftqueue.api.BatchDefinition;
import org.ftqueue.api.GroupCommand.PurgeGroup;
import org.ftqueue.api.GroupCommand.ResumeGroup;
import org.ftqueue.api.GroupStep;
import org.ftqueue.api.Item;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.JobCommand.Cancel;
import org.ftqueue.api.JobCommand.Checkpoint;
import org.ftqueue.api.Label;
import org.ftqueue.api.Lease;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Progress;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueCommand.GiveBack;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.Reason;
import org.ftqueue.internal.wire.queue.QueueReplies;

/** A consumer that leases jobs while there is space, and settles each in another way while the producers still fill the cluster. */
final class WaysOut {
    private static final Label LABEL = Label.of("ways-out");
    private static final QueueRef QUEUE = QueueRef.of(LABEL);
    private static final long HOUR_MILLIS = 3_600_000;

    /** More than a batch takes. */
    private static final int JOB_BYTES = 1_600;

    /** Each gets a lease and the label of the largest queue. */
    static final List<BiFunction<Lease, Label, QueueCommand>> SETTLEMENTS = List.of(
            (lease, largest) -> new QueueCommand.Extend(lease, HOUR_MILLIS),
            (lease, largest) -> new QueueCommand.Release(lease, 0),
            (lease, largest) -> Checkpoint.of(lease, "row", "1000"),
            (lease, largest) -> Checkpoint.of(lease, new Progress(1, OptionalLong.empty(), "rows")),
            (lease, largest) -> new Cancel(QUEUE, List.of(new ItemId(lease.queueId(), lease.item(), 0))),
            (lease, largest) -> new QueueCommand.Reject(lease),
            (lease, largest) -> new GiveBack(lease, GiveBack.How.RELEASE, 1_000, "failed"),
            (lease, largest) -> new QueueCommand.Acknowledge(lease),
            (lease, largest) -> new QueueCommand.AcknowledgeWith(lease, Item.of("result")),
            (lease, largest) -> new QueueCommand.AcknowledgeUnkept(lease),
            (lease, largest) -> new QueueCommand.AcknowledgeAndKeep(lease, Optional.of(Item.of("result"))),
            (lease, largest) -> new GiveBack(lease, GiveBack.How.RELEASE, 1_000, "later", true),
            (lease, largest) -> new QueueCommand.Transaction(List.of(
                    new QueueCommand.Acknowledge(lease),
                    new QueueCommand.Push(QueueRef.of(largest), List.of(Item.of("ok"))))),
            (lease, largest) -> new QueueCommand.Transaction(List.of(
                    new QueueCommand.Acknowledge(lease),
                    new QueueCommand.OpenBatch(new BatchDefinition(LABEL, largest, Item.of("after"))),
                    new QueueCommand.Push(QUEUE, List.of(Item.of("member")), PushOptions.NONE.inBatch(LABEL)),
                    new QueueCommand.CloseBatch(LABEL))));

    private final World world;
    private final Cluster cluster;
    private final Client client;
    private final List<Lease> leases = new ArrayList<>();

    /** Creates the queue, and leases its jobs. */
    WaysOut(World world, Cluster cluster, Client client) {
        this.world = world;
        this.cluster = cluster;
        this.client = client;
        client.insist(new QueueCommand.Create(LABEL));
        client.insist(new QueueCommand.Push(QUEUE, Collections.nCopies(SETTLEMENTS.size(), new byte[JOB_BYTES])));
        while (leases.size() < SETTLEMENTS.size()) {
            client.insist(new QueueCommand.Take(List.of(QUEUE), SETTLEMENTS.size(), HOUR_MILLIS));
            QueueReplies.decodeLeasedItems(((Outcome.Applied) client.lastOutcome()).reply())
                    .forEach(item -> leases.add(item.lease()));
        }
    }

    /** Settles the jobs, and removes all that is left of them. Works once. */
    void use(Label largest) {
        if (cluster.isFull()) {
            world.reached.add("ways out of a full cluster");
        }
        // The transactions first, before other acknowledgements end the shortage.
        for (int i = leases.size() - 1; i >= 0; i--) {
            requireSpaceFor(SETTLEMENTS.get(i).apply(leases.get(i), largest));
        }
        requireSpaceFor(new QueueCommand.CloseBatchAlways(LABEL));
        requireSpaceFor(new QueueCommand.RemoveBatch(LABEL));
        requireSpaceFor(new QueueCommand.PauseSchedule("ways-out"));
        requireSpaceFor(new QueueCommand.RemoveSchedule("ways-out"));
        requireSpaceFor(new PurgeGroup(QueueRef.of(largest), LABEL, GroupStep.FIRST));
        requireSpaceFor(new ResumeGroup(QueueRef.of(largest), LABEL));
        requireSpaceFor(new QueueCommand.Pop(QUEUE, 1, false));
        requireSpaceFor(new QueueCommand.Purge(QUEUE));
        requireSpaceFor(new QueueCommand.Destroy(QUEUE, false));
    }

    private void requireSpaceFor(QueueCommand command) {
        // The answers of other sessions can keep a pop from its items for a moment.
        if (command instanceof QueueCommand.Pop
                ? !client.getsSpaceFor(command)
                : Client.isRejected(client.call(command), Reason.NO_SPACE)) {
            world.violated(
                    Check.CONSUMERS_WHEN_FULL,
                    command + " answers " + client.lastOutcome() + "; " + cluster.foremost());
        }
    }
}
