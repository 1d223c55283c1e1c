package org.ftqueue.statemachine.queue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.ftqueue.statemachine.queue.PagedQueue.HOUR_MILLIS;
import static org.ftqueue.statemachine.queue.PagedQueue.JOBS;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.ftqueue.api.Label;
import org.ftqueue.api.LeasedItem;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueCommand.GiveBack;
import org.ftqueue.internal.cluster.Level;
import org.ftqueue.ordering.Backlog;
import org.ftqueue.ordering.ChunkName;
import org.ftqueue.statemachine.queue.items.ColdPart;
import org.ftqueue.statemachine.queue.items.Standing;
import org.ftqueue.statemachine.queue.state.QueueView;
import org.ftqueue.statemachine.queue.store.ColdBody;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The forms that items have when a leader has moved all that it can out of the heap. */
class ItemFormsTest {
    private enum Form {
        PACK_OF_NEIGHBOURS,
        INDEX_ENTRY,
        OVERLAPPING_PACK,
        BODY_WITHOUT_ITS_FAILURE,
        STAYS_IN_THE_HEAP
    }

    private PagedQueue queue = new PagedQueue();

    @Test
    void levelThreeHasFourForms() {
        queue = new PagedQueue(Level.THIRD);

        assertThat(formsOfAMixedQueue()).isEqualTo(EnumSet.complementOf(EnumSet.of(Form.INDEX_ENTRY)));
    }

    @Test
    void levelFourHasTwo() {
        assertThat(formsOfAMixedQueue()).containsExactly(Form.PACK_OF_NEIGHBOURS, Form.INDEX_ENTRY);
    }

    @ParameterizedTest
    @CsvSource({"1,100,1", "2,100,20", "3,100,20", "2,4,0"})
    void onlyNeighbouringPartsAreMergedAndTinyOnesGoToTheIndex(int groups, int each, int partsLeft) {
        queue = new PagedQueue(Level.THIRD);
        List<LeasedItem> held = new ArrayList<>();
        for (int group = 0; group < groups; group++) {
            queue.push("g" + group, -1, 1);
            held.addAll(queue.take(1));
        }
        for (int part = 0; part < 20; part++) {
            queue.push("g" + part % groups, part * each, each);
            spillAll();
        }
        assertThat(view().groups().parts()).hasSize(20);
        queue.raiseLevel();

        assertThat(formsAtRest()).isSubsetOf(Form.PACK_OF_NEIGHBOURS, Form.INDEX_ENTRY);
        assertThat(view().groups().parts()).hasSize(partsLeft);

        held.forEach(item -> queue.apply(new QueueCommand.Acknowledge(item.lease())));
        List<Integer> drained = new ArrayList<>();
        for (List<LeasedItem> next = queue.take(1); !next.isEmpty(); next = queue.take(1)) {
            drained.add(PagedQueue.number(next.get(0)));
            queue.apply(new QueueCommand.Acknowledge(next.get(0).lease()));
        }
        assertThat(drained).isEqualTo(IntStream.range(0, 20 * each).boxed().toList());
    }

    @Test
    void tinyPartsOfOneChunkShareItsRead() {
        queue = new PagedQueue(Level.THIRD);
        for (int i = 0; i < 400; i++) {
            queue.push(i % 2 == 0 ? "a" : "b", i, 1);
        }
        assertThat(queue.take(2)).hasSize(2);
        spillAll();
        long chunkBytes = queue.chunks.stored.keySet().stream()
                .mapToLong(ChunkName::length)
                .sum();
        queue.apply(new QueueCommand.DeleteItems(
                JOBS,
                IntStream.range(1, 80).mapToObj(n -> view().ids().of(1, 5L * n)).toList()));
        assertThat(view().groups().parts()).hasSizeGreaterThan(70);
        queue.raiseLevel();
        queue.countAnew();

        assertThat(formsAtRest()).containsExactly(Form.INDEX_ENTRY);
        assertThat(queue.chunks.readBytes.get()).isLessThanOrEqualTo(2 * chunkBytes);
    }

    private Set<Form> formsOfAMixedQueue() {
        for (int bytes : new int[] {10, 1_000}) {
            List<byte[]> items = List.of(new byte[bytes], new byte[bytes]);
            queue.apply(new QueueCommand.Push(JOBS, items));
            queue.apply(new GiveBack(queue.take(2).get(0).lease(), GiveBack.How.RELEASE, HOUR_MILLIS, "down"));
            queue.apply(new QueueCommand.Push(JOBS, items, PushOptions.NONE.delayedBy(HOUR_MILLIS)));
        }
        for (String group : List.of("a", "b", "alone")) {
            PushOptions blocking = PushOptions.NONE.inGroup(Label.of(group)).delayedBy(HOUR_MILLIS);
            queue.apply(new QueueCommand.Push(JOBS, List.of(new byte[1]), blocking));
        }
        for (int i = 0; i < 400; i++) {
            queue.push(i % 2 == 0 ? "a" : "b", i, 1);
        }
        queue.push("alone", 0, 400);
        queue.push("", 0, 400);
        return formsAtRest();
    }

    private void spillAll() {
        // With a short chunk, nothing is too little to be spilled.
        queue.spill(1 << 30, 0);
        queue.order(queue.machine.backlog().view().spills(1 << 30, 8 << 20, 64, id -> 0, id -> false));
    }

    private Set<Form> formsAtRest() {
        for (int round = 0; round < 100; round++) {
            spillAll();
            List<Backlog.Load> loads = queue.machine.backlog().view().tidy(4 << 20, 256 << 10, 0, id -> false, true);
            if (loads.isEmpty()) {
                queue.restart();
                return formsIn(view());
            }
            loads.forEach(queue::load);
        }
        throw new AssertionError("tidying does not end");
    }

    private QueueView view() {
        return ((QueueSnapshot) queue.machine.freeze()).queues().iterator().next();
    }

    private static Set<Form> formsIn(QueueView queue) {
        Set<Form> forms = EnumSet.noneOf(Form.class);
        if (queue.tracked().inHeap().size() > 0
                || queue.fresh().size() > queue.fresh().coldItems()) {
            forms.add(Form.STAYS_IN_THE_HEAP);
        }
        for (Standing standing : Standing.values()) {
            queue.tracked()
                    .onDisk()
                    .from(standing, 0)
                    .forEachRemaining(item -> forms.add(
                            ((ColdBody) item.body()).noteBytes() > 0
                                    ? Form.INDEX_ENTRY
                                    : Form.BODY_WITHOUT_ITS_FAILURE));
        }
        List<ColdPart> parts = new ArrayList<>(queue.fresh().cold().values());
        parts.addAll(queue.groups().parts().values());
        for (ColdPart part : parts) {
            long inItsRange = parts.stream()
                    .filter(other -> other.first() <= part.last() && part.first() <= other.last())
                    .count();
            forms.add(inItsRange > 1 ? Form.OVERLAPPING_PACK : Form.PACK_OF_NEIGHBOURS);
        }
        return forms;
    }
}
