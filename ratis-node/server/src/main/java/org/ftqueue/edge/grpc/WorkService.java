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
import org.ftqueue.grpc.v1.AckWithRequest;
import org.ftqueue.grpc.v1.AckWithResponse;
import org.ftqueue.grpc.v1.AddScheduleRequest;
import org.ftqueue.grpc.v1.AddScheduleWithRequest;
import org.ftqueue.grpc.v1.BatchRequest;
import org.ftqueue.grpc.v1.ChangeLimitsRequest;
import org.ftqueue.grpc.v1.ChangeQueueRequest;
import org.ftqueue.grpc.v1.ChangedResponse;
import org.ftqueue.grpc.v1.CheckpointRequest;
import org.ftqueue.grpc.v1.ConfigureFairnessRequest;
import org.ftqueue.grpc.v1.ConfigureQueueRequest;
import org.ftqueue.grpc.v1.ExtendRequest;
import org.ftqueue.grpc.v1.ExtendResponse;
import org.ftqueue.grpc.v1.ForgetKeyRequest;
import org.ftqueue.grpc.v1.GetBatchRequest;
import org.ftqueue.grpc.v1.GetBatchResponse;
import org.ftqueue.grpc.v1.GetItemRequest;
import org.ftqueue.grpc.v1.GetItemResponse;
import org.ftqueue.grpc.v1.GetQueueRequest;
import org.ftqueue.grpc.v1.GetQueueResponse;
import org.ftqueue.grpc.v1.GiveBackRequest;
import org.ftqueue.grpc.v1.GiveBackResponse;
import org.ftqueue.grpc.v1.GroupStepResponse;
import org.ftqueue.grpc.v1.ItemIdsRequest;
import org.ftqueue.grpc.v1.ItemStatesResponse;
import org.ftqueue.grpc.v1.KeepDoneRequest;
import org.ftqueue.grpc.v1.ListBatchesRequest;
import org.ftqueue.grpc.v1.ListBatchesResponse;
import org.ftqueue.grpc.v1.ListGroupItemsRequest;
import org.ftqueue.grpc.v1.ListGroupsRequest;
import org.ftqueue.grpc.v1.ListGroupsResponse;
import org.ftqueue.grpc.v1.ListItemsRequest;
import org.ftqueue.grpc.v1.ListItemsResponse;
import org.ftqueue.grpc.v1.ListQueuesRequest;
import org.ftqueue.grpc.v1.ListQueuesResponse;
import org.ftqueue.grpc.v1.ListSchedulesRequest;
import org.ftqueue.grpc.v1.ListSchedulesResponse;
import org.ftqueue.grpc.v1.MoveGroupRequest;
import org.ftqueue.grpc.v1.MoveRequest;
import org.ftqueue.grpc.v1.MoveResponse;
import org.ftqueue.grpc.v1.OpenBatchInGroupRequest;
import org.ftqueue.grpc.v1.OpenBatchRequest;
import org.ftqueue.grpc.v1.OpenBatchWithRequest;
import org.ftqueue.grpc.v1.PauseGroupRequest;
import org.ftqueue.grpc.v1.PauseRequest;
import org.ftqueue.grpc.v1.PauseScheduleRequest;
import org.ftqueue.grpc.v1.PurgeGroupRequest;
import org.ftqueue.grpc.v1.PushItemsRequest;
import org.ftqueue.grpc.v1.PushItemsResponse;
import org.ftqueue.grpc.v1.PushJobsRequest;
import org.ftqueue.grpc.v1.PushWithRequest;
import org.ftqueue.grpc.v1.PushWithResponse;
import org.ftqueue.grpc.v1.RejectRequest;
import org.ftqueue.grpc.v1.RejectResponse;
import org.ftqueue.grpc.v1.ReleaseRequest;
import org.ftqueue.grpc.v1.ReleaseResponse;
import org.ftqueue.grpc.v1.RemoveBatchResponse;
import org.ftqueue.grpc.v1.RemoveScheduleRequest;
import org.ftqueue.grpc.v1.RemoveScheduleResponse;
import org.ftqueue.grpc.v1.SetGroupRequest;
import org.ftqueue.grpc.v1.SetLimitsResponse;
import org.ftqueue.grpc.v1.SetProgressRequest;
import org.ftqueue.grpc.v1.SetQueueOptionsRequest;
import org.ftqueue.grpc.v1.SetQueueOptionsResponse;
import org.ftqueue.grpc.v1.SetSkipDeadRequest;
import org.ftqueue.grpc.v1.TakeItemsRequest;
import org.ftqueue.grpc.v1.TakeItemsResponse;
import org.ftqueue.grpc.v1.TakeRequest;
import org.ftqueue.grpc.v1.TakeResponse;
import org.ftqueue.grpc.v1.TransactRequest;
import org.ftqueue.grpc.v1.TransactResponse;
import org.ftqueue.grpc.v1.UnsetGroupRequest;
import org.ftqueue.grpc.v1.WorkGrpc;
import org.ftqueue.internal.wire.queue.ManagementOps;
import org.ftqueue.internal.wire.queue.QueueOps;

