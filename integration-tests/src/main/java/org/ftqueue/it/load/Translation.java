package org.ftqueue.it.load;

import java.util.List;
import org.ftqueue.api.Item;
import org.ftqueue.api.Label;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueRef;
import org.ftqueue.internal.wire.queue.QueueReplies;
import org.ftqueue.it.check.Operation;
import org.ftqueue.it.check.Result;

/**
 * Between the operations of a history and what the client library takes and gives.
 *
 * @param queuesBefore ids that the cluster had given when the history began; the history counts from there
 */
public record Translation(int queuesBefore) {
    /** @param operation one that {@link Operation#isCommand()} */
    public QueueCommand command(Operation operation) {
        if (operation instanceof Operation.Create create) {
            return new QueueCommand.Create(Label.of(create.label()));
        } else if (operation instanceof Operation.Destroy destroy) {
            return new QueueCommand.Destroy(queue(destroy.queue()), false);
        } else if (operation instanceof Operation.Push push) {
            return new QueueCommand.Push(
                    queue(push.queue()), push.values().stream().map(Item::of).toList());
        } else if (operation instanceof Operation.Pop pop) {
            return new QueueCommand.Pop(queue(pop.queue()), pop.count(), false);
        } else if (operation instanceof Operation.Purge purge) {
            return new QueueCommand.Purge(queue(purge.queue()));
        }
        throw new IllegalArgumentException(operation + " is no command");
    }

    /** @param operation one that is not a command */
    public QueueCommand.Query query(Operation operation) {
        if (operation instanceof Operation.Top top) {
            return new QueueCommand.Query.Top(queue(top.queue()), false);
        } else if (operation instanceof Operation.Size size) {
            return new QueueCommand.Query.Size(queue(size.queue()));
        } else if (operation instanceof Operation.Id id) {
            return new QueueCommand.Query.Id(Label.of(id.label()));
        }
        throw new IllegalArgumentException(operation + " is no query");
    }

    /** What the reply to an applied operation says. */
    public Result result(Operation operation, byte[] reply) {
        if (operation instanceof Operation.Pop || operation instanceof Operation.Top) {
            return items(QueueReplies.decodeItems(reply));
        }
        long number = QueueReplies.decodeNumber(reply);
        boolean isId = operation instanceof Operation.Create || operation instanceof Operation.Id;
        return new Result.Number(isId && number > 0 ? number - queuesBefore : number);
    }

    private QueueRef queue(int id) {
        return QueueRef.of(queuesBefore + id);
    }

    private static Result items(List<byte[]> items) {
        return new Result.Items(
                items.stream().map(item -> Item.asInt(item).orElseThrow()).toList());
    }
}
