package org.ftqueue.outbox;

import java.sql.SQLException;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Supplier;
import org.ftqueue.api.Label;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.Reason;
import org.ftqueue.api.RejectedException;
import org.ftqueue.client.FtqClient;
import org.ftqueue.internal.wire.WireException;
import org.ftqueue.internal.wire.queue.QueueOps;
import org.ftqueue.outbox.OutboxTable.Row;
import org.jspecify.annotations.Nullable;

/**
 * One relay's run from reading the checkpoint until the table is empty. It is not used again after an exception. For one thread.
 *
 * <p>Invariant: a row that was pushed is deleted, or listed in the current checkpoint. So the order is always: know the checkpoint, delete
 * its rows, select, and push only if the checkpoint is still the same.
 */
final class Transfer {
    /** These can be about a row, its queue or its batch. Other reasons are always about the whole cluster. */
    private static final Set<Reason> ABOUT_A_ROW = EnumSet.of(
            Reason.NO_SUCH_QUEUE,
            Reason.LIMIT_EXCEEDED,
            Reason.NO_SPACE,
            Reason.TOO_LARGE,
            Reason.MALFORMED,
            Reason.NOT_YET,
            Reason.ACCESS_DENIED,
            Reason.NO_SUCH_BATCH,
            Reason.BATCH_CLOSED,
            Reason.BATCH_CONFLICT,
            Reason.UNKNOWN);

    /** A member that is refused for one of these keeps its place in its queue. For any other reason, it holds only its batch. */
    private static final Set<Reason> ABOUT_A_QUEUE =
            EnumSet.of(Reason.NO_SUCH_QUEUE, Reason.LIMIT_EXCEEDED, Reason.NO_SPACE);

    private final OutboxTable table;
    private final FtqClient client;
    private final RefusedRows refused;
    private final WaitingGroups groups;
    private final HeldBatches held;
    private final LongAdder moved;
    private final Set<String> heldInRound = new HashSet<>();
    private final Label label;
    private Checkpoint checkpoint;

    /** Whether the last round had space left. */
    private boolean caughtUp = true;

    /** Whether this relay wrote {@link #checkpoint}. */
    private boolean written;

    /** Whether it may replace the checkpoint without moving a row. A standby would take the active role away by that. */
    private boolean mayProbe;

    /** How {@link #run} has ended. */
    enum End {
        /** It has found rows, so there may be more. */
        MORE,
        DONE,
        /** Another relay got in between, and this transfer is not used again. */
        OVERTAKEN
    }

    /** {@link #round}, {@link #refreshAndRound} or {@link #retry}. */
    @FunctionalInterface
    interface Work {
        boolean on(Transfer transfer) throws SQLException, InterruptedException;
    }

    /** @param own the checkpoint that this relay wrote last; null for none */
    Transfer(
            OutboxTable table,
            FtqClient client,
            RefusedRows refused,
            WaitingGroups groups,
            HeldBatches held,
            LongAdder moved,
            @Nullable Checkpoint own)
            throws SQLException, InterruptedException {
        this.table = table;
        this.client = client;
        this.refused = refused;
        this.groups = groups;
        this.held = held;
        this.moved = moved;
        this.label = ownCheckpointQueue(table, client);
        this.checkpoint = Checkpoint.read(client, label);
        this.written = checkpoint.equals(own);
        this.mayProbe = written;
        table.delete(checkpoint.rows());
    }

    Label label() {
        return label;
    }

    /** Returns the checkpoint if this relay wrote it, and else null. */
    @Nullable
    Checkpoint own() {
        return written ? checkpoint : null;
    }

    boolean isCaughtUp() {
        return caughtUp;
    }

    void actAsActive() {
        mayProbe = true;
    }

    /** Two tables with one checkpoint would overwrite each other's lists. The table may also have been renamed, with rows still listed. */
    private static Label ownCheckpointQueue(OutboxTable table, FtqClient client)
            throws SQLException, InterruptedException {
        Supplier<Label> newLabel = () -> Ownership.newLabel(client);
        OutboxTable.Identity identity = table.identity(newLabel);
        if (!identity.copied() && !Ownership.isLeftByTestKit(client, identity.checkpointQueue())) {
            return identity.checkpointQueue();
        }
        if (identity.copied()) {
            table.delete(Checkpoint.rowsIn(client, identity.checkpointQueue()));
            OutboxRelay.LOG.log(
                    System.Logger.Level.WARNING,
                    "the outbox was copied or renamed, and gets a new checkpoint; destroy queue '"
                            + identity.checkpointQueue() + "' if the original is gone");
        }
        table.replace(identity, newLabel.get());
        return table.identity(newLabel).checkpointQueue();
    }

    End run(Work work) throws SQLException, InterruptedException {
        try {
            return work.on(this) ? End.MORE : End.DONE;
        } catch (RejectedException e) {
            if (e.reason() != Reason.LEASE_LOST) {
                throw e;
            }
            written = false;
            if (Checkpoint.read(client, label).equals(checkpoint)) {
                checkpoint.renew(client);
            }
            return End.OVERTAKEN;
        }
    }

    /** Replaces the checkpoint even without rows, and then does a {@link #round}. */
    boolean refreshAndRound() throws SQLException, InterruptedException {
        push(List.of());
        return round();
    }

