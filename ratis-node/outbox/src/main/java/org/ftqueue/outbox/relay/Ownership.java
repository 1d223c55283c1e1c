package org.ftqueue.outbox.relay;

import java.sql.SQLException;
import java.util.HexFormat;
import java.util.Optional;
import org.ftqueue.api.Label;
import org.ftqueue.client.FtqClient;
import org.ftqueue.internal.queue.OutboxReport;
import org.ftqueue.internal.queue.OutboxReport.Owner;
import org.ftqueue.internal.queue.OutboxReport.State;
import org.ftqueue.internal.wire.OneLine;
import org.ftqueue.outbox.relay.IdentityTable.Identity;

/**
 * A relay's right to move the rows of a database. The column {@code owner} has the id of one cluster and the name of the database, and
 * a relay goes on only if both are its own. {@link #mayClaim} lists the cases in which it writes them itself; in any other, an operator
 * must use {@link Adoption}. Python's {@code ownership.py} has the same rules.
 *
 * @param report of the cluster, with the state of the checkpoint's queue
 */
record Ownership(Identity identity, OutboxReport report) {
    private static final String TEMPORARY = "temporary-";

    /** The database does not belong to the relay's cluster. */
    static final class OtherOwner extends IllegalStateException {
        private static final long serialVersionUID = 1;

        /** Differs from that of an earlier error if the cause does, or if about twice as many rows wait. */
        final String kind;

        private OtherOwner(String cause, long rows, String remedy) {
            super(cause + ", so this relay moves no rows (waiting: " + rows + "); " + remedy);
            this.kind = cause + Long.highestOneBit(rows);
        }
    }

    /** Reads who owns the outbox. Blocks. */
    static Ownership read(OutboxTable table, FtqClient client) throws SQLException, InterruptedException {
        Identity identity = table.identity.read();
        return new Ownership(identity, Checkpoint.report(client, identity.checkpointQueue()));
    }

    /**
     * Makes sure that the outbox is this cluster's, and that it has a checkpoint. From then on, the table gives rows only while that
     * holds. Blocks.
     *
     * @throws OtherOwner if the relay must not move its rows
     */
    static OutboxReport.Entry require(OutboxTable table, FtqClient client) throws SQLException, InterruptedException {
        while (true) {
            Ownership found = read(table, client);
            Identity identity = found.identity;
            Optional<OutboxReport.Entry> checkpoint = found.checkpoint()
                    .filter(entry ->
                            entry.state() != State.EMPTY && entry.database().isPresent());
            if (!found.isOwn() && found.cluster().testKitSinceMillis().isEmpty()) {
                table.identity.replace(identity, found.claim(), found.labelOfClaim(table));
            } else if (checkpoint.isEmpty()) {
                Checkpoint.open(client, table.statements().opening(identity));
            } else {
                table.restrictTo(identity, found.cluster().testKitSinceMillis());
                return checkpoint.get();
            }
        }
    }

    Owner cluster() {
        return report.owner();
    }

    Optional<OutboxReport.Entry> checkpoint() {
        return report.checkpoints().stream().findFirst();
    }

    boolean isOwn() {
        return identity.owner().equals(claim());
    }

    /** Returns what the column {@code owner} has while this cluster owns the outbox. */
    String claim() {
        return claim(cluster(), identity.name());
    }

    static String claim(Owner cluster, String database) {
        return (cluster.temporary() ? TEMPORARY : "") + claim(cluster.id(), database);
    }

    private static String claim(long id, String database) {
        return HexFormat.of().toHexDigits(id) + (database.isEmpty() ? "" : " " + database);
    }

    /** Copies of a database that was used in a test must not share a checkpoint. Any other claim keeps it, with the grants on it. */
    private Label labelOfClaim(OutboxTable table) throws SQLException {
        if (!mayClaim()) {
            throw refusal(table);
        }
        return identity.isCopied() || identity.owner().startsWith(TEMPORARY)
                ? IdentityTable.newLabel()
                : identity.checkpointQueue();
    }

    private boolean mayClaim() {
        String owner = identity.owner();
        if (owner.isEmpty()) {
            // An older release has relayed it.
            return !identity.isCopied()
                    && !isRestoredWithCheckpoint()
                    && (hasCheckpoint(State.READY) || hasCheckpoint(State.BUSY));
        }
        return owner.equals(IdentityTable.UNCLAIMED)
                || (owner.startsWith(TEMPORARY) && !namesThisCluster())
                || (cluster().adoptsRestored() && isOfBackup());
    }

    /** No operator has adopted the backup's databases yet. Below level 10, only the pause tells of a restore. */
    private boolean isRestoredWithCheckpoint() {
        return hasCheckpoint(State.PAUSED)
                || (checkpoint().isPresent()
                        && cluster().restoredFrom() != 0
                        && !cluster().adoptsRestored());
    }

    private boolean hasCheckpoint(State state) {
        return checkpoint().filter(entry -> entry.state() == state).isPresent();
    }

    private boolean namesThisCluster() {
        return identity.owner().startsWith(claim(cluster(), ""));
    }

    /** A database that the original has adopted since has a new label, which this cluster lacks. */
    private boolean isOfBackup() {
        return checkpoint().isPresent()
                && identity.owner().equals(claim(cluster().restoredFrom(), identity.name()));
    }

    /** Returns the name under which the outbox was claimed, if the database has another one now. */
    private Optional<String> formerName() {
        String[] parts = identity.owner().split(" ", 2);
        return Optional.of(parts.length == 2 ? parts[1] : identity.storedName())
                .filter(name -> !name.equals(identity.name()));
    }

    /** Returns a clause that says whose outbox it is. */
    String describe() {
        String cluster = identity.owner().split(" ", 2)[0];
        String owner;
        if (namesThisCluster()) {
            owner = "this cluster";
        } else if (isOfBackup() || (cluster.isEmpty() && isRestoredWithCheckpoint())) {
            owner = "the cluster from which this one was restored";
        } else if (cluster.isEmpty()) {
            owner = "the cluster that has relayed it before 0.11.0";
        } else {
            owner = cluster.equals(IdentityTable.UNCLAIMED) ? "no cluster" : "another cluster (" + cluster + ")";
        }
        return OneLine.of(formerName()
                        .map(name -> "the database '" + identity.name()
                                + "' was copied or renamed: its outbox belongs to '" + name + "' and ")
                        .orElse("the outbox of this database belongs to ")
                + owner);
    }

    private OtherOwner refusal(OutboxTable table) throws SQLException {
        String remedy;
        if (formerName().isEmpty() && (isOfBackup() || (identity.owner().isEmpty() && isRestoredWithCheckpoint()))) {
            remedy = "unless this is a rehearsal, run: ftq outbox adopt --restored";
        } else {
            remedy =
                    "check the addresses of database and cluster. To give the database to this cluster, run: ftq outbox adopt "
                            + (identity.name().isEmpty() ? "--sql" : "--database URL");
        }
        return new OtherOwner(describe(), table.backlog().rows(), remedy);
    }
}
