package org.ftqueue.internal.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.ftqueue.internal.wire.Golden.assertGolden;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.ftqueue.api.Item;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.ItemState;
import org.ftqueue.api.Label;
import org.ftqueue.api.Lease;
import org.ftqueue.api.QueueOptions;
import org.ftqueue.api.QueuedItem;
import org.ftqueue.internal.queue.SqsReplies.Definition;
import org.ftqueue.internal.queue.SqsReplies.Delivery;
import org.ftqueue.internal.queue.SqsReplies.Description;
import org.ftqueue.internal.queue.SqsReplies.MoveState;
import org.ftqueue.internal.queue.SqsReplies.MoveTask;
import org.ftqueue.internal.queue.SqsReplies.Receipt;
import org.ftqueue.internal.queue.SqsReplies.Received;
import org.ftqueue.internal.queue.SqsReplies.Status;
import org.ftqueue.internal.queue.SqsReplies.Stored;
import org.ftqueue.internal.wire.queue.SqsCodec;
import org.ftqueue.internal.wire.queue.SqsItemFields;
import org.junit.jupiter.api.Test;

class GoldenSqsTest {
    private static final Label JOBS = Label.of("jobs");
    private static final ItemId ID = new ItemId(3, 1042, 0);

    @Test
    void repliesAreTheirGoldenBytes() {
        assertGolden(
                "reply-sqs-stored",
                new Stored(
                        7,
                        List.of(
                                new Receipt(Status.DONE, Optional.of(ID)),
                                new Receipt(Status.TOO_LARGE, Optional.empty()))),
                SqsCodec::stored,
                SqsCodec::decodeStored);
        assertGolden(
                "reply-sqs-statuses",
                List.of(Status.DONE, Status.LEASE_LOST),
                SqsCodec::statuses,
                SqsCodec::decodeStatuses);
        assertGolden("reply-sqs-labels", List.of(JOBS), SqsCodec::labels, SqsCodec::decodeLabels);
        MoveTask task = new MoveTask(7, Optional.of(JOBS), 50, 3_000, 5, 4, MoveState.RUNNING, "");
        Definition definition = new Definition(Map.of(), Map.of("k", "v"), 1_000, 2_000);
        assertGolden(
                "reply-sqs-queue",
                new Description(definition, QueueOptions.DEFAULT, 1, 2, 3, List.of(task)),
                SqsCodec::description,
                SqsCodec::decodeDescription);
    }

    @Test
    void aReceivedMessageIsRead() {
        Received received = SqsCodec.decodeReceived(Golden.bytes("reply-sqs-received"));
        QueuedItem item = received.deliveries().get(0).item();
        assertThat(received)
                .isEqualTo(new Received(7, 8, List.of(new Delivery(new Lease(3, 1042, 1), 1_000, false, item))));
        assertThat(item)
                .extracting(QueuedItem::id, QueuedItem::state, QueuedItem::body)
                .containsExactly(ID, ItemState.LEASED, Item.of(42));
    }

    @Test
    void largeAttributesAreStoredAsTheyAreReceived() {
        byte[] reply = Golden.bytes("reply-sqs-received-large");
        Delivery delivery = SqsCodec.decodeReceived(reply).deliveries().get(0);
        assertThat(delivery.moved()).isTrue();
        assertThat(delivery.large().get(0).value()).isEqualTo(Item.of("v"));
        assertThat(reply).containsSequence(SqsItemFields.stored(delivery.large(), 0, 2));
    }
}
