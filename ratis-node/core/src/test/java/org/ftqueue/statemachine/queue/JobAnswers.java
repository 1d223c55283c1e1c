package org.ftqueue.statemachine.queue;

import static org.ftqueue.statemachine.queue.FollowingModel.require;
import static org.ftqueue.statemachine.queue.FollowingModel.requireSame;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.ftqueue.api.BatchInfo;
import org.ftqueue.api.Item;
import org.ftqueue.api.ItemFilter;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.ItemPage;
import org.ftqueue.api.ItemState;
import org.ftqueue.api.Label;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.QueueCommand.Query;
import org.ftqueue.api.QueueDetails;
import org.ftqueue.api.QueueOutcomes;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.QueuedItem;
import org.ftqueue.api.Reason;
import org.ftqueue.internal.wire.queue.BatchCodec;
import org.ftqueue.internal.wire.queue.ItemCodec;
import org.ftqueue.internal.wire.queue.QueueReplies;

/**
 * Compares outcomes, done items, the status of items, and batches with the model. Throws {@link AssertionError} if they differ.
 *
 * @param seen collects the kinds of answers
 */
record JobAnswers(QueueModel model, Set<String> seen) {
    static boolean covers(Query query) {
        return query instanceof Query.Describe
                || query instanceof Query.Status
                || query instanceof Query.ShowBatch
                || query instanceof Query.ListBatches
                || (query instanceof Query.Items items && items.filter().state().equals(Optional.of(ItemState.DONE)));
    }

    /** Checks the answer to a query that it {@link #covers}. */
    void check(Query query, Outcome outcome) {
        ModelBatches batches = model.state.batches;
        if (query instanceof Query.Describe describe) {
            on(
                    describe.queue(),
                    query,
                    outcome,
                    queue -> checkOutcomes(QueueReplies.decodeDescription(reply(query, outcome))));
        } else if (query instanceof Query.Status status) {
            on(status.queue(), query, outcome, queue -> checkStatus(queue, status, outcome));
        } else if (query instanceof Query.Items items) {
            on(
                    items.queue(),
                    query,
                    outcome,
                    queue -> checkDone(queue, items, ItemCodec.decodePage(reply(query, outcome))));
        } else if (query instanceof Query.ShowBatch show) {
            batches.named(show.name())
                    .ifPresentOrElse(
                            batch -> checkBatches(
                                    List.of(BatchCodec.decodeInfo(reply(query, outcome))), Stream.of(batch)),
                            () -> requireRejected(query, outcome, Reason.NO_SUCH_BATCH));
        } else {
            Optional<Label> after = ((Query.ListBatches) query).after();
            checkBatches(
                    BatchCodec.decodePage(reply(query, outcome)).batches(),
                    batches.all.stream()
                            .filter(batch ->
                                    after.isEmpty() || batch.definition.name().compareTo(after.get()) > 0));
        }
    }

    private void on(QueueRef ref, Query query, Outcome outcome, Consumer<ModelQueue> check) {
        Optional.ofNullable(model.state.find(ref))
                .ifPresentOrElse(check, () -> requireRejected(query, outcome, Reason.NO_SUCH_QUEUE));
    }

    private static byte[] reply(Query query, Outcome outcome) {
        if (outcome instanceof Outcome.Applied applied) {
            return applied.reply();
        }
        throw new AssertionError(query + " gets " + outcome);
    }

    private void requireRejected(Query query, Outcome outcome, Reason... allowed) {
        require(
                outcome instanceof Outcome.Rejected rejected && List.of(allowed).contains(rejected.reason()),
                query,
                "gets " + outcome + " instead of " + List.of(allowed));
        seen.add(query.getClass().getSimpleName() + " " + ((Outcome.Rejected) outcome).reason());
    }

    void checkOutcomes(QueueDetails details) {
        ModelQueue queue = model.state.find(QueueRef.of(details.summary().label()));
        QueueOutcomes shown = details.outcomes();
        queue.done.machineShowed(shown);
        QueueOutcomes expected = new QueueOutcomes(
                queue.acknowledged,
                queue.failed,
                queue.deadLettered,
                queue.dropped,
                shown.done(),
                shown.doneEvicted(),
                queue.cancelled);
        require(shown.equals(expected), details, "should have " + expected);
        List<ModelItem> letters =
                model.state.deadLettersOf(queue).map(dead -> dead.items).orElse(List.of());
        long dead = letters.stream()
                .filter(item -> !item.originIsCounted || queue.owns(item))
                .count();
        require(details.dead() == dead, details, "should have " + dead + " dead letters");
        note(dead < letters.size(), "dead letters of others");
        note(shown.dropped() > 0, "dropped");
        note(shown.doneEvicted() > 0, "evicted");
    }

