package org.ftqueue.simulation;

import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.ftqueue.api.Item;
import org.ftqueue.api.JobCommand.Checkpoint;
import org.ftqueue.api.Label;
import org.ftqueue.api.Lease;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueCommand.GiveBack;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.Reason;
import org.ftqueue.api.SqsCommands;
import org.ftqueue.api.SqsCommands.Change;
import org.ftqueue.internal.queue.SqsReplies;
import org.ftqueue.internal.queue.TakenItem;
import org.ftqueue.internal.queue.WaitState;
import org.ftqueue.internal.wire.queue.ItemCodec;
import org.ftqueue.internal.wire.queue.QueueReplies;
import org.ftqueue.internal.wire.queue.SqsOps;
import org.ftqueue.report.LocalView;
import org.ftqueue.simulation.Conditions.Handling;

/** Consumes one queue in one way. While the queue delivers nothing, it waits on any node to be woken. */
final class Worker extends Actor {
    /** Where results and moved items go. */
    static final Label RESULTS = Label.of("results");

    private static final long PAUSE_MILLIS = 500;
    private static final int LONG_JOB_EVERY = 7;

    private final Cluster cluster;
    private final Referee referee;
    private final Conditions.Jobs jobs;
    private final Handling handling;

    private String lastRefusal = "none";

    Worker(World world, Cluster cluster, Referee referee, Conditions.Jobs jobs, Handling handling) {
        super(world, new Client(world, cluster, referee));
        this.cluster = cluster;
        this.referee = referee;
        this.jobs = jobs;
        this.handling = handling;
    }

    @Override
    void act() {
        switch (handling) {
            case ABSENT -> stop();
            case POP ->
                client.send(
                        new QueueCommand.Pop(jobs.ref(), jobs.batch(), false), ifApplied("pop", reply -> proceed()));
            case MOVE ->
                client.send(
                        new QueueCommand.Move(jobs.ref(), QueueRef.of(RESULTS), jobs.batch()),
                        ifApplied(
                                "move",
                                reply -> world.afterMillis(
                                        QueueReplies.decodeNumber(reply) == 0 ? PAUSE_MILLIS : 0, this::proceed)));
            case FORWARD, REJECT -> take();
            case ACKNOWLEDGE, RETRY, ABANDON -> {
                if (world.dice.percent(jobs.sqsPercent())) {
                    receive();
                } else {
                    take();
                }
            }
        }
    }

    private void take() {
        QueueCommand.Take take = new QueueCommand.Take(List.of(jobs.ref()), jobs.batch(), jobs.holdMillis());
        client.send(
                new QueueCommand.TakeItems(take, "worker"),
                ifApplied("take", reply -> run(ItemCodec.decodeTaken(reply))));
    }

    /** Some jobs are long, and store a cursor before they end. */
    private void run(List<TakenItem> items) {
        QueueCommand settlement = new QueueCommand.Transaction(
                items.stream().flatMap(this::settlement).toList());
        Lease first = items.get(0).lease();
        if (first.item() % LONG_JOB_EVERY != 1) {
            settle(settlement);
            return;
        }
        client.send(Checkpoint.of(first, "row", "" + world.millis()), outcome -> {
            if (Client.isRejected(outcome, Reason.NO_SPACE)) {
                world.violated(Check.CONSUMERS_WHEN_FULL, "a checkpoint answers " + outcome);
            }
            settle(settlement);
        });
    }

    private Stream<QueueCommand> settlement(TakenItem taken) {
        Lease lease = taken.lease();
        int resultBytes = jobs.tracking().resultBytes();
        QueueCommand acknowledgement = resultBytes == 0
                ? new QueueCommand.Acknowledge(lease)
                : new QueueCommand.AcknowledgeWith(lease, Arrays.copyOf(Item.of("of " + lease), resultBytes));
        String reason = "x".repeat(jobs.reasonBytes());
        return switch (handling) {
            case RETRY ->
                Stream.of(new GiveBack(
                        lease,
                        GiveBack.How.RELEASE,
                        jobs.holdMillis() - (long) world.dice.below(jobs.holdMillis() / 4),
                        reason));
            case REJECT -> Stream.of(new GiveBack(lease, GiveBack.How.REJECT, 0, reason));
            case FORWARD ->
                Stream.of(
                        acknowledgement,
                        new QueueCommand.Push(
                                QueueRef.of(RESULTS),
                                List.of(Item.of("ok")),
                                taken.item()
                                        .batch()
                                        .map(PushOptions.NONE::inBatch)
                                        .orElse(PushOptions.NONE)));
            default -> Stream.of(acknowledgement);
        };
    }

