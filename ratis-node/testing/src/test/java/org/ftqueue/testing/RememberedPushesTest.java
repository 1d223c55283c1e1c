package org.ftqueue.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.ftqueue.api.Item;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.Label;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.RejectedException;
import org.ftqueue.client.RetryLaterException;
import org.ftqueue.client.WorkHandler;
import org.ftqueue.client.WorkItem;
import org.ftqueue.internal.worker.JobRun;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** How a run numbers the pushes that its job remembers. Each job fails after its first run. */
class RememberedPushesTest {
    private final InMemoryFtq ftq = new InMemoryFtq();

    @AfterEach
    void close() {
        ftq.close();
    }

    /** Each run has another delay and another trace. */
    private static ItemId push(WorkItem item, String queue, String body) {
        PushOptions options = PushOptions.NONE.delayedBy(item.deliveries());
        QueueRef target = QueueRef.of(Label.of(queue));
        List<byte[]> items = List.of(Item.of(body));
        return JobRun.of(item)
                .pushRemembered(
                        new QueueCommand.Push(target, items, options),
                        new QueueCommand.Push(target, items, options.withAttribute("trace", item.toString())))
                .pushed()
                .ids()
                .get(0);
    }

    private void runTwice(WorkHandler handler) {
        ftq.create("next");
        ftq.push("jobs", "a");
        ftq.client().work("jobs", item -> {
            handler.handle(item);
            if (item.deliveries() == 1) {
                throw new IllegalStateException("on purpose");
            }
        });
        ftq.runDueJobs();
        ftq.advance(Duration.ofHours(1));
        ftq.runDueJobs();
        assertThat(ftq.items("jobs")).isEmpty();
    }

    @Test
    void aRetryGetsTheFirstIdsAndStoresOnlyItsFurtherCalls() {
        List<ItemId> ids = new ArrayList<>();
        runTwice(item -> {
            for (int call = 0; call <= item.deliveries(); call++) {
                ids.add(push(item, "next", "x"));
            }
        });
        assertThat(ftq.texts("next")).hasSize(3);
        assertThat(ids.subList(2, 4)).isEqualTo(ids.subList(0, 2)).doesNotHaveDuplicates();
    }

    @Test
    void aHandlerChoosesTheDelayOfItsRetryAndItsJobForgetsItsCalls() {
        ftq.create("next");
        ftq.push("jobs", "a");
        ftq.client().work("jobs", item -> {
            push(item, "next", "x");
            throw new RetryLaterException(Duration.ofHours(2), new IllegalStateException("no stock"));
        });
        ftq.runDueJobs();
        assertThat(ftq.items("jobs").get(0).failure().orElseThrow().reason()).contains("retry after 2h", "no stock");

        ftq.advance(Duration.ofHours(2).minusMillis(1));
        assertThat(ftq.runDueJobs()).isZero();
        ftq.advance(Duration.ofMillis(1));

        assertThat(ftq.runDueJobs()).isOne();
        assertThat(ftq.items("jobs").get(0).deliveries()).isEqualTo(2);
        assertThat(ftq.texts("next")).hasSize(2);
    }

    @Test
    void theCallsCountFromOneAfterAStep() {
        runTwice(item -> {
            item.step("first", () -> "\"" + push(item, "next", "x") + "\"");
            push(item, "next", "x");
        });
        assertThat(ftq.texts("next")).hasSize(2);
    }

    @Test
    void aRefusedCallUsesNoNumber() {
        runTwice(item -> {
            if (item.deliveries() == 1) {
                assertThatThrownBy(() -> push(item, "new", "x")).isInstanceOf(RejectedException.class);
                ftq.create("new");
            }
            push(item, "new", "x");
        });
        assertThat(ftq.texts("new")).hasSize(1);
    }
}
