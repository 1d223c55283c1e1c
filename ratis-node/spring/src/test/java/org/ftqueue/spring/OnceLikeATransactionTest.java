package org.ftqueue.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import javax.sql.DataSource;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.ftqueue.client.WorkHandler;
import org.ftqueue.client.WorkItem;
import org.ftqueue.client.WorkListener;
import org.ftqueue.client.WorkOptions;
import org.ftqueue.outbox.once.OnceScenario;
import org.ftqueue.testing.InMemoryFtq;
import org.junit.jupiter.api.Test;
import org.springframework.aop.support.NameMatchMethodPointcutAdvisor;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.annotation.EnableTransactionManagement;
import org.springframework.transaction.annotation.Isolation;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionTemplate;

/** Each program runs with a plain transaction and with once, and must leave the same rows and jobs. */
class OnceLikeATransactionTest {
    private static final ThreadLocal<String> TENANT = new ThreadLocal<>();
    private static final int CREDITS = 30;

    static class Ledger {
        @Autowired
        private DataSource database;

        @Autowired
        private FtqTemplate jobs;

        /** Loses updates unless something keeps its transactions apart. */
        void credit(WorkItem item) {
            JdbcTemplate sql = new JdbcTemplate(database);
            sql.update(
                    "UPDATE account SET balance = ?",
                    sql.queryForObject("SELECT balance FROM account", Long.class) + 1);
            jobs.pushResult(item, "jobs", "receipt");
        }

        @Transactional(transactionManager = "other", isolation = Isolation.SERIALIZABLE)
        void strictlyElsewhere(WorkItem item) {
            credit(item);
        }

        @Transactional(isolation = Isolation.READ_COMMITTED)
        void weakly(WorkItem item) {
            credit(item);
        }

        @Transactional(readOnly = true, isolation = Isolation.SERIALIZABLE)
        void readStrictly() {}

        @Transactional
        void refuse() {
            throw new IllegalArgumentException("on purpose");
        }

        @Transactional(isolation = Isolation.SERIALIZABLE)
        void strictly(WorkItem item) {
            credit(item);
        }
    }

    static class Workers {
        @Autowired
        private Ledger ledger;

        @Autowired
        private FtqTemplate jobs;

        @FtqWorker("service-plain")
        void servicePlain(WorkItem item) {
            ledger.strictly(item);
        }

        @FtqWorker(value = "service-once", once = true)
        void serviceOnce(WorkItem item) {
            ledger.strictly(item);
        }

        @FtqWorker("service-template")
        void serviceInTemplate(WorkItem item) throws Exception {
            jobs.once(item, "credit", () -> ledger.strictly(item));
        }

        @FtqWorker("level")
        void level(WorkItem item) throws Exception {
            jobs.once(item, "credit", Isolation.SERIALIZABLE, () -> ledger.strictly(item));
        }

        @FtqWorker(value = "catches", once = true)
        void advisedAndCatching(WorkItem item) {
            try {
                ledger.strictly(item);
            } catch (IllegalStateException e) {
                ledger.credit(item);
            }
        }

        @Transactional
        @FtqWorker(value = "declares", once = true)
        void declares(WorkItem item) {
            ledger.strictly(item);
        }

        @Transactional
        @FtqWorker("advised-plain")
        void advisedPlain(WorkItem item) {
            ledger.credit(item);
        }

        @Transactional
        @FtqWorker(value = "advised-once", once = true)
        void advisedOnce(WorkItem item) {
            ledger.credit(item);
        }
    }

    static ApplicationContextRunner application(MethodInterceptor aspect) {
        NameMatchMethodPointcutAdvisor advisor = new NameMatchMethodPointcutAdvisor(aspect);
        advisor.setMappedName("advised*");
        advisor.setOrder(0);
        return TransactionsTest.application(false)
                .withBean(
                        NameMatchMethodPointcutAdvisor.class,
                        () -> advisor,
                        bean -> bean.setRole(BeanDefinition.ROLE_INFRASTRUCTURE))
                .withBean(Ledger.class)
                .withBean(Workers.class);
    }

