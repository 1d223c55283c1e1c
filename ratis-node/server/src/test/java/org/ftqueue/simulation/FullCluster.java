package org.ftqueue.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.ftqueue.Dice;
import org.ftqueue.api.JobCommand.Checkpoint;
import org.ftqueue.api.Label;
import org.ftqueue.api.Lease;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.Reason;
import org.ftqueue.internal.queue.TakenItem;
import org.ftqueue.internal.wire.queue.DeliveryOps;
import org.ftqueue.ordering.space.Reserve.Resource;
import org.ftqueue.statemachine.Rig;

/** A simulated cluster whose heap or disk one queue has filled. */
final class FullCluster {
    static final Label LABEL = Label.of("jobs");
    static final QueueRef JOBS = QueueRef.of(LABEL);
    static final Label DEAD = Label.of("jobs.dead");
    static final QueueRef OTHER = QueueRef.of(Label.of("other"));
    static final QueueRef SMALL = QueueRef.of(Label.of("small"));
    static final int BATCH = 25;
    static final int HOLD_MILLIS = 5_000;

    final World world;
    final Client client;

    /** The answer that ended the pushes. */
    final Outcome.Rejected refusal;

    private final Cluster cluster;
    private final QueueCommand push;

    /** {@code first} is applied while there is still space. */
    FullCluster(Resource full, QueueCommand... first) {
        boolean heap = full == Resource.HEAP;
        world = new World(
                new Dice(1),
                new Conditions(heap ? 2 : 64, heap ? 256 : 4, 32, 16_384, 1, 100_000, 0, Set.of(), 0, List.of()));
        Referee referee = new Referee(world);
        referee.dropModel();
        cluster = new Cluster(world, referee);
        client = new Client(world, cluster, referee);
        client.send(Rig.founding(), founded -> client.send(Rig.raiseLevel(), raised -> {}));
        client.awaitIdle();
        Stream.of("jobs", "jobs.dead", "other", "small").map(Rig::create).forEach(client::insist);
        Stream.of(first).forEach(client::insist);
        push = new QueueCommand.Push(
                JOBS,
                Collections.nCopies(BATCH, new byte[heap ? 100 : 800]),
                heap ? PushOptions.NONE.expiringAfter(3_600_000) : PushOptions.NONE);
        // The nodes free their logs and older snapshots in each pause.
        while (succeeds(push)) {
            fill();
            world.pass(5_000);
        }
        refusal = (Outcome.Rejected) client.lastOutcome();
        assertThat(refusal.reason()).isEqualTo(Reason.NO_SPACE);
    }

    /** Pushes jobs until they are refused. */
    void fill() {
        while (succeeds(push)) {
            world.pass(1);
        }
    }

    boolean succeeds(QueueCommand command) {
        return client.call(command) instanceof Outcome.Applied;
    }

    /** Returns no items if the take is rejected. */
    List<TakenItem> take(QueueRef... queues) {
        QueueCommand.Take take = new QueueCommand.Take(List.of(queues), BATCH, HOLD_MILLIS);
        return client.call(new QueueCommand.TakeItems(take, "worker")) instanceof Outcome.Applied taken
                ? DeliveryOps.TAKE_ITEMS.decodeReply(taken.reply())
                : List.of();
    }

    /** Sends the steps for all items in one transaction, and returns whether it was applied. */
    boolean settle(List<TakenItem> items, Function<Lease, Stream<QueueCommand>> steps) {
        return !items.isEmpty()
                && succeeds(new QueueCommand.Transaction(
                        items.stream().map(TakenItem::lease).flatMap(steps).toList()));
    }

    /** Lets one job push with its checkpoints until that is refused, at half of the reserve. */
    void useHalfOfTheReserve(Lease lease) {
        QueueCommand save = new QueueCommand.Transaction(List.of(Checkpoint.of(lease, "row", "1"), push));
        for (int pauses = 0; pauses < 3; pauses++) {
            world.pass(5_000);
            while (succeeds(save)) {
                world.pass(1);
            }
        }
        assertThat(client.lastOutcome()).asString().contains("results that are longer than their jobs");
    }

    long items() {
        return cluster.foremost().replica.figures().items();
    }

    /** Requires that a worker finishes all items, with no pop or purge, and that pushes are accepted again. */
    void assertDrainable() {
        client.insist(new QueueCommand.Create(LABEL));
        client.insist(new QueueCommand.Resume(JOBS));
        long progressMillis = world.millis();
        while (items() > 0) {
            if (settle(
                    take(JOBS, QueueRef.of(DEAD), OTHER, SMALL),
                    lease -> Stream.of(new QueueCommand.Acknowledge(lease)))) {
                progressMillis = world.millis();
            } else if (world.millis() - progressMillis > Client.REFUSAL_MILLIS) {
                throw cluster.stuck(items() + " items are left: " + client.lastOutcome());
            } else {
                world.pass(1_000);
            }
        }
        client.insist(push);
    }
}
