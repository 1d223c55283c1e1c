package org.ftqueue.it.load.work;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.IntStream;
import org.ftqueue.api.BatchDefinition;
import org.ftqueue.api.BatchInfo;
import org.ftqueue.api.CallDigest;
import org.ftqueue.api.Fairness;
import org.ftqueue.api.GroupCommand.MoveGroup;
import org.ftqueue.api.GroupCommand.PauseGroup;
import org.ftqueue.api.GroupCommand.PurgeGroup;
import org.ftqueue.api.GroupCommand.ResumeGroup;
import org.ftqueue.api.GroupOverrides;
import org.ftqueue.api.GroupStep;
import org.ftqueue.api.Item;
import org.ftqueue.api.ItemState;
import org.ftqueue.api.JobCommand;
import org.ftqueue.api.JobCommand.Repair;
import org.ftqueue.api.Label;
import org.ftqueue.api.Progress;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueOutcomes;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.QueuedItem;
import org.ftqueue.api.SeenJob;
import org.ftqueue.internal.queue.PushedCall;
import org.ftqueue.internal.wire.queue.GroupOps;
import org.ftqueue.internal.wire.queue.JobOps;
import org.ftqueue.internal.wire.queue.ManagementOps;
import org.ftqueue.internal.wire.queue.TransactionOps;
import org.ftqueue.it.check.Result;
import org.ftqueue.it.check.work.JobOperation;
import org.ftqueue.it.check.work.JobOperation.CloseBatch;
import org.ftqueue.it.check.work.JobOperation.CloseBatchAlways;
import org.ftqueue.it.check.work.JobOperation.KeepDone;
import org.ftqueue.it.check.work.JobOperation.MakeFair;
import org.ftqueue.it.check.work.JobOperation.MakeOrdered;
import org.ftqueue.it.check.work.JobOperation.MoveBack;
import org.ftqueue.it.check.work.JobOperation.MoveTenantBack;
import org.ftqueue.it.check.work.JobOperation.OpenBatch;
import org.ftqueue.it.check.work.JobOperation.PurgeTenant;
import org.ftqueue.it.check.work.JobOperation.RemoveBatch;
import org.ftqueue.it.check.work.JobOperation.SetGroup;
import org.ftqueue.it.check.work.JobOperation.SetTenantPaused;
import org.ftqueue.it.check.work.JobOperation.Show;
import org.ftqueue.it.check.work.JobOperation.ShowBatch;
import org.ftqueue.it.check.work.JobOperation.ShowGroup;
import org.ftqueue.it.check.work.JobOperation.ShowItem;
import org.ftqueue.it.check.work.JobOperation.ShowQueue;
import org.ftqueue.it.check.work.JobOperation.UnsetGroup;
import org.ftqueue.it.check.work.JobOptions;
import org.ftqueue.it.check.work.WorkOperation;
import org.ftqueue.it.check.work.WorkOperation.Acknowledge;
import org.ftqueue.it.check.work.WorkOperation.Checkpoint;
import org.ftqueue.it.check.work.WorkOperation.Transaction;

/** The part of {@link WorkTranslation} for batches, unique keys, results, tenants and checkpoints. */
final class JobTranslation {
    private static final List<String> FOLLOW_UP_ATTRIBUTES = List.of(
            BatchDefinition.NAME_ATTRIBUTE,
            BatchDefinition.DONE_ATTRIBUTE,
            BatchDefinition.FAILED_ATTRIBUTE,
            BatchDefinition.PENDING_ATTRIBUTE);

    private JobTranslation() {}

