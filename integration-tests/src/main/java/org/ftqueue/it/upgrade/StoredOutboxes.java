package org.ftqueue.it.upgrade;

import com.zaxxer.hikari.HikariDataSource;
import java.io.File;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import javax.sql.DataSource;
import org.ftqueue.api.Label;
import org.ftqueue.client.ClientOptions;
import org.ftqueue.client.FtqClient;
import org.ftqueue.it.process.MySql;
import org.ftqueue.it.process.Postgres;
import org.ftqueue.outbox.Outbox;
import org.ftqueue.outbox.OutboxRelay;

/**
 * Leaves an outbox on each database, whose relay has died between its push and its delete. The checkpoint lists the rows
 * {@code listed-1} and {@code listed-2}. The rows {@code waiting-1} and {@code waiting-2} came later.
 * {@code integration-tests/fixtures} runs this source file on the libraries of the release.
 */
public final class StoredOutboxes {
    private static final String DEATH = "the relay dies here";

    private StoredOutboxes() {}

    /**
     * Writes {@code postgresql.sql}, {@code mariadb.sql} and {@code sqlite.db} into the working directory.
     *
     * @param arguments the context file of a worker of the queues {@code shop.*}
     */
    public static void main(String[] arguments) throws IOException, InterruptedException, SQLException {
        try (FtqClient client = FtqClient.connect(ClientOptions.ofContext(arguments[0]));
                Postgres postgres = new Postgres();
                MySql mariaDb = new MySql();
                HikariDataSource sqlite = new HikariDataSource()) {
            sqlite.setJdbcUrl("jdbc:sqlite:sqlite.db");
            fill(sqlite, "shop.sqlite", client);
            fill(postgres.dataSource(), "shop.postgresql", client);
            dump("postgresql.sql", "pg_dump", "-h127.0.0.1", "-p" + postgres.port(), "-Upostgres", "postgres");
            fill(mariaDb.dataSource(), "shop.mariadb", client);
            dump(
                    "mariadb.sql",
                    "mariadb-dump",
                    "--no-defaults",
                    "--hex-blob",
                    "-S" + mariaDb.socket(),
                    "-uroot",
                    "shop");
        }
    }

    private static void fill(DataSource database, String queue, FtqClient client)
            throws InterruptedException, SQLException {
        client.create(Label.of(queue)).join();
        Outbox.createTables(database);
        addRows(database, queue, "listed");
        try {
            new OutboxRelay(dyingAtDelete(database), client).flush();
            throw new IllegalStateException("the relay has not died; adapt StoredOutboxes to this release");
        } catch (SQLException e) {
            if (!DEATH.equals(e.getMessage())) {
                throw e;
            }
        }
        addRows(database, queue, "waiting");
    }

    /** Adds one row as the library writes it, and one with readable columns. */
    private static void addRows(DataSource database, String queue, String body) throws SQLException {
        try (Connection connection = database.getConnection();
                Statement statement = connection.createStatement()) {
            Outbox.push(connection, queue, body + "-1");
            statement.execute("INSERT INTO ftq_outbox (queue, body) VALUES ('%s', '%s-2')".formatted(queue, body));
        }
    }

    private static DataSource dyingAtDelete(DataSource database) {
        return proxy(DataSource.class, (source, open, none) -> {
            Connection connection = database.getConnection();
            return proxy(Connection.class, (proxy, method, arguments) -> {
                if (method.getName().equals("prepareStatement") && ((String) arguments[0]).contains("DELETE")) {
                    throw new SQLException(DEATH);
                }
                return method.invoke(connection, arguments);
            });
        });
    }

    private static <T> T proxy(Class<T> type, InvocationHandler handler) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
    }

    private static void dump(String file, String... command) throws IOException, InterruptedException {
        if (new ProcessBuilder(command)
                        .inheritIO()
                        .redirectOutput(new File(file))
                        .start()
                        .waitFor()
                != 0) {
            throw new IOException(command[0] + " has failed");
        }
    }
}
