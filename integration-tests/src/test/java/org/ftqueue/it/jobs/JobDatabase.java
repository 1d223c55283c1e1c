package org.ftqueue.it.jobs;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import org.ftqueue.harness.Waits;
import org.ftqueue.outbox.Once;
import org.ftqueue.outbox.Sql;
import org.sqlite.SQLiteDataSource;

/** The SQLite file in which all jobs write. Thread-safe. */
final class JobDatabase implements AutoCloseable {
    /** Rows have a short {@code keep}, for frequent rounds of the cleanup. But they must outlast the backup, however slow the machine is. */
    private static final String KEEP_ENDED_ROWS = """
            CREATE TRIGGER keep_ended_rows BEFORE DELETE ON ftq_once WHEN OLD.ended BEGIN
                UPDATE ftq_once SET check_at_ms = check_at_ms + 86400000 WHERE job_key = OLD.job_key AND name = OLD.name;
                SELECT RAISE(IGNORE);
            END""";

    private final Path file;
    private final SQLiteDataSource source = new SQLiteDataSource();
    private final Connection reader;

    JobDatabase(Path file) throws SQLException {
        this.file = file;
        configure(source);
        reader = source.getConnection();
        Sql.run(reader, "PRAGMA journal_mode = WAL");
        Sql.run(reader, "CREATE TABLE writes (job TEXT, name TEXT)");
        Sql.run(reader, "CREATE INDEX writes_by_job ON writes (job)");
        Once.createTable(source);
        Sql.run(reader, KEEP_ENDED_ROWS);
    }

    Path file() {
        return file;
    }

    /** Points the source at this file. It would ignore a {@code busy_timeout} in the URL, and wait for only 3 s. */
    void configure(SQLiteDataSource target) {
        target.setUrl("jdbc:sqlite:" + file + "?synchronous=OFF");
        target.setBusyTimeout(Waits.MILLIS);
    }

    /** Returns the names that the job in this queue has written, in the order of their commits. */
    synchronized List<String> writes(String queue) {
        try {
            return Sql.run(reader, "SELECT name FROM writes WHERE job = ? ORDER BY rowid", queue);
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Returns when the transaction that is writing now, if any, has ended. */
    void awaitWriter() {
        try {
            Sql.run(source, "BEGIN IMMEDIATE");
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }

    @Override
    public void close() throws SQLException {
        reader.close();
    }
}
