package org.ftqueue.statemachine.queue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.ftqueue.statemachine.queue.PagedQueue.HOUR_MILLIS;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.ftqueue.api.GroupOverrides;
import org.ftqueue.api.LeasedItem;
import org.ftqueue.api.Rate;
import org.ftqueue.api.Reason;
import org.ftqueue.internal.cluster.Level;
import org.junit.jupiter.api.Test;

/** A state of level 4 gains a fair queue. The snapshot also pins its chunks, by their checksums. */
class FairFormatTest extends FairScenario {
    private static final Path FIXTURE = Path.of("src/test/resources/fair-snapshot-level-5.bin");

    FairFormatTest() {
        super(Level.FOURTH);
    }

    @Test
    void aStateOfLevelFourBecomesTheFixture() throws IOException {
        queue.apply(pushing("old", 70, 8));
        toDisk();
        assertRejected(configuring(FAIR), Reason.MALFORMED, "tag 8 is unknown");
        queue.setLevel(Level.FIFTH);
        assertThat(work(70)).hasSize(70);

        configure(FAIR.withGroupMaxLeased(1).withGroupRate(Rate.perSecond(100)).withGroupMaxItems(1_000));
        override("paced", GroupOverrides.NONE.withRate(new Rate(1, HOUR_MILLIS)).withPriority(1));
        override("gone", GroupOverrides.NONE.withRate(new Rate(1, HOUR_MILLIS)).withMaxLeased(2));
        push("gone", 1);
        work(1);
        push("packed", 70);
        push("paced", 2);
        push("full", 2);
        push("", 2);
        List<LeasedItem> leased = queue.take(3);
        toDisk();
        acknowledge(leased.subList(1, 2));
        push("heap", 1);
        byte[] snapshot = QueueModelTest.write(queue.machine.freeze());
        if (Boolean.getBoolean("ftq.write")) {
            Files.write(FIXTURE, snapshot);
        }

        assertThat(FIXTURE).hasBinaryContent(snapshot);
        queue.restart();
        assertThat(QueueModelTest.write(queue.machine.freeze())).isEqualTo(snapshot);
        push("gone", 1);
        assertThat(work(5)).containsExactly("", "packed", "heap", "", "packed");
    }
}
