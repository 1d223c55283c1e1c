package org.ftqueue.outbox.relay;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Optional;
import org.ftqueue.api.Item;
import org.ftqueue.api.Label;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueRef;
import org.ftqueue.internal.env.Clock;
import org.ftqueue.internal.env.Randomness;
import org.ftqueue.internal.wire.queue.QueueOps;

/** Checks commands, and inserts them into the outbox. */
public final class NewRows {
    /** The name by which a connection finds the table on its own search path. */
    public static final String TABLE = "ftq_outbox";

    private static final Randomness TOKENS = Randomness.system();

    private NewRows() {}

    /** Checks a push, or the opening or closing of a batch, and inserts it into the table of this name. Returns its token. */
    public static long insert(Connection transaction, String table, QueueCommand command) throws SQLException {
        if (command instanceof QueueCommand.Push push) {
            check(push);
            String queue = push.queue() instanceof QueueRef.ByLabel named
                    ? named.label().toString()
                    : push.queue().toString();
            return insert(transaction, table, queue, push.options().batch(), command);
        } else if (command instanceof QueueCommand.OpenBatch open) {
            if (open.batch().parent().isPresent()) {
                throw new IllegalArgumentException(
                        "the parent of batch '" + open.batch().name()
                                + "' could finish before the outbox has opened it; open it outside the transaction");
            }
            return insert(
                    transaction,
                    table,
                    OutboxTable.NO_QUEUE,
                    Optional.of(open.batch().name()),
                    command);
        } else if (command instanceof QueueCommand.CloseBatch close) {
            return insert(transaction, table, OutboxTable.NO_QUEUE, Optional.of(close.name()), command);
        } else {
            throw new IllegalArgumentException("the outbox takes only pushes, and the opening and closing of batches");
        }
    }

    private static void check(QueueCommand.Push push) {
        long latestMillis = Clock.system().timeOfDayMillis() + PushOptions.MAX_MILLIS;
        Optional<Instant> late = push.options().dueAt().filter(due -> due.toEpochMilli() > latestMillis);
        if (late.isPresent()) {
            throw new IllegalArgumentException("an item is due in at most 366 days, not at " + late.get());
        }
        // A row must fit one command beside the checkpoint. Each body is stored with its length.
        long bytes = push.items().stream()
                .mapToLong(body -> Integer.BYTES + body.length)
                .sum();
        if (bytes > Integer.BYTES + Item.MAX_BYTES) {
            throw new IllegalArgumentException(
                    "the bodies of one push in a transaction have at most 1 MiB together; push them one by one");
        }
    }

    private static long insert(
            Connection transaction, String table, String queue, Optional<Label> batch, QueueCommand command)
            throws SQLException {
        long token = TOKENS.bits64();
        OutboxTable.insert(
                transaction,
                table,
                token,
                queue,
                batch.map(Label::toString).orElse(null),
                command instanceof QueueCommand.CloseBatch,
                QueueOps.encode(command));
        return token;
    }
}
