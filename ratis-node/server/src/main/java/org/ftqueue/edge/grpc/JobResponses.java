package org.ftqueue.edge.grpc;

import java.util.Optional;
import org.ftqueue.api.BatchInfo;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.QueueCommand.Query;
import org.ftqueue.api.QueueOutcomes;
import org.ftqueue.grpc.v1.AckWithResponse;
import org.ftqueue.grpc.v1.Batch;
import org.ftqueue.grpc.v1.GetBatchResponse;
import org.ftqueue.grpc.v1.GetItemResponse;
import org.ftqueue.grpc.v1.ListBatchesResponse;
import org.ftqueue.internal.wire.queue.JobOps;

/** Builds the responses of {@link WorkService} that need level 4. */
final class JobResponses {
    private JobResponses() {}

    static AckWithResponse acknowledged(Outcome outcome) {
        return Responses.of(
                outcome,
                AckWithResponse.getDefaultInstance(),
                done -> AckWithResponse.Applied.newBuilder().setResultKept(Responses.number(done) > 0));
    }

    static GetItemResponse item(Outcome outcome) {
        return Responses.of(
                outcome,
                GetItemResponse.getDefaultInstance(),
                done -> GetItemResponse.Applied.newBuilder()
                        .setItem(ItemResponses.item(JobOps.STATUS.decodeReply(done.reply()))));
    }

    static GetBatchResponse batch(Outcome outcome) {
        return Responses.of(
                outcome,
                GetBatchResponse.getDefaultInstance(),
                done -> GetBatchResponse.Applied.newBuilder()
                        .setBatch(message(JobOps.SHOW_BATCH.decodeReply(done.reply()))));
    }

    static ListBatchesResponse page(Outcome outcome) {
        return Responses.of(outcome, ListBatchesResponse.getDefaultInstance(), done -> {
            BatchInfo.Page page = JobOps.LIST_BATCHES.decodeReply(done.reply());
            return ListBatchesResponse.Applied.newBuilder()
                    .addAllBatches(
                            page.batches().stream().map(JobResponses::message).toList())
                    .setNext(text(page.next().flatMap(Query.ListBatches::after)));
        });
    }

    static org.ftqueue.grpc.v1.QueueOutcomes outcomes(QueueOutcomes counts) {
        return org.ftqueue.grpc.v1.QueueOutcomes.newBuilder()
                .setAcknowledged(counts.acknowledged())
                .setFailed(counts.failed())
                .setDeadLettered(counts.deadLettered())
                .setDropped(counts.dropped())
                .setDone(counts.done())
                .setDoneEvicted(counts.doneEvicted())
                .setCancelled(counts.cancelled())
                .build();
    }

    private static Batch message(BatchInfo batch) {
        return Batch.newBuilder()
                .setName(batch.name().toString())
                .setStateValue(batch.state().code())
                .setPending(batch.pending())
                .setDone(batch.done())
                .setFailed(batch.failed())
                .setQueue(batch.queue().toString())
                .setParent(text(batch.parent()))
                .setLeftMillis(batch.leftMillis())
                .setTimedOut(batch.timedOut())
                .setFollowUp(text(batch.followUp()))
                .setFailure(batch.failure())
                .setOnlyIfDone(!batch.always())
                .build();
    }

    private static String text(Optional<?> value) {
        return value.map(Object::toString).orElse("");
    }
}
