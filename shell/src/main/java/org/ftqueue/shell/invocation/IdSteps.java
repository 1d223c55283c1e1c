package org.ftqueue.shell.invocation;

import java.util.List;
import java.util.OptionalInt;
import java.util.function.Consumer;
import java.util.function.Function;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.Reason;
import org.ftqueue.internal.wire.queue.QueueOps;
import org.ftqueue.shell.environment.Failure;

/** Cuts a list of item ids into requests that the cluster accepts. Thread-safe. */
public final class IdSteps {
    private IdSteps() {}

    /**
     * Returns how many ids one request carries; at least 1. A datagram of a sequencer group has room for far fewer than
     * {@link QueueCommand#MAX_IDS}; this blocks until the group has told its size.
     *
     * @param command makes the request for some ids
     */
    public static int mostIds(Function<List<ItemId>, QueueCommand> command, Operations operations) {
        OptionalInt limit = operations.datagramLimit();
        return limit.isPresent() ? mostIds(command, limit.getAsInt()) : QueueCommand.MAX_IDS;
    }

    /** Returns how many ids a request of so many bytes carries; at least 1. */
    static int mostIds(Function<List<ItemId>, QueueCommand> command, int maxCommandBytes) {
        ItemId any = new ItemId(1, 0, 0);
        int withOne = QueueOps.encode(command.apply(List.of(any))).length;
        int idBytes = QueueOps.encode(command.apply(List.of(any, any.plus(1)))).length - withOne;
        return Math.min(QueueCommand.MAX_IDS, 1 + Math.max(0, maxCommandBytes - withOne) / idBytes);
    }

    /**
     * Sends the ids in their order until the queue is full. A request is applied whole or not at all, so one that exceeds a limit is
     * sent again in halves; otherwise a queue that holds less than one request would never get an item.
     *
     * @param send blocks until its request is answered
     * @throws Failure of the first request that fails otherwise, or of the first id that does not fit
     */
    public static <T> void sendUntilFull(List<T> ids, int mostIds, Consumer<List<T>> send) {
        int most = mostIds;
        int sent = 0;
        while (sent < ids.size()) {
            List<T> step = ids.subList(sent, Math.min(ids.size(), sent + most));
            try {
                send.accept(step);
                sent += step.size();
            } catch (Failure failure) {
                if (step.size() == 1 || !failure.isRejected(Reason.LIMIT_EXCEEDED)) {
                    throw failure;
                }
                most = step.size() / 2;
            }
        }
    }
}
