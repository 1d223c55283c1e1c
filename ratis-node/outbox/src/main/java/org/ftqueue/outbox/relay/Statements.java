package org.ftqueue.outbox.relay;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLSyntaxErrorException;
import java.sql.SQLTransientException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import javax.sql.DataSource;
import org.ftqueue.api.Label;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.internal.env.Clock;
import org.jspecify.annotations.Nullable;

/**
 * Runs a relay's statements at READ COMMITTED. Each commits by itself, so a relay that freezes holds no lock. Thread-safe; all methods
 * block.
 */
public final class Statements {
    public static final int TIMEOUT_SECONDS = 30;

    /** The states of PostgreSQL, of MySQL, and of H2 with and without other tables. */
    public static final Set<String> NO_SUCH_TABLE = Set.of("42P01", "42S02", "42S04");

    static final String NO_TABLES =
            "the database lacks ftq_outbox or ftq_outbox_identity; create them with 'ftq outbox create-tables', or with the SQL of 'ftq outbox schema'";

    /** A server that answers has cancelled the statement before this. */
    private static final int NETWORK_TIMEOUT_MILLIS = (TIMEOUT_SECONDS + 5) * 1_000;

    /** So many always fit a label. */
    private static final int NAME_CHARACTERS = 63;

    private static final long LOCK_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(2);

    /** Tells one run of a PostgreSQL server from any other. */
    private static final String SERVER = "CAST(EXTRACT(EPOCH FROM pg_postmaster_start_time()) AS TEXT)";

    /** A further statement for the same transaction. It returns {@link #SERVER} if commits wait for a standby, and else no row. */
    private static final String WATCH_STANDBY = ";/*NO LOAD BALANCE*/SELECT " + SERVER + ", " + PgJdbc.SHOW_WARNINGS
            + " WHERE current_setting('synchronous_standby_names') <> ''";

    private final DataSource database;
    private volatile @Nullable Dialect dialect;
    private volatile @Nullable Found found;

    /** The tables, and the JDBC URL of the connection that has found them. */
    record Found(OutboxName name, String url) {}

    /** A statement has reached a standby of the database. */
    static final class OnStandby extends SQLException {
        private static final long serialVersionUID = 1;

        private OnStandby(@Nullable SQLException cause) {
            super(
                    Dialect.STANDBY
                            + " or subscriber, whose rows may have been pushed already; give the relay connections to the primary",
                    cause);
        }
    }

    /** Reads the current row of a result. */
    @FunctionalInterface
    public interface Reader<T> {
        T read(ResultSet row) throws SQLException;
    }

    @FunctionalInterface
    public interface Work<T> {
        T on(Connection connection) throws SQLException;
    }

    Statements(DataSource database) {
        this.database = database;
    }

    /** Throws if the database is not supported. */
    Dialect dialect() throws SQLException {
        Dialect known = dialect;
        if (known == null) {
            try (Connection connection = database.getConnection()) {
                known = Dialect.of(connection);
            }
            dialect = known;
        }
        return known;
    }

    /** Returns the tables if a call has found them. Does not block. */
    Optional<Found> found() {
        return Optional.ofNullable(found);
    }

    /**
     * Looks for the tables, unless they were found before. The first name stays, whatever search path a later connection has.
     *
     * @throws OnStandby without an error in the log of the server
     */
    Optional<Found> find() throws SQLException {
        if (found == null) {
            autoCommitted(database, connection -> {
                        Optional<OutboxName> tables = OutboxName.find(connection);
                        requirePrimary(
                                connection,
                                tables.map(OutboxName::isReplica)
                                        .orElse(Dialect.of(connection).isStandby()));
                        String url = urlOf(connection);
                        return tables.map(name -> new Found(name, url));
                    })
                    .ifPresent(this::keepFirst);
        }
        return found();
    }

