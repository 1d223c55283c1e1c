package org.ftqueue.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.observation.ObservationRegistry;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.ftqueue.api.Item;
import org.ftqueue.api.Label;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.ScheduleDefinition;
import org.ftqueue.api.Timetable;
import org.ftqueue.client.FtqClient;
import org.ftqueue.internal.wire.queue.ScheduleOps;
import org.ftqueue.testing.FullNode;
import org.ftqueue.testing.InMemoryFtq;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfigurationPackages;
import org.springframework.util.PropertyPlaceholderHelper;

/** Instances of applications share a cluster. An instance is down while the test runs no rounds of it. */
class DeclaredSchedulesTest {
    private static final Timetable HOURLY = Timetable.cron("@hourly", "UTC");

    private final InMemoryFtq ftq = new InMemoryFtq();
    private FtqClient client = ftq.client();

    static class Reports {
        @FtqWorker("reports")
        void run() {}
    }

    @AfterEach
    void close() {
        ftq.close();
    }

    private static FtqSchedule bean(String name, String body) {
        return new FtqSchedule(name, HOURLY, "reports", body);
    }

    /** @param name its {@code spring.application.name}; or, with a dot, its package */
    private Supervisor start(String name, Object... beans) {
        DefaultListableBeanFactory factory = new DefaultListableBeanFactory();
        Map<String, String> properties = name.contains(".") ? Map.of() : Map.of("spring.application.name", name);
        factory.addEmbeddedValueResolver(text ->
                new PropertyPlaceholderHelper("${", "}", ":", null, false).replacePlaceholders(text, properties::get));
        AutoConfigurationPackages.register(factory, name.contains(".") ? name : "com.example");
        for (int i = 0; i < beans.length; i++) {
            factory.registerSingleton("bean" + i, beans[i]);
        }
        Supervisor instance = new Supervisor(
                new Declarations(factory, client, new Bodies(new Jackson2Json(factory))),
                new JobObservations(ObservationRegistry.NOOP, JobObservations.Returns.NONE),
                new FtqProperties.Workers(true, Duration.ZERO));
        instance.runPending();
        assertThat(instance.problems()).isEmpty();
        return instance;
    }

    private static void rounds(int count, Supervisor... instances) {
        for (int pass = 0; pass < count * Supervisor.PASSES_PER_ROUND; pass++) {
            List.of(instances).forEach(Supervisor::runPending);
        }
    }

    private List<String> stored() {
        return client.schedules().join().stream()
                .map(each -> each.definition().name() + "="
                        + Item.text(each.definition().item()))
                .toList();
    }

    @Test
    void aRenamedScheduleIsRemovedAfterItsLastInstance() {
        Supervisor old = start("shop", bean("old", "a"));
        Supervisor next = start("shop", bean("new", "b"));
        rounds(20, old, next);
        rounds(4, next);
        assertThat(stored()).containsExactly("new=b", "old=a");
        rounds(3, next);
        assertThat(stored()).containsExactly("new=b");
        ftq.advance(Duration.ofHours(1));
        assertThat(ftq.texts("reports")).containsExactly("b");

        // It was only cut off.
        rounds(1, old);
        assertThat(stored()).containsExactly("new=b", "old=a");
    }

    @Test
    void aWorkerOfTheQueueRemovesTheLastSchedule() {
        start("com.shop", bean("old", "a"));
        rounds(7, start("com.shop", new Reports()));
        assertThat(stored()).isEmpty();
    }

    @Test
    void theSchedulesOfAStoppedApplicationOutlastOtherApplicationsAndQueues() {
        start("shop", bean("named", "a"));
        start("com.shop", bean("unnamed", "b"));
        rounds(
                20,
                start("billing", new Reports()),
                start("com.billing", new Reports()),
                start("shop", new FtqSchedule("other", HOURLY, "others", "c")));
        assertThat(stored()).containsExactly("named=a", "other=c", "unnamed=b");
    }

    @Test
    void schedulesOfOperatorsFilesAndPythonAndPausedOnesStay() {
        start("shop", bean("paused", "a"), bean("file", "b"), bean("operator", "c"));
        client.pauseSchedule("paused").join();
        client.call(
                        ScheduleOps.ADD_SCHEDULE,
                        new QueueCommand.AddSchedule(
                                client.schedules().join().get(0).definition(), true, true))
                .join();
        Label queue = Label.of("reports");
        PushOptions confirmed = PushOptions.NONE.withAttribute("ftqueue.confirmed", "1");
        client.addSchedule(new ScheduleDefinition("python", HOURLY, queue, Item.of("d"), confirmed))
                .join();
        Supervisor declaring = start("shop", bean("operator", "c"));
        client.replaceSchedule(new ScheduleDefinition("operator", HOURLY, queue, Item.of("changed")))
                .join();
        rounds(20, declaring, start("shop", new Reports()));
        assertThat(stored()).containsExactly("file=b", "operator=changed", "paused=a", "python=d");
    }

    @Test
    void twoVersionsDoNotTakeTurnsAndTheRemainingOneWins() {
        Supervisor old = start("shop", bean("report", "a"));
        Supervisor next = start("shop", bean("report", "b"));
        for (int round = 0; round < 20; round++) {
            rounds(1, next, old);
            assertThat(stored()).containsExactly("report=b");
        }
        rounds(7, old);
        assertThat(stored()).containsExactly("report=a");
    }

    @Test
    void anInstanceRestartsWhileTheClusterIsFull() {
        try (FullNode node = new FullNode("reports")) {
            client = node.client();
            start("shop", bean("report", "a"));
            node.refuse(step -> step instanceof QueueCommand.AddSchedule);

            start("shop", bean("report", "a"));

            assertThat(stored()).containsExactly("report=a");
        }
    }

    @Test
    void aScheduleWithoutSpaceForTheAttributeIsDeclared() {
        String body = "x".repeat(ScheduleDefinition.MAX_ITEM_BYTES);
        try (LogLines log = new LogLines()) {
            rounds(2, start("shop", bean("large", body)));
            assertThat(log.lines()).singleElement().asString().contains("it will stay when its bean is removed");
        }
        assertThat(stored()).containsExactly("large=" + body);
    }
}
