package org.ftqueue.edge.grpc;

import com.google.protobuf.ByteString;
import java.util.List;
import java.util.Optional;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.Label;
import org.ftqueue.api.Lease;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueCommand.Query;
import org.ftqueue.api.QueueOptions;
import org.ftqueue.grpc.v1.GetQueueRequest;
import org.ftqueue.grpc.v1.ListQueuesRequest;
import org.ftqueue.grpc.v1.Queue;
import org.ftqueue.grpc.v1.TakeRequest;
import org.ftqueue.grpc.v1.TransactRequest;

/** The parts of requests that several calls of {@link WorkService} share, and its transactions. Throws as {@link Requests} does. */
final class WorkRequests {
    private WorkRequests() {}

    // ---- commands

    static Envelope take(TakeRequest request) {
        return Requests.command(
                request.getCommand(), take(request.getQueuesList(), request.getCount(), request.getLeaseMillis()));
    }

    static QueueCommand.Take take(List<Queue> queues, int count, long leaseMillis) {
        return new QueueCommand.Take(
                queues.stream().map(Requests::queue).toList(), atLeastOne(count), leaseMillis(leaseMillis));
    }

    // ---- transactions

    static Envelope transact(TransactRequest request) {
        return Requests.command(
                request.getCommand(),
                new QueueCommand.Transaction(request.getOperationsList().stream()
                        .map(WorkRequests::operation)
                        .toList()));
    }

    private static QueueCommand operation(TransactRequest.Operation operation) {
        return switch (operation.getOperationCase()) {
            case PUSH -> push(operation.getPush());
            case POP -> {
                TransactRequest.Pop pop = operation.getPop();
                yield new QueueCommand.Pop(
                        Requests.queue(pop.getQueue()), atLeastOne(pop.getCount()), pop.getIntOnly());
            }
            case ACK -> new QueueCommand.Acknowledge(Lease.parse(operation.getAck()));
            case RELEASE ->
                new QueueCommand.Release(
                        Lease.parse(operation.getRelease().getLease()),
                        operation.getRelease().getDelayMillis());
            case EXTEND ->
                new QueueCommand.Extend(
                        Lease.parse(operation.getExtend().getLease()),
                        leaseMillis(operation.getExtend().getLeaseMillis()));
            case REJECT -> new QueueCommand.Reject(Lease.parse(operation.getReject()));
            case TAKE -> {
                TransactRequest.Take take = operation.getTake();
                yield take(take.getQueuesList(), take.getCount(), take.getLeaseMillis());
            }
            case PUSH_ITEMS -> ItemRequests.push(operation.getPushItems());
            case TAKE_ITEMS -> ItemRequests.take(operation.getTakeItems());
            case GIVE_BACK -> ItemRequests.giveBack(operation.getGiveBack());
            case PUSH_JOBS -> JobRequests.push(operation.getPushJobs(), false);
            case PUSH_UNTIL_DONE -> JobRequests.push(operation.getPushUntilDone(), true);
            case ACK_WITH -> JobRequests.ack(operation.getAckWith());
            case ACK_AND_KEEP -> JobRequests.ackAndKeep(operation.getAckAndKeep());
            case CHECKPOINT -> LongJobMessages.checkpoint(operation.getCheckpoint());
            case OPERATION_NOT_SET -> throw new IllegalArgumentException("an operation of the transaction is empty");
        };
    }

    private static QueueCommand push(TransactRequest.Push push) {
        return new QueueCommand.Push(
                Requests.queue(push.getQueue()),
                items(push.getItemsList()),
                options(push.getDelayMillis(), push.getKey(), push.getKeyMillis()));
    }

    // ---- reads

    static Query.Describe getQueue(GetQueueRequest request) {
        return new Query.Describe(Requests.queue(request.getQueue()));
    }

    static Query.ListQueues listQueues(ListQueuesRequest request) {
        return Requests.list(request.getGlob(), request.getAfterId(), request.getPageRows());
    }

    // ---- parts

    static int atLeastOne(int count) {
        return count == 0 ? 1 : count;
    }

    static long leaseMillis(long millis) {
        return millis == 0 ? Lease.DEFAULT_MILLIS : millis;
    }

    static PushOptions options(long delayMillis, String key, long keyMillis) {
        return new PushOptions(delayMillis, label(key), keyMillis);
    }

    static QueueOptions options(org.ftqueue.grpc.v1.QueueOptions options) {
        return new QueueOptions(options.getMaxDeliveries(), label(options.getDeadLetters()));
    }

    static Optional<Label> label(String text) {
        return text.isEmpty() ? Optional.empty() : Optional.of(Label.of(text));
    }

    static List<byte[]> items(List<ByteString> items) {
        return items.stream().map(ByteString::toByteArray).toList();
    }
}