    private void receive() {
        int holdSeconds = jobs.holdMillis() / 1_000;
        client.sendAsSdk(
                new SqsCommands.SqsReceive(jobs.queue(), client.newToken(), SqsCommands.MAX_BATCH, holdSeconds, "sdk"),
                ifApplied("receive", reply -> {
                    SqsReplies.Received received = SqsOps.RECEIVE.decodeReply(reply);
                    int seconds = handling == Handling.RETRY ? holdSeconds / 2 : Change.DELETE;
                    settle(new SqsCommands.SqsSettle(
                            jobs.queue(),
                            "",
                            received.deliveries().stream()
                                    .map(delivery -> new Change(received.epoch(), delivery.lease(), seconds))
                                    .toList()));
                }));
    }

    private void settle(QueueCommand settlement) {
        if (handling == Handling.ABANDON) {
            proceed();
            return;
        }
        client.send(settlement, outcome -> {
            if (Client.isRejected(outcome, Reason.NO_SPACE)) {
                lastRefusal = "settlement " + outcome;
                world.afterMillis(PAUSE_MILLIS, () -> {
                    if (!isStopped()) {
                        settle(settlement);
                    }
                });
            } else {
                proceed();
            }
        });
    }

    private Consumer<Outcome> ifApplied(String request, Consumer<byte[]> then) {
        return outcome -> {
            if (outcome instanceof Outcome.Applied applied) {

                then.accept(applied.reply());
            } else if (outcome instanceof Outcome.Rejected rejected) {
                lastRefusal = request + " " + rejected;
                if (rejected.reason() == Reason.QUEUE_EMPTY) {
                    new Sleep(rejected.position().orElseThrow().index()).watch();
                } else {
                    world.afterMillis(PAUSE_MILLIS, this::proceed);
                }
            }
        };
    }

    String lastRefusal() {
        return lastRefusal;
    }

    /** One wait for an item. Unlike a real client, it never asks again just in case. */
    private final class Sleep {
        private final Node node = cluster.anyNode();
        private final LocalView.Waiter waiter;
        private boolean woken;

        Sleep(long afterIndex) {
            waiter = node.replica.awaitItem(jobs.ref(), afterIndex, node.replica.nextTicket(), this::wake);
        }

        void watch() {
            world.every(PAUSE_MILLIS, () -> !woken, this::look);
        }

        private void look() {
            if (isStopped() || !node.isRunning()) {
                wake();
            } else if (node.replica.deliveredIndex() == referee.lastIndex() && referee.model.delivers(jobs.queue())) {
                // Another waiter may have the turn. It passes that on within a millisecond.
                long index = referee.lastIndex();
                world.afterMillis(10, () -> {
                    if (!woken && index == referee.lastIndex() && !isSearching()) {
                        world.violated(
                                Check.WAKE_UPS,
                                "a worker on " + node.id + " sleeps while " + jobs.queue() + " has an item for it");
                        wake();
                    }
                });
            }
        }

        /** Only the node knows how far a search has come. A wait does not show it once elections have held replicated time up. */
        private boolean isSearching() {
            if (jobs.groups() == 0 || world.conditions.tenants().fair()) {
                return false;
            }
            WaitState state = waiter.check();
            boolean stopped = state == WaitState.RETRY
                    && node.replica.backlog().view().figures().stoppedSearches() > 0;
            return (state == WaitState.THROTTLED || stopped) && !woken;
        }

        private void wake() {
            if (!woken) {
                woken = true;
                world.reached.add("waiter woken");
                world.soon(() -> {
                    waiter.cancel();
                    proceed();
                });
            }
        }
    }
}
