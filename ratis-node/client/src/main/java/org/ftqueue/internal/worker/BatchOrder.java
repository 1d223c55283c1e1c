package org.ftqueue.internal.worker;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.ftqueue.api.Label;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.client.PermanentFailureException;

/** Finds commands that would reach a batch before an earlier command that stays with the run. The cluster would refuse one of them. */
final class BatchOrder {
    private BatchOrder() {}

    /** Throws {@link PermanentFailureException} if the saved commands cannot go before those that stay. */
    static void require(List<QueueCommand> saved, List<QueueCommand> staying) {
        for (QueueCommand command : staying) {
            if (command instanceof QueueCommand.OpenBatch open
                    && hasMember(saved, open.batch().name())
                    && !saved.contains(open)) {
                throw new PermanentFailureException(
                        "a step pushes to batch '" + open.batch().name()
                                + "', which would be opened only with the acknowledgement; open it in a step");
            }
        }
        for (QueueCommand command : saved) {
            if (command instanceof QueueCommand.CloseBatch close && hasMember(staying, close.name())) {
                throw new PermanentFailureException("a step closes batch '" + close.name()
                        + "' before the pushes outside the step are stored; close it outside the step");
            }
        }
    }

    /**
     * Throws {@link IllegalStateException} if a relay could bring the command to its batch too early or too late.
     *
     * @param open the batches that the transaction of once has opened, and not closed
     */
    static void requireInOnce(QueueCommand command, Set<Label> open, Supplier<List<QueueCommand>> staying) {
        if (command instanceof QueueCommand.OpenBatch nested
                && nested.batch().parent().isPresent()) {
            throw new IllegalStateException("the parent of batch '"
                    + nested.batch().name() + "' could finish before the outbox has opened it; open it after once");
        }
        Label batch = neededBatch(command).filter(name -> !open.contains(name)).orElse(null);
        if (batch == null) {
            return;
        } else if (!(command instanceof QueueCommand.CloseBatch)) {
            throw new IllegalStateException("a push inside once names batch '" + batch
                    + "', which this transaction has not opened; return what the push needs, and push after once");
        } else if (staying.get().stream()
                .anyMatch(earlier -> earlier instanceof QueueCommand.OpenBatch opened
                        ? opened.batch().name().equals(batch)
                        : hasMember(List.of(earlier), batch))) {
            throw new IllegalStateException("once closes batch '" + batch
                    + "' before the run's earlier commands for it are stored; close it after once");
        }
    }

    /** Returns the batch that must exist for this command. */
    private static Optional<Label> neededBatch(QueueCommand command) {
        if (command instanceof QueueCommand.Push push) {
            return push.options().batch();
        } else if (command instanceof QueueCommand.OpenBatch open) {
            return open.batch().parent();
        }
        return command instanceof QueueCommand.CloseBatch close ? Optional.of(close.name()) : Optional.empty();
    }

    private static boolean hasMember(List<QueueCommand> commands, Label batch) {
        return commands.stream()
                .anyMatch(command -> !(command instanceof QueueCommand.CloseBatch)
                        && neededBatch(command).equals(Optional.of(batch)));
    }
}
