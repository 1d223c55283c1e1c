package org.ftqueue.edge.grpc;

import com.google.protobuf.ByteString;
import java.util.List;
import org.ftqueue.api.Label;
import org.ftqueue.api.LeasedItem;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueOutcomes;
import org.ftqueue.api.QueuePage.QueueSummary;
import org.ftqueue.grpc.v1.GetQueueResponse;
import org.ftqueue.grpc.v1.ListQueuesResponse;
import org.ftqueue.grpc.v1.PushItemsResponse;
import org.ftqueue.grpc.v1.QueueDetails;
import org.ftqueue.grpc.v1.QueueOptions;
import org.ftqueue.grpc.v1.TakeResponse;
import org.ftqueue.grpc.v1.TransactRequest;
import org.ftqueue.grpc.v1.TransactResponse;
import org.ftqueue.internal.wire.queue.ManagementOps;
import org.ftqueue.internal.wire.queue.QueueReplies;

/** The responses of {@link WorkService} that carry items or queues. */
final class WorkResponses {
    private WorkResponses() {}

    // ---- taking

    static TakeResponse taken(Outcome outcome) {
        return Responses.of(
                outcome,
                TakeResponse.getDefaultInstance(),
                done -> items(QueueReplies.decodeLeasedItems(done.reply())));
    }

    private static TakeResponse.Applied.Builder items(List<LeasedItem> items) {
        TakeResponse.Applied.Builder applied = TakeResponse.Applied.newBuilder();
        items.forEach(item -> applied.setQueue(item.lease().queueId()).addItems(item(item)));
        return applied;
    }

    private static TakeResponse.Item item(LeasedItem item) {
        return TakeResponse.Item.newBuilder()
                .setLease(item.lease().toString())
                .setItem(ByteString.copyFrom(item.item()))
                .setDelivery(item.lease().delivery())
                .build();
    }

    // ---- transactions

    /** @param request that was executed, which says what each of the replies is */
    static TransactResponse transacted(TransactRequest request, Outcome outcome) {
        boolean saves = request.getOperationsList().stream().anyMatch(TransactRequest.Operation::hasCheckpoint);
        return Responses.of(
                saves ? LongJobMessages.withRemedy(outcome) : outcome,
                TransactResponse.getDefaultInstance(),
                done -> results(request, QueueReplies.decodeReplies(done.reply())));
    }

    private static TransactResponse.Applied.Builder results(TransactRequest request, List<byte[]> replies) {
        TransactResponse.Applied.Builder applied = TransactResponse.Applied.newBuilder();
        for (int i = 0; i < replies.size(); i++) {
            TransactResponse.Result.Builder result = applied.addResultsBuilder();
            TransactRequest.Operation operation = request.getOperations(i);
            if (operation.hasPush()) {
                result.setStoredBefore(QueueReplies.decodeNumber(replies.get(i)) == QueueCommand.STORED_BEFORE);
            } else if (operation.hasPop()) {
                QueueReplies.decodeItems(replies.get(i)).forEach(item -> result.addItems(ByteString.copyFrom(item)));
            } else if (operation.hasTake()) {
                QueueReplies.decodeLeasedItems(replies.get(i)).forEach(item -> result.addTaken(item(item)));
            } else if (operation.hasPushItems() || operation.hasPushJobs() || operation.hasPushUntilDone()) {
                PushItemsResponse.Applied.Builder pushed = ItemResponses.pushed(replies.get(i));
                result.setStoredBefore(pushed.getStoredBefore()).addAllIds(pushed.getIdsList());
            } else if (operation.hasTakeItems()) {
                result.addAllTakenItems(ItemResponses.taken(replies.get(i)));
            } else if (operation.hasAckWith() || operation.hasAckAndKeep()) {
                result.setResultKept(QueueReplies.decodeNumber(replies.get(i)) > 0);
            } else if (operation.hasGiveBack()) {
                result.setGivenBack(ItemResponses.givenBack(replies.get(i)));
            }
        }
        return applied;
    }

    // ---- reads

    static GetQueueResponse queue(Outcome outcome) {
        return Responses.of(
                outcome,
                GetQueueResponse.getDefaultInstance(),
                done -> GetQueueResponse.Applied.newBuilder()
                        .setQueue(details(ManagementOps.DESCRIBE.decodeReply(done.reply()))));
    }

    static ListQueuesResponse page(Outcome outcome) {
        return Responses.of(outcome, ListQueuesResponse.getDefaultInstance(), done -> {
            org.ftqueue.api.QueueDetails.Page page = ManagementOps.DESCRIBE_ALL.decodeReply(done.reply());
            ListQueuesResponse.Applied.Builder applied =
                    ListQueuesResponse.Applied.newBuilder().setLastId(page.lastId());
            page.queues().forEach(queue -> applied.addQueues(details(queue)));
            return applied;
        });
    }

    private static QueueDetails details(org.ftqueue.api.QueueDetails details) {
        QueueSummary queue = details.summary();
        QueueDetails.Builder shown = QueueDetails.newBuilder().setSettings(SettingFields.message(details.settings()));
        if (!details.outcomes().equals(QueueOutcomes.NONE)) {
            shown.setOutcomes(JobResponses.outcomes(details.outcomes()));
        }
        details.traffic().pushesPerSecond().ifPresent(shown::setPushesPerSecond);
        details.traffic().popsPerSecond().ifPresent(shown::setPopsPerSecond);
        return shown.setWaiting(details.traffic().waiting())
                .setGroups(details.groups())
                .setId(queue.id())
                .setLabel(queue.label().toString())
                .setReady(queue.size())
                .setLeased(details.leased())
                .setDelayed(details.delayed())
                .setDead(details.dead())
                .setOldestReadyMillis(details.oldestReadyMillis())
                .setBytes(queue.bytes())
                .setItemsPushed(queue.pushed())
                .setItemsPopped(queue.popped())
                .setOptions(QueueOptions.newBuilder()
                        .setMaxDeliveries(details.options().maxDeliveries())
                        .setDeadLetters(details.options()
                                .deadLetters()
                                .map(Label::toString)
                                .orElse("")))
                .build();
    }
}
