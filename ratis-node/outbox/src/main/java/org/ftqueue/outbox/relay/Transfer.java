package org.ftqueue.outbox.relay;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.LongAdder;
import org.ftqueue.api.Label;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.Reason;
import org.ftqueue.api.RejectedException;
import org.ftqueue.client.FtqClient;
import org.ftqueue.internal.queue.OutboxReport;
import org.ftqueue.internal.wire.WireException;
import org.ftqueue.internal.wire.queue.QueueOps;
import org.ftqueue.outbox.relay.OutboxTable.Row;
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

    /** Halving a round costs about two requests for each refused row, one after the other. Beyond this, it asks for all at once. */
    private static final int FEW_REFUSALS = 8;

    private final OutboxTable table;
    private final FtqClient client;
    private final RefusedRows refused;
    private final WaitingGroups groups;
    private final HeldBatches held;
    private final LongAdder moved;
    private final Set<String> heldInRound = new HashSet<>();
    private final Map<RowKey, String> unwrittenRefusals = new HashMap<>();
    private final Map<RowKey, String> unwrittenHolds = new HashMap<>();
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
        OutboxReport.Entry queue = Ownership.require(table, client);
        this.label = queue.label();
        this.checkpoint = Checkpoint.read(client, queue);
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

    End run(Work work) throws SQLException, InterruptedException {
        try {
            return work.on(this) ? End.MORE : End.DONE;
        } catch (RejectedException e) {
            if (e.reason() != Reason.LEASE_LOST) {
                throw e;
            }
            written = false;
            if (Checkpoint.state(client, label)
                    .filter(queue -> queue.state() == OutboxReport.State.READY && checkpoint.isIn(queue))
                    .isPresent()) {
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
        moveRound(groups.setAside(rows));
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
            if (rows.stream().anyMatch(refused::holdsBack)) {
                groups.refused().postpone(due.getKey());
            } else if (move(rows)) {
                groups.refused().names().remove(due.getKey());
                // Its further rows may be older than the one for which the queue waits. The next round finds that one
                // again.
                rows.forEach(row -> refused.names().remove(row.queue()));
            }
        }
    }

    private void moveRound(List<Row> rows) throws SQLException, InterruptedException {
        RejectedException refusal = refusalOf(rows);
        if (refusal == null) {
            return;
        }
        List<Row> firsts = firstOfEach(rows);
        if (firsts.size() <= FEW_REFUSALS) {
            split(rows, refusal);
            return;
        }
        probe();
        Iterator<Optional<RejectedException>> answers = checkpoint
                .refusalsOf(client, firsts.stream().map(Transfer::decode).toList())
                .iterator();
        Map<String, RowKey> heads = new HashMap<>();
        rows.forEach(row -> heads.putIfAbsent(row.queue(), row.key()));
        for (Row row : firsts) {
            RejectedException answer = answers.next()
                    .filter(each -> ABOUT_A_ROW.contains(each.reason()))
                    .orElse(null);
            // A queue or group must wait for its oldest row.
            if (answer != null && (row.key().equals(heads.get(row.queue())) || holdsItsBatch(row, answer))) {
                report(row, answer);
            }
        }
        writeRefusals();
        move(withoutWaiting(rows));
    }

    /** Returns the well-formed rows that are the first of their batch, or without a batch the first of their queue. */
    private static List<Row> firstOfEach(List<Row> rows) {
        Set<String> queues = new HashSet<>();
        Set<String> batches = new HashSet<>();
        List<Row> firsts = new ArrayList<>();
        for (Row row : rows) {
            boolean firstOfQueue = queues.add(row.queue());
            if ((row.batch() == null ? firstOfQueue : batches.add(row.batch())) && isWellFormed(row)) {
                firsts.add(row);
            }
        }
        return firsts;
    }

    private static boolean isWellFormed(Row row) {
        try {
            decode(row);
            return true;
        } catch (RejectedException malformed) {
            return false;
        }
    }

    /** Returns whether the rows were accepted at once. Otherwise it halves them until it has found those that are refused. */
    private boolean move(List<Row> rows) throws SQLException, InterruptedException {
        RejectedException refusal = refusalOf(rows);
        if (refusal != null) {
            split(rows, refusal);
        }
        return refusal == null;
    }

    /** Pushes the rows, and returns null; or returns a refusal that can be about one of them. */
    private @Nullable RejectedException refusalOf(List<Row> rows) throws SQLException, InterruptedException {
        try {
            if (!rows.isEmpty()) {
                push(rows);
            }
            return null;
        } catch (RejectedException e) {
            if (!ABOUT_A_ROW.contains(e.reason())) {
                throw e;
            }
            return e;
        }
    }

    private void split(List<Row> rows, RejectedException refusal) throws SQLException, InterruptedException {
        if (rows.size() > 1) {
            move(rows.subList(0, rows.size() / 2));
            move(withoutWaiting(rows.subList(rows.size() / 2, rows.size())));
            return;
        }
        Row row = rows.get(0);
        if (!row.held()
                && !refused.names().contains(row.queue())
                && groups.awaitedBy(row).isEmpty()) {
            probe();
        }
        report(row, refusal);
        writeRefusals();
    }

    /** If the checkpoint alone is refused too, no row is the cause. */
    private void probe() throws SQLException, InterruptedException {
        if (mayProbe) {
            push(List.of());
        }
    }

    private List<Row> withoutWaiting(List<Row> rows) {
        return rows.stream()
                .filter(row -> row.isAboutItsBatch() || !refused.names().contains(row.queue()))
                .filter(row -> groups.awaitedBy(row).isEmpty())
                .filter(row -> !heldInRound.contains(row.batch()))
                .toList();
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

    private static boolean holdsItsBatch(Row row, RejectedException refusal) {
        return row.batch() != null
                && (row.held() || row.isAboutItsBatch() || !ABOUT_A_QUEUE.contains(refusal.reason()));
    }

    private void writeRefusals() throws SQLException {
        table.noteRefusals(unwrittenHolds, true);
        table.noteRefusals(unwrittenRefusals, false);
        unwrittenHolds.clear();
        unwrittenRefusals.clear();
    }

    /** Notes what waits for this row. {@link #writeRefusals} must follow. */
    private void report(Row row, RejectedException refusal) throws SQLException {
        String reason = refusal.rejection().withoutStep().hint();
        String batch = row.batch();
        if (batch != null && holdsItsBatch(row, refusal)) {
            unwrittenHolds.put(row.key(), reason);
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
            unwrittenRefusals.put(row.key(), reason);
        }
    }

    private static void warn(Row row, String waiting, String reason) {
        Relay.LOG.log(
                System.Logger.Level.WARNING,
                "row " + row.key().id() + " of ftq_outbox is refused, and " + waiting + " wait for it: " + reason);
    }
}
