package org.ftqueue.client;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.ftqueue.api.Label;
import org.ftqueue.api.QueueCommand;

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

    /** Returns whether the command closes a batch to which the staying ones add members. */
    static boolean closesEarly(QueueCommand command, List<QueueCommand> staying) {
        return command instanceof QueueCommand.CloseBatch close && hasMember(staying, close.name());
    }

    /** Returns the commands after copies of the staying ones that open their batches. An equal open changes nothing. */
    static List<QueueCommand> withTheirOpens(List<QueueCommand> commands, List<QueueCommand> staying) {
        List<QueueCommand> all = new ArrayList<>(commands);
        for (int i = staying.size() - 1; i >= 0; i--) {
            if (staying.get(i) instanceof QueueCommand.OpenBatch open
                    && all.stream()
                            .anyMatch(command -> neededBatch(command)
                                    .equals(Optional.of(open.batch().name())))) {
                all.add(0, open);
            }
        }
        return all;
    }

    /** Returns the batch that must exist for this command. */
    static Optional<Label> neededBatch(QueueCommand command) {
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