    /** Returns the balance and the number of receipts after the credits, of which the queue's method gets four at a time. */
    private static List<Long> outcome(ApplicationContext context, DataSource database, String queue) throws Exception {
        OnceScenario.prepare(database);
        Declarations declared = context.getBean(Declarations.class);
        WorkHandler handler = RunningJob.around(declared.workers().stream()
                .filter(worker -> worker.queue().toString().equals(queue))
                .findAny()
                .orElseThrow()
                .handler(declared.beans(), declared.bodies()));
        try (InMemoryFtq ftq = new InMemoryFtq()) {
            ftq.create("jobs");
            ftq.push(queue, "a".repeat(CREDITS).split(""));
            // At SERIALIZABLE, one job can lose more conflicts than it has deliveries.
            for (int round = 0; round < CREDITS && !ftq.items(queue).isEmpty(); round++) {
                int parallel = round < 2 ? 4 : 1;
                ftq.client()
                        .work(
                                WorkOptions.of(queue).withParallel(parallel).withUntilEmpty(),
                                handler,
                                new WorkListener() {})
                        .ended()
                        .get(2, TimeUnit.MINUTES);
                ftq.advance(Duration.ofDays(1));
            }
            return List.of(
                    OnceScenario.balance(database), (long) ftq.texts("jobs").size());
        }
    }

    static void compare(ApplicationContext context, DataSource database, String... queues) throws Exception {
        for (String queue : queues) {
            assertThat(outcome(context, database, queue)).as(queue).containsExactly((long) CREDITS, (long) CREDITS);
        }
    }

    @Test
    void aSerializableService() {
        application(MethodInvocation::proceed)
                .run(context -> compare(
                        context,
                        context.getBean(DataSource.class),
                        "service-plain",
                        "service-once",
                        "service-template"));
    }

    @Test
    void anAspectThatLocks() {
        Object lock = new Object();
        application(call -> {
                    synchronized (lock) {
                        return call.proceed();
                    }
                })
                .run(context -> compare(context, context.getBean(DataSource.class), "advised-plain", "advised-once"));
    }

    @Test
    void anAspectThatChoosesTheTenant() {
        TransactionsTest.application(false).run(outer -> {
            DataSource tenant = outer.getBean(DataSource.class);
            DataSource other = new DriverManagerDataSource("jdbc:h2:mem:no-tenant;DB_CLOSE_DELAY=-1");
            OnceScenario.prepare(other);
            AbstractRoutingDataSource routing = new AbstractRoutingDataSource() {
                @Override
                protected Object determineCurrentLookupKey() {
                    return TENANT.get();
                }
            };
            routing.setTargetDataSources(Map.of("acme", tenant));
            routing.setDefaultTargetDataSource(other);
            application(call -> {
                        TENANT.set("acme");
                        try {
                            synchronized (routing) {
                                return call.proceed();
                            }
                        } finally {
                            TENANT.remove();
                        }
                    })
                    .withBean(DataSource.class, () -> routing)
                    .run(context -> compare(context, tenant, "advised-plain", "advised-once"));
            assertThat(OnceScenario.balance(other)).isZero();
        });
    }

    @Test
    void aStricterServiceFailsOneDeliveryUnlessTheWorkerDeclaresItsTransaction() {
        application(call -> {
                    try {
                        return call.proceed();
                    } catch (IllegalStateException hidden) {
                        return null;
                    }
                })
                .run(context -> {
                    InMemoryFtq ftq = afterOneRun(context, "catches");
                    assertThat(balance(context)).isZero();
                    assertThat(ftq.items("catches")
                                    .get(0)
                                    .failure()
                                    .orElseThrow()
                                    .reason())
                            .contains("@Transactional(isolation = Isolation.SERIALIZABLE)");
                    try (LogLines log = new LogLines()) {
                        ftq.push("declares", "a", "b");
                        ftq.push("level", "a");
                        ftq.advance(Duration.ofHours(1));
                        ftq.runDueJobs();
                        assertThat(log.lines())
                                .filteredOn(line -> line.startsWith("WARN") && line.contains("weaker"))
                                .hasSize(1);
                    }
                    assertThat(balance(context)).isEqualTo(4);
                });
    }

    @Test
    void aRepeatedDeliverySkipsTheAspect() {
        AtomicInteger calls = new AtomicInteger();
        application(call -> {
                    calls.incrementAndGet();
                    call.proceed();
                    throw new IllegalStateException("after the commit");
                })
                .run(context -> {
                    assertOneCreditAfterARetry(context, afterOneRun(context, "advised-once"));
                    assertThat(calls).hasValue(1);
                });
    }

