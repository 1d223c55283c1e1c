package org.ftqueue.edge.grpc;

import io.grpc.stub.StreamObserver;
import java.util.Optional;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.Lease;
import org.ftqueue.api.Machine;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueCommand;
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
import org.ftqueue.grpc.v1.MoveRequest;
import org.ftqueue.grpc.v1.MoveResponse;
import org.ftqueue.grpc.v1.PushWithRequest;
import org.ftqueue.grpc.v1.PushWithResponse;
import org.ftqueue.grpc.v1.QueueOptions;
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
import org.ftqueue.wire.queue.QueueOps;
import org.ftqueue.wire.queue.QueueReplies;

/** Items that stay until their work is done. Called and answering as {@link QueuesService}. */
final class WorkService extends WorkGrpc.WorkImplBase {
    private static final PageStream.Listing<Query.ListQueues, ListQueuesResponse> QUEUES = new PageStream.Listing<>(
            Machine.QUEUE,
            query -> QueueOps.encode(new Query.ListDetails(query)),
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
        calls.order(call, () -> command(request), outcome -> Responses.of(outcome, AckResponse.getDefaultInstance()));
    }

    static Envelope command(AckRequest request) {
        return Requests.command(request.getCommand(), new QueueCommand.Acknowledge(Lease.parse(request.getLease())));
    }

    @Override
    public void release(ReleaseRequest request, StreamObserver<ReleaseResponse> call) {
        calls.order(
                call, () -> command(request), outcome -> Responses.of(outcome, ReleaseResponse.getDefaultInstance()));
    }

    static Envelope command(ReleaseRequest request) {
        return Requests.command(
                request.getCommand(),
                new QueueCommand.Release(Lease.parse(request.getLease()), request.getDelayMillis()));
    }

    @Override
    public void extend(ExtendRequest request, StreamObserver<ExtendResponse> call) {
        calls.order(
                call, () -> command(request), outcome -> Responses.of(outcome, ExtendResponse.getDefaultInstance()));
    }

    static Envelope command(ExtendRequest request) {
        return Requests.command(
                request.getCommand(),
                new QueueCommand.Extend(
                        Lease.parse(request.getLease()), WorkRequests.leaseMillis(request.getLeaseMillis())));
    }

    @Override
    public void reject(RejectRequest request, StreamObserver<RejectResponse> call) {
        calls.order(
                call, () -> command(request), outcome -> Responses.of(outcome, RejectResponse.getDefaultInstance()));
    }

    static Envelope command(RejectRequest request) {
        return Requests.command(request.getCommand(), new QueueCommand.Reject(Lease.parse(request.getLease())));
    }

    @Override
    public void transact(TransactRequest request, StreamObserver<TransactResponse> call) {
        calls.order(call, () -> WorkRequests.transact(request), outcome -> WorkResponses.transacted(request, outcome));
    }

    @Override
    public void pushWith(PushWithRequest request, StreamObserver<PushWithResponse> call) {
        calls.order(
                call,
                () -> command(request),
                outcome -> Responses.of(
                        outcome,
                        PushWithResponse.getDefaultInstance(),
                        done -> PushWithResponse.Applied.newBuilder()
                                .setStoredBefore(Responses.number(done) == QueueCommand.STORED_BEFORE)));
    }

    static Envelope command(PushWithRequest request) {
        PushOptions options = WorkRequests.options(request.getDelayMillis(), request.getKey(), request.getKeyMillis());
        return Requests.command(
                request.getCommand(),
                new QueueCommand.Push(
                        Requests.queue(request.getQueue()), WorkRequests.items(request.getItemsList()), options));
    }

    @Override
    public void move(MoveRequest request, StreamObserver<MoveResponse> call) {
        calls.order(
                call,
                () -> command(request),
                outcome -> Responses.of(
                        outcome,
                        MoveResponse.getDefaultInstance(),
                        done -> MoveResponse.Applied.newBuilder().setMoved(Responses.number(done))));
    }

    static Envelope command(MoveRequest request) {
        return Requests.command(
                request.getCommand(),
                new QueueCommand.Move(
                        Requests.queue(request.getSource()),
                        Requests.queue(request.getTarget()),
                        WorkRequests.atLeastOne(request.getCount())));
    }

    @Override
    public void setQueueOptions(SetQueueOptionsRequest request, StreamObserver<SetQueueOptionsResponse> call) {
        calls.order(
                call,
                () -> command(request),
                outcome -> Responses.of(outcome, SetQueueOptionsResponse.getDefaultInstance()));
    }

    static Envelope command(SetQueueOptionsRequest request) {
        QueueOptions options = request.getOptions();
        return Requests.command(
                request.getCommand(),
                new QueueCommand.SetOptions(
                        Requests.queue(request.getQueue()),
                        new org.ftqueue.api.QueueOptions(
                                options.getMaxDeliveries(), WorkRequests.label(options.getDeadLetters()))));
    }

    @Override
    public void getQueue(GetQueueRequest request, StreamObserver<GetQueueResponse> call) {
        calls.read(
                call,
                Machine.QUEUE,
                request.getStale(),
                () -> QueueOps.encode(WorkRequests.getQueue(request)),
                WorkResponses::queue);
    }

    @Override
    public void listQueues(ListQueuesRequest request, StreamObserver<ListQueuesResponse> call) {
        PageStream.list(calls, call, QUEUES, request.getStale(), () -> WorkRequests.listQueues(request));
    }

    private static Optional<Query.ListQueues> nextPage(Query.ListQueues query, byte[] reply) {
        QueueDetails.Page page = QueueReplies.decodeDetailsPage(reply);
        return page.more()
                ? Optional.of(new Query.ListQueues(query.glob(), page.lastId(), query.rows()))
                : Optional.empty();
    }
}
