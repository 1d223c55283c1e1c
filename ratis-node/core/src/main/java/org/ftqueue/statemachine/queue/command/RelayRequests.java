package org.ftqueue.statemachine.queue.command;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueCommand.ChangeClaims;
import org.ftqueue.api.QueueCommand.OpenOutbox;
import org.ftqueue.api.QueueOptions;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.QueueSettings;
import org.ftqueue.api.Reason;
import org.ftqueue.api.Right;
import org.ftqueue.internal.wire.queue.OutboxOps;
import org.ftqueue.statemachine.access.Permissions;
import org.ftqueue.statemachine.machine.LevelRule;
import org.ftqueue.statemachine.machine.RelayLabel;
import org.ftqueue.statemachine.queue.state.QueueTable;
import org.ftqueue.statemachine.queue.state.QueueView;
import org.ftqueue.statemachine.queue.state.RelayedDatabase;
import org.jspecify.annotations.Nullable;

/**
 * Handles the commands of outbox relays, and keeps all others away from their checkpoints. A checkpoint that anything but a relay
 * removes would let its rows be pushed twice.
 */
final class RelayRequests {
    private static final Result.Rejected NO_JOB = new Result.Rejected(
            Reason.MALFORMED,
            "this queue has the checkpoint of an outbox relay, and no jobs; if its database is gone, use 'ftq outbox forget'");

    /** With a limit of one item, a checkpoint is pushed only in the place of another. */
    private static final long MAX_ITEMS = 1;

    private static final QueueOptions UNLIMITED_DELIVERIES = new QueueOptions(0, Optional.empty());

    private final QueueTable queues;
    private final Handlers handlers;
    private final QueueAccess withoutRelayQueues;

    RelayRequests(QueueTable queues, Handlers handlers) {
        this.queues = queues;
        this.handlers = handlers;
        this.withoutRelayQueues = new QueueAccess(queues, Permissions.ALL_BUT_RELAY_QUEUES);
    }

    /** Returns the handlers of its commands. */
    List<Handler<?>> handlers() {
        return List.of(
                new Handler<>(
                        OutboxOps.OPEN,
                        (access, open) -> QueueAccess.both(
                                access.needs(Right.DECLARE, QueueRef.of(open.checkpointQueue())),
                                access.needs(Right.PUSH, QueueRef.of(open.checkpointQueue()))),
                        this::open),
                new Handler<>(OutboxOps.CHANGE_CLAIMS, (access, claims) -> access.needsAdmin(), this::change));
    }

    private Result open(Handler.Call call, OpenOutbox open) {
        QueueRef ref = QueueRef.of(open.checkpointQueue());
        if (queues.read(ref) == null) {
            return Result.noSuchQueue(ref);
        } else if (!RelayLabel.is(open.checkpointQueue())) {
            return new Result.Rejected(Reason.MALFORMED, "queue " + ref + " is not that of an outbox relay");
        }
        return queues.allOrNothing(Result::isRejected, () -> {
            queues.write(queues.existing(ref))
                    .setDatabase(new RelayedDatabase(Optional.of(open.database()), open.inMemory()));
            Result result = handlers.apply(
                    call,
                    new QueueCommand.Configure(
                            ref,
                            Optional.of(UNLIMITED_DELIVERIES),
                            Optional.empty(),
                            OptionalLong.of(MAX_ITEMS),
                            OptionalLong.empty()));
            if (!Result.isRejected(result) && queues.existing(ref).itemCount() == 0) {
                result = handlers.apply(
                        call, new QueueCommand.Push(ref, List.of(new byte[] {OutboxOps.CHECKPOINT_FORMAT})));
            }
            return Result.isRejected(result) ? result : Result.DONE;
        });
    }

    private Result change(Handler.Call call, ChangeClaims claims) {
        if (claims.change() == ChangeClaims.Change.BECOME_TEMPORARY) {
            queues.setOwner(queues.owner().asTemporary());
            return Result.DONE;
        }
        queues.setOwner(queues.owner().adoptingRestored());
        for (QueueView queue : queues.ofRelays()) {
            queues.write(queue).setSettings(queue.settings().withPaused(false));
        }
        return Result.DONE;
    }

    /** Returns null unless a command does something to the queue of a relay that no relay does. Changes nothing. */
    Result.@Nullable Rejected refusal(Handler<?> handler, QueueCommand command) {
        if (!queues.follows(LevelRule.CHECKPOINT_IS_NO_JOB) || handler.lacking(withoutRelayQueues, command) == null) {
            return null;
        }
        List<QueueCommand> steps =
                command instanceof QueueCommand.Transaction all ? all.operations() : List.of(command);
        for (int i = 0; i < steps.size(); i++) {
            QueueCommand step = steps.get(i);
            if (handlers.of(step).lacking(withoutRelayQueues, step) != null
                    && !isOfRelay(step, i + 1 < steps.size() ? steps.get(i + 1) : null)) {
                return NO_JOB;
            }
        }
        return null;
    }

    /** Relays of 0.10.0 configure the queue and push the first checkpoint themselves, and their operators resume it. */
    private boolean isOfRelay(QueueCommand step, @Nullable QueueCommand next) {
        if (step instanceof QueueCommand.Acknowledge ack) {
            return next instanceof QueueCommand.Push push
                    && isCheckpoint(push)
                    && push.queue().equals(QueueRef.of(ack.lease().queueId()));
        } else if (step instanceof QueueCommand.Push push) {
            return isCheckpoint(push);
        } else if (step instanceof QueueCommand.TakeItems items) {
            return isOfRelay(items.take(), next);
        } else if (step instanceof QueueCommand.Take take) {
            return take.queues().size() == 1 && take.leaseMillis() == OutboxOps.LEASE_MILLIS;
        } else if (step instanceof QueueCommand.Configure change) {
            QueueSettings settings = change.appliedTo(QueueSettings.DEFAULT);
            return change.optionsAfter(QueueOptions.DEFAULT).equals(UNLIMITED_DELIVERIES)
                    && settings.equals(new QueueSettings(false, false, MAX_ITEMS, 0, QueueSettings.DEFAULT.rate(), 0));
        } else if (step instanceof QueueCommand.Destroy destroy) {
            return !destroy.onlyIfEmpty();
        }
        return step instanceof QueueCommand.Create || step instanceof OpenOutbox || step instanceof QueueCommand.Resume;
    }

    private static boolean isCheckpoint(QueueCommand.Push push) {
        return push.items().size() == 1
                && OutboxOps.isCheckpoint(push.items().get(0))
                && push.options().equals(PushOptions.NONE);
    }
}
