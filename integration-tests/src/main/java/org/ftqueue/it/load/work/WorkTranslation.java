package org.ftqueue.it.load.work;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.ftqueue.api.Item;
import org.ftqueue.api.Label;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueRef;
import org.ftqueue.it.check.Result;
import org.ftqueue.it.check.work.WorkOperation;
import org.ftqueue.wire.queue.QueueReplies;

/** Between the operations of a history and what the client library takes and gives. */
final class WorkTranslation {
    /** Longer than any history. */
    private static final long KEY_MILLIS = TimeUnit.DAYS.toMillis(1);

    private WorkTranslation() {}

    static QueueCommand command(WorkOperation operation) {
        if (operation instanceof WorkOperation.Push push) {
            return push(push);
        } else if (operation instanceof WorkOperation.Take take) {
            return new QueueCommand.Take(
                    take.queues().stream().map(QueueRef::of).toList(), take.count(), take.leaseMillis());
        } else if (operation instanceof WorkOperation.Acknowledge acknowledge) {
            return new QueueCommand.Acknowledge(acknowledge.lease());
        } else if (operation instanceof WorkOperation.Release release) {
            return new QueueCommand.Release(release.lease(), release.delayMillis());
        } else if (operation instanceof WorkOperation.Extend extend) {
            return new QueueCommand.Extend(extend.lease(), extend.leaseMillis());
        } else if (operation instanceof WorkOperation.Reject reject) {
            return new QueueCommand.Reject(reject.lease());
        } else if (operation instanceof WorkOperation.Transaction transaction) {
            return new QueueCommand.Transaction(transaction.operations().stream()
                    .map(WorkTranslation::command)
                    .toList());
        }
        return new QueueCommand.Purge(QueueRef.of(((WorkOperation.Purge) operation).queue()));
    }

    private static QueueCommand push(WorkOperation.Push push) {
        List<byte[]> items = push.values().stream().map(Item::of).toList();
        Optional<Label> key = push.key().map(Label::of);
        PushOptions options = new PushOptions(push.delayMillis(), key, key.isPresent() ? KEY_MILLIS : 0);
        return new QueueCommand.Push(QueueRef.of(push.queue()), items, options);
    }

    /** What the reply to an applied operation says: the number 0 where it says nothing. */
    static Result result(WorkOperation operation, byte[] reply) {
        if (operation instanceof WorkOperation.Take) {
            return new Result.Given(QueueReplies.decodeLeasedItems(reply).stream()
                    .map(item -> new Result.Delivery(
                            item.lease(), Item.asInt(item.item()).orElseThrow()))
                    .toList());
        } else if (operation instanceof WorkOperation.Push || operation instanceof WorkOperation.Purge) {
            return new Result.Number(QueueReplies.decodeNumber(reply));
        }
        return new Result.Number(0);
    }
}