/** Items that stay until their work is done. Called and answering as {@link QueuesService}. */
final class WorkService extends WorkGrpc.WorkImplBase {
    private final Calls calls;
    private final EndWaits waits;

    WorkService(Calls calls, EndWaits waits) {
        this.calls = calls;
        this.waits = waits;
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
        return Requests.command(
                request.getCommand(),
                new QueueCommand.SetOptions(
                        Requests.queue(request.getQueue()), WorkRequests.options(request.getOptions())));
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
        PageStream.Listing<Query.ListQueues, ListQueuesResponse> queues = new PageStream.Listing<>(
                Machine.QUEUE,
                query -> QueueOps.encode(new Query.DescribeAll(query)),
                WorkResponses::page,
                (query, reply) -> nextPage(query, ManagementOps.DESCRIBE_ALL.decodeReply(reply)));
        PageStream.list(calls, call, queues, request.getStale(), () -> WorkRequests.listQueues(request));
    }

    private static Optional<Query.ListQueues> nextPage(Query.ListQueues query, QueueDetails.Page page) {
        return page.more()
                ? Optional.of(new Query.ListQueues(query.glob(), page.lastId(), query.rows()))
                : Optional.empty();
    }

    // ---- from level 3 on

    @Override
    public void pushItems(PushItemsRequest request, StreamObserver<PushItemsResponse> call) {
        calls.order(
                call, () -> Requests.command(request.getCommand(), ItemRequests.push(request)), ItemResponses::pushed);
    }

    @Override
    public void takeItems(TakeItemsRequest request, StreamObserver<TakeItemsResponse> call) {
        calls.order(
                call, () -> Requests.command(request.getCommand(), ItemRequests.take(request)), ItemResponses::taken);
    }

    @Override
    public void giveBack(GiveBackRequest request, StreamObserver<GiveBackResponse> call) {
        calls.order(
                call,
                () -> Requests.command(request.getCommand(), ItemRequests.giveBack(request)),
                ItemResponses::givenBack);
    }

    @Override
    public void listItems(ListItemsRequest request, StreamObserver<ListItemsResponse> call) {
        calls.read(call, Machine.QUEUE, false, () -> QueueOps.encode(ItemRequests.list(request)), ItemResponses::page);
    }

    @Override
    public void deleteItems(ItemIdsRequest request, StreamObserver<ItemStatesResponse> call) {
        calls.order(
                call,
                () -> Requests.command(request.getCommand(), ItemRequests.delete(request)),
                ItemResponses::states);
    }

    @Override
    public void retryItems(ItemIdsRequest request, StreamObserver<ItemStatesResponse> call) {
        calls.order(
                call, () -> Requests.command(request.getCommand(), ItemRequests.retry(request)), ItemResponses::states);
    }

    @Override
    public void pause(PauseRequest request, StreamObserver<ChangedResponse> call) {
        calls.order(
                call,
                () -> Requests.command(request.getCommand(), ItemRequests.pause(request)),
                ItemResponses::changed);
    }

    @Override
    public void resume(PauseRequest request, StreamObserver<ChangedResponse> call) {
        calls.order(
                call,
                () -> Requests.command(request.getCommand(), ItemRequests.resume(request)),
                ItemResponses::changed);
    }

    @Override
    public void forgetKey(ForgetKeyRequest request, StreamObserver<ChangedResponse> call) {
        calls.order(
                call,
                () -> Requests.command(request.getCommand(), ItemRequests.forgetKey(request)),
                ItemResponses::changed);
    }

    @Override
    public void configureQueue(ConfigureQueueRequest request, StreamObserver<SetQueueOptionsResponse> call) {
        calls.order(
                call,
                () -> Requests.command(request.getCommand(), ItemRequests.configure(request)),
                outcome -> Responses.of(outcome, SetQueueOptionsResponse.getDefaultInstance()));
    }

    @Override
    public void changeQueue(ChangeQueueRequest request, StreamObserver<SetQueueOptionsResponse> call) {
        calls.order(
                call,
                () -> Requests.command(request.getCommand(), SettingFields.change(request)),
                outcome -> Responses.of(outcome, SetQueueOptionsResponse.getDefaultInstance()));
    }

    @Override
    public void setSkipDead(SetSkipDeadRequest request, StreamObserver<SetQueueOptionsResponse> call) {
        calls.order(
                call,
                () -> Requests.command(request.getCommand(), SettingFields.change(request)),
                outcome -> Responses.of(outcome, SetQueueOptionsResponse.getDefaultInstance()));
    }