    static QueueCommand command(JobOperation operation) {
        if (operation instanceof OpenBatch open) {
            BatchDefinition batch =
                    new BatchDefinition(Label.of(open.name()), Label.of(open.label()), Item.of(open.value()));
            batch = open.always() ? batch.withAlways() : batch;
            batch = open.group().map(Label::of).map(batch::inGroup).orElse(batch);
            return new QueueCommand.OpenBatch(
                    open.parent().map(Label::of).map(batch::inBatch).orElse(batch));
        } else if (operation instanceof CloseBatch close) {
            return new QueueCommand.CloseBatch(Label.of(close.name()));
        } else if (operation instanceof CloseBatchAlways close) {
            return new QueueCommand.CloseBatchAlways(Label.of(close.name()));
        } else if (operation instanceof RemoveBatch remove) {
            return new QueueCommand.RemoveBatch(Label.of(remove.name()));
        } else if (operation instanceof MoveBack move) {
            return new QueueCommand.Move(QueueRef.of(move.deadLetters()), QueueRef.of(move.queue()), move.count());
        } else if (operation instanceof SetTenantPaused set) {
            return set.paused()
                    ? new PauseGroup(QueueRef.of(set.queue()), Label.of(set.group()))
                    : new ResumeGroup(QueueRef.of(set.queue()), Label.of(set.group()));
        } else if (operation instanceof PurgeTenant purge) {
            return new PurgeGroup(QueueRef.of(purge.queue()), Label.of(purge.group()), GroupStep.FIRST);
        } else if (operation instanceof MoveTenantBack move) {
            return new MoveGroup(
                    QueueRef.of(move.deadLetters()),
                    Label.of(move.group()),
                    QueueRef.of(move.queue()),
                    move.count(),
                    GroupStep.FIRST);
        } else if (operation instanceof JobOperation.RepairJob repair) {
            return new Repair(
                    QueueRef.of(repair.queue()),
                    Repair.Action.RETRY,
                    List.of(new Repair.Target(repair.seen(), Item.of(repair.value()))));
        } else if (operation instanceof JobOperation.Call call) {
            return new JobCommand.RememberedPush(
                    call.lease(),
                    CallDigest.of(Item.of(call.name()), 1),
                    new QueueCommand.Push(QueueRef.of(call.lease().queueId()), List.of(Item.of(call.value()))));
        } else if (operation instanceof KeepDone keep) {
            return QueueCommand.Configure.keepDone(QueueRef.of(keep.queue()), keep.millis());
        } else if (operation instanceof MakeOrdered ordered) {
            return QueueCommand.Configure.fairness(QueueRef.of(ordered.queue()), Fairness.Change.NONE.withFair(false));
        } else if (operation instanceof MakeFair fair) {
            return QueueCommand.Configure.fairness(
                    QueueRef.of(fair.queue()),
                    Fairness.Change.NONE
                            .withFair(true)
                            .withGroupMaxLeased(fair.maxLeased())
                            .withGroupMaxItems(fair.maxItems()));
        } else if (operation instanceof SetGroup set) {
            return new QueueCommand.SetGroup(
                    QueueRef.of(set.queue()),
                    Label.of(set.group()),
                    GroupOverrides.NONE
                            .withMaxLeased(set.maxLeased())
                            .withRate(set.rate())
                            .withPriority(set.priority()));
        }
        UnsetGroup unset = (UnsetGroup) operation;
        return new QueueCommand.UnsetGroup(QueueRef.of(unset.queue()), Label.of(unset.group()));
    }

    static QueueCommand checkpoint(Checkpoint checkpoint) {
        return checkpoint.isProgress()
                ? JobCommand.Checkpoint.of(
                        checkpoint.lease(), new Progress(checkpoint.value(), OptionalLong.empty(), ""))
                : JobCommand.Checkpoint.of(checkpoint.lease(), checkpoint.name(), Integer.toString(checkpoint.value()));
    }

    private static Optional<String> saved(QueuedItem item) {
        Map<String, Object> values = new HashMap<>(item.checkpoints());
        item.progress().ifPresent(progress -> values.put(Checkpoint.PROGRESS, progress.done()));
        return Checkpoint.field(values);
    }

