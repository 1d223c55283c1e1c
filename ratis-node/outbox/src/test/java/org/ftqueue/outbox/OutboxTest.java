package org.ftqueue.outbox;

import java.nio.file.Files;
import java.nio.file.Path;
import javax.sql.DataSource;
import org.ftqueue.api.Level;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;

/** The outbox on H2, which needs no server. */
class OutboxTest extends OutboxCases {
    @BeforeAll
    static void recordForARelease() throws Exception {
        if (Boolean.getBoolean("ftq.write")) {
            JdbcDataSource database = new JdbcDataSource();
            database.setURL("jdbc:h2:mem:released;DB_CLOSE_DELAY=-1");
            Path directory = Files.createDirectories(Path.of("src/test/resources/org/ftqueue/outbox"));
            Files.writeString(
                    directory.resolve("released-" + Level.NEWEST.since() + ".sql"), ReleasedTables.record(database));
        }
    }

    @Nested
    class ReadableRows extends ReadableRowCases {
        @Override
        protected DataSource database() {
            return OutboxTest.this.database();
        }
    }

    @Nested
    class Released extends ReleasedCases {
        @Override
        protected DataSource database() {
            return OutboxTest.this.database();
        }
    }

    @Override
    protected DataSource database() {
        JdbcDataSource database = new JdbcDataSource();
        database.setURL("jdbc:h2:mem:outbox;DB_CLOSE_DELAY=-1");
        return database;
    }
}
