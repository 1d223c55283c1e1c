package org.ftqueue.statemachine.queue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.ftqueue.api.PushOptions.NONE;
import static org.ftqueue.statemachine.queue.PagedQueue.HOUR_MILLIS;
import static org.ftqueue.statemachine.queue.PagedQueue.JOBS;

import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.ftqueue.api.Item;
import org.ftqueue.api.ItemFilter;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.ItemState;
import org.ftqueue.api.Label;
import org.ftqueue.api.Lease;
import org.ftqueue.api.Position;
import org.ftqueue.api.QueueCommand.AcknowledgeWith;
import org.ftqueue.api.QueueCommand.Configure;
import org.ftqueue.api.QueueCommand.DeleteItems;
import org.ftqueue.api.QueueCommand.GiveBack;
import org.ftqueue.api.QueueCommand.Pop;
import org.ftqueue.api.QueueCommand.Query;
import org.ftqueue.api.QueueCommand.Reject;
import org.ftqueue.api.QueueCommand.Release;
import org.ftqueue.api.QueueCommand.SkipLost;
import org.ftqueue.api.QueueOutcomes;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.QueuedItem;
import org.ftqueue.api.Reason;
import org.ftqueue.internal.wire.QueueFields;
import org.ftqueue.internal.wire.WireWriter;
import org.ftqueue.internal.wire.queue.JobOps;
import org.ftqueue.internal.wire.queue.QueueReplies;
import org.ftqueue.ordering.Backlog;
import org.ftqueue.ordering.ChunkName;
import org.ftqueue.statemachine.queue.state.EndWatcher;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Outcomes, status and results. The numbers are those of bug reports for other job queues on GitHub. */
class DoneItemsTest extends JobScenario {
    private static final ItemFilter DONE = ItemFilter.ALL.in(ItemState.DONE);

    @BeforeEach
    void keepDone() {
        queue.apply(Configure.keepDone(JOBS, HOUR_MILLIS));
    }

    private ItemId finish(String result) {
        ItemId id = push("x".repeat(100), NONE);
        queue.apply(new AcknowledgeWith(take(), Item.of(result)));
        return id;
    }

    private void assertGone(ItemId id) {
        assertRejected(read(new Query.Status(JOBS, id)), Reason.ITEM_GONE, "no longer kept");
    }

    /** celery 4450: a waiting job and an unknown id have the same state. */
    @Test
    void waitingDeadGoneAndUnknownDiffer() {
        ItemId id = push("a", NONE);
        toDisk();
        assertThat(status(id).state()).isEqualTo(ItemState.READY);
        queue.apply(new Reject(take()));
        toDisk();
        assertThat(status(id).state()).isEqualTo(ItemState.DEAD);
        queue.apply(new DeleteItems(JOBS, List.of(id)));
        assertGone(id);
        for (ItemId never : List.of(id.plus(1), new ItemId(99, 0, 0), new ItemId(1, 0, 7))) {
            assertRejected(read(new Query.Status(JOBS, never)), Reason.NO_SUCH_ITEM, "never given");
        }
    }

    /** celery 4470: a caller waits although its job has ended. */
    @ParameterizedTest
    @MethodSource("exits")
    void everyWayOutIsAnnounced(Exit exit, boolean onDisk) {
        ItemId id = push("a", exit.options(NONE));
        if (onDisk) {
            toDisk();
        }
        List<ItemId> heard = new ArrayList<>();
        queue.machine.watchEnds(new EndWatcher() {
            @Override
            public boolean watchesItems() {
                return true;
            }

            @Override
            public void itemLeft(int queueId, ItemId left) {
                heard.add(left);
            }

            @Override
            public void itemsLeft(int queueId) {
                heard.add(new ItemId(queueId, 0, 0));
            }
        });
        leave(exit, id);
        assertThat(heard).containsExactly(id);
    }

    @ParameterizedTest
    @CsvSource({"10, 0, false", "10, 5, true", "1048576, 65536, false", "1048576, 65536, true", "982000, 65536, false"})
    void aDoneItemKeepsItsRecordAndItsResult(int bodyBytes, int resultBytes, boolean leasedOnDisk) {
        ItemId id = push("b".repeat(bodyBytes), NONE.inGroup(Label.of("g")).withAttribute("a", "v".repeat(16_000)));
        queue.apply(new GiveBack(take(), GiveBack.How.RELEASE, 0, "why"));
        Lease lease = take();
        if (leasedOnDisk) {
            toDisk();
        }
        byte[] result = Item.of("r".repeat(resultBytes));
        assertThat(QueueReplies.decodeNumber(queue.apply(new AcknowledgeWith(lease, result))))
                .isOne();
        for (int round = 0; round < 2; round++) {
            QueuedItem item = status(id);
            assertThat(item)
                    .returns(ItemState.DONE, QueuedItem::state)
                    .returns(2, QueuedItem::deliveries)
                    .returns(bodyBytes, QueuedItem::length);
            assertThat(item.result()).contains(result);
            assertThat(item.body()).isEqualTo(Item.of("b".repeat(Math.min(bodyBytes, Item.MAX_BYTES - resultBytes))));
            assertThat(item.doneAt()).contains(Instant.ofEpochMilli(RandomCommands.FIRST_DAY_MILLIS));
            assertThat(item.group()).contains(Label.of("g"));
            assertThat(item.failure().orElseThrow().reason()).isEqualTo("why");
            assertThat(item.attributes().values().get("a")).hasSize(16_000);
            assertThat(items(JOBS, DONE)).map(QueuedItem::id).containsExactly(id);
            assertThat(details(JOBS).outcomes()).isEqualTo(new QueueOutcomes(1, 1, 0, 0, 1, 0, 0));
            toDisk();
        }
        after(HOUR_MILLIS + 1_000);
        assertThat(queue.machine.freeze().chunks().names()).isEmpty();
    }

