package org.ftqueue.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.lang.reflect.Proxy;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import javax.sql.DataSource;
import org.ftqueue.api.Item;
import org.ftqueue.api.Label;
import org.ftqueue.api.QueueRef;
import org.ftqueue.client.FtqClient;
import org.ftqueue.client.WorkItem;
import org.ftqueue.outbox.Outbox;
import org.ftqueue.testing.FullNode;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource;
import org.springframework.transaction.support.TransactionTemplate;

/** A DataSource routes to a database for each tenant, and real relays serve them. */
class TenantDatabasesTest {
    static final ThreadLocal<String> TENANT = new ThreadLocal<>();
    private static final QueueRef JOBS = QueueRef.of(Label.of("jobs"));

    private final FullNode node = new FullNode("jobs");
    private final DataSource unlisted = newDatabase();
    private final Map<Object, Object> tenants = new HashMap<>(Map.of("acme", newDatabase()));

    private final AbstractRoutingDataSource routing = new AbstractRoutingDataSource() {
        @Override
        protected Object determineCurrentLookupKey() {
            return TENANT.get();
        }

        @Override
        protected DataSource determineTargetDataSource() {
            return "unlisted".equals(TENANT.get()) ? unlisted : super.determineTargetDataSource();
        }
    };

    record Forwarder(FtqTemplate jobs) {
        @FtqWorker("orders")
        void order(String tenant, WorkItem item) throws Exception {
            TENANT.set(tenant);
            try {
                jobs.once(item, "order", () -> jobs.push("jobs", "once of " + tenant));
            } finally {
                TENANT.remove();
            }
        }
    }

    private static DataSource newDatabase() {
        return new DriverManagerDataSource("jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1");
    }

    @AfterEach
    void close() {
        node.close();
    }

    private ApplicationContextRunner application(boolean outbox) {
        routing.setTargetDataSources(tenants);
        return TransactionsTest.application(outbox)
                .withPropertyValues("ftqueue.in-memory=false")
                .withBean(FtqClient.class, node::client)
                .withBean(DataSource.class, () -> routing);
    }

    private static void order(BeanFactory beans, String tenant) {
        TENANT.set(tenant);
        try {
            beans.getBean(TransactionTemplate.class)
                    .executeWithoutResult(
                            status -> beans.getBean(FtqTemplate.class).push("jobs", tenant));
        } finally {
            TENANT.remove();
        }
    }

    private List<String> awaitJobs(int count) {
        await().until(() -> node.client().size(JOBS).join() >= count);
        return node.client().pop(JOBS, count + 1).join().stream()
                .map(Item::text)
                .toList();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void eachTargetIsRelayedAlsoOneThatIsAddedLater(boolean hasDefault) throws SQLException {
        DataSource quiet = newDatabase();
        Outbox.createTables(quiet);
        new JdbcTemplate(quiet).update("INSERT INTO ftq_outbox (queue, body) VALUES ('jobs', 'before the start')");
        tenants.put("quiet", quiet);
        tenants.put("down", new DriverManagerDataSource("jdbc:h2:mem:down;IFEXISTS=TRUE"));
        if (hasDefault) {
            routing.setDefaultTargetDataSource(newDatabase());
        }
        application(true).run(context -> {
            order(context, "acme");
            tenants.put("new", newDatabase());
            routing.afterPropertiesSet();
            order(context, "new");
            assertThat(awaitJobs(3)).containsExactlyInAnyOrder("before the start", "acme", "new");
            assertThat(context.getBean(HealthCheck.class).check().details()).isEmpty();
            await().until(() -> context.getBean(JobOutbox.class).backlog().rows() == 0);
        });
    }

    /** Libraries for tracing wrap the bean. One that does not unwrap hides the targets. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void behindAWrapperATargetIsRelayedOrItsPushThrows(boolean unwraps) {
        routing.setDefaultTargetDataSource(newDatabase());
        routing.setTargetDataSources(tenants);
        routing.afterPropertiesSet();
        DataSource wrapper = (DataSource) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {DataSource.class},
                (self, method, arguments) -> switch (method.getName()) {
                    case "equals" -> self == arguments[0];
                    case "isWrapperFor" -> unwraps && routing.isWrapperFor((Class<?>) arguments[0]);
                    default -> method.invoke(routing, arguments);
                });
        TransactionsTest.application(true)
                .withPropertyValues("ftqueue.in-memory=false")
                .withBean(FtqClient.class, node::client)
                .withBean(DataSource.class, () -> wrapper)
                .run(context -> {
                    if (unwraps) {
                        order(context, "acme");
                        assertThat(awaitJobs(1)).containsExactly("acme");
                    } else {
                        Outbox.createTables((DataSource) tenants.get("acme"));
                        assertThatThrownBy(() -> order(context, "acme")).hasMessageContaining("no relay is known");
                    }
                });
    }

    /** The first context drains its relays when it closes. */
    @Test
    void theWorkersOfAnotherContextDoNotRelayThisDatabase() {
        routing.setDefaultTargetDataSource(newDatabase());
        try (FullNode other = new FullNode("jobs")) {
            application(true).withBean(Forwarder.class).run(first -> {
                first.getBean(FtqTemplate.class).push("orders", "acme");
                assertThat(awaitJobs(1)).hasSize(1);
                TransactionsTest.application(true)
                        .withPropertyValues("ftqueue.in-memory=false")
                        .withBean(FtqClient.class, other::client)
                        .run(second -> {
                            other.refuse(step -> true);
                            order(second, "of the second");
                            first.close();
                            JdbcTemplate sql = new JdbcTemplate(second.getBean(DataSource.class));
                            assertThat(sql.queryForObject("SELECT count(*) FROM ftq_outbox", Long.class))
                                    .isOne();
                        });
            });
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theOnceOfATenantIsRelayed(boolean outbox) {
        routing.setDefaultTargetDataSource(newDatabase());
        application(outbox).withBean(Forwarder.class).run(context -> {
            context.getBean(FtqTemplate.class).push("orders", "acme");
            assertThat(awaitJobs(1)).containsExactly("once of acme");
        });
    }

    @Test
    void aDatabaseThatNoRelayServesIsRefused() throws SQLException {
        Outbox.createTables(unlisted);
        routing.setDefaultTargetDataSource(newDatabase());
        application(true).run(context -> {
            assertThatThrownBy(() -> order(context, "unlisted")).hasMessageContaining("setTargetDataSources");
            assertThat(new JdbcTemplate(unlisted).queryForList("SELECT id FROM ftq_outbox"))
                    .isEmpty();
        });
    }
}
