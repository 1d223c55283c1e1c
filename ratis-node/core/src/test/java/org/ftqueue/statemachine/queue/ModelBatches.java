package org.ftqueue.statemachine.queue;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Predicate;
import org.ftqueue.api.BatchDefinition;
import org.ftqueue.api.BatchInfo;
import org.ftqueue.api.Label;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.Reason;
import org.ftqueue.statemachine.queue.QueueModel.Expected;

/** The batches of the {@link QueueModel}. */
final class ModelBatches {
    /** In place of the failure of a batch that its members or its time limit block. */
    static final String BY_MEMBERS = "MEMBERS";

    private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(2);

    /** In the order in which they were opened. */
    final List<ModelBatch> all = new ArrayList<>();

    private final ModelState state;
    private int opened;

    ModelBatches(ModelState state) {
        this.state = state;
    }

    Optional<ModelBatch> named(Label name) {
        return all.stream()
                .filter(batch -> batch.definition.name().equals(name))
                .findFirst();
    }

    Optional<ModelBatch> running(int id) {
        return id == 0
                ? Optional.empty()
                : all.stream()
                        .filter(batch -> batch.id == id && batch.isRunning())
                        .findFirst();
    }

    // ---- commands

    Expected open(BatchDefinition definition) {
        Optional<ModelBatch> old = named(definition.name());
        Optional<Reason> refusal = definition.parent().flatMap(name -> refusalOfMembers(name, id -> true));
        if (old.isPresent()) {
            return old.get().definition.withAlways().equals(definition.withAlways())
                    ? Expected.number(0)
                    : Expected.refusal(Reason.BATCH_CONFLICT);
        } else if (state.find(QueueRef.of(definition.queue())) == null) {
            return Expected.refusal(Reason.NO_SUCH_QUEUE);
        } else if (refusal.isPresent()) {
            return Expected.refusal(refusal.get());
        }
        Optional<ModelBatch> parent = definition.parent().flatMap(this::named);
        parent.ifPresent(its -> its.members++);
        ModelBatch batch =
                new ModelBatch(++opened, definition, parent.map(its -> its.id).orElse(0));
        batch.dueNanos = state.after(definition.withinMillis());
        all.add(batch);
        return Expected.number(1);
    }

    Expected close(Label name) {
        ModelBatch batch = named(name).orElse(null);
        if (batch == null) {
            return Expected.refusal(Reason.NO_SUCH_BATCH);
        } else if (batch.state != BatchInfo.State.OPEN) {
            return Expected.number(0);
        }
        batch.state = BatchInfo.State.CLOSED;
        return Expected.number(1);
    }

    Expected closeAlways(Label name) {
        ModelBatch batch = named(name).orElse(null);
        if (batch == null || batch.always || !batch.isRunning()) {
            return close(name);
        }
        batch.always = true;
        batch.state = BatchInfo.State.CLOSED;
        return Expected.number(1);
    }

    Expected remove(Label name) {
        return all.removeIf(batch -> batch.definition.name().equals(name))
                ? Expected.reply(new byte[0])
                : Expected.refusal(Reason.NO_SUCH_BATCH);
    }

    /** Forgets the finished batches, except the newest. */
    void evict(long kept) {
        List<ModelBatch> finished = all.stream()
                .filter(ModelBatch::isFinished)
                .sorted(Comparator.comparingLong(batch -> batch.dueNanos))
                .toList();
        all.removeAll(finished.subList(0, (int) Math.max(0, finished.size() - kept)));
    }

    // ---- members

    Optional<Reason> refusalOfMembers(Label name, Predicate<Integer> mayAddAfterClose) {
        ModelBatch batch = named(name).orElse(null);
        if (batch == null) {
            return Optional.of(Reason.NO_SUCH_BATCH);
        }
        boolean accepts = batch.state == BatchInfo.State.OPEN || (batch.isRunning() && mayAddAfterClose.test(batch.id));
        return accepts ? Optional.empty() : Optional.of(Reason.BATCH_CLOSED);
    }

    void join(ModelItem item, Label name) {
        ModelBatch batch = named(name).orElseThrow();
        batch.members += item.batch == batch.id ? 0 : 1;
        item.batch = batch.id;
    }

