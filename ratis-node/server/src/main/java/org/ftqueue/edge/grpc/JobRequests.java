package org.ftqueue.edge.grpc;

import java.time.Instant;
import java.util.Optional;
import org.ftqueue.api.Attributes;
import org.ftqueue.api.BatchDefinition;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.Label;
import org.ftqueue.api.Lease;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueCommand.Query;
import org.ftqueue.grpc.v1.AckWithRequest;
import org.ftqueue.grpc.v1.BatchRequest;
import org.ftqueue.grpc.v1.GetBatchRequest;
import org.ftqueue.grpc.v1.GetItemRequest;
import org.ftqueue.grpc.v1.KeepDoneRequest;
import org.ftqueue.grpc.v1.ListBatchesRequest;
import org.ftqueue.grpc.v1.OpenBatchRequest;
import org.ftqueue.grpc.v1.OpenBatchWithRequest;
import org.ftqueue.grpc.v1.PushItemsRequest;
import org.ftqueue.grpc.v1.PushJobsRequest;

/** Converts the requests of {@link WorkService} that need level 4 to commands and queries. Throws as {@link Requests} does. */
final class JobRequests {
    private JobRequests() {}

    static QueueCommand keepDone(KeepDoneRequest request) {
        if (!request.hasKeepDoneMillis()) {
            throw new IllegalArgumentException(
                    "keep_done_millis is not set; give a time, or 0 to delete the done items");
        }
        return QueueCommand.Configure.keepDone(Requests.queue(request.getQueue()), request.getKeepDoneMillis());
    }

    static QueueCommand ack(AckWithRequest request) {
        return new QueueCommand.AcknowledgeWith(
                Lease.parse(request.getLease()), request.getResult().toByteArray());
    }

    static QueueCommand ackAndKeep(AckWithRequest request) {
        return new QueueCommand.AcknowledgeAndKeep(
                Lease.parse(request.getLease()), Optional.of(request.getResult().toByteArray()));
    }

    static Query.Status status(GetItemRequest request) {
        return new Query.Status(Requests.queue(request.getQueue()), ItemId.parse(request.getId()));
    }

    static QueueCommand push(PushJobsRequest request, boolean untilDone) {
        PushItemsRequest push = request.getPush();
        PushOptions options = new PushOptions(
                push.getDelayMillis(),
                WorkRequests.label(push.getKey()),
                push.getKeyMillis(),
                new Attributes(push.getAttributesMap()),
                push.hasDueAtMillis() ? Optional.of(Instant.ofEpochMilli(push.getDueAtMillis())) : Optional.empty(),
                push.getTtlMillis(),
                WorkRequests.label(push.getGroup()),
                WorkRequests.label(request.getUnique()),
                request.getReplace(),
                WorkRequests.label(request.getBatch()),
                untilDone);
        return new QueueCommand.PushForIds(new QueueCommand.Push(
                Requests.queue(push.getQueue()), WorkRequests.items(push.getItemsList()), options));
    }

    static QueueCommand.OpenBatch open(OpenBatchRequest request) {
        return new QueueCommand.OpenBatch(definition(request).withAlways());
    }

    static QueueCommand open(OpenBatchWithRequest request) {
        BatchDefinition plain = definition(request.getBatch());
        BatchDefinition batch =
                WorkRequests.label(request.getGroup()).map(plain::inGroup).orElse(plain);
        return new QueueCommand.OpenBatch(request.getAlways() ? batch.withAlways() : batch);
    }

    private static BatchDefinition definition(OpenBatchRequest request) {
        return new BatchDefinition(
                Label.of(request.getName()),
                Label.of(request.getQueue()),
                request.getItem().toByteArray(),
                request.getWithinMillis() == 0 ? BatchDefinition.DEFAULT_WITHIN_MILLIS : request.getWithinMillis(),
                WorkRequests.label(request.getParent()));
    }

    static QueueCommand close(BatchRequest request) {
        return new QueueCommand.CloseBatch(Label.of(request.getName()));
    }

    static QueueCommand closeAlways(BatchRequest request) {
        return new QueueCommand.CloseBatchAlways(Label.of(request.getName()));
    }

    static QueueCommand remove(BatchRequest request) {
        return new QueueCommand.RemoveBatch(Label.of(request.getName()));
    }

    static Query.ShowBatch show(GetBatchRequest request) {
        return new Query.ShowBatch(Label.of(request.getName()));
    }

    static Query list(ListBatchesRequest request) {
        return new Query.ListBatches(WorkRequests.label(request.getCursor()));
    }
}
