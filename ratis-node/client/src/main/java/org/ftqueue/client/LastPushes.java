package org.ftqueue.client;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.ftqueue.api.JobCommand.Checkpoint;
import org.ftqueue.api.JobCommand.SendOnce;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.Reason;
import org.ftqueue.client.PendingOutput.Entry;

/** Sends the pushes of committed effects when a run ends without its acknowledgement. Confined to the client's thread. */
final class LastPushes {
    /** What has become of the job. */
    enum Job {
        /** The worker still has its lease, and gives it back next. */
        HELD,
        /** It may run elsewhere. That run must send what needs a lease: the members of batches, and entries with a serial. */
        LEFT,
        /** It never runs again. */
        CANCELLED
    }

    interface Refusals {
        /** With {@code lost}, nothing will send these pushes later. */
        void report(boolean lost, Answer answer);
    }

    private final WorkRequests requests;
    private final Refusals refusals;
    private final WorkItem item;
    private final int cluster;
    private final Job job;
    private final List<Entry> unsent;
    private final SentSerials serials;

    /** Removes from {@code unsent} what it sends, and all entries at a refusal. After a lost lease they stay. */
    LastPushes(WorkRequests requests, Refusals refusals, WorkItem item, int cluster, Job job, List<Entry> unsent) {
        this.requests = requests;
        this.refusals = refusals;
        this.item = item;
        this.cluster = cluster;
        this.job = job;
        this.unsent = unsent;
        this.serials = item.run().steps().sentSerials();
    }

    /** @param knowsSerials false if the item may have other {@link SentSerials} than its run has seen */
    CompletableFuture<Void> send(boolean knowsSerials) {
        Stream<Entry> sendable = switch (job) {
            case HELD ->
                unsent.stream()
                        .filter(entry -> entry.isOwed()
                                || (knowsSerials
                                        && entry.commands().stream()
                                                .noneMatch(QueueCommand.CloseBatch.class::isInstance)));
            case LEFT ->
                unsent.stream()
                        .filter(Entry::isOwed)
                        .takeWhile(entry -> entry.commands().stream()
                                .allMatch(command ->
                                        BatchOrder.neededBatch(command).isEmpty()));
            case CANCELLED -> unsent.stream();
        };
        return send(sendable.toList(), true);
    }

    private CompletableFuture<Void> send(List<Entry> entries, boolean together) {
        if (entries.isEmpty()) {
            return CompletableFuture.completedFuture(null);
        }
        int count = together
                ? Math.max(
                        1,
                        MergedPushes.countFitting(
                                entries.stream().map(Entry::commands).toList()))
                : 1;
        List<Entry> first = entries.subList(0, count);
        List<Entry> rest = entries.subList(count, entries.size());
        return requests.sendAtMostOnce(request(first), cluster).thenCompose(outcome -> {
            if (outcome instanceof Outcome.Applied) {
                addSerials(first, serials);
                item.run().ofHooks().stored(first);
                unsent.removeAll(first);
                return send(rest, together);
            } else if (Answers.isRefused(outcome, Reason.LEASE_LOST)) {
                return CompletableFuture.completedFuture(null);
            } else if (count > 1 && outcome instanceof Outcome.Rejected) {
                return send(entries, false);
            }
            boolean lost = job == Job.CANCELLED && !first.stream().allMatch(Entry::isOwed);
            refusals.report(lost, new Answer(Optional.empty(), outcome));
            unsent.clear();
            return send(lost ? rest : List.of(), false);
        });
    }

    private QueueCommand request(List<Entry> entries) {
        List<QueueCommand> operations = new ArrayList<>();
        if (job == Job.HELD) {
            SentSerials all = new SentSerials(serials.toJson());
            addSerials(entries, all);
            Checkpoint checkpoint = new Checkpoint(item.lease(), SentSerials.NAME, all.toJson());
            // Also one that stores nothing lets the job add members to its closed batch.
            operations.add(entries.stream().allMatch(Entry::isOwed) ? checkpoint.dropped() : checkpoint);
        }
        for (QueueCommand command : Entry.commandsOf(entries)) {
            operations.add(
                    job == Job.CANCELLED && command instanceof SendOnce guard
                            ? new SendOnce(guard.serial(), guard.steps(), true)
                            : command);
        }
        return TraceContext.passOn(item.attributes(), new QueueCommand.Transaction(operations));
    }

    private static void addSerials(List<Entry> entries, SentSerials to) {
        entries.stream().filter(entry -> !entry.isOwed()).forEach(entry -> to.add(entry.serial()));
    }
}