    private void note(boolean happened, String what) {
        if (happened) {
            seen.add(what);
        }
    }

    private void checkStatus(ModelQueue queue, Query.Status query, Outcome outcome) {
        Optional<QueueModel.Found> found = model.find(queue, query.id());
        List<ModelDone.Done> done = model.records.listDone(queue, ItemFilter.ALL.withId(query.id()));
        if (found.isEmpty()
                && done.stream().allMatch(each -> outcome instanceof Outcome.Rejected && queue.done.mayBeGone(each))) {
            checkAbsent(query, outcome);
            return;
        }
        QueuedItem shown = ItemCodec.decodeStatus(reply(query, outcome));
        model.records.machineShowed(shown);
        QueuedItem expected = found.map(
                        its -> model.records.record(its.queue(), its.item(), its.state(), Item.MAX_BYTES))
                .orElseGet(() -> model.records.doneRecord(queue, done.get(0), Item.MAX_BYTES));
        requireSame(query, List.of(shown), List.of(expected));
        seen.add("Status " + shown.stateWord());
        note(!shown.checkpoints().isEmpty(), "Status with checkpoints");
    }

    /** The machine does not remember which ids a destroyed queue gave, nor which numbers went to items from other queues. */
    private void checkAbsent(Query.Status query, Outcome outcome) {
        ItemId id = query.id();
        ModelQueue origin = model.state.queues.get(id.queueId());
        boolean mayBeLost = origin == null && id.era() != model.era;
        if (model.state.givenIds.contains(id) && !mayBeLost) {
            requireRejected(query, outcome, Reason.ITEM_GONE);
        } else if (origin == null ? id.queueId() > model.state.created : id.number() >= origin.pushed) {
            requireRejected(query, outcome, Reason.NO_SUCH_ITEM);
        } else {
            requireRejected(query, outcome, Reason.NO_SUCH_ITEM, Reason.ITEM_GONE);
        }
    }

    /** A page has no gaps. The first begins with the oldest item that is still kept, and the only one ends with the newest. */
    void checkDone(ModelQueue queue, Query.Items query, ItemPage page) {
        List<ModelDone.Done> all = model.records.listDone(queue, query.filter());
        List<QueuedItem> shown = page.items();
        shown.forEach(model.records::machineShowed);
        int skipped = (int) all.stream()
                .takeWhile(done ->
                        shown.isEmpty() || !done.item().id.equals(shown.get(0).id()))
                .count();
        boolean first =
                query.from().isEmpty() && (!shown.isEmpty() || page.next().isEmpty());
        require(
                !first || skipped == 0 || queue.done.mayBeGone(all.get(skipped - 1)),
                query,
                "lacks " + skipped + " done items");
        requireSame(
                query,
                shown,
                all.stream()
                        .skip(skipped)
                        .limit(first && page.next().isEmpty() ? all.size() : shown.size())
                        .map(done -> model.records.doneRecord(queue, done, query.bodyBytes()))
                        .toList());
        note(shown.stream().anyMatch(item -> item.result().isPresent()), "Items with a result");
    }

    private void checkBatches(List<BatchInfo> shown, Stream<ModelBatch> batches) {
        List<BatchInfo> expected = batches.map(model.state.batches::info)
                .sorted(Comparator.comparing(BatchInfo::name))
                .toList();
        if (!shown.stream().map(JobAnswers::withoutHint).toList().equals(expected)) {
            throw new AssertionError("the batches are " + shown + " instead of " + expected);
        }
        for (BatchInfo batch : expected) {
            seen.add(("batch " + batch.state().word() + " " + batch.failure()).strip());
            note(batch.timedOut(), "batch timed out");
            note(batch.isBlockedByMembers() && !batch.timedOut(), "batch blocked by a failure");
            note(batch.isBlockedByMembers() && batch.timedOut(), "batch blocked by its limit");
            note(batch.followUp().isPresent() && batch.parent().isPresent(), "child batch finished");
            note(
                    batch.followUp().isPresent() && !batch.timedOut() && batch.done() > 0 && batch.failed() > 0,
                    "batch complete with failures");
        }
    }

    /** Leaves only the reason of a failure, which is at its end in parentheses. */
    private static BatchInfo withoutHint(BatchInfo batch) {
        return new BatchInfo(
                batch.name(),
                batch.state(),
                batch.pending(),
                batch.done(),
                batch.failed(),
                batch.queue(),
                batch.parent(),
                batch.leftMillis(),
                batch.timedOut(),
                batch.followUp(),
                batch.isBlockedByMembers()
                        ? ModelBatches.BY_MEMBERS
                        : batch.failure()
                                .substring(batch.failure().lastIndexOf('(') + 1)
                                .replace(")", ""),
                "",
                batch.always());
    }
}