    @Test
    void anAspectThatRollsItsOwnTransactionBackLeavesNoPush() {
        AtomicReference<TransactionTemplate> transactions = new AtomicReference<>();
        application(call -> transactions.get().execute(status -> {
                    proceed(call);
                    if (((WorkItem) call.getArguments()[0]).deliveries() == 1) {
                        throw new IllegalStateException("before the commit");
                    }
                    return null;
                }))
                .run(context -> {
                    transactions.set(context.getBean(TransactionTemplate.class));
                    InMemoryFtq ftq = afterOneRun(context, "advised-once");
                    assertThat(ftq.texts("jobs")).isEmpty();
                    assertOneCreditAfterARetry(context, ftq);
                });
    }

    static class Keyed {
        private final TransactionTemplate strict;

        @Autowired
        private Ledger ledger;

        Keyed(PlatformTransactionManager manager) {
            strict = new TransactionTemplate(manager);
            strict.setIsolationLevel(Isolation.SERIALIZABLE.value());
        }

        @FtqWorker(value = "keyed", once = true, onceKey = "'same'")
        void advised(WorkItem item) {
            ledger.credit(item);
        }

        @FtqWorker(value = "template", once = true)
        void template(WorkItem item) {
            strict.executeWithoutResult(status -> ledger.credit(item));
        }

        @FtqWorker(value = "reads", once = true)
        void reads(WorkItem item) {
            ledger.readStrictly();
            ledger.credit(item);
        }

        @FtqWorker(value = "elsewhere", once = true)
        void elsewhere(WorkItem item) {
            ledger.strictlyElsewhere(item);
        }
    }

    static class Merging {
        @Autowired
        private Ledger ledger;

        @FtqWorker(value = "synchronized", once = true)
        synchronized void locked(WorkItem item) {
            ledger.credit(item);
        }

        @FtqWorker(value = "two", once = true)
        void two(WorkItem item) {
            ledger.strictly(item);
            ledger.weakly(item);
        }

        @FtqWorker(value = "late-tenant", once = true)
        void choosesItsTenant(WorkItem item) {
            TENANT.set(item.text().equals("a") ? "acme" : "a name for the default");
            try {
                ledger.weakly(item);
            } finally {
                TENANT.remove();
            }
        }

        @FtqWorker(value = "caught", once = true)
        void caught(WorkItem item) {
            assertThatThrownBy(ledger::refuse).hasMessage("on purpose");
            ledger.credit(item);
        }
    }

    @Test
    void aSynchronizedMethodHoldsItsLockUntilTheCommit() {
        application(MethodInvocation::proceed)
                .withBean(Merging.class)
                .run(context -> compare(context, context.getBean(DataSource.class), "synchronized"));
    }

    @Test
    void aTenantThatTheMethodChoosesIsRefused() {
        AbstractRoutingDataSource routing = new AbstractRoutingDataSource() {
            @Override
            protected Object determineCurrentLookupKey() {
                return TENANT.get();
            }
        };
        routing.setTargetDataSources(Map.of("acme", new DriverManagerDataSource("jdbc:h2:mem:acme")));
        routing.setDefaultTargetDataSource(new DriverManagerDataSource("jdbc:h2:mem:no-tenant;DB_CLOSE_DELAY=-1"));
        application(MethodInvocation::proceed)
                .withBean(Merging.class)
                .withBean(DataSource.class, () -> routing)
                .run(context -> {
                    InMemoryFtq ftq = afterOneRun(context, "late-tenant");
                    assertThat(balance(context)).isZero();
                    assertThat(ftq.items("late-tenant")
                                    .get(0)
                                    .failure()
                                    .orElseThrow()
                                    .reason())
                            .contains("is routed to another database");
                    ftq.push("late-tenant", "b");
                    ftq.runDueJobs();
                    assertThat(balance(context)).isOne();
                });
    }

    @Test
    void whatGoesWrongBetweenServicesInOneTransactionIsNamed() {
        application(MethodInvocation::proceed).withBean(Merging.class).run(context -> {
            try (LogLines log = new LogLines()) {
                InMemoryFtq ftq = afterOneRun(context, "two");
                ftq.advance(Duration.ofHours(1));
                ftq.runDueJobs();
                assertThat(balance(context)).isEqualTo(2);
                assertThat(log.lines()).anyMatch(line -> line.contains("weakly asks for Isolation.READ_COMMITTED"));
            }
            InMemoryFtq ftq = afterOneRun(context, "caught");
            assertThat(balance(context)).isZero();
            assertThat(ftq.items("caught").get(0).failure().orElseThrow().reason())
                    .contains("the transaction of once", "noRollbackFor");
        });
    }

