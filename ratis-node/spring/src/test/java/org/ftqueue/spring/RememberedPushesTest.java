package org.ftqueue.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationHandler;
import io.micrometer.observation.ObservationRegistry;
import io.micrometer.observation.transport.SenderContext;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.logging.Logger;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.PushOptions;
import org.ftqueue.client.WorkItem;
import org.ftqueue.testing.InMemoryFtq;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;

/** A job pushes outside a transaction, and fails twice. */
class RememberedPushesTest {
    static class Failing {
        private final BiConsumer<FtqTemplate, WorkItem> work;

        @Autowired
        private FtqTemplate jobs;

        Failing(BiConsumer<FtqTemplate, WorkItem> work) {
            this.work = work;
        }

        @FtqWorker("orders")
        void order(WorkItem item) {
            work.accept(jobs, item);
            if (item.deliveries() < 3) {
                throw new PushTableTest.OnPurpose();
            }
        }
    }

    /** Gives each push another trace context. */
    private static final class Tracer implements ObservationHandler<SenderContext<Object>> {
        private int spans;

        @Override
        public void onStart(SenderContext<Object> push) {
            push.getSetter().set(push.getCarrier(), "span", String.valueOf(++spans));
        }

        @Override
        public boolean supportsContext(Observation.Context context) {
            return context instanceof SenderContext;
        }
    }

    private static void afterThreeRuns(BiConsumer<FtqTemplate, WorkItem> work, Consumer<InMemoryFtq> check) {
        ObservationRegistry traces = ObservationRegistry.create();
        traces.observationConfig().observationHandler(new Tracer());
        TransactionsTest.application(true)
                .withBean(ObservationRegistry.class, () -> traces)
                .withBean(Failing.class, () -> new Failing(work))
                .run(context -> {
                    InMemoryFtq ftq = context.getBean(InMemoryFtq.class);
                    ftq.push("orders", "a");
                    for (int run = 0; run < 3; run++) {
                        assertThat(ftq.runDueJobs()).isOne();
                        ftq.advance(Duration.ofMinutes(1));
                    }
                    assertThat(ftq.items("orders")).isEmpty();
                    check.accept(ftq);
                });
    }

    @Test
    void aRetryGetsTheFirstIdAndLogsWhatItHasSkipped() {
        List<ItemId> ids = new ArrayList<>();
        List<String> lines = new ArrayList<>();
        Logger log = Logger.getLogger("org.ftqueue.client.Worker");
        log.setFilter(line -> !lines.add(line.getMessage()));
        try {
            afterThreeRuns(
                    (jobs, item) -> ids.add(jobs.remembering().pushForId("jobs", "mail")),
                    ftq -> assertThat(ftq.items("jobs")).singleElement().satisfies(mail -> {
                        assertThat(ids).containsExactly(mail.id(), mail.id(), mail.id());
                        assertThat(mail.attributes().values()).containsKey("span");
                    }));
        } finally {
            log.setFilter(null);
        }
        assertThat(lines).filteredOn(line -> line.contains("skipped 1")).hasSize(2);
    }

    @Test
    void aJobThatResumesPushesEachOfItsEqualCalls() {
        afterThreeRuns(
                (jobs, item) -> jobs.push("jobs", "refund 500"),
                ftq -> assertThat(ftq.texts("jobs")).containsExactly("refund 500", "refund 500", "refund 500"));
    }

    @Test
    void onlyEqualCallsThatAskForItAreSkipped() {
        afterThreeRuns(
                (plain, item) -> {
                    FtqTemplate jobs = plain.remembering();
                    jobs.push("jobs", "twice");
                    jobs.push("jobs", "twice");
                    jobs.push("jobs", "due", PushOptions.NONE.delayedBy(item.deliveries()));
                    jobs.push("jobs", "run " + item.deliveries());
                    jobs.withoutRemembering().push("jobs", "each");
                },
                ftq -> assertThat(ftq.texts("jobs"))
                        .containsExactlyInAnyOrder(
                                "twice", "twice", "due", "run 1", "run 2", "run 3", "each", "each", "each"));
    }
}
