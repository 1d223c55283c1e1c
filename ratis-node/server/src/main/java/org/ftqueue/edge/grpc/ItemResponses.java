package org.ftqueue.edge.grpc;

import com.google.protobuf.ByteString;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.ItemPage;
import org.ftqueue.api.ItemState;
import org.ftqueue.api.Label;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Pushed;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.grpc.v1.ChangedResponse;
import org.ftqueue.grpc.v1.GiveBackResponse;
import org.ftqueue.grpc.v1.GivenBack;
import org.ftqueue.grpc.v1.ItemStatesResponse;
import org.ftqueue.grpc.v1.ListItemsResponse;
import org.ftqueue.grpc.v1.PushItemsResponse;
import org.ftqueue.grpc.v1.QueuedItem;
import org.ftqueue.grpc.v1.TakeItemsResponse;
import org.ftqueue.grpc.v1.TakenItem;
import org.ftqueue.internal.wire.queue.DeliveryOps;
import org.ftqueue.internal.wire.queue.ItemOps;
import org.ftqueue.internal.wire.queue.PushOps;

/** Builds the responses of {@link WorkService} that need level 3. */
final class ItemResponses {
    private ItemResponses() {}

    static PushItemsResponse pushed(Outcome outcome) {
        return Responses.of(outcome, PushItemsResponse.getDefaultInstance(), done -> pushed(done.reply()));
    }

    static PushItemsResponse.Applied.Builder pushed(byte[] reply) {
        Pushed pushed = PushOps.PUSH_FOR_IDS.decodeReply(reply);
        return PushItemsResponse.Applied.newBuilder()
                .setStoredBefore(pushed.ready() == QueueCommand.STORED_BEFORE)
                .addAllIds(pushed.ids().stream().map(ItemId::toString).toList());
    }

    static TakeItemsResponse taken(Outcome outcome) {
        return Responses.of(
                outcome,
                TakeItemsResponse.getDefaultInstance(),
                done -> TakeItemsResponse.Applied.newBuilder().addAllItems(taken(done.reply())));
    }

    static List<TakenItem> taken(byte[] reply) {
        return DeliveryOps.TAKE_ITEMS.decodeReply(reply).stream()
                .map(taken -> TakenItem.newBuilder()
                        .setLease(taken.lease().toString())
                        .setItem(item(taken.item()))
                        .build())
                .toList();
    }

    static GiveBackResponse givenBack(Outcome outcome) {
        return Responses.of(
                outcome,
                GiveBackResponse.getDefaultInstance(),
                done -> GiveBackResponse.Applied.newBuilder().setGivenBack(givenBack(done.reply())));
    }

    static GivenBack givenBack(byte[] reply) {
        org.ftqueue.internal.queue.GivenBack back = DeliveryOps.GIVE_BACK.decodeReply(reply);
        return GivenBack.newBuilder()
                .setDeadLetters(back.deadLetters().map(Label::toString).orElse(""))
                .setDelayMillis(back.delayMillis())
                .build();
    }

    static ListItemsResponse page(Outcome outcome) {
        return Responses.of(
                outcome, ListItemsResponse.getDefaultInstance(), done -> page(ItemOps.ITEMS.decodeReply(done.reply())));
    }

    private static ListItemsResponse.Applied.Builder page(ItemPage page) {
        return ListItemsResponse.Applied.newBuilder()
                .addAllItems(page.items().stream().map(ItemResponses::item).toList())
                .setNext(page.next().map(ItemPage.Cursor::toString).orElse(""));
    }

    /** For a delete, a cancellation and a retry, whose replies have one layout. */
    static ItemStatesResponse states(Outcome outcome) {
        return Responses.of(
                outcome,
                ItemStatesResponse.getDefaultInstance(),
                done -> ItemStatesResponse.Applied.newBuilder()
                        .addAllStatesValue(ItemOps.DELETE.decodeReply(done.reply()).stream()
                                .map(state -> state.map(ItemState::code).orElse(0))
                                .toList()));
    }

    static ChangedResponse changed(Outcome outcome) {
        return Responses.of(
                outcome,
                ChangedResponse.getDefaultInstance(),
                done -> ChangedResponse.Applied.newBuilder().setChanged(Responses.number(done) > 0));
    }

    static QueuedItem item(org.ftqueue.api.QueuedItem item) {
        QueuedItem.Builder shown = QueuedItem.newBuilder()
                .setId(item.id().toString())
                .setIdempotencyKey(item.idempotencyKey())
                .setQueue(item.queue().toString())
                .setStateValue(item.state().code())
                .setDeliveries(item.deliveries())
                .setPushedAtMillis(millis(item.pushedAt()))
                .setDueAtMillis(millis(item.dueAt()))
                .setExpiresAtMillis(millis(item.expiresAt()))
                .setGroup(item.group().map(Label::toString).orElse(""))
                .setBatch(item.batch().map(Label::toString).orElse(""))
                .setDoneAtMillis(millis(item.doneAt()))
                .putAllAttributes(item.attributes().values())
                .putAllCheckpoints(item.checkpoints())
                .setCancelled(item.cancelled())
                .setLength(item.length())
                .setItem(ByteString.copyFrom(item.body()));
        item.result().map(ByteString::copyFrom).ifPresent(shown::setResult);
        item.progress().map(LongJobMessages::message).ifPresent(shown::setProgress);
        item.holder().map(ItemResponses::holder).ifPresent(shown::setHolder);
        item.failure().map(ItemResponses::failure).ifPresent(shown::setFailure);
        return shown.build();
    }

    private static QueuedItem.Holder holder(org.ftqueue.api.QueuedItem.Holder holder) {
        return QueuedItem.Holder.newBuilder()
                .setIdentity(holder.identity())
                .setWorker(holder.worker())
                .setSinceMillis(millis(holder.since()))
                .build();
    }

    private static QueuedItem.Failure failure(org.ftqueue.api.QueuedItem.Failure failure) {
        QueuedItem.Failure.Builder shown = QueuedItem.Failure.newBuilder()
                .setReason(failure.reason())
                .setAtMillis(millis(failure.at()))
                .setQueue(failure.queue().toString())
                .setDeliveries(failure.deliveries());
        failure.worker().map(ItemResponses::holder).ifPresent(shown::setWorker);
        return shown.build();
    }

    private static long millis(Optional<Instant> time) {
        return time.map(Instant::toEpochMilli).orElse(0L);
    }
}
