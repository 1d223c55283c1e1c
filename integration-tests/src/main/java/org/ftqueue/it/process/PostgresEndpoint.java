package org.ftqueue.it.process;

import javax.sql.DataSource;
import org.postgresql.ds.PGSimpleDataSource;

/** A server or pooler that speaks PostgreSQL's protocol. */
public interface PostgresEndpoint extends DatabaseServer {
    /** Returns its TCP port on loopback. */
    int port();

    @Override
    default String url() {
        return "jdbc:postgresql://127.0.0.1:" + port() + "/postgres?user=postgres";
    }

    @Override
    default DataSource dataSource() {
        PGSimpleDataSource source = new PGSimpleDataSource();
        source.setUrl(url());
        return source;
    }
}