    @EnableTransactionManagement(order = -1, proxyTargetClass = true)
    static class TransactionsFirst {}

    @Test
    void anAspectThatIsOrderedAfterTransactionsRunsInsideOnce() {
        application(call -> RunningJob.inOwnTransaction() ? call.proceed() : null)
                .withUserConfiguration(TransactionsFirst.class)
                .withBean(Keyed.class)
                .run(context -> {
                    afterOneRun(context, "keyed");
                    assertThat(balance(context)).isOne();
                });
    }

    @Test
    void jobsShareTheirKeyUnderAnAspectThatChangesTheThread() {
        application(call -> CompletableFuture.supplyAsync(() -> proceed(call), task -> new Thread(task).start())
                        .get())
                .withBean(Keyed.class)
                .run(context -> {
                    InMemoryFtq ftq = afterOneRun(context, "keyed");
                    ftq.push("keyed", "b");
                    ftq.runDueJobs();
                    assertThat(ftq.items("keyed")).isEmpty();
                    assertThat(balance(context)).isOne();
                });
    }

    @Test
    void aJobIsNotDoneIfAnAspectSkipsTheCallThatOnceBeginsAgain() {
        AtomicReference<TransactionTemplate> first = new AtomicReference<>();
        application(call -> first.get() == null ? null : first.getAndSet(null).execute(status -> proceed(call)))
                .run(context -> {
                    first.set(context.getBean(TransactionTemplate.class));
                    try (LogLines log = new LogLines()) {
                        afterOneRun(context, "advised-once");
                        assertThat(log.lines()).anyMatch(line -> line.contains("dead letter"));
                    }
                    assertThat(new JdbcTemplate(context.getBean(DataSource.class))
                                    .queryForList("SELECT name FROM ftq_once"))
                            .isEmpty();
                });
    }

    @Test
    void aStricterTemplateFailsOneDelivery() {
        application(MethodInvocation::proceed).withBean(Keyed.class).run(context -> {
            InMemoryFtq ftq = afterOneRun(context, "template");
            assertThat(balance(context)).isZero();
            assertThat(ftq.items("template").get(0).failure().orElseThrow().reason())
                    .contains("TransactionTemplate");
            ftq.advance(Duration.ofHours(1));
            ftq.runDueJobs();
            assertThat(balance(context)).isOne();
        });
    }

    @Test
    void aStricterServiceThatOnlyReadsOrHasAnotherDatabaseFailsNothing() {
        application(MethodInvocation::proceed).withBean(Keyed.class).run(context -> {
            try (LogLines log = new LogLines()) {
                afterOneRun(context, "reads");
                assertThat(log.lines()).anyMatch(line -> line.matches("WARN .*readStrictly asks for .*SERIALIZABLE.*"));
            }
            assertThat(balance(context)).isOne();
            context.getBeanFactory()
                    .registerSingleton(
                            "other", new DataSourceTransactionManager(new DriverManagerDataSource("jdbc:h2:mem:")));
            afterOneRun(context, "elsewhere");
            assertThat(balance(context)).isOne();
        });
    }

    private static Object proceed(MethodInvocation call) {
        try {
            return call.proceed();
        } catch (Throwable thrown) {
            throw new IllegalStateException(thrown);
        }
    }

    static InMemoryFtq afterOneRun(ApplicationContext context, String queue) throws SQLException {
        OnceScenario.prepare(context.getBean(DataSource.class));
        InMemoryFtq ftq = context.getBean(InMemoryFtq.class);
        ftq.push(queue, "a");
        ftq.runDueJobs();
        return ftq;
    }

    private static void assertOneCreditAfterARetry(ApplicationContext context, InMemoryFtq ftq) throws SQLException {
        ftq.advance(Duration.ofHours(1));
        ftq.runDueJobs();
        assertThat(ftq.items("advised-once")).isEmpty();
        assertThat(ftq.texts("jobs")).hasSize(1);
        assertThat(balance(context)).isOne();
    }

    private static long balance(ApplicationContext context) throws SQLException {
        return OnceScenario.balance(context.getBean(DataSource.class));
    }
}
