package org.ftqueue.ordering.leader;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.ftqueue.api.NodeId;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueRef;
import org.ftqueue.internal.wire.queue.QueueOps;
import org.ftqueue.ordering.space.DiskSpace;
import org.ftqueue.ordering.space.HeapBudget;
import org.ftqueue.ordering.space.ItemMemory;
import org.ftqueue.ordering.space.MajoritySpace;
import org.ftqueue.ordering.space.PressureGauge;
import org.ftqueue.statemachine.Replica;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BulkEntriesTest extends BatcherRig {
    @ParameterizedTest(name = "commands of {0} bytes, {1} MiB of heap, {2} MiB free")
    @CsvSource({"16384, 1024, 10000, 8", "1000, 1024, 10000, 3", "16384, 256, 10000, 3", "16384, 1024, 1000, 3"})
    void onlyLargeCommandsFarFromAllLimitsGetMoreEntriesInFlight(int bytes, long heap, long free, int entries) {
        bulkFits = BulkEntries.fit(new PressureGauge(
                        new NodeId("n1"),
                        new DiskSpace(1L << 40, 1 << 26, () -> free << 20),
                        new ItemMemory(0, new HeapBudget(heap << 20)),
                        new Replica(Runnable::run, () -> 0),
                        () -> MajoritySpace.UNKNOWN,
                        () -> false)
                .measure());
        EntryBatcher ofLeader = batcher(1);
        byte[] push = QueueOps.encode(new QueueCommand.Push(QueueRef.of(1), List.of(new byte[bytes])));
        int count = (3 << 20) / bytes;

        for (int number = 1; number <= count; number++) {
            ofLeader.add(request(1, number, 0).withCommand(push), ignored -> {});
        }

        assertThat(submitted).hasSize(entries);
        List<Long> numbers = new ArrayList<>();
        while (!submitted.isEmpty()) {
            Batch batch = take();
            batch.entry().envelopes().forEach(envelope -> numbers.add(envelope.number()));
            ofLeader.finished(batch);
        }
        assertThat(numbers).hasSize(count).isSorted();
    }
}
