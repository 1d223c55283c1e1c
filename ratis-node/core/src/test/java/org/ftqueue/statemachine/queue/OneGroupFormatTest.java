package org.ftqueue.statemachine.queue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.ftqueue.statemachine.queue.PagedQueue.JOBS;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.ftqueue.api.GroupCommand.PauseGroup;
import org.ftqueue.api.GroupOverrides;
import org.ftqueue.api.ItemFilter;
import org.ftqueue.api.Label;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueRef;
import org.ftqueue.internal.cluster.Level;
import org.junit.jupiter.api.Test;

/** A state of level 5 gains paused groups, and a follow-up with a group. */
class OneGroupFormatTest extends FairScenario {
    private static final Path FIXTURE = Path.of("src/test/resources/paused-snapshot-level-6.bin");
    private static final Label ACME = Label.of("acme");

    OneGroupFormatTest() {
        super(Level.FIFTH);
    }

    @Test
    void aStateOfLevelFiveBecomesTheFixture() throws IOException {
        configure(FAIR);
        override("acme", GroupOverrides.NONE.withPriority(1));
        push("acme", 3);
        push("bob", 1);
        take();
        toDisk();
        queue.setLevel(Level.SIXTH);
        queue.apply(new PauseGroup(JOBS, ACME));
        queue.apply(new PauseGroup(JOBS, Label.of("empty")));
        queue.apply(new QueueCommand.OpenBatch(batch("b").inGroup(ACME)));

        byte[] snapshot = QueueModelTest.write(queue.machine.freeze());
        if (Boolean.getBoolean("ftq.write")) {
            Files.write(FIXTURE, snapshot);
        }
        assertThat(FIXTURE).hasBinaryContent(snapshot);
        queue.restart();
        assertThat(QueueModelTest.write(queue.machine.freeze())).isEqualTo(snapshot);
        assertThat(work(9)).containsExactly("bob");
        assertThat(items(JOBS, ItemFilter.ALL.inGroup(ACME))).hasSize(3);
        queue.apply(new QueueCommand.CloseBatch(BATCH));
        assertThat(items(QueueRef.of(THEN), ItemFilter.ALL.inGroup(ACME))).hasSize(1);
    }
}
