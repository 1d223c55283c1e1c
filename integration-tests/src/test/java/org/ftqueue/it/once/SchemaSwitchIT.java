package org.ftqueue.it.once;

import static org.assertj.core.api.Assertions.assertThat;
import static org.ftqueue.outbox.once.OnceScenario.book;

import com.zaxxer.hikari.HikariDataSource;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import org.ftqueue.client.WorkHandler;
import org.ftqueue.client.WorkListener;
import org.ftqueue.client.WorkOptions;
import org.ftqueue.it.process.SharedDatabases;
import org.ftqueue.outbox.Once;
import org.ftqueue.outbox.once.KnownDatabases;
import org.ftqueue.outbox.once.OnceScenario;
import org.ftqueue.outbox.relay.Relay;
import org.ftqueue.outbox.relay.Sql;
import org.ftqueue.testing.InMemoryFtq;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The function of once switches to its tenant's schema. The pool has one connection, so each run gets what the last has left. */
class SchemaSwitchIT {
    private final InMemoryFtq ftq = new InMemoryFtq();
    private final HikariDataSource pool = new HikariDataSource();
    private final Relay relay = new Relay(pool, ftq.client());
    private int calls;

    private void deploy(String url, boolean tenantHasTable) throws SQLException, InterruptedException {
        pool.setJdbcUrl(url);
        pool.setMaximumPoolSize(1);
        OnceScenario.prepare(pool);
        boolean postgres = url.contains("postgresql");
        Sql.run(pool, "DROP SCHEMA IF EXISTS acme");
        Sql.run(pool, "CREATE SCHEMA acme");
        Sql.run(pool, "CREATE TABLE acme.account AS SELECT * FROM account");
        if (tenantHasTable) {
            Sql.run(pool, "CREATE TABLE acme.ftq_once (LIKE ftq_once" + (postgres ? " INCLUDING ALL)" : ")"));
        }
        ftq.create("next");
        KnownDatabases.name(pool, relay, java.util.List.of());
        relay.start();
        relay.awaitStart();
        ftq.push("jobs", "a");
    }

    @AfterEach
    void close() {
        relay.close();
        ftq.close();
        Once.removeDatabase(pool);
        pool.close();
    }

    /** Each first delivery fails after its once. */
    private void work(String switching, boolean throwsAtFirst) {
        WorkHandler handler = item -> {
            OnceScenario.asInAWorker(item);
            Once.run(pool, item, "book", connection -> {
                Sql.run(connection, switching);
                item.push("next", book(connection, 5));
                if (++calls == 1 && throwsAtFirst) {
                    throw new IOException("in the function");
                }
                return null;
            });
            if (item.deliveries() == 1) {
                throw new IOException("after the commit");
            }
        };
        ftq.client().work(WorkOptions.of("jobs"), handler, new WorkListener() {});
        ftq.runDueJobs();
    }

    private void retry() {
        ftq.advance(Duration.ofHours(1));
        ftq.runDueJobs();
    }

    private void assertOneCredit() throws SQLException, InterruptedException {
        assertThat(Sql.run(pool, "SELECT balance FROM acme.account")).containsExactly("5");
        assertThat(Sql.run(pool, "SELECT balance FROM public.account")).containsExactly("0");
        relay.flush();
        assertThat(ftq.texts("next")).containsExactly("5");
    }

    private String lastFailure() {
        return ftq.items("jobs").get(0).failure().orElseThrow().reason();
    }

