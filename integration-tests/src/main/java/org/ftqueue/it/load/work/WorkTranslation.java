package org.ftqueue.it.load.work;

import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.ftqueue.api.Item;
import org.ftqueue.api.ItemFilter;
import org.ftqueue.api.JobCommand;
import org.ftqueue.api.JobCommand.Repair;
import org.ftqueue.api.Label;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.Pushed;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueCommand.GiveBack;
import org.ftqueue.api.QueueCommand.GiveBack.How;
import org.ftqueue.api.QueueRef;
import org.ftqueue.internal.wire.queue.CallOps;
import org.ftqueue.internal.wire.queue.DeliveryOps;
import org.ftqueue.internal.wire.queue.GroupCodec;
import org.ftqueue.internal.wire.queue.ItemOps;
import org.ftqueue.internal.wire.queue.PushOps;
import org.ftqueue.internal.wire.queue.QueueReplies;
import org.ftqueue.it.check.Result;
import org.ftqueue.it.check.work.JobOperation;
import org.ftqueue.it.check.work.WorkOperation;

/** Between the operations of a history and what the client library takes and gives. */
final class WorkTranslation {
    /** Longer than any history. */
    private static final long KEY_MILLIS = TimeUnit.DAYS.toMillis(1);

    /** Items with and without attributes are stored differently, so a queue gets both. */
    private static final int PUSHES_PER_ATTRIBUTE = 3;

    private static final String WORKER = "fault run";
    private static final String REASON = "failed on purpose";

    private WorkTranslation() {}

    static QueueCommand command(WorkOperation operation) {
        if (operation instanceof WorkOperation.Push push) {
            return push.forIds() ? new QueueCommand.PushForIds(push(push)) : push(push);
        } else if (operation instanceof WorkOperation.Take take) {
            QueueCommand.Take plain = new QueueCommand.Take(
                    take.queues().stream().map(QueueRef::of).toList(), take.count(), take.leaseMillis());
            return take.forIds() ? new QueueCommand.TakeItems(plain, WORKER) : plain;
        } else if (operation instanceof WorkOperation.Acknowledge acknowledge && acknowledge.keeps()) {
            return new QueueCommand.AcknowledgeAndKeep(
                    acknowledge.lease(), acknowledge.result().map(Item::of));
        } else if (operation instanceof WorkOperation.Acknowledge acknowledge) {
            return acknowledge.result().isPresent()
                    ? new QueueCommand.AcknowledgeWith(
                            acknowledge.lease(), Item.of(acknowledge.result().get()))
                    : new QueueCommand.Acknowledge(acknowledge.lease());
        } else if (operation instanceof JobOperation job) {
            return JobTranslation.command(job);
        } else if (operation instanceof WorkOperation.Release release) {
            return switch (release.form()) {
                case PLAIN -> new QueueCommand.Release(release.lease(), release.delayMillis());
                case WITH_REASON -> new GiveBack(release.lease(), How.RELEASE, release.delayMillis(), REASON);
                case FORGETTING -> new GiveBack(release.lease(), How.UNCOUNTED, release.delayMillis(), "", true);
                case UNCOUNTED -> new GiveBack(release.lease(), How.UNCOUNTED, release.delayMillis(), "");
            };
        } else if (operation instanceof WorkOperation.Extend extend) {
            return new QueueCommand.Extend(extend.lease(), extend.leaseMillis());
        } else if (operation instanceof WorkOperation.Reject reject) {
            return reject.form() == WorkOperation.Form.PLAIN
                    ? new QueueCommand.Reject(reject.lease())
                    : new GiveBack(reject.lease(), How.REJECT, 0, REASON);
        } else if (operation instanceof WorkOperation.Delete delete) {
            return new QueueCommand.DeleteItems(QueueRef.of(delete.queue()), delete.ids());
        } else if (operation instanceof WorkOperation.Retry retry) {
            return new QueueCommand.RetryItems(QueueRef.of(retry.queue()), retry.ids());
        } else if (operation instanceof WorkOperation.RetryFromStart retry) {
            return new JobCommand.RetryFromStart(QueueRef.of(retry.queue()), retry.ids());
        } else if (operation instanceof WorkOperation.Cancel cancel) {
            return new JobCommand.Cancel(QueueRef.of(cancel.queue()), cancel.ids());
        } else if (operation instanceof WorkOperation.Checkpoint checkpoint) {
            return JobTranslation.checkpoint(checkpoint);
        } else if (operation instanceof WorkOperation.SetPaused change) {
            QueueRef queue = QueueRef.of(change.queue());
            return change.paused() ? new QueueCommand.Pause(queue) : new QueueCommand.Resume(queue);
        } else if (operation instanceof WorkOperation.SetPace pace) {
            return QueueCommand.Configure.pace(QueueRef.of(pace.queue()), pace.rate(), pace.maxLeased());
        } else if (operation instanceof WorkOperation.Transaction transaction) {
            return new QueueCommand.Transaction(transaction.operations().stream()
                    .map(WorkTranslation::command)
                    .toList());
        }
        return new QueueCommand.Purge(QueueRef.of(((WorkOperation.Purge) operation).queue()));
    }

