package org.ftqueue.outbox.relay;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javax.sql.DataSource;
import org.ftqueue.api.Label;
import org.ftqueue.api.Reason;
import org.ftqueue.api.RejectedException;
import org.ftqueue.client.FtqClient;
import org.ftqueue.internal.queue.OutboxReport;
import org.ftqueue.internal.queue.OutboxReport.State;
import org.ftqueue.outbox.relay.IdentityTable.Identity;

/**
 * Gives a database to a cluster, whoever has owned it. For FTQueue's own shell, not for applications. Methods block.
 *
 * <p>It first takes the outbox from all relays, and only then reads the old checkpoint. A round that a relay of this cluster has read
 * before is then either in that checkpoint, or fails. An adoption that was interrupted can be repeated.
 *
 * @hidden
 */
@SuppressWarnings("InvalidBlockTag") // Error Prone does not know @hidden.
public final class Adoption {
    /** Begins the owner during an adoption. The label of the old checkpoint follows. */
    private static final String UNFINISHED = "unfinished-adoption-of-";

    private final OutboxTable table;
    private final FtqClient client;
    private final Ownership found;
    private final Label oldLabel;
    private final long lastId;

    /** Reads the owner, and notes which rows wait now. */
    public Adoption(DataSource database, FtqClient client) throws SQLException, InterruptedException {
        this.table = new OutboxTable(database);
        this.client = client;
        this.found = Ownership.read(table, client);
        String owner = found.identity().owner();
        this.oldLabel = owner.startsWith(UNFINISHED)
                ? Label.of(owner.substring(UNFINISHED.length()))
                : found.identity().checkpointQueue();
        this.lastId = table.lastId();
    }

    /** Returns whether the cluster owns the database already. */
    public boolean isOwn() {
        return found.isOwn();
    }

    /** Returns a clause that says whose outbox it is. */
    public String owner() {
        return found.describe();
    }

    /** Returns the label of the database's checkpoint so far, if this cluster has it. */
    public Optional<Label> oldCheckpoint() throws InterruptedException {
        return Checkpoint.state(client, oldLabel).map(OutboxReport.Entry::label);
    }

    /** Counts the rows that this cluster has not got. */
    public long waitingRows() throws SQLException, InterruptedException {
        return table.countUpTo(lastId, pushedRows());
    }

    private List<RowKey> pushedRows() throws InterruptedException {
        Optional<OutboxReport.Entry> old =
                Checkpoint.state(client, oldLabel).filter(entry -> entry.state() != State.EMPTY);
        return old.isPresent() ? Checkpoint.rowsIn(client, old.get()) : List.of();
    }

    /**
     * Makes this cluster the owner, with a new checkpoint, and returns its label.
     *
     * @param dropRows whether the rows of {@link #waitingRows} are deleted. Otherwise they become jobs
     */
    public Label adopt(boolean dropRows) throws SQLException, InterruptedException {
        Label label = IdentityTable.newLabel();
        Identity withoutOwner = change(found.identity(), UNFINISHED + oldLabel, label);
        endRoundsInFlight();
        table.delete(pushedRows());
        if (dropRows) {
            table.deleteUpTo(lastId);
        }
        change(withoutOwner, found.claim(), label);
        return label;
    }

    private Identity change(Identity old, String owner, Label label) throws SQLException {
        table.identity.replace(old, owner, label);
        Identity now = table.identity.read();
        if (!now.owner().equals(owner) || !now.checkpointQueue().equals(label)) {
            throw new SQLException("its owner has changed meanwhile; run the command again");
        }
        return now;
    }

    /**
     * Replaces the old checkpoint with a copy, so that no relay has the current one. The original of a copied database may still use it.
     */
    private void endRoundsInFlight() throws InterruptedException {
        long lost = -1;
        while (true) {
            Optional<OutboxReport.Entry> old =
                    Checkpoint.state(client, oldLabel).filter(entry -> entry.state() == State.READY);
            if (old.isEmpty()) {
                return;
            }
            Checkpoint current = Checkpoint.read(client, old.get());
            try {
                if (current.number() == lost) {
                    current.renew(client);
                } else {
                    current.replace(client, current.rows(), List.of());
                }
                return;
            } catch (RejectedException e) {
                if (e.reason() != Reason.LEASE_LOST) {
                    throw e;
                }
                lost = current.number();
            }
        }
    }

    /** Returns the effect of {@link #adopt} as statements for one transaction. No relay may run before they have. */
    public List<String> statements(boolean dropRows) throws SQLException, InterruptedException {
        OutboxName name = table.statements().name();
        return statements(
                name.rows(),
                List.of(pushedRows()),
                dropRows ? Optional.of("id <= " + lastId) : Optional.empty(),
                "place = " + name.dialect().literal(found.identity().name()) + ", owner = "
                        + name.dialect().literal(found.claim()));
    }

    /** As {@link #statements(boolean)}, for an embedded database. Its label is unknown, so the rows of all these checkpoints go. */
    public static List<String> statementsForFile(
            FtqClient client, OutboxReport.Owner cluster, List<OutboxReport.Entry> checkpoints, boolean dropRows)
            throws InterruptedException {
        List<List<RowKey>> pushed = new ArrayList<>();
        for (OutboxReport.Entry each : checkpoints) {
            if (each.state() != State.EMPTY && !each.inMemory()) {
                pushed.add(Checkpoint.rowsIn(client, each));
            }
        }
        return statements(
                NewRows.TABLE,
                pushed,
                dropRows ? Optional.of("id > 0") : Optional.empty(),
                "owner = '" + Ownership.claim(cluster, "") + "'");
    }

    private static List<String> statements(
            String table, List<List<RowKey>> pushed, Optional<String> dropped, String assignments) {
        List<String> statements = new ArrayList<>();
        pushed.stream()
                .filter(keys -> !keys.isEmpty())
                .forEach(keys -> statements.add("DELETE FROM " + table + " WHERE " + OutboxTable.among(keys)));
        dropped.ifPresent(condition -> statements.add("DELETE FROM " + table + " WHERE " + condition));
        statements.add("UPDATE " + table + "_identity SET checkpoint_queue = '" + IdentityTable.newLabel() + "', "
                + assignments + " WHERE id = 1");
        return statements;
    }
}