    @ParameterizedTest
    @CsvSource({"SET LOCAL, true, false", "SET LOCAL, false, true", "SET, true, true", "SET, false, false"})
    void onPostgresTheTenantGetsOneCredit(String set, boolean tenantHasTable, boolean throwsAtFirst) throws Exception {
        deploy(SharedDatabases.postgres().url(), tenantHasTable);
        work(set + " search_path = acme", throwsAtFirst);
        retry();
        assertOneCredit();
        assertThat(ftq.items("jobs")).isEmpty();
        assertThat(calls).isEqualTo(throwsAtFirst ? 2 : 1);
        assertThat(Sql.run(pool, "SELECT current_schema()")).containsExactly("public");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aPathThatThePoolHasSetComesBack(boolean autoCommit) throws Exception {
        deploy(SharedDatabases.postgres().url(), true);
        try (HikariDataSource own = new HikariDataSource()) {
            own.setJdbcUrl(pool.getJdbcUrl());
            own.setMaximumPoolSize(1);
            own.setConnectionInitSql("SET search_path = public; COMMIT");
            own.setAutoCommit(autoCommit);
            ftq.client().work("jobs", item -> {
                OnceScenario.asInAWorker(item);
                Once.inNamed(own).run(item, "book", connection -> {
                    Sql.run(connection, "SET search_path = acme");
                    item.push("next", book(connection, 5));
                    return null;
                });
            });
            ftq.runDueJobs();
            assertOneCredit();
            assertThat(Sql.run(own, "SHOW search_path")).containsExactly("public");
        }
    }

    @Test
    void aCopyThatOutlastsItsRowStopsNoLaterJob() throws Exception {
        deploy(SharedDatabases.postgres().url(), true);
        ftq.client()
                .work(
                        "jobs",
                        item -> Once.in(pool).withKey("report").run(item, "book", connection -> {
                            Sql.run(connection, "SET LOCAL search_path = acme");
                            return book(connection, 5);
                        }));
        ftq.runDueJobs();
        Sql.run(pool, "DELETE FROM ftq_once");
        ftq.push("jobs", "b");
        ftq.runDueJobs();
        assertThat(Sql.run(pool, "SELECT balance FROM acme.account")).containsExactly("10");
    }

    /** With such a lock, jobs of different tenants would make each other fail. */
    @Test
    void atSerializableTheCopyTakesNoPredicateLock() throws Exception {
        pool.setTransactionIsolation("TRANSACTION_SERIALIZABLE");
        deploy(SharedDatabases.postgres().url(), true);
        Sql.run(pool, "CREATE TABLE acme.locks (relation TEXT)");
        Sql.run(pool, """
                CREATE FUNCTION acme.note_locks() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
                    INSERT INTO acme.locks SELECT relation::regclass FROM pg_locks WHERE mode = 'SIReadLock' AND virtualtransaction =
                        (SELECT virtualxid FROM pg_locks WHERE locktype = 'virtualxid' AND pid = pg_backend_pid());
                    RETURN NULL;
                END $$""");
        Sql.run(pool, "CREATE TRIGGER noted AFTER INSERT ON acme.ftq_once EXECUTE FUNCTION acme.note_locks()");
        work("SET LOCAL search_path = acme", false);
        assertThat(Sql.run(pool, "SELECT relation FROM acme.locks")).containsExactly("account");
    }

    @Test
    void theTableMayHavePartitions() throws Exception {
        deploy(SharedDatabases.postgres().url(), false);
        Sql.run(pool, "ALTER TABLE ftq_once RENAME TO part");
        Sql.run(pool, "CREATE TABLE ftq_once (LIKE part INCLUDING ALL) PARTITION BY HASH (job_key)");
        Sql.run(pool, "ALTER TABLE ftq_once ATTACH PARTITION part FOR VALUES WITH (MODULUS 1, REMAINDER 0)");
        work("SET LOCAL search_path = acme, public", false);
        retry();
        assertOneCredit();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aConnectionThatOtherCodeHasLeftSwitchedDoublesNothing(boolean inTheFirstRun) throws Exception {
        deploy(SharedDatabases.postgres().url(), true);
        List<String> paths = inTheFirstRun ? List.of("acme", "DEFAULT") : List.of("DEFAULT", "acme");
        Sql.run(pool, "SET search_path = " + paths.get(0));
        work("SET search_path = acme", false);
        Sql.run(pool, "SET search_path = " + paths.get(1));
        retry();
        assertOneCredit();
        if (inTheFirstRun) {
            assertThat(lastFailure()).contains("has committed before");
        } else {
            assertThat(ftq.items("jobs")).isEmpty();
        }
    }

    @ParameterizedTest
    @CsvSource({"mariadb, true, false", "mariadb, false, true", "mysql, true, true", "mysql, false, false"})
    void useIsRefusedAndUndone(String driver, boolean tenantHasTable, boolean throwsAtFirst) throws Exception {
        deploy(SharedDatabases.mariaDb().url().replace(":mariadb:", ":" + driver + ":"), tenantHasTable);
        work("USE acme", throwsAtFirst);
        retry();
        assertThat(calls).isEqualTo(2);
        assertThat(lastFailure()).contains("from 'shop' to 'acme'", "Choose the tenant before once");
        assertThat(Sql.run(pool, "SELECT DATABASE()")).containsExactly("shop");
        assertThat(Sql.run(pool, "SELECT count(*) FROM ftq_once")).containsExactly("0");
        assertThat(Sql.run(pool, "SELECT balance FROM acme.account")).containsExactly("0");
        relay.flush();
        assertThat(ftq.texts("next")).isEmpty();
    }
}
