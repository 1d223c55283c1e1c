package org.ftqueue.shell.command.queue;

import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueCommand.Settlement;
import org.ftqueue.api.Reason;
import org.ftqueue.internal.wire.queue.QueueOps;
import org.ftqueue.internal.wire.queue.TransactionOps;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.invocation.Operations;

/**
 * Sends the settlements of one command in their order, many in one transaction. If that is rejected, each of them gets a request of its
 * own, so that a lost lease does not keep the others. For one thread.
 */
final class SettlementRequests {
    private static final int TRANSACTION_HEAD_BYTES = 16;

    private final Operations operations;
    private final BiConsumer<Settlement, byte[]> settled;
    private final BiConsumer<Settlement, Failure> lost;

    /** Whether the next request is the one that {@code --request-id} names. */
    private boolean isFirst = true;

    private Optional<Operations.Done> last = Optional.empty();

    /**
     * @param settled gets each applied settlement with its reply
     * @param lost gets each settlement whose lease was no longer valid
     */
    SettlementRequests(
            Operations operations, BiConsumer<Settlement, byte[]> settled, BiConsumer<Settlement, Failure> lost) {
        this.operations = operations;
        this.settled = settled;
        this.lost = lost;
    }

    /**
     * Blocks until all are answered, and returns the last applied request. Throws at any failure other than a lost lease.
     *
     * @param all differ only in their leases
     */
    Optional<Operations.Done> send(List<Settlement> all) {
        int room = operations.frameLimit().orElse(QueueCommand.MAX_BATCH_BYTES) - TRANSACTION_HEAD_BYTES;
        int fitting = room / (Integer.BYTES + QueueOps.encode(all.get(0)).length);
        int most = Math.max(1, Math.min(fitting, QueueCommand.Transaction.MAX_OPERATIONS));
        for (int from = 0; from < all.size(); from += most) {
            List<Settlement> step = all.subList(from, Math.min(all.size(), from + most));
            if (step.size() == 1 || !sendTogether(step)) {
                step.forEach(this::sendAlone);
            }
        }
        return last;
    }

    /** Returns false if nothing has changed, and single requests may do better. */
    private boolean sendTogether(List<Settlement> step) {
        boolean wasFirst = isFirst;
        List<byte[]> replies;
        try {
            replies = TransactionOps.TRANSACTION.decodeReply(request(new QueueCommand.Transaction(List.copyOf(step))));
        } catch (Failure failure) {
            if (failure.isRejected(Reason.REQUEST_ID_REUSED)) {
                // The interrupted command was sending single requests.
                isFirst = wasFirst;
            } else if (Stream.of(Reason.LEASE_LOST, Reason.NO_SPACE, Reason.TOO_LARGE, Reason.LIMIT_EXCEEDED)
                    .noneMatch(failure::isRejected)) {
                throw failure;
            }
            return false;
        }
        for (int i = 0; i < step.size(); i++) {
            settled.accept(step.get(i), replies.get(i));
        }
        return true;
    }

    private void sendAlone(Settlement settlement) {
        try {
            settled.accept(settlement, request(settlement));
        } catch (Failure failure) {
            if (!failure.isRejected(Reason.LEASE_LOST)) {
                throw failure;
            }
            lost.accept(settlement, failure);
        }
    }

    private byte[] request(QueueCommand command) {
        boolean first = isFirst;
        isFirst = false;
        Operations.Done done = first ? operations.change(command) : operations.changeAnew(command);
        last = Optional.of(done);
        return done.applied().reply();
    }
}
