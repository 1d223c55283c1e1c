package org.ftqueue.outbox;

import javax.sql.DataSource;
import org.h2.jdbcx.JdbcDataSource;

/** The outbox on H2, which needs no server. */
class OutboxTest extends OutboxCases {
    @Override
    protected DataSource database() {
        JdbcDataSource database = new JdbcDataSource();
        database.setURL("jdbc:h2:mem:outbox;DB_CLOSE_DELAY=-1");
        return database;
    }
}
