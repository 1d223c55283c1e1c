package org.ftqueue.statemachine.queue.view;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.ftqueue.api.Label;
import org.ftqueue.ordering.SpaceOwner;
import org.ftqueue.ordering.SpaceOwner.Kind;
import org.ftqueue.ordering.SpaceOwner.Part;
import org.ftqueue.statemachine.queue.state.BatchTable;
import org.ftqueue.statemachine.queue.state.BytesByQueue;
import org.ftqueue.statemachine.queue.state.QueueTable;
import org.ftqueue.statemachine.queue.state.QueueView;

/** Lists frozen queues with all that they own, on any thread. Passes over all queues and tenants, and over no items, batches or schedules. */
public record QueueOwners(
        Map<Label, Integer> ids, NavigableMap<Integer, QueueView> queues, BatchTable batches, BytesByQueue schedules)
        implements Supplier<Stream<SpaceOwner>> {

    /** Freezes the queues. For the thread that may change them. */
    public static QueueOwners of(QueueTable queues, BytesByQueue schedules) {
        return new QueueOwners(queues.ids(), queues.freezeWithDone(), queues.batches(), schedules);
    }

    @Override
    public Stream<SpaceOwner> get() {
        Stream<Label> destroyed = Stream.of(batches.unfinishedBytes(), batches.finishedBytes(), schedules)
                .flatMap(BytesByQueue::labels)
                .filter(label -> !ids.containsKey(label))
                .sorted()
                .distinct();
        return Stream.concat(ids.keySet().stream(), destroyed).map(this::owner);
    }

    private SpaceOwner owner(Label label) {
        List<Part> parts = new ArrayList<>();
        int id = ids.getOrDefault(label, 0);
        QueueView queue = queues.get(id);
        if (queue != null) {
            long keys = queue.keys().heldBytes();
            parts.add(new Part(Kind.ITEMS, queue.heldBytes() - keys, queue.diskBytes() - keys));
            parts.add(Part.inHeap(Kind.PUSH_KEYS, keys));
        }
        QueueView done = queues.get(-id);
        if (done != null) {
            parts.add(new Part(Kind.DONE_ITEMS, done.heldBytes(), done.diskBytes()));
        }
        long ofBatches =
                batches.unfinishedBytes().of(label) + batches.finishedBytes().of(label);
        parts.add(Part.inHeap(Kind.BATCHES, ofBatches));
        parts.add(Part.inHeap(Kind.SCHEDULES, schedules.of(label)));
        return new SpaceOwner(Optional.of(label), parts, queue == null ? List.of() : GroupSpace.largest(queue));
    }
}
