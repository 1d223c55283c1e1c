package org.ftqueue.client;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.ftqueue.api.LeasedItem;
import org.ftqueue.api.OutcomeUnknownException;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.Pushed;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.RequestId;
import org.ftqueue.internal.calls.TypedCalls;
import org.ftqueue.internal.connection.Answers;
import org.ftqueue.internal.queue.TakenItem;
import org.ftqueue.internal.wire.queue.DeliveryOps;
import org.ftqueue.internal.wire.queue.PushOps;
import org.ftqueue.internal.wire.queue.QueueReplies;

/**
 * Operations on any queues that take effect in one step, in their order, or not at all: an item is acknowledged and its results are
 * pushed, for example. Made by {@link FtqClient#transaction()}; nothing is sent before {@link #commit}. For one thread.
 */
public final class Transaction {
    private final FtqClient client;
    private final List<QueueCommand> operations = new ArrayList<>();
    private final List<Result<?>> results = new ArrayList<>();

    /**
     * What an operation answers.
     *
     * @param <T> as the method of {@link FtqClient} with the same name answers it
     */
    public static final class Result<T> {
        private final Function<byte[], T> decode;
        private volatile byte[] reply;

        private Result(Function<byte[], T> decode) {
            this.decode = decode;
        }

        /** @throws IllegalStateException if the transaction was not applied, or not yet */
        public T get() {
            if (reply == null) {
                throw new IllegalStateException("there is no result before the transaction is applied");
            }
            return decode.apply(reply);
        }
    }

    Transaction(FtqClient client) {
        this.client = client;
    }

    /** As {@link FtqClient#push(QueueRef, List)}. */
    public Result<Long> push(QueueRef queue, List<byte[]> items) {
        return push(queue, items, PushOptions.NONE);
    }

    /** As {@link FtqClient#push(QueueRef, List, PushOptions)}. */
    public Result<Long> push(QueueRef queue, List<byte[]> items, PushOptions options) {
        return add(new QueueCommand.Push(queue, items, options), PushOps.PUSH_WITH::decodeReply);
    }

    /** As {@link FtqClient#pushForIds}. */
    public Result<Pushed> pushForIds(QueueRef queue, List<byte[]> items, PushOptions options) {
        QueueCommand.Push push = new QueueCommand.Push(queue, items, options);
        return add(new QueueCommand.PushForIds(push), PushOps.PUSH_FOR_IDS::decodeReply);
    }

    /** As {@link FtqClient#pop(QueueRef, int)}; if the queue is empty, nothing is done at all. */
    public Result<List<byte[]>> pop(QueueRef queue, int count) {
        return add(new QueueCommand.Pop(queue, count, false), DeliveryOps.POP::decodeReply);
    }

    /** As {@link FtqClient#take}, without waiting; if no item is ready, the result is empty and the rest is done. */
    public Result<List<LeasedItem>> take(List<QueueRef> queues, int count, Duration lease) {
        return add(new QueueCommand.Take(queues, count, lease.toMillis()), DeliveryOps.TAKE::decodeReply);
    }

    /** As {@link #take}, with the records of the items; see {@link FtqClient#takeItems}. */
    public Result<List<TakenItem>> takeItems(List<QueueRef> queues, int count, Duration lease, String worker) {
        QueueCommand.Take take = new QueueCommand.Take(queues, count, lease.toMillis());
        return add(new QueueCommand.TakeItems(take, worker), DeliveryOps.TAKE_ITEMS::decodeReply);
    }

    /** As {@link FtqClient#settle}; if the lease was lost, nothing is done at all. */
    public void settle(QueueCommand.Settlement settlement) {
        add(settlement, reply -> null);
    }

    private <T> Result<T> add(QueueCommand operation, Function<byte[], T> decode) {
        Result<T> result = new Result<>(decode);
        operations.add(operation);
        results.add(result);
        return result;
    }

    /** Does it. Exceptional as the typed operations of {@link FtqClient} are. */
    public CompletableFuture<Void> commit() {
        return TypedCalls.call(client, command(), reply -> {
            applied(reply);
            return null;
        });
    }

    /** Asks what became of it after an {@link OutcomeUnknownException}, and does it now if it never came. */
    public CompletableFuture<Void> ask(RequestId request) {
        return client.ask(request, command())
                .thenAccept(answer -> applied(Answers.applied(answer).reply()));
    }

    private QueueCommand command() {
        return new QueueCommand.Transaction(operations);
    }

    private void applied(byte[] reply) {
        List<byte[]> replies = QueueReplies.decodeReplies(reply);
        for (int i = 0; i < replies.size(); i++) {
            results.get(i).reply = replies.get(i);
        }
    }
}