    private static void requirePrimary(Connection connection, String isReplica) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.setQueryTimeout(TIMEOUT_SECONDS);
            statement.execute("/*NO LOAD BALANCE*/SELECT " + isReplica);
            if (rows(statement, row -> row.getBoolean(1)).contains(true)) {
                throw new OnStandby(null);
            }
        }
    }

    private synchronized void keepFirst(Found tables) {
        if (found == null) {
            found = tables;
            dialect = tables.name().dialect();
        }
    }

    static String urlOf(Connection connection) throws SQLException {
        return Dialect.of(connection) == Dialect.MYSQL
                ? TablePlace.cachedUrlOf(connection)
                : String.valueOf(connection.getMetaData().getURL());
    }

    /** Returns the request that gives the checkpoint of this identity its first item, and the database's name. */
    QueueCommand.OpenOutbox opening(IdentityTable.Identity identity) {
        String url = Objects.requireNonNull(found).url();
        boolean embedded = identity.name().isEmpty();
        // The parameters of a URL may have a password.
        String name = embedded
                ? url.replaceFirst("(?s)[;?].*", "").replaceFirst("^jdbc:", "")
                : identity.name().replaceFirst("\\.public$", "");
        return new QueueCommand.OpenOutbox(
                identity.checkpointQueue(),
                Label.of(name.substring(name.offsetByCodePoints(
                        name.length(), -Math.min(NAME_CHARACTERS, name.codePointCount(0, name.length()))))),
                embedded && url.matches("(?is).*(\\bmem:|:memory:|mode=memory).*"));
    }

    /** Throws if the tables are missing. */
    OutboxName name() throws SQLException {
        return find().orElseThrow(() -> new SQLSyntaxErrorException(NO_TABLES, "42S02"))
                .name();
    }

    void update(String sql, Object... parameters) throws SQLException {
        query(sql, row -> true, parameters);
    }

    /** Makes one attempt, since a change of a table blocks the application while it waits for its lock. */
    void updateWithin(int timeoutSeconds, String sql) throws SQLException {
        autoCommitted(database, connection -> run(connection, timeoutSeconds, sql, row -> true));
    }

    /**
     * As {@link #update}. When it returns, neither a crash nor the promotion of a synchronous standby can undo its commit, or the commits
     * of others that left it nothing to do.
     */
    void updateDurably(String sql, Object... parameters) throws SQLException {
        connected(connection -> {
            Answer<Boolean> answer = run(connection, TIMEOUT_SECONDS, watched(sql), row -> true, parameters);
            // A commit that changes a row flushes all earlier ones.
            if (answer.changed() == 0) {
                flushLog(connection, answer);
            }
            return true;
        });
    }

    <T> List<T> query(String sql, Reader<T> reader, Object... parameters) throws SQLException {
        return connected(connection -> run(connection, TIMEOUT_SECONDS, sql, reader, parameters))
                .rows();
    }

    /** As {@link #query}, on the caller's connection if there is one. */
    <T> List<T> queryOn(@Nullable Connection held, String sql, Reader<T> reader, Object... parameters)
            throws SQLException {
        return held == null
                ? query(sql, reader, parameters)
                : autoCommitted(held, connection -> run(connection, TIMEOUT_SECONDS, sql, reader, parameters))
                        .rows();
    }

    /** As {@link #query}. When it returns, the commits of these rows are as durable as that of {@link #updateDurably}. */
    <T> List<T> queryDurable(String sql, Reader<T> reader, Object... parameters) throws SQLException {
        return connected(connection -> {
            Answer<T> answer = run(connection, TIMEOUT_SECONDS, watched(sql), reader, parameters);
            if (!answer.rows().isEmpty()) {
                flushLog(connection, answer);
            }
            return answer.rows();
        });
    }

    private String watched(String sql) throws SQLException {
        return dialect() == Dialect.POSTGRESQL ? sql + WATCH_STANDBY : sql;
    }

    /**
     * Makes the commits that a statement has seen durable, by a later commit on the same server. InnoDB shows a commit before its redo log
     * is on disk. PostgreSQL shows one that its standby lacks, after a cancelled wait or a restart.
     */
    private void flushLog(Connection connection, Answer<?> seen) throws SQLException {
        if (dialect() == Dialect.MYSQL) {
            run(
                    connection,
                    TIMEOUT_SECONDS,
                    "UPDATE " + name().identity() + " SET flushes = flushes + 1 WHERE id = 1",
                    row -> true);
        } else if (seen.replicatedServer() != null) {
            // A connection to a pooler outlasts a failover.
            String sql = "UPDATE " + name().identity() + " SET place = place WHERE " + SERVER + " = ? AND "
                    + dialect().durably();
            if (run(connection, TIMEOUT_SECONDS, watched(sql), row -> true, seen.replicatedServer())
                            .changed()
                    == 0) {
                throw new SQLTransientException(
                        "the database's server has changed, or ftq_outbox_identity was emptied");
            }
        }
    }

    /**
     * The results of a statement.
     *
     * @param changed the number of rows; -1 for a query
     * @param replicatedServer the result of {@link #WATCH_STANDBY}; null without it
     */
    private record Answer<T>(
            List<T> rows, int changed, @Nullable String replicatedServer) {}

    private <T> Answer<T> run(
            Connection connection, int timeoutSeconds, String sql, Reader<T> reader, Object... parameters)
            throws SQLException {
        if (dialect() == Dialect.MYSQL) {
            // For the next statement that uses a table. REPEATABLE READ would lock gaps, and READ UNCOMMITTED would see
            // rows that
            // roll back.
            execute(connection, "SET TRANSACTION ISOLATION LEVEL READ COMMITTED");
        }
        try (PreparedStatement statement = connection.prepareStatement(dialect().ofRelay(sql))) {
            statement.setQueryTimeout(timeoutSeconds);
            for (int i = 0; i < parameters.length; i++) {
                if (parameters[i] instanceof String text) {
                    dialect().setText(statement, i + 1, text);
                } else {
                    statement.setObject(i + 1, parameters[i]);
                }
            }
            boolean hasRows = dialect() == Dialect.POSTGRESQL ? executeOnPostgres(statement) : statement.execute();
            int changed = statement.getUpdateCount();
            List<T> rows = hasRows ? rows(statement, reader) : List.of();
            List<String> server = statement.getMoreResults() ? rows(statement, row -> row.getString(1)) : List.of();
            return new Answer<>(rows, changed, server.isEmpty() ? null : server.get(0));
        } catch (SQLException e) {
            forgetIsolation(connection, e);
            throw e;
        }
    }

    /** Skips the result of the SET that {@link Dialect#ofRelay} has added, and returns whether the next has rows. */
    private static boolean executeOnPostgres(PreparedStatement statement) throws SQLException {
        PgJdbc.withoutServerName(statement);
        statement.execute();
        PgJdbc.requireReplicated(statement.getWarnings());
        return statement.getMoreResults();
    }

    public static <T> List<T> rows(Statement statement, Reader<T> reader) throws SQLException {
        List<T> all = new ArrayList<>();
        try (ResultSet rows = statement.getResultSet()) {
            while (rows.next()) {
                all.add(reader.read(rows));
            }
        }
        return all;
    }

    /** A statement that fails before its transaction begins would leave the level to the pool's next user. */
    private void forgetIsolation(Connection connection, SQLException failure) {
        try {
            if (dialect() == Dialect.MYSQL) {
                execute(connection, "ROLLBACK");
            }
        } catch (SQLException broken) {
            failure.addSuppressed(broken);
        }
    }

    private static void execute(Connection connection, String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    /** Repeats work that has lost a lock, for {@link #TIMEOUT_SECONDS}. Relays contend for rows, and a server's lock timeout can be 0. */
    private <T> T connected(Work<T> work) throws SQLException {
        Dialect known = dialect();
        long endNanos = Clock.system().monotonicNanos() + TimeUnit.SECONDS.toNanos(TIMEOUT_SECONDS);
        while (true) {
            try {
                return autoCommitted(database, work);
            } catch (SQLException e) {
                if (!known.hasLostLock(e)
                        || Clock.system().monotonicNanos() - endNanos > 0
                        || Thread.currentThread().isInterrupted()) {
                    throw explained(known, e);
                }
            }
            LockSupport.parkNanos(LOCK_PAUSE_NANOS);
        }
    }

    /** Lends a connection on which each statement commits by itself. If the server is silent, the driver closes the connection. */
    public static <T> T autoCommitted(DataSource database, Work<T> work) throws SQLException {
        try (Connection connection = database.getConnection()) {
            return autoCommitted(connection, work);
        }
    }

    private static <T> T autoCommitted(Connection connection, Work<T> work) throws SQLException {
        int timeoutMillis = connection.getNetworkTimeout();
        boolean shortens = timeoutMillis == 0 || timeoutMillis > NETWORK_TIMEOUT_MILLIS;
        if (shortens) {
            connection.setNetworkTimeout(Runnable::run, NETWORK_TIMEOUT_MILLIS);
        }
        boolean autoCommit = connection.getAutoCommit();
        try {
            connection.setAutoCommit(true);
            return work.on(connection);
        } finally {
            if (!autoCommit && !connection.isClosed()) {
                connection.setAutoCommit(false);
            }
            if (shortens && !connection.isClosed()) {
                connection.setNetworkTimeout(Runnable::run, timeoutMillis);
            }
        }
    }

    private static SQLException explained(Dialect dialect, SQLException failure) {
        if (dialect.isFromStandby(failure)) {
            return new OnStandby(failure);
        }
        if (dialect == Dialect.SQLITE && String.valueOf(failure.getMessage()).contains("no such table")) {
            return new SQLSyntaxErrorException(NO_TABLES, "42S02", failure);
        }
        if (NO_SUCH_TABLE.contains(String.valueOf(failure.getSQLState()))) {
            return new SQLSyntaxErrorException(NO_TABLES, failure.getSQLState(), failure.getErrorCode(), failure);
        }
        return failure;
    }
}