    /** Counts an item that was acknowledged or popped. A dead letter stays failed. */
    void consumed(ModelItem item) {
        running(item.batch).filter(batch -> item.origin.isEmpty()).ifPresent(batch -> batch.done++);
    }

    private long pending(ModelBatch batch) {
        if (!batch.isRunning()) {
            return batch.pendingAtEnd;
        }
        long pending = all.stream()
                .filter(child -> child.parent == batch.id && !child.isFinished())
                .count();
        for (ModelQueue queue : state.queues.values()) {
            for (ModelItem item : queue.items) {
                pending += item.batch == batch.id && item.origin.isEmpty() ? 1 : 0;
            }
        }
        return pending;
    }

    // ---- follow-ups

    private boolean isComplete(ModelBatch batch) {
        return batch.state == BatchInfo.State.CLOSED && pending(batch) == 0;
    }

    private boolean endsAtOnce(ModelBatch batch) {
        return batch.always
                ? isComplete(batch) || (batch.isRunning() && batch.overdue)
                : batch.state == BatchInfo.State.CLOSED && batch.done == batch.members;
    }

    /** Ends the complete batches, and then those whose time has come. */
    void endDue(Function<QueueCommand, Expected> pushing) {
        all.removeIf(batch -> batch.isFinished() && batch.dueNanos <= state.nowNanos);
        all.stream().filter(this::endsAtOnce).toList().forEach(batch -> end(batch, pushing));
        all.stream()
                .filter(batch -> batch.dueNanos <= state.nowNanos)
                .sorted(Comparator.comparingLong(batch -> batch.dueNanos))
                .toList()
                .forEach(batch -> timeHasCome(batch, pushing));
    }

    private void timeHasCome(ModelBatch batch, Function<QueueCommand, Expected> pushing) {
        if (batch.isRunning() && !batch.always) {
            batch.overdue = true;
            batch.dueNanos = Long.MAX_VALUE;
        } else {
            end(batch, pushing);
        }
    }

    private void end(ModelBatch batch, Function<QueueCommand, Expected> pushing) {
        if (batch.isRunning()) {
            batch.timedOut = !isComplete(batch);
            batch.pendingAtEnd = pending(batch);
        }
        BatchInfo info = info(batch);
        PushOptions options = batch.definition
                .group()
                .map(PushOptions.NONE::inGroup)
                .orElse(PushOptions.NONE)
                .withAttribute("batch", info.name().toString())
                .withAttribute("done", "" + info.done())
                .withAttribute("failed", "" + info.failed());
        QueueRef queue = QueueRef.of(info.queue());
        Expected pushed = pushing.apply(new QueueCommand.Push(
                queue,
                List.of(batch.definition.item()),
                batch.timedOut ? options.withAttribute("pending", "" + info.pending()) : options));
        if (pushed.reason() != null) {
            batch.state = BatchInfo.State.BLOCKED;
            batch.failure = pushed.reason().name();
            batch.dueNanos = (state.nowNanos / RETRY_NANOS + 1) * RETRY_NANOS;
            return;
        }
        List<ModelItem> items = state.find(queue).items;
        ModelItem followUp = items.get(items.size() - 1);
        followUp.batch = batch.parent;
        batch.state = BatchInfo.State.FINISHED;
        batch.failure = "";
        batch.followUp = Optional.of(followUp.id);
        batch.dueNanos = state.after(TimeUnit.DAYS.toMillis(1));
    }

    BatchInfo info(ModelBatch batch) {
        long pending = pending(batch);
        boolean blocked = batch.isRunning()
                && !batch.always
                && (batch.overdue || (isComplete(batch) && batch.done < batch.members));
        return new BatchInfo(
                batch.definition.name(),
                blocked ? BatchInfo.State.BLOCKED : batch.state,
                pending,
                batch.done,
                batch.members - batch.done - pending,
                batch.definition.queue(),
                batch.definition.parent(),
                batch.isRunning() && !blocked ? TimeUnit.NANOSECONDS.toMillis(batch.dueNanos - state.nowNanos) : 0,
                batch.isRunning() ? batch.overdue : batch.timedOut,
                batch.followUp,
                blocked ? BY_MEMBERS : batch.failure,
                "",
                batch.always);
    }
}