    static PushOptions options(JobOptions job, PushOptions others) {
        PushOptions options = job.batch().map(Label::of).map(others::inBatch).orElse(others);
        return job.unique()
                .map(Label::of)
                .map(key -> job.untilDone()
                        ? options.uniqueUntilDone(key)
                        : job.replace() ? options.replacing(key) : options.uniqueBy(key))
                .orElse(options);
    }

    static QueueCommand.Query query(Show show) {
        if (show instanceof ShowBatch batch) {
            return new QueueCommand.Query.ShowBatch(Label.of(batch.name()));
        } else if (show instanceof ShowItem item) {
            return new QueueCommand.Query.Status(QueueRef.of(item.queue()), item.id());
        } else if (show instanceof ShowGroup group) {
            return new QueueCommand.Query.ListGroups(
                    QueueRef.of(group.queue()), 1, Optional.of(Label.of(group.group())));
        }
        return new QueueCommand.Query.Describe(QueueRef.of(((ShowQueue) show).queue()));
    }

    static Result.Fields result(Show show, byte[] reply) {
        if (show instanceof ShowBatch) {
            BatchInfo batch = JobOps.SHOW_BATCH.decodeReply(reply);
            return Result.Fields.NONE
                    .with("state", batch.state().word())
                    .with("pending", batch.pending())
                    .with("done", batch.done())
                    .with("failed", batch.failed());
        } else if (show instanceof ShowItem) {
            QueuedItem item = JobOps.STATUS.decodeReply(reply);
            return Result.Fields.NONE
                    .with("state", item.stateWord())
                    .withAny(
                            "seen",
                            Optional.of(SeenJob.of(item))
                                    .filter(any -> item.state() == ItemState.DEAD && !item.cancelled()))
                    .withAny("saved", saved(item))
                    .with("value", WorkTranslation.value(item.body()))
                    .withAny("result", item.result().map(WorkTranslation::value));
        } else if (show instanceof ShowGroup) {
            return GroupOps.LIST_GROUPS.decodeReply(reply).groups().stream()
                    .map(group -> Result.Fields.NONE
                            .with("items", group.items())
                            .with("maxLeased", group.maxLeased())
                            .with("rate", group.rate())
                            .with("priority", group.priority()))
                    .findFirst()
                    .orElse(Result.Fields.NONE);
        }
        QueueOutcomes outcomes = ManagementOps.DESCRIBE.decodeReply(reply).outcomes();
        return Result.Fields.NONE
                .with("acknowledged", outcomes.acknowledged())
                .with("cancelled", outcomes.cancelled())
                .with("evicted", outcomes.doneEvicted());
    }

    /** Returns the {@code group} of a delivered item, the batch that it is {@code in}, its {@code saved} values, and the attributes of a follow-up. */
    static Result.Fields fields(QueuedItem item) {
        Map<String, String> attributes = new HashMap<>(item.attributes().values());
        attributes.keySet().retainAll(FOLLOW_UP_ATTRIBUTES);
        return new Result.Fields(attributes)
                .withAny("group", item.group())
                .withAny("in", item.batch())
                .withAny("saved", saved(item));
    }

    static Result.Fields fields(PushedCall call) {
        return Result.Fields.NONE
                .with("id", call.pushed().ids().get(0))
                .with("skipped", call.skipped())
                .with("remembered", call.remembered());
    }

    /** Returns how many results the applied operation has stored. */
    static long keptResults(WorkOperation operation, byte[] reply) {
        if (operation instanceof Transaction transaction) {
            List<byte[]> replies = TransactionOps.TRANSACTION.decodeReply(reply);
            return IntStream.range(0, replies.size())
                    .mapToLong(i -> keptResults(transaction.operations().get(i), replies.get(i)))
                    .sum();
        }
        return operation instanceof Acknowledge acknowledge
                        && acknowledge.result().isPresent()
                ? JobOps.ACK_WITH.decodeReply(reply)
                : 0;
    }
}