    static QueueCommand.Query query(WorkOperation.Read read) {
        if (!(read instanceof WorkOperation.ListItems list)) {
            return JobTranslation.query((JobOperation.Show) read);
        }
        ItemFilter filter = list.state().map(ItemFilter.ALL::in).orElse(ItemFilter.ALL);
        return new QueueCommand.Query.Items(
                QueueRef.of(list.queue()), filter, Optional.empty(), list.count(), Item.MAX_BYTES);
    }

    private static QueueCommand.Push push(WorkOperation.Push push) {
        List<byte[]> items = push.values().stream().map(Item::of).toList();
        Optional<Label> key = push.key().map(Label::of);
        PushOptions options = new PushOptions(push.delayMillis(), key, key.isPresent() ? KEY_MILLIS : 0);
        if (push.forIds() && push.values().get(0) % PUSHES_PER_ATTRIBUTE == 0) {
            options = options.withAttribute("first", push.values().get(0).toString());
        }
        if (push.group().isPresent()) {
            options = options.inGroup(Label.of(push.group().get()));
        }
        return new QueueCommand.Push(QueueRef.of(push.queue()), items, JobTranslation.options(push.job(), options));
    }

    /** What the reply to an applied operation says: the number 0 where it says nothing. */
    static Result result(WorkOperation operation, byte[] reply) {
        if (operation instanceof WorkOperation.Take take) {
            return new Result.Given(deliveries(take, reply));
        } else if (operation instanceof WorkOperation.Push push && push.forIds()) {
            Pushed pushed = PushOps.PUSH_FOR_IDS.decodeReply(reply);
            return pushed.ids().isEmpty()
                    ? new Result.Number(pushed.ready())
                    : new Result.Stored(pushed.ready(), pushed.ids());
        } else if (operation instanceof WorkOperation.Push
                || operation instanceof WorkOperation.Purge
                || operation instanceof WorkOperation.Checkpoint
                || operation instanceof JobOperation.MoveBack
                || operation instanceof JobOperation.SetTenantPaused
                || operation instanceof WorkOperation.SetPaused) {
            return new Result.Number(QueueReplies.decodeNumber(reply));
        } else if (operation instanceof JobOperation.PurgeTenant || operation instanceof JobOperation.MoveTenantBack) {
            return new Result.Number(GroupCodec.decodeStep(reply).count());
        } else if (operation instanceof JobOperation.RepairJob) {
            return new Result.Number(Collections.frequency(ItemOps.REPAIR.decodeReply(reply), Repair.Verdict.CHANGED));
        } else if (operation instanceof WorkOperation.ById) {
            return new Result.Found(ItemOps.DELETE.decodeReply(reply));
        } else if (operation instanceof WorkOperation.ListItems) {
            return new Result.Listed(ItemOps.ITEMS.decodeReply(reply).items().stream()
                    .map(item -> new Result.Row(item.id(), value(item.body()), item.state()))
                    .toList());
        } else if (operation instanceof JobOperation.Call) {
            return JobTranslation.fields(CallOps.PUSH_REMEMBERED.decodeReply(reply));
        } else if (operation instanceof JobOperation.Show show) {
            return JobTranslation.result(show, reply);
        }
        return new Result.Number(JobTranslation.keptResults(operation, reply));
    }

    private static List<Result.Delivery> deliveries(WorkOperation.Take take, byte[] reply) {
        if (take.forIds()) {
            return DeliveryOps.TAKE_ITEMS.decodeReply(reply).stream()
                    .map(taken -> new Result.Delivery(
                            taken.lease(),
                            value(taken.item().body()),
                            Optional.of(taken.item().id()),
                            JobTranslation.fields(taken.item())))
                    .toList();
        }
        return QueueReplies.decodeLeasedItems(reply).stream()
                .map(item ->
                        new Result.Delivery(item.lease(), value(item.item()), Optional.empty(), Result.Fields.NONE))
                .toList();
    }

    /** A damaged body gets a value that nobody pushes, so the history keeps the answer and the checks report it. */
    static int value(byte[] body) {
        return Item.asInt(body).orElse(0);
    }
}
