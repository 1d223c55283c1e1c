package org.ftqueue.it.once;

import com.zaxxer.hikari.HikariDataSource;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Optional;
import javax.sql.DataSource;
import org.ftqueue.api.Item;
import org.ftqueue.client.FtqClient;
import org.ftqueue.client.WorkItem;
import org.ftqueue.client.WorkOptions;
import org.ftqueue.it.process.Distribution;
import org.ftqueue.it.upgrade.Release;
import org.ftqueue.outbox.Once;
import org.ftqueue.outbox.relay.Sql;

/** The billing loop with JDBC. Its worker uses only the API of the previous release. */
final class JdbcBiller implements Biller {
    @Override
    public byte[] job(int customer, boolean rereads) {
        return Item.of(customer + " " + rereads);
    }

    @Override
    public ProcessBuilder worker(BookingShop.Database database, Optional<Release> release) {
        String before = release.map(
                        old -> old.distribution(System.out::println).home().resolve("lib") + "/*:")
                .orElse("");
        String server = "://127.0.0.1:" + database.port();
        return new ProcessBuilder(
                Distribution.javaExecutable().toString(),
                "-XX:TieredStopAtLevel=1",
                "-Dftq.jvm=biller",
                "-cp",
                before + System.getProperty("java.class.path"),
                JdbcBiller.class.getName(),
                database.postgres()
                        ? "jdbc:postgresql" + server + "/postgres?user=postgres"
                        : "jdbc:mariadb" + server + "/shop?user=root");
    }

    /** The argument is the URL of the database. */
    public static void main(String[] arguments) throws SQLException {
        try (HikariDataSource pool = new HikariDataSource();
                FtqClient client = FtqClient.connect()) {
            pool.setJdbcUrl(arguments[0]);
            pool.setMaximumPoolSize(3);
            Once.createTable(pool);
            client.work(WorkOptions.of("billing").withLease(Duration.ofSeconds(3)), item -> billAll(pool, item))
                    .run();
        }
    }

    private static void billAll(DataSource database, WorkItem item) throws Exception {
        String[] words = item.text().split(" ");
        String query = "SELECT id FROM orders WHERE customer = ? AND (bills = 0 OR ?) ORDER BY id";
        for (String order : Sql.run(database, query, Integer.valueOf(words[0]), Boolean.valueOf(words[1]))) {
            Once.run(database, item, "bill " + order, transaction -> {
                Sql.run(transaction, "UPDATE orders SET bills = bills + 1 WHERE id = ?", Integer.valueOf(order));
                item.push("receipts", "order-" + order);
                return null;
            });
        }
    }
}
