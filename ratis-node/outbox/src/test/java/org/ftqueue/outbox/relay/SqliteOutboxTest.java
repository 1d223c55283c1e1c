package org.ftqueue.outbox.relay;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import javax.sql.DataSource;
import org.ftqueue.outbox.Outbox;
import org.ftqueue.testing.InMemoryFtq;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.sqlite.SQLiteConfig;
import org.sqlite.SQLiteDataSource;

/** The outbox on SQLite, in a file. */
public class SqliteOutboxTest extends OutboxCases {
    @TempDir
    protected Path directory;

    @BeforeAll
    static void recordForARelease(@TempDir Path empty) throws Exception {
        String release = System.getProperty("ftq.release");
        if (release != null) {
            Files.writeString(
                    Path.of("src/test/resources/org/ftqueue/outbox/released-" + release + "-sqlite.sql"),
                    ReleasedTables.record(sqlite(empty)));
        }
    }

    /** SQLite has one writer at a time, so its commits are in the order of their ids. */
    @Test
    @Override
    protected void onlyCommittedRowsArePushedAlsoOutOfIdOrder() throws Exception {
        try (InMemoryFtq ftq = new InMemoryFtq();
                Connection open = database().getConnection()) {
            ftq.create("jobs");
            Outbox.push(open, "jobs", "committed");
            TestedRelay relay = language().relay(database(), ftq.client());
            relay.flush();
            open.setAutoCommit(false);
            Outbox.push(open, "jobs", "rolled back");
            // This would wait if it took the write lock.
            relay.flush();
            open.rollback();
            relay.flush();
            assertThat(ftq.texts("jobs")).containsExactly("committed");
        }
    }

    @Nested
    class ReadableRows extends ReadableRowCases {
        @Override
        protected DataSource database() {
            return SqliteOutboxTest.this.database();
        }

        @Override
        protected TestedRelay.Language language() {
            return SqliteOutboxTest.this.language();
        }
    }

    @Nested
    class Released extends ReleasedCases {
        @Override
        protected DataSource database() {
            return SqliteOutboxTest.this.database();
        }

        @Override
        protected TestedRelay.Language language() {
            return SqliteOutboxTest.this.language();
        }
    }

    @Override
    protected DataSource database() {
        return sqlite(directory);
    }

    public static DataSource sqlite(Path directory) {
        SQLiteConfig settings = new SQLiteConfig();
        settings.setSynchronous(SQLiteConfig.SynchronousMode.OFF);
        settings.setBusyTimeout(60_000);
        SQLiteDataSource database = new SQLiteDataSource(settings);
        database.setUrl("jdbc:sqlite:" + directory.resolve("shop.db"));
        return database;
    }
}
