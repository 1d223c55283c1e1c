package org.ftqueue.edge.grpc;

import java.util.List;
import java.util.Optional;
import org.ftqueue.api.Item;
import org.ftqueue.api.ItemFilter;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.ItemPage;
import org.ftqueue.api.ItemState;
import org.ftqueue.api.Label;
import org.ftqueue.api.Lease;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueCommand.GiveBack.How;
import org.ftqueue.api.QueueCommand.Query;
import org.ftqueue.grpc.v1.ConfigureQueueRequest;
import org.ftqueue.grpc.v1.ForgetKeyRequest;
import org.ftqueue.grpc.v1.GiveBackRequest;
import org.ftqueue.grpc.v1.ItemIdsRequest;
import org.ftqueue.grpc.v1.ListItemsRequest;
import org.ftqueue.grpc.v1.PauseRequest;
import org.ftqueue.grpc.v1.PushItemsRequest;
import org.ftqueue.grpc.v1.PushJobsRequest;
import org.ftqueue.grpc.v1.QueuedItem;
import org.ftqueue.grpc.v1.TakeItemsRequest;
import org.ftqueue.internal.cluster.Level;
import org.ftqueue.internal.wire.queue.SettingTable;

/** Converts the requests of {@link WorkService} that need level 3 to commands and queries. Throws as {@link Requests} does. */
final class ItemRequests {
    private static final int DEFAULT_PAGE_ITEMS = 100;

    private ItemRequests() {}

    static QueueCommand push(PushItemsRequest request) {
        return JobRequests.push(PushJobsRequest.newBuilder().setPush(request).build(), false);
    }

    static QueueCommand take(TakeItemsRequest request) {
        return new QueueCommand.TakeItems(
                WorkRequests.take(request.getQueuesList(), request.getCount(), request.getLeaseMillis()),
                request.getWorker());
    }

    static QueueCommand giveBack(GiveBackRequest request) {
        How how = switch (request.getHow()) {
            case RELEASE -> How.RELEASE;
            case UNCOUNTED -> How.UNCOUNTED;
            case REJECT -> How.REJECT;
            case UNRECOGNIZED ->
                throw new IllegalArgumentException(
                        "how is " + request.getHowValue() + "; use RELEASE, UNCOUNTED or REJECT");
        };
        return new QueueCommand.GiveBack(
                Lease.parse(request.getLease()), how, request.getDelayMillis(), request.getReason());
    }

    static Query.Items list(ListItemsRequest request) {
        Optional<ItemState> state = ItemState.ofCode(request.getStateValue());
        boolean retrying = request.getState() == QueuedItem.State.RETRYING;
        if (state.isEmpty() && !retrying && request.getStateValue() != 0) {
            throw new IllegalArgumentException("state is " + request.getStateValue()
                    + "; use READY, LEASED, DELAYED, DEAD, DONE, RETRYING, or NONE for all");
        }
        ItemFilter filter =
                new ItemFilter(state, request.getMatch(), given(request.getId()).map(ItemId::parse));
        return new Query.Items(
                Requests.queue(request.getQueue()),
                retrying ? filter.retrying() : filter,
                given(request.getCursor()).map(ItemPage.Cursor::parse),
                request.getCount() == 0 ? DEFAULT_PAGE_ITEMS : request.getCount(),
                request.hasBodyBytes() ? request.getBodyBytes() : Item.MAX_BYTES);
    }

    static QueueCommand delete(ItemIdsRequest request) {
        return new QueueCommand.DeleteItems(Requests.queue(request.getQueue()), ids(request));
    }

    static QueueCommand retry(ItemIdsRequest request) {
        return new QueueCommand.RetryItems(Requests.queue(request.getQueue()), ids(request));
    }

    static QueueCommand pause(PauseRequest request) {
        return new QueueCommand.Pause(Requests.queue(request.getQueue()));
    }

    static QueueCommand resume(PauseRequest request) {
        return new QueueCommand.Resume(Requests.queue(request.getQueue()));
    }

    static QueueCommand forgetKey(ForgetKeyRequest request) {
        return new QueueCommand.ForgetKey(Requests.queue(request.getQueue()), Label.of(request.getKey()));
    }

    static QueueCommand configure(ConfigureQueueRequest request) {
        return SettingTable.change(
                Requests.queue(request.getQueue()),
                request.hasOptions() ? Optional.of(WorkRequests.options(request.getOptions())) : Optional.empty(),
                new SettingFields(request, Level.THIRD));
    }

    static List<ItemId> ids(ItemIdsRequest request) {
        return request.getIdsList().stream().map(ItemId::parse).toList();
    }

    private static Optional<String> given(String text) {
        return text.isEmpty() ? Optional.empty() : Optional.of(text);
    }
}