    /** Does a {@link #retry}, and moves the oldest rows. Returns whether it has found any. */
    boolean round() throws SQLException, InterruptedException {
        boolean released = retry();
        heldInRound.clear();
        List<Row> rows = table.oldestExcept(
                refused.names(), groups.marks(), groups.refused().rows());
        move(groups.setAside(rows));
        caughtUp = !OutboxTable.fillRound(rows);
        if (!released && !heldInRound.isEmpty()) {
            held.readReasons();
        }
        return released || !rows.isEmpty();
    }

    /** Tries the refused rows whose pause has ended. Returns whether a held batch goes on. */
    boolean retry() throws SQLException, InterruptedException {
        for (Map.Entry<String, RowKey> due : refused.due().entrySet()) {
            if (move(table.find(due.getValue()).stream()
                    .filter(row -> !row.held() && row.queue().equals(due.getKey()))
                    .filter(row -> groups.awaitedBy(row).isEmpty())
                    .toList())) {
                refused.names().remove(due.getKey());
            }
        }
        if (caughtUp) {
            // The rows of waiting groups are the oldest, and would otherwise fill every round.
            retryGroups();
        }
        boolean released = false;
        for (OutboxTable.Held due : held.due()) {
            released |= move(table.find(due.key()));
        }
        if (released) {
            held.endPause();
        }
        return released;
    }

    private void retryGroups() throws SQLException, InterruptedException {
        for (Map.Entry<String, RowKey> due : groups.refused().due().entrySet()) {
            List<Row> rows = table.find(due.getValue()).stream()
                    .filter(row -> !row.held() && groups.awaitedBy(row).equals(Optional.of(due.getKey())))
                    .toList();
            if (rows.stream().noneMatch(refused::holdsBack) && move(rows)) {
                groups.refused().names().remove(due.getKey());
                // Its further rows may be older than the one for which the queue waits. The next round finds that one
                // again.
                rows.forEach(row -> refused.names().remove(row.queue()));
            }
        }
    }

    /** Returns whether the rows were accepted at once. Otherwise it halves them until it has found those that are refused. */
    private boolean move(List<Row> rows) throws SQLException, InterruptedException {
        try {
            if (!rows.isEmpty()) {
                push(rows);
            }
            return true;
        } catch (RejectedException e) {
            if (!ABOUT_A_ROW.contains(e.reason())) {
                throw e;
            }
            if (rows.size() == 1) {
                if (mayProbe
                        && !rows.get(0).held()
                        && !refused.names().contains(rows.get(0).queue())
                        && groups.awaitedBy(rows.get(0)).isEmpty()) {
                    // If the checkpoint alone is refused too, the row is not the cause.
                    push(List.of());
                }
                report(rows.get(0), e);
            } else {
                int half = rows.size() / 2;
                move(rows.subList(0, half));
                move(rows.stream()
                        .skip(half)
                        .filter(row -> row.isAboutItsBatch() || !refused.names().contains(row.queue()))
                        .filter(row -> groups.awaitedBy(row).isEmpty())
                        .filter(row -> !heldInRound.contains(row.batch()))
                        .toList());
            }
            return false;
        }
    }

    private void push(List<Row> rows) throws SQLException, InterruptedException {
        checkpoint = checkpoint.replace(
                client,
                rows.stream().map(Row::key).toList(),
                rows.stream().map(Transfer::decode).toList());
        written = true;
        mayProbe = true;
        moved.add(rows.size());
        table.delete(checkpoint.rows());
    }

    private static QueueCommand decode(Row row) {
        if (row.fault() != null) {
            throw new RejectedException(Reason.MALFORMED, row.fault().reason() + "; correct the row, or delete it");
        }
        try {
            QueueCommand command = QueueOps.decodeCommand(row.push());
            if (command instanceof QueueCommand.Push
                    || command instanceof QueueCommand.OpenBatch
                    || command instanceof QueueCommand.CloseBatch) {
                return command;
            }
        } catch (WireException malformed) {
            // Reported like any other command.
        }
        throw new RejectedException(
                Reason.MALFORMED,
                "the row is not a command of this version; upgrade the application, or delete the row");
    }

    private void report(Row row, RejectedException refusal) throws SQLException {
        String reason = refusal.rejection().withoutStep().hint();
        String batch = row.batch();
        if (batch != null && (row.held() || row.isAboutItsBatch() || !ABOUT_A_QUEUE.contains(refusal.reason()))) {
            table.hold(row.key(), reason);
            held.refused(batch, refusal.reason());
            heldInRound.add(batch);
            if (!row.held()) {
                warn(row, "later rows for batch '" + batch + "'", reason);
            }
            return;
        }
        // A row holds back either its group or its queue.
        Optional<String> group = groups.blamed(row, refusal);
        if (group.isPresent()) {
            refused.removeIfItIs(row);
            if (groups.setBehindAnother(group.get(), row)) {
                return;
            }
        } else {
            groups.awaitedBy(row).ifPresent(groups.refused().names()::remove);
        }
        RefusedRows waiting = group.isPresent() ? groups.refused() : refused;
        String name = group.orElse(row.queue());
        boolean noted = waiting.has(name, row, reason);
        if (waiting.add(name, row, reason, refusal.reason())) {
            warn(
                    row,
                    group.map(WaitingGroups::laterRowsOf).orElse("later rows for queue '" + row.queue() + "'"),
                    reason);
        }
        if (!noted) {
            table.noteRefusal(row.key(), reason);
        }
    }

    private static void warn(Row row, String waiting, String reason) {
        OutboxRelay.LOG.log(
                System.Logger.Level.WARNING,
                "row " + row.key().id() + " of ftq_outbox is refused, and " + waiting + " wait for it: " + reason);
    }
}
