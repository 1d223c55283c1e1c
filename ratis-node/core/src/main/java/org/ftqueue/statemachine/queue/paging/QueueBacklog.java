package org.ftqueue.statemachine.queue.paging;

import java.util.List;
import java.util.NavigableMap;
import java.util.function.LongSupplier;
import org.ftqueue.ordering.Backlog;
import org.ftqueue.ordering.Chunks;
import org.ftqueue.statemachine.machine.LevelRule;
import org.ftqueue.statemachine.queue.delivery.GroupSearch;
import org.ftqueue.statemachine.queue.state.BacklogCommand;
import org.ftqueue.statemachine.queue.state.QueueTable;
import org.ftqueue.statemachine.queue.state.QueueView;
import org.ftqueue.statemachine.queue.store.ItemStore;

/** Shows the queues to a leader that moves their items. Only the thread that may change the queues can call it. */
public record QueueBacklog(QueueTable queues, ItemStore store, Chunks chunks, LongSupplier stampNanos)
        implements Backlog {

    @Override
    public Memory memory() {
        return new Memory(
                queues.movableBytes(),
                queues.lastChunkNumber() > 0,
                !queues.wants().isEmpty(),
                queues.totals().waitingItems() > GroupSearch.MANY_WAITING,
                queues.anyFair());
    }

    @Override
    public long mostSpilledBytes(byte[] command) {
        return BacklogCommand.mostSpilledBytes(command);
    }

    @Override
    public List<Want> takeWants() {
        return queues.wants().take();
    }

    @Override
    public View view() {
        Moment now = new Moment(
                stampNanos.getAsLong(),
                queues.timeOfDay().nanos(),
                queues.follows(LevelRule.TRACKED_ITEMS_ON_DISK),
                queues.wants().rewritten());
        NavigableMap<Integer, QueueView> all = queues.freezeWithDone();
        BacklogView.Overall overall = new BacklogView.Overall(
                queues.recentIds(), queues.batches(), memory().manyWait(), queues.mostReferenceBytes());
        return new BacklogView(all, QueueWindow.all(all), overall, now, store, chunks);
    }
}
