package org.ftqueue.outbox.relay;

import java.sql.SQLException;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.ftqueue.api.Label;
import org.ftqueue.internal.env.Randomness;

/** The reads and writes of {@code ftq_outbox_identity}, whose only row names the checkpoint and the owner. Thread-safe; methods block. */
public final class IdentityTable {
    /** The owner of an outbox that no relay has used. */
    static final String UNCLAIMED = "none";

    private final Statements statements;

    /** What is known to be durable. This only saves flushes. */
    private volatile List<Identity> durable = List.of();

    /**
     * The row, and where it was read.
     *
     * @param owner empty if only relays before 0.11.0 have used the outbox
     * @param storedName the name of the database when the label was chosen. Relays of 0.10.0 rewrite it in a copy
     * @param name of the database now; empty for an embedded one
     */
    public record Identity(Label checkpointQueue, String owner, String storedName, String name) {
        public boolean isCopied() {
            return !storedName.equals(name);
        }
    }

    IdentityTable(Statements statements) {
        this.statements = statements;
    }

    static Label newLabel() {
        return Label.of(
                "ftq.outbox." + HexFormat.of().toHexDigits(Randomness.system().bits64()));
    }

    /** Returns the checkpoint's queue as it was last read. Does not block. */
    Optional<Label> lastCheckpointQueue() {
        return durable.stream().findFirst().map(Identity::checkpointQueue);
    }

    /** Returns the row. It inserts an unclaimed one if there is none, and adds the column {@code owner} to an older table. */
    public Identity read() throws SQLException {
        List<Identity> found;
        try {
            found = rows();
        } catch (SQLException e) {
            if (!Dialect.lacksColumn(e)) {
                throw e;
            }
            Schema.addOwnerUnasked(statements);
            found = rows();
        }
        if (!found.isEmpty()) {
            return found.get(0);
        }
        OutboxName name = statements.name();
        try {
            statements.update(
                    "INSERT INTO " + name.identity() + " (id, checkpoint_queue, place, owner) "
                            + name.dialect().values("1, ?, " + name.place() + ", '" + UNCLAIMED + "'"),
                    newLabel().toString(),
                    name.placeName());
        } catch (SQLException e) {
            if (rows().isEmpty()) {
                throw e;
            }
        }
        return read();
    }

    /** Stores an owner and a label under the database's present name, unless the row has changed since it was read. */
    void replace(Identity old, String owner, Label checkpointQueue) throws SQLException {
        OutboxName name = statements.name();
        statements.update(
                "UPDATE " + name.identity() + " SET checkpoint_queue = ?, place = ?, owner = ?"
                        + " WHERE id = 1 AND checkpoint_queue = ? AND COALESCE(owner, '') = ? AND "
                        + name.dialect().durably(),
                checkpointQueue.toString(),
                old.name(),
                owner,
                old.checkpointQueue().toString(),
                old.owner());
    }

    /** Returns a condition that holds while the row is this one, in a database of the same name. */
    String isStill(Identity identity) throws SQLException {
        OutboxName name = statements.name();
        Dialect dialect = name.dialect();
        return "EXISTS (SELECT 1 FROM " + name.identity() + " i WHERE i.id = 1 AND i.checkpoint_queue = "
                + dialect.literal(identity.checkpointQueue().toString()) + " AND i.owner = "
                + dialect.literal(identity.owner()) + ") AND "
                + name.place().replace("?", dialect.literal(name.placeName())) + " = "
                + dialect.literal(identity.name());
    }

    private List<Identity> rows() throws SQLException {
        OutboxName name = statements.name();
        Dialect dialect = name.dialect();
        String sql = "SELECT checkpoint_queue, " + dialect.selected("COALESCE(owner, '')") + " AS claim, "
                + dialect.selected("place") + " AS stored_name, "
                + dialect.selected(name.place().replace("?", dialect.literal(name.placeName()))) + " AS own_name FROM "
                + name.identity() + " WHERE " + dialect.failsOnStandby(name.isReplica());
        Statements.Reader<Identity> reader = row -> new Identity(
                Label.of(row.getString(1)),
                Objects.requireNonNull(dialect.text(row, "claim")),
                Objects.requireNonNull(dialect.text(row, "stored_name")),
                Objects.requireNonNull(dialect.text(row, "own_name")));
        List<Identity> found = statements.query(sql, reader);
        if (!found.equals(durable)) {
            found = statements.queryDurable(sql, reader);
            boolean isFirst = durable.isEmpty();
            durable = found;
            if (dialect == Dialect.MYSQL && isFirst) {
                warnOfLostCommits(name);
            }
        }
        return found;
    }

    /** Unlike PostgreSQL's setting, this one cannot be changed for a single transaction. */
    private void warnOfLostCommits(OutboxName name) throws SQLException {
        int setting = statements
                .query(
                        "SELECT @@global.innodb_flush_log_at_trx_commit, count(*) FROM " + name.identity(),
                        row -> row.getInt(1))
                .get(0);
        if (setting == 0 || setting == 2) {
            Relay.LOG.log(
                    System.Logger.Level.WARNING,
                    "innodb_flush_log_at_trx_commit is " + setting
                            + ", so a crash of the database can repeat jobs, and leave jobs of lost transactions; set it to 1");
        }
    }
}