    @Test
    void aLateWorkerCannotOverwriteTheResultAndItsAttemptFailsOnce() throws IOException {
        ItemId id = push("a", NONE);
        Lease late = take();
        after(HOUR_MILLIS);
        queue.apply(new Release(late, 0));
        queue.apply(new GiveBack(take(), GiveBack.How.UNCOUNTED, 0, ""));
        queue.apply(new AcknowledgeWith(take(), Item.of("new")));
        assertRejected(new AcknowledgeWith(late, Item.of("old")), Reason.LEASE_LOST, "over");
        assertThat(status(id).result()).contains(Item.of("new"));
        assertThat(details(JOBS).outcomes().failed()).isOne();
    }

    @Test
    void itemsThatShareAChunkAreEachShownForTheirOwnTime() {
        List<ItemId> early = Stream.generate(() -> finish("early")).limit(9).toList();
        after(HOUR_MILLIS / 2);
        ItemId late = finish("late");
        queue.spill(Long.MAX_VALUE, 0);
        assertThat(queue.chunks.stored).hasSize(1);
        after(HOUR_MILLIS / 2);
        assertThat(items(JOBS, DONE.matching("early"))).map(QueuedItem::id).isEqualTo(early);
        after(HOUR_MILLIS / 2);
        assertGone(early.get(0));
        assertThat(items(JOBS, DONE)).map(QueuedItem::id).containsExactly(late);
        after(1_000);
        assertThat(queue.machine.freeze().chunks().names()).isEmpty();
        assertThat(queue.machine.needsTime()).isFalse();
    }

    @Test
    void doneItemsAreInNoOtherFigureAndNoRequestReachesTheirQueue() throws IOException {
        ItemId id = finish("r");
        assertThat(queue.machine.itemCount()).isZero();
        assertThat(queue.machine.queueCount()).isEqualTo(2);
        assertThat(items(JOBS, ItemFilter.ALL)).isEmpty();
        assertThat(queue.machine.overview(10).get().queues()).hasSize(2);
        assertRejected(new Pop(QueueRef.of(-1), 1, false), Reason.NO_SUCH_QUEUE, "-1");
        queue.apply(Configure.keepDone(JOBS, 0));
        assertGone(id);
        push("a", NONE);
        assertThat(QueueReplies.decodeNumber(queue.apply(new AcknowledgeWith(take(), Item.of("r")))))
                .isZero();
    }

    @Test
    void evictionTakesTheOldestAndCountsThem() {
        List<ItemId> ids = Stream.generate(() -> finish("r")).limit(100).toList();
        toDisk();
        Backlog.History history = queue.machine.backlog().view().history(null);
        queue.order(history.shrinkDisk(history.diskBytes() / 2 + 1));
        assertThat(items(JOBS, DONE)).map(QueuedItem::id).isEqualTo(ids.subList(50, 100));
        assertThat(details(JOBS).outcomes()).isEqualTo(new QueueOutcomes(100, 0, 0, 0, 50, 50, 0));
    }

    @Test
    void aLostChunkOfDoneItemsHasARemedyThatWorks() {
        finish("r");
        toDisk();
        ChunkName chunk = queue.machine.freeze().chunks().names().get(0);
        queue.chunks.damaged.add(chunk);

        assertThat(queue.machine.freeze().queueWith(chunk).orElseThrow().remedy())
                .contains("--keep-done 0");
        queue.apply(Configure.keepDone(JOBS, 0));
        assertThat(queue.machine.freeze().chunks().names()).isEmpty();
    }

    @Test
    void aJobThatWasDoneIsNotReportedAsLost() {
        push("a".repeat(1_000), NONE);
        push("b".repeat(1_000), NONE);
        List<Lease> leases = List.of(take(), take());
        queue.spill(Long.MAX_VALUE, 0);
        ChunkName chunk = queue.machine.freeze().chunks().names().get(0);
        queue.chunks.damaged.add(chunk);
        queue.apply(new AcknowledgeWith(leases.get(0), Item.of("r")));
        queue.apply(new Release(leases.get(1), 0));
        assertThat(queue.hint()).contains("stalled");

        assertThat(queue.machine.freeze().queueWith(chunk).orElseThrow().remedy())
                .contains("skip-lost");
        assertThat(QueueReplies.decodeNumber(queue.apply(new SkipLost(JOBS)))).isOne();
        assertThat(queue.machine.freeze().chunks().names()).isEmpty();
    }

    @Test
    void tooLargeAResultChangesNothing() {
        ItemId id = push("a", NONE);
        byte[] ack = QueueFields.lease(new WireWriter().u8(JobOps.ACK_WITH.opcode()), take())
                .bytes32(new byte[65_537])
                .toByteArray();
        assertRejected(
                queue.machine.apply(Position.NONE, 0, ack),
                Reason.MALFORMED,
                "a result has at most 65536 bytes, not 65537");
        assertThat(status(id).state()).isEqualTo(ItemState.LEASED);
    }

    @Test
    void retriesAreListedApartFromDelayedItems() {
        ItemId id = push("a", NONE);
        push("b", NONE.delayedBy(1_000));
        queue.apply(new Release(take(), 1_000));
        toDisk();
        assertThat(items(JOBS, ItemFilter.ALL.retrying())).map(QueuedItem::id).containsExactly(id);
    }
}
