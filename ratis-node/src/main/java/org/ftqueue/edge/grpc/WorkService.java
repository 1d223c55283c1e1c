package org.ftqueue.edge.grpc;

import io.grpc.stub.StreamObserver;
import java.util.Optional;
import org.ftqueue.api.Machine;
import org.ftqueue.api.QueueCommand.Query;
import org.ftqueue.api.QueueDetails;
import org.ftqueue.grpc.v1.AckRequest;
import org.ftqueue.grpc.v1.AckResponse;
import org.ftqueue.grpc.v1.ExtendRequest;
import org.ftqueue.grpc.v1.ExtendResponse;
import org.ftqueue.grpc.v1.GetQueueRequest;
import org.ftqueue.grpc.v1.GetQueueResponse;
import org.ftqueue.grpc.v1.ListQueuesRequest;
import org.ftqueue.grpc.v1.ListQueuesResponse;
import org.ftqueue.grpc.v1.PushWithRequest;
import org.ftqueue.grpc.v1.PushWithResponse;
import org.ftqueue.grpc.v1.RejectRequest;
import org.ftqueue.grpc.v1.RejectResponse;
import org.ftqueue.grpc.v1.ReleaseRequest;
import org.ftqueue.grpc.v1.ReleaseResponse;
import org.ftqueue.grpc.v1.SetQueueOptionsRequest;
import org.ftqueue.grpc.v1.SetQueueOptionsResponse;
import org.ftqueue.grpc.v1.TakeRequest;
import org.ftqueue.grpc.v1.TakeResponse;
import org.ftqueue.grpc.v1.TransactRequest;
import org.ftqueue.grpc.v1.TransactResponse;
import org.ftqueue.grpc.v1.WorkGrpc;
import org.ftqueue.wire.QueueCodec;
import org.ftqueue.wire.WorkCodec;

/** Items that stay until their work is done. Called and answering as {@link QueuesService}. */
final class WorkService extends WorkGrpc.WorkImplBase {
    private static final PageStream.Listing<Query.ListQueues, ListQueuesResponse> QUEUES = new PageStream.Listing<>(
            Machine.QUEUE,
            query -> QueueCodec.encode(new Query.ListDetails(query)),
            WorkResponses::page,
            WorkService::nextPage);

    private final Calls calls;

    WorkService(Calls calls) {
        this.calls = calls;
    }

    @Override
    public void take(TakeRequest request, StreamObserver<TakeResponse> call) {
        calls.order(call, () -> WorkRequests.take(request), WorkResponses::taken);
    }

    @Override
    public void ack(AckRequest request, StreamObserver<AckResponse> call) {
        calls.order(call, () -> WorkRequests.ack(request), WorkResponses::acknowledged);
    }

    @Override
    public void release(ReleaseRequest request, StreamObserver<ReleaseResponse> call) {
        calls.order(call, () -> WorkRequests.release(request), WorkResponses::released);
    }

    @Override
    public void extend(ExtendRequest request, StreamObserver<ExtendResponse> call) {
        calls.order(call, () -> WorkRequests.extend(request), WorkResponses::extended);
    }

    @Override
    public void reject(RejectRequest request, StreamObserver<RejectResponse> call) {
        calls.order(call, () -> WorkRequests.reject(request), WorkResponses::givenUp);
    }

    @Override
    public void transact(TransactRequest request, StreamObserver<TransactResponse> call) {
        calls.order(call, () -> WorkRequests.transact(request), outcome -> WorkResponses.transacted(request, outcome));
    }

    @Override
    public void pushWith(PushWithRequest request, StreamObserver<PushWithResponse> call) {
        calls.order(call, () -> WorkRequests.pushWith(request), WorkResponses::pushedWith);
    }

    @Override
    public void setQueueOptions(SetQueueOptionsRequest request, StreamObserver<SetQueueOptionsResponse> call) {
        calls.order(call, () -> WorkRequests.setQueueOptions(request), WorkResponses::optionsSet);
    }

    @Override
    public void getQueue(GetQueueRequest request, StreamObserver<GetQueueResponse> call) {
        calls.read(
                call,
                Machine.QUEUE,
                request.getStale(),
                () -> QueueCodec.encode(WorkRequests.getQueue(request)),
                WorkResponses::queue);
    }

    @Override
    public void listQueues(ListQueuesRequest request, StreamObserver<ListQueuesResponse> call) {
        PageStream.list(calls, call, QUEUES, request.getStale(), () -> WorkRequests.listQueues(request));
    }

    private static Optional<Query.ListQueues> nextPage(Query.ListQueues query, byte[] reply) {
        QueueDetails.Page page = WorkCodec.decodePage(reply);
        return page.more()
                ? Optional.of(new Query.ListQueues(query.glob(), page.lastId(), query.rows()))
                : Optional.empty();
    }
}
