package org.ftqueue.spring;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.sql.DataSource;
import org.aopalliance.intercept.MethodInterceptor;
import org.ftqueue.Dice;
import org.ftqueue.Slow;
import org.ftqueue.Tier;
import org.ftqueue.client.WorkItem;
import org.ftqueue.outbox.once.OnceScenario;
import org.ftqueue.spring.OnceLikeATransactionTest.Ledger;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource;
import org.springframework.transaction.annotation.Isolation;
import org.springframework.transaction.annotation.Transactional;

/** A seed combines a worker method with aspects. It must credit alike with a plain transaction, with once, and with failures after that. */
@Slow
class GeneratedAspectsTest {
    private static final ThreadLocal<String> TENANT = new ThreadLocal<>();

    /**
     * One combination.
     *
     * @param strict whether isolation keeps the credits apart; otherwise the lock does
     */
    private record Choice(long seed, boolean strict, String onceQueue, boolean locks, boolean routes) {
        static Choice of(long seed) {
            Dice dice = new Dice(seed);
            boolean strict = dice.percent(60);
            String queue = strict
                    ? dice.oneOf("strict-once", "strict-declared", "strict-part", "strict-level")
                    : dice.oneOf("advised-once", "weak-part");
            return new Choice(seed, strict, queue, !strict || dice.percent(30), dice.percent(50));
        }
    }

    static class Methods {
        @Autowired
        private Ledger ledger;

        @Autowired
        private FtqTemplate jobs;

        @FtqWorker("strict-plain")
        void advisedStrictPlain(WorkItem item) {
            ledger.strictly(item);
        }

        @FtqWorker(value = "strict-once", once = true)
        void advisedStrictOnce(WorkItem item) {
            ledger.strictly(item);
        }

        @Transactional(isolation = Isolation.SERIALIZABLE)
        @FtqWorker(value = "strict-declared", once = true)
        void advisedDeclared(WorkItem item) {
            ledger.credit(item);
        }

        @FtqWorker("strict-part")
        void advisedStrictPart(WorkItem item) throws Exception {
            jobs.once(item, "credit", () -> ledger.strictly(item));
        }

        @FtqWorker("strict-level")
        void advisedLevel(WorkItem item) throws Exception {
            jobs.once(item, "credit", Isolation.SERIALIZABLE, () -> ledger.credit(item));
        }

        @FtqWorker("weak-part")
        void advisedWeakPart(WorkItem item) throws Exception {
            jobs.once(item, "credit", () -> ledger.credit(item));
        }
    }

    static long[] seeds() {
        return Tier.seeds(Tier.sized(2, 12));
    }

    private static MethodInterceptor aspect(Choice choice, AtomicBoolean fails) {
        Object shared = new Object();
        return call -> {
            TENANT.set("acme");
            try {
                synchronized (choice.locks() ? shared : call) {
                    call.proceed();
                }
            } finally {
                TENANT.remove();
            }
            WorkItem item = (WorkItem) call.getArguments()[0];
            if (fails.get() && item.deliveries() <= 2 && item.id().number() % 3 == 0) {
                throw new IllegalStateException("after the commit");
            }
            return null;
        };
    }

    @ParameterizedTest
    @MethodSource("org.ftqueue.spring.GeneratedAspectsTest#seeds")
    void onceChangesNothingButTheOutcomeOfFailures(long seed) {
        Choice choice = Choice.of(seed);
        System.out.println(choice);
        AtomicBoolean fails = new AtomicBoolean();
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
            ApplicationContextRunner application =
                    OnceLikeATransactionTest.application(aspect(choice, fails)).withBean(Methods.class);
            (choice.routes() ? application.withBean(DataSource.class, () -> routing) : application).run(context -> {
                DataSource books = choice.routes() ? tenant : context.getBean(DataSource.class);
                String plain = choice.strict() ? "strict-plain" : "advised-plain";
                OnceLikeATransactionTest.compare(context, books, plain, choice.onceQueue());
                fails.set(true);
                OnceLikeATransactionTest.compare(context, books, choice.onceQueue());
            });
            assertThat(OnceScenario.balance(other)).as("%s", choice).isZero();
        });
    }
}
