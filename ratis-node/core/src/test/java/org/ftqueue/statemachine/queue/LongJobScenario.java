package org.ftqueue.statemachine.queue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.ftqueue.statemachine.queue.PagedQueue.HOUR_MILLIS;
import static org.ftqueue.statemachine.queue.PagedQueue.JOBS;

import java.util.List;
import java.util.OptionalLong;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.ItemState;
import org.ftqueue.api.JobCommand.Cancel;
import org.ftqueue.api.JobCommand.Checkpoint;
import org.ftqueue.api.Lease;
import org.ftqueue.api.Progress;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueCommand.Configure;
import org.ftqueue.api.QueueCommand.Take;
import org.ftqueue.api.QueueCommand.TakeItems;
import org.ftqueue.api.QueueCommand.Transaction;
import org.ftqueue.api.QueueRef;
import org.ftqueue.internal.cluster.Level;
import org.ftqueue.internal.queue.TakenItem;
import org.ftqueue.internal.wire.queue.ItemCodec;
import org.ftqueue.internal.wire.queue.QueueReplies;

/** The verbs of tests of checkpoints and cancellations. */
abstract class LongJobScenario extends JobScenario {

    static final Progress HALF = new Progress(5, OptionalLong.of(10), "größe \"a\"\n");

    LongJobScenario(Level level) {
        super(level);
    }

    void save(Lease lease, String name, String json) {
        assertThat(QueueReplies.decodeNumber(queue.apply(Checkpoint.of(lease, name, json))))
                .isOne();
    }

    /** Returns whether the progress was stored. */
    boolean report(Lease lease) {
        return QueueReplies.decodeNumber(queue.apply(Checkpoint.of(lease, HALF))) == 1;
    }

    TakenItem deliver(QueueRef from) {
        return ItemCodec.decodeTaken(queue.apply(new TakeItems(new Take(List.of(from), 1, HOUR_MILLIS), "w")))
                .get(0);
    }

    List<String> cancel(ItemId... ids) {
        return ItemCodec.decodeStates(queue.apply(new Cancel(JOBS, List.of(ids)))).stream()
                .map(state -> state.map(ItemState::word).orElse("none"))
                .toList();
    }

    void keepDone() {
        queue.apply(Configure.keepDone(JOBS, 24 * HOUR_MILLIS));
    }

    void loseAllChunks() {
        toDisk();
        queue.chunks.damaged.addAll(queue.chunks.stored.keySet());
    }

    static Transaction together(QueueCommand... steps) {
        return new Transaction(List.of(steps));
    }

    /** Returns a JSON value of this length. */
    static String json(int bytes) {
        return '"' + "x".repeat(bytes - 2) + '"';
    }
}
