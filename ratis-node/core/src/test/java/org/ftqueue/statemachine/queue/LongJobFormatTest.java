package org.ftqueue.statemachine.queue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.ftqueue.api.PushOptions.NONE;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.JobCommand.Checkpoint;
import org.ftqueue.api.Lease;
import org.ftqueue.api.QueueCommand.Acknowledge;
import org.ftqueue.api.Reason;
import org.ftqueue.internal.cluster.Level;
import org.junit.jupiter.api.Test;

/** A state of level 5 gains checkpoints and cancelled items. */
class LongJobFormatTest extends LongJobScenario {

    private static final Path FIXTURE = Path.of("src/test/resources/checkpoints-snapshot-level-6.bin");

    LongJobFormatTest() {
        super(Level.FIFTH);
    }

    @Test
    void aStateOfLevelFiveBecomesTheFixture() throws IOException {
        keepDone();
        List<ItemId> ids =
                List.of(push("done", NONE), push("saved", NONE.withAttribute("a", "b")), push("cancelled", NONE));
        queue.apply(new Acknowledge(take()));
        Lease saved = take();
        Lease cancelled = take();
        assertRejected(
                together(pushing("x", NONE), Checkpoint.of(saved, "row", "7")),
                Reason.MALFORMED,
                "opcode 59 is no queue command");
        toDisk();

        queue.setLevel(Level.SIXTH);
        save(saved, "row", "7");
        report(saved);
        cancel(ids.get(2));

        byte[] snapshot = QueueModelTest.write(queue.machine.freeze());
        if (Boolean.getBoolean("ftq.write")) {
            Files.write(FIXTURE, snapshot);
        }
        assertThat(FIXTURE).hasBinaryContent(snapshot);
        queue.restart();
        assertThat(ids).map(id -> status(id).stateWord()).containsExactly("done", "leased", "cancelled");
        assertThat(status(ids.get(1)).saved().toJson()).isEqualTo("{\"row\":7}");
        assertThat(status(ids.get(1)).progress()).contains(HALF);
        assertRejected(new Acknowledge(cancelled), Reason.LEASE_LOST, "was cancelled");
    }
}
