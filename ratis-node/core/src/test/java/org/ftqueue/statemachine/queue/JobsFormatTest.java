package org.ftqueue.statemachine.queue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.ftqueue.api.PushOptions.NONE;
import static org.ftqueue.statemachine.queue.PagedQueue.HOUR_MILLIS;
import static org.ftqueue.statemachine.queue.PagedQueue.JOBS;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.ftqueue.api.BatchInfo;
import org.ftqueue.api.Item;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.Label;
import org.ftqueue.api.Lease;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueCommand.AcknowledgeWith;
import org.ftqueue.api.QueueCommand.CloseBatch;
import org.ftqueue.api.QueueCommand.Configure;
import org.ftqueue.api.QueueCommand.DeleteItems;
import org.ftqueue.api.QueueCommand.OpenBatch;
import org.ftqueue.api.QueueCommand.Reject;
import org.ftqueue.api.QueueCommand.SetOptions;
import org.ftqueue.api.QueueOptions;
import org.ftqueue.api.QueueOutcomes;
import org.ftqueue.api.QueueRef;
import org.ftqueue.internal.cluster.Level;
import org.junit.jupiter.api.Test;

/** A state of level 3 gains outcomes, done items, unique keys and batches. The snapshot also pins its chunks, by their checksums. */
class JobsFormatTest extends JobScenario {
    private static final Path FIXTURE = Path.of("src/test/resources/jobs-snapshot-level-4.bin");
    private static final PushOptions UNIQUE = MEMBER.uniqueBy(Label.of("k"));

    JobsFormatTest() {
        super(Level.THIRD);
    }

    @Test
    void aStateOfLevelThreeBecomesTheFixture() throws IOException {
        queue.apply(new SetOptions(QueueRef.of(THEN), new QueueOptions(1, Optional.of(Label.of("jobs.dead")))));
        ItemId oldDead = push("old", NONE);
        queue.apply(new Reject(take()));
        ItemId done = push("x".repeat(100), NONE);
        Lease lease = take();
        toDisk();

        queue.setLevel(Level.EIGHTH);
        queue.apply(Configure.keepDone(JOBS, HOUR_MILLIS));
        queue.apply(new AcknowledgeWith(lease, Item.of("result")));
        open();
        queue.apply(new OpenBatch(batch("child").inBatch(BATCH)));
        queue.apply(new CloseBatch(Label.of("child")));
        push("dead", MEMBER);
        queue.apply(new Reject(take()));
        ItemId unique = push("unique", UNIQUE);
        toDisk();
        byte[] snapshot = QueueModelTest.write(queue.machine.freeze());
        if (Boolean.getBoolean("ftq.write")) {
            Files.write(FIXTURE, snapshot);
        }

        assertThat(FIXTURE).hasBinaryContent(snapshot);
        assertThat(status(done).result()).contains(Item.of("result"));
        assertThat(push("again", UNIQUE)).isEqualTo(unique);
        assertThat(show()).returns(2L, BatchInfo::pending).returns(1L, BatchInfo::failed);
        assertThat(details(JOBS).outcomes()).isEqualTo(new QueueOutcomes(1, 1, 1, 0, 1, 0, 0));
        // The origin of the older dead letter is not counted, so it shows in both queues.
        assertThat(details(JOBS).dead()).isEqualTo(2);
        assertThat(details(QueueRef.of(THEN)).dead()).isOne();
        queue.apply(new DeleteItems(JOBS, List.of(oldDead)));
        assertThat(details(JOBS).dead()).isOne();
        assertThat(details(QueueRef.of(THEN)).dead()).isZero();
    }
}