    @Override
    public void changeLimits(ChangeLimitsRequest request, StreamObserver<SetLimitsResponse> call) {
        calls.order(
                call,
                () -> Requests.command(request.getCommand(), SettingFields.change(request)),
                Responses::limitsSet);
    }

    @Override
    public void addSchedule(AddScheduleRequest request, StreamObserver<ChangedResponse> call) {
        calls.order(
                call,
                () -> Requests.command(request.getCommand(), ScheduleMessages.add(request)),
                ItemResponses::changed);
    }

    @Override
    public void removeSchedule(RemoveScheduleRequest request, StreamObserver<RemoveScheduleResponse> call) {
        calls.order(
                call,
                () -> Requests.command(request.getCommand(), new QueueCommand.RemoveSchedule(request.getName())),
                outcome -> Responses.of(outcome, RemoveScheduleResponse.getDefaultInstance()));
    }

    @Override
    public void pauseSchedule(PauseScheduleRequest request, StreamObserver<ChangedResponse> call) {
        calls.order(
                call,
                () -> Requests.command(request.getCommand(), new QueueCommand.PauseSchedule(request.getName())),
                ItemResponses::changed);
    }

    @Override
    public void resumeSchedule(PauseScheduleRequest request, StreamObserver<ChangedResponse> call) {
        calls.order(
                call,
                () -> Requests.command(request.getCommand(), new QueueCommand.ResumeSchedule(request.getName())),
                ItemResponses::changed);
    }

    @Override
    public void listSchedules(ListSchedulesRequest request, StreamObserver<ListSchedulesResponse> call) {
        calls.read(
                call,
                Machine.QUEUE,
                false,
                () -> QueueOps.encode(new Query.ListSchedules(request.getCursor())),
                ScheduleMessages::page);
    }

    // ---- from level 4 on

    @Override
    public void keepDone(KeepDoneRequest request, StreamObserver<SetQueueOptionsResponse> call) {
        calls.order(
                call,
                () -> Requests.command(request.getCommand(), JobRequests.keepDone(request)),
                outcome -> Responses.of(outcome, SetQueueOptionsResponse.getDefaultInstance()));
    }

    @Override
    public void ackWith(AckWithRequest request, StreamObserver<AckWithResponse> call) {
        calls.order(
                call,
                () -> Requests.command(request.getCommand(), JobRequests.ack(request)),
                JobResponses::acknowledged);
    }

    @Override
    public void ackAndKeep(AckWithRequest request, StreamObserver<AckWithResponse> call) {
        calls.order(
                call,
                () -> Requests.command(request.getCommand(), JobRequests.ackAndKeep(request)),
                JobResponses::acknowledged);
    }

    @Override
    public void getItem(GetItemRequest request, StreamObserver<GetItemResponse> call) {
        waits.read(call, () -> JobRequests.status(request), request.getWaitMillis(), JobResponses::item);
    }

    @Override
    public void pushJobs(PushJobsRequest request, StreamObserver<PushItemsResponse> call) {
        calls.order(
                call,
                () -> Requests.command(request.getCommand(), JobRequests.push(request, false)),
                ItemResponses::pushed);
    }

    @Override
    public void addScheduleWith(AddScheduleWithRequest request, StreamObserver<ChangedResponse> call) {
        calls.order(
                call,
                () -> Requests.command(request.getCommand(), ScheduleMessages.add(request, false)),
                ItemResponses::changed);
    }

    @Override
    public void pushUntilDone(PushJobsRequest request, StreamObserver<PushItemsResponse> call) {
        calls.order(
                call,
                () -> Requests.command(request.getCommand(), JobRequests.push(request, true)),
                ItemResponses::pushed);
    }

    @Override
    public void addScheduleUntilDone(AddScheduleWithRequest request, StreamObserver<ChangedResponse> call) {
        calls.order(
                call,
                () -> Requests.command(request.getCommand(), ScheduleMessages.add(request, true)),
                ItemResponses::changed);
    }

    @Override
    public void openBatch(OpenBatchRequest request, StreamObserver<ChangedResponse> call) {
        calls.order(
                call, () -> Requests.command(request.getCommand(), JobRequests.open(request)), ItemResponses::changed);
    }

    @Override
    public void closeBatch(BatchRequest request, StreamObserver<ChangedResponse> call) {
        calls.order(
                call, () -> Requests.command(request.getCommand(), JobRequests.close(request)), ItemResponses::changed);
    }

    @Override
    public void openBatchWith(OpenBatchWithRequest request, StreamObserver<ChangedResponse> call) {
        calls.order(
                call, () -> Requests.command(request.getCommand(), JobRequests.open(request)), ItemResponses::changed);
    }

    @Override
    public void closeBatchAlways(BatchRequest request, StreamObserver<ChangedResponse> call) {
        calls.order(
                call,
                () -> Requests.command(request.getCommand(), JobRequests.closeAlways(request)),
                ItemResponses::changed);
    }

