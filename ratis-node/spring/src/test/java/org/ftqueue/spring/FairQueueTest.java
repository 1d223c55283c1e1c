package org.ftqueue.spring;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.ftqueue.api.Fairness;
import org.ftqueue.api.GroupOverrides;
import org.ftqueue.api.Label;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.Rate;
import org.ftqueue.api.Timetable;
import org.ftqueue.client.WorkItem;
import org.ftqueue.testing.InMemoryFtq;
import org.junit.jupiter.api.Test;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.transaction.support.TransactionTemplate;

class FairQueueTest {
    static final class Importer {
        final List<String> seen = new CopyOnWriteArrayList<>();

        @FtqWorker("imports")
        void load(String row, WorkItem item) {
            seen.add(item.group().orElseThrow() + row);
        }
    }

    private static ApplicationContextRunner application() {
        return TransactionsTest.application(true)
                .withBean(Importer.class)
                .withBean(
                        "imports",
                        FtqQueue.class,
                        () -> FtqQueue.named("imports")
                                .group("vip", GroupOverrides.NONE.withPriority(1))
                                .groupMaxLeased(5)
                                .groupRate("100/s")
                                .groupMaxItems(3)
                                .fair());
    }

    @Test
    void aScheduleWithoutOverlapGetsOneLease() {
        FtqSchedule sync =
                new FtqSchedule("sync", Timetable.every(Duration.ofMinutes(1)), "imports", "all").withoutOverlap();
        application().withBean(FtqSchedule.class, () -> sync).run(context -> {
            InMemoryFtq ftq = context.getBean(InMemoryFtq.class);
            QueueCommand take = new QueueCommand.Take(List.of(QueueRef.of(Label.of("imports"))), 1, 3_600_000);
            for (Class<?> outcome : List.of(Outcome.Applied.class, Outcome.Rejected.class)) {
                ftq.advance(Duration.ofMinutes(1));
                assertThat(ftq.client().submit(take).join().outcome()).isInstanceOf(outcome);
            }
            assertThat(ftq.items("imports")).hasSize(2);
        });
    }

    private static Fairness fairness(InMemoryFtq ftq) {
        return ftq.client()
                .details(QueueRef.of(Label.of("imports")))
                .join()
                .settings()
                .fairness();
    }

    private static void pushInOneTransaction(ApplicationContext context, String... jobs) {
        context.getBean(TransactionTemplate.class).executeWithoutResult(status -> {
            for (String job : jobs) {
                context.getBean(FtqTemplate.class).pushInGroup("imports", job.substring(0, 3), job.substring(3));
            }
        });
    }

    @Test
    void aDeclaredQueueIsFairAndHasItsLimitsAndOverrides() {
        application().run(context -> {
            InMemoryFtq ftq = context.getBean(InMemoryFtq.class);
            assertThat(fairness(ftq)).isEqualTo(new Fairness(true, 5, Rate.perSecond(100), 3));

            pushInOneTransaction(context, "ann1", "ann2", "ann3", "bob1", "vip1", "vip2");
            ftq.runDueJobs();

            assertThat(context.getBean(Importer.class).seen)
                    .containsExactly("vip1", "vip2", "ann1", "bob1", "ann2", "ann3");
        });
    }

    @Test
    void aQueueWithABacklogBecomesFairAtTheStart() {
        application().run(context -> {
            InMemoryFtq ftq = context.getBean(InMemoryFtq.class);
            FtqLifecycle lifecycle = context.getBean(FtqLifecycle.class);
            lifecycle.stop();
            ftq.client()
                    .groups(QueueRef.of(Label.of("imports")))
                    .configure(Fairness.Change.NONE.withFair(false))
                    .join();
            ftq.pushInGroup("imports", "ann", "1");

            ftq.pushInGroup("imports", "ann", "2");
            ftq.pushInGroup("imports", "bob", "1");

            lifecycle.start();
            ftq.runDueJobs();

            assertThat(lifecycle.problems()).isEmpty();
            assertThat(context.getBean(Importer.class).seen).containsExactly("ann1", "bob1", "ann2");
        });
    }

    record Fetcher(FtqTemplate jobs) {
        @FtqWorker(value = "fetch", sameGroup = true)
        void fetch(String row, WorkItem item) {
            jobs.pushResult(item, "imports", "-result", jobs.openBatch(item, row, "imports", "-follow-up"));
            jobs.pushResult(item, "imports", "-own", PushOptions.NONE.inGroup(Label.of("bob")));
            jobs.closeBatch(item, row);
        }
    }

    @Test
    void resultsAndFollowUpsKeepTheTenantUnlessTheyNameTheirOwn() {
        application().withBean(Fetcher.class).run(context -> {
            InMemoryFtq ftq = context.getBean(InMemoryFtq.class);
            ftq.pushInGroup("fetch", "ann", "1");
            ftq.runDueJobs();
            assertThat(context.getBean(Importer.class).seen)
                    .containsExactlyInAnyOrder("ann-result", "ann-follow-up", "bob-own");
        });
    }
}
