package org.ftqueue.it.bench;

import com.zaxxer.hikari.HikariDataSource;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.ftqueue.api.Label;
import org.ftqueue.client.FtqClient;
import org.ftqueue.client.Worker;
import org.ftqueue.it.bench.OutboxSpeed.InTransaction;
import org.ftqueue.it.bench.OutboxSpeed.Jobs;
import org.ftqueue.it.process.Distribution;
import org.ftqueue.it.process.MySql;
import org.ftqueue.it.process.Postgres;
import org.ftqueue.outbox.Outbox;
import org.ftqueue.outbox.OutboxRelay;

/** The load of {@link OutboxSpeed} on MariaDB and on PostgreSQL, in pairs whose order alternates, with one cluster and one worker. */
final class OutboxDatabases {
    private static final int PAIRS = 5;
    private static final String BODY = "{\"order\":1}";

    private OutboxDatabases() {}

    private record Pair(double postgres, double mariaDb) {}

    static void compare(int count) throws Exception {
        try (Postgres postgres = new Postgres();
                MySql mariaDb = new MySql();
                HikariDataSource first = OutboxSpeed.shop(postgres);
                HikariDataSource second = OutboxSpeed.shop(mariaDb);
                FtqSystem nodes = new FtqSystem(Distribution.ofSystemProperty());
                FtqClient client = nodes.client();
                OutboxRelay firstRelay = new OutboxRelay(first, client);
                OutboxRelay secondRelay = new OutboxRelay(second, client)) {
            Outbox.createTables(first);
            Outbox.createTables(second);
            client.create(Label.of("receipts")).join();
            firstRelay.start();
            secondRelay.start();
            Worker worker = OutboxSpeed.worker(client);
            try (worker) {
                System.out.println(
                        "| row | PostgreSQL, jobs a second | MariaDB, jobs a second | ratio |\n|---|---:|---:|---:|");
                for (boolean plain : List.of(false, true)) {
                    InTransaction push =
                            plain ? OutboxDatabases::insert : connection -> Outbox.push(connection, "receipts", BODY);
                    print(
                            plain ? "plain `INSERT`" : "`Outbox.push`",
                            pairs(
                                    new Jobs(first, push, firstRelay::wake),
                                    new Jobs(second, push, secondRelay::wake),
                                    count));
                }
            }
        }
    }

    private static void insert(Connection connection) throws SQLException {
        try (PreparedStatement insert =
                connection.prepareStatement("INSERT INTO ftq_outbox (queue, body) VALUES ('receipts', ?)")) {
            insert.setString(1, BODY);
            insert.executeUpdate();
        }
    }

    /** Leaves out a first pair, which warms up. */
    private static List<Pair> pairs(Jobs postgres, Jobs mariaDb, int count) throws Exception {
        List<Pair> pairs = new ArrayList<>();
        for (int i = 0; i <= PAIRS; i++) {
            double earlier = OutboxSpeed.rate(i % 2 == 0 ? postgres : mariaDb, count);
            double later = OutboxSpeed.rate(i % 2 == 0 ? mariaDb : postgres, count);
            pairs.add(i % 2 == 0 ? new Pair(earlier, later) : new Pair(later, earlier));
        }
        return pairs.subList(1, pairs.size());
    }

    private static void print(String row, List<Pair> pairs) {
        Spread ratio = Spread.of(pairs, pair -> pair.mariaDb() / pair.postgres());
        System.out.printf(
                Locale.ROOT,
                "| %s | %s | %s | %.2f (%.2f to %.2f) |%n",
                row,
                Spread.of(pairs, Pair::postgres),
                Spread.of(pairs, Pair::mariaDb),
                ratio.median(),
                ratio.min(),
                ratio.max());
    }
}