    @Override
    public void removeBatch(BatchRequest request, StreamObserver<RemoveBatchResponse> call) {
        calls.order(
                call,
                () -> Requests.command(request.getCommand(), JobRequests.remove(request)),
                outcome -> Responses.of(outcome, RemoveBatchResponse.getDefaultInstance()));
    }

    @Override
    public void getBatch(GetBatchRequest request, StreamObserver<GetBatchResponse> call) {
        waits.read(call, () -> JobRequests.show(request), request.getWaitMillis(), JobResponses::batch);
    }

    @Override
    public void listBatches(ListBatchesRequest request, StreamObserver<ListBatchesResponse> call) {
        calls.read(call, Machine.QUEUE, false, () -> QueueOps.encode(JobRequests.list(request)), JobResponses::page);
    }

    // ---- from level 5 on

    @Override
    public void configureFairness(ConfigureFairnessRequest request, StreamObserver<SetQueueOptionsResponse> call) {
        calls.order(
                call,
                () -> Requests.command(request.getCommand(), GroupMessages.configure(request)),
                outcome -> Responses.of(outcome, SetQueueOptionsResponse.getDefaultInstance()));
    }

    @Override
    public void setGroup(SetGroupRequest request, StreamObserver<SetQueueOptionsResponse> call) {
        calls.order(
                call,
                () -> Requests.command(request.getCommand(), GroupMessages.set(request)),
                outcome -> Responses.of(outcome, SetQueueOptionsResponse.getDefaultInstance()));
    }

    @Override
    public void unsetGroup(UnsetGroupRequest request, StreamObserver<ChangedResponse> call) {
        calls.order(
                call,
                () -> Requests.command(request.getCommand(), GroupMessages.unset(request)),
                ItemResponses::changed);
    }

    @Override
    public void listGroups(ListGroupsRequest request, StreamObserver<ListGroupsResponse> call) {
        calls.read(call, Machine.QUEUE, false, () -> QueueOps.encode(GroupMessages.list(request)), GroupMessages::page);
    }

    @Override
    public void pauseGroup(PauseGroupRequest request, StreamObserver<ChangedResponse> call) {
        calls.order(
                call,
                () -> Requests.command(request.getCommand(), GroupMessages.pause(request)),
                ItemResponses::changed);
    }

    @Override
    public void resumeGroup(PauseGroupRequest request, StreamObserver<ChangedResponse> call) {
        calls.order(
                call,
                () -> Requests.command(request.getCommand(), GroupMessages.resume(request)),
                ItemResponses::changed);
    }

    @Override
    public void purgeGroup(PurgeGroupRequest request, StreamObserver<GroupStepResponse> call) {
        calls.order(
                call, () -> Requests.command(request.getCommand(), GroupMessages.purge(request)), GroupMessages::step);
    }

    @Override
    public void moveGroup(MoveGroupRequest request, StreamObserver<GroupStepResponse> call) {
        calls.order(
                call, () -> Requests.command(request.getCommand(), GroupMessages.move(request)), GroupMessages::step);
    }

    @Override
    public void openBatchInGroup(OpenBatchInGroupRequest request, StreamObserver<ChangedResponse> call) {
        calls.order(
                call,
                () -> Requests.command(request.getCommand(), GroupMessages.openBatch(request)),
                ItemResponses::changed);
    }

    @Override
    public void listGroupItems(ListGroupItemsRequest request, StreamObserver<ListItemsResponse> call) {
        calls.read(
                call, Machine.QUEUE, false, () -> QueueOps.encode(GroupMessages.items(request)), ItemResponses::page);
    }

    @Override
    public void checkpoint(CheckpointRequest request, StreamObserver<ChangedResponse> call) {
        calls.order(
                call,
                () -> Requests.command(request.getCommand(), LongJobMessages.checkpoint(request)),
                outcome -> ItemResponses.changed(LongJobMessages.withRemedy(outcome)));
    }

    @Override
    public void setProgress(SetProgressRequest request, StreamObserver<ChangedResponse> call) {
        calls.order(
                call,
                () -> Requests.command(request.getCommand(), LongJobMessages.progress(request)),
                ItemResponses::changed);
    }

    @Override
    public void cancelItems(ItemIdsRequest request, StreamObserver<ItemStatesResponse> call) {
        calls.order(
                call,
                () -> Requests.command(request.getCommand(), LongJobMessages.cancel(request)),
                ItemResponses::states);
    }

    @Override
    public void retryItemsFromStart(ItemIdsRequest request, StreamObserver<ItemStatesResponse> call) {
        calls.order(
                call,
                () -> Requests.command(request.getCommand(), LongJobMessages.retryFromStart(request)),
                ItemResponses::states);
    }
}
