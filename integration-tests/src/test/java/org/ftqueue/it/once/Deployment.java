package org.ftqueue.it.once;

import com.zaxxer.hikari.HikariDataSource;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.ftqueue.Dice;
import org.ftqueue.client.FtqClient;
import org.ftqueue.client.WorkItem;
import org.ftqueue.client.WorkOptions;
import org.ftqueue.outbox.Once;
import org.ftqueue.outbox.once.OnceScenario;
import org.ftqueue.outbox.relay.Sql;
import org.sqlite.SQLiteDataSource;

/**
 * One way to deploy a billing program, which a seed chooses. Each job bills the unbilled orders of the tenant that it names, with a
 * transaction and a receipt for each order.
 *
 * @param leastRights the database user may only read and write rows
 * @param bounded the queue of receipts holds those of one job
 * @param shortLived each job has a worker and a client of its own
 * @param killedAfter the number of commits after which {@link #main} halts
 * @param cancelled the killed job does not run again
 */
record Deployment(
        long seed,
        boolean postgres,
        String isolation,
        Tenancy tenancy,
        int otherDatabases,
        boolean leastRights,
        boolean bounded,
        boolean shortLived,
        int killedAfter,
        boolean cancelled) {
    static final int ORDERS = 12;

    /** How a job reaches its tenant's schema. */
    enum Tenancy {
        /** The DataSource switches each connection that it lends. */
        SWITCHING,
        /** The DataSource chooses among pools. */
        ROUTER,
        /** Statements name the schema. */
        QUALIFIED,
        /** The transaction runs SET LOCAL. */
        SET_LOCAL
    }

    /** Even seeds use PostgreSQL, and odd ones MariaDB. */
    static Deployment of(long seed) {
        Dice dice = new Dice(seed);
        boolean postgres = seed % 2 == 0;
        return new Deployment(
                seed,
                postgres,
                "TRANSACTION_" + dice.oneOf("READ_COMMITTED", "REPEATABLE_READ", "SERIALIZABLE"),
                Tenancy.values()[dice.below(postgres ? 4 : 3)],
                dice.oneOf(0, 0, 9, 70),
                dice.percent(50),
                dice.percent(50),
                dice.percent(50),
                dice.percent(40) ? ORDERS : 1 + dice.below(ORDERS),
                dice.percent(30));
    }

    List<String> tenants() {
        String common = "shop" + Long.toHexString(seed);
        return List.of(common + "_a", common + "_b");
    }

    /** Makes the tenants' schemas and the worker's user, in a database that has FTQueue's tables. */
    void install(DataSource admin, String adminUrl) throws SQLException {
        String home = postgres ? "public" : "shop";
        String user = postgres ? "biller" : "biller@'127.0.0.1'";
        Sql.run(admin, "DROP USER IF EXISTS " + user);
        Sql.run(admin, "CREATE USER " + user);
        for (String tenant : tenants()) {
            Sql.run(admin, "CREATE SCHEMA " + tenant);
            Sql.run(admin, "CREATE TABLE " + tenant + ".account AS SELECT 0 + 0 AS balance");
            if (tenancy == Tenancy.ROUTER) {
                // A pool with a URL of its own is a database of its own, with an outbox.
                try (HikariDataSource target = pool(urlOf(adminUrl, tenant))) {
                    Once.createTable(target);
                    Once.removeDatabase(target);
                }
            } else {
                Sql.run(
                        admin,
                        "CREATE TABLE " + tenant + ".ftq_once (LIKE " + home + ".ftq_once"
                                + (postgres ? " INCLUDING ALL)" : ")"));
            }
        }
        for (String schema : Stream.concat(Stream.of(home), tenants().stream()).toList()) {
            String tables = postgres ? "ALL TABLES IN SCHEMA " + schema : schema + ".*";
            Sql.run(admin, "GRANT SELECT, INSERT, UPDATE, DELETE ON " + tables + " TO " + user);
            if (postgres) {
                Sql.run(admin, "GRANT USAGE ON SCHEMA " + schema + " TO " + user);
            }
        }
    }

    private String urlOf(String url, String tenant) {
        return postgres ? url + "&currentSchema=" + tenant : url.replace("/shop", "/" + tenant);
    }

    private HikariDataSource pool(String url) {
        HikariDataSource pool = new HikariDataSource();
        pool.setJdbcUrl(url);
        pool.setMinimumIdle(0);
        pool.setTransactionIsolation(isolation);
        return pool;
    }

    static WorkOptions options() {
        return WorkOptions.of("jobs").withDelays(Duration.ofMillis(1), Duration.ofMillis(1));
    }

    /** Runs one job with once, and halts in it. The arguments are the seed and the URL of the database. */
    public static void main(String[] arguments) {
        Deployment deployment = of(Long.parseLong(arguments[0]));
        try (Program program = deployment.new Program(arguments[1]);
                FtqClient client = FtqClient.connect()) {
            client.work(
                            options().withCount(1).withLease(Duration.ofSeconds(2)),
                            item -> program.bill(item, true, deployment.killedAfter))
                    .run();
        }
    }

    /** The pools of one process, named to once as the manual asks. */
    final class Program implements AutoCloseable {
        @SuppressWarnings("ThreadLocalUsage") // Each program has its own tenants.
        private final ThreadLocal<String> tenant = new ThreadLocal<>();

        private final Map<String, HikariDataSource> pools = new HashMap<>();
        private final List<DataSource> named = new ArrayList<>();
        private final DataSource database;

        Program(String adminUrl) {
            String url = leastRights ? adminUrl.replaceAll("user=\\w+", "user=biller") : adminUrl;
            pools.put("", pool(url));
            for (String each : tenancy == Tenancy.ROUTER ? tenants() : List.<String>of()) {
                pools.put(each, pool(urlOf(url, each)));
            }
            database = (DataSource) Proxy.newProxyInstance(
                    getClass().getClassLoader(),
                    new Class<?>[] {DataSource.class},
                    (proxy, method, arguments) -> method.getName().equals("getConnection")
                            ? connect()
                            : method.invoke(pools.get(""), arguments));
            named.addAll(tenancy == Tenancy.ROUTER ? pools.values() : List.of(database));
            Stream.generate(SQLiteDataSource::new).limit(otherDatabases).forEach(named::add);
            named.forEach(Once::addDatabase);
        }

        private Connection connect() throws SQLException {
            String current = tenant.get();
            Connection connection = pools.get(tenancy == Tenancy.ROUTER && current != null ? current : "")
                    .getConnection();
            if (tenancy == Tenancy.SWITCHING && postgres) {
                connection.setSchema(Objects.requireNonNullElse(current, "public"));
            } else if (tenancy == Tenancy.SWITCHING) {
                connection.setCatalog(Objects.requireNonNullElse(current, "shop"));
            }
            return connection;
        }

        /** Halts this JVM when the tenant has so many bills. */
        void bill(WorkItem item, boolean once, int haltAt) throws Exception {
            String schema = item.text();
            tenant.set(schema);
            try {
                int billed = Integer.parseInt(Sql.run(database, "SELECT balance FROM " + schema + ".account")
                        .get(0));
                for (int order = billed + 1; order <= ORDERS; order++) {
                    String receipt = schema + " " + order;
                    // Without an item, it is a plain transaction.
                    Once.inNamed(database).run(once ? item : null, receipt, connection -> {
                        item.push("mail", receipt);
                        return book(connection, schema);
                    });
                    if (order == haltAt) {
                        Runtime.getRuntime().halt(0);
                    }
                }
            } finally {
                tenant.remove();
            }
        }

        private String book(Connection connection, String schema) throws SQLException {
            if (tenancy == Tenancy.QUALIFIED) {
                Sql.run(connection, "UPDATE " + schema + ".account SET balance = balance + 1");
                return "1";
            } else if (tenancy == Tenancy.SET_LOCAL) {
                Sql.run(connection, "SET LOCAL search_path = " + schema);
            }
            return OnceScenario.book(connection, 1);
        }

        @Override
        public void close() {
            named.forEach(Once::removeDatabase);
            pools.values().forEach(HikariDataSource::close);
        }
    }
}
