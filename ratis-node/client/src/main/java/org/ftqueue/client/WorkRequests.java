package org.ftqueue.client;

import static org.ftqueue.client.Answers.isRefused;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.ftqueue.api.GivenBack;
import org.ftqueue.api.Label;
import org.ftqueue.api.Lease;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueCommand.GiveBack;
import org.ftqueue.api.QueueCommand.GiveBack.How;
import org.ftqueue.api.QueueCommand.Take;
import org.ftqueue.api.QueueCommand.TakeItems;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.Reason;
import org.ftqueue.wire.queue.QueueOps;

/**
 * Takes items and gives them back for one worker, with the commands that the cluster's level allows. Confined to the client's thread;
 * its futures complete there, and never exceptionally.
 *
 * <p>Below level 3, a read asks for the level after each successful take and before each give-back. So no item that was pushed after an
 * upgrade reaches a handler without its attributes. It is a read because a refused command holds up the requests after it.
 */
final class WorkRequests {
    /** Fits one datagram of a sequencer group. */
    private static final int SHORT_REASON_LENGTH = 120;

    private final Requests client;
    private final WorkOptions options;
    private final Consumer<Optional<String>> trouble;

    /** The order of the next take. */
    private final List<QueueRef> queues;

    private final Fallback fallback = new Fallback();

    /**
     * What became of an item that was given back.
     *
     * @param how         what the cluster did, which may differ from what was asked; empty if the lease was lost
     * @param deadLetters where the item is now; empty if it stays in its queue, or the cluster is below level 3
     * @param refused     the item is still leased, and is released when the lease expires
     * @param cancelled   the lease was lost because the item was cancelled
     */
    record Returned(
            Optional<How> how, Optional<Label> deadLetters, Duration delay, boolean refused, boolean cancelled) {}

    /** @param trouble as for {@link PersistentRequest} */
    WorkRequests(Requests client, WorkOptions options, Consumer<Optional<String>> trouble) {
        this.client = client;
        this.options = options;
        this.trouble = trouble;
        this.queues = new ArrayList<>(options.queues());
    }

    /** Sends a command with a lease of this {@link Session#cluster} until its outcome is known. */
    CompletableFuture<Outcome> send(QueueCommand command, int cluster) {
        return new PersistentRequest(client, command, cluster, trouble).send();
    }

    /** As {@link PersistentRequest#sendLazily}. */
    CompletableFuture<Outcome> sendLazily(QueueCommand acknowledgement, int cluster) {
        return new PersistentRequest(client, acknowledgement, cluster, trouble).sendLazily();
    }

    /** As {@link PersistentRequest#sendAtMostOnce}. */
    CompletableFuture<Outcome> sendAtMostOnce(QueueCommand command, int cluster) {
        return new PersistentRequest(client, command, cluster, trouble).sendAtMostOnce();
    }

    /** Returns whether an item can go back without using up a delivery. */
    boolean canLeaveUncounted() {
        return !fallback.isBelow();
    }

    // ---- taking

    /** Returns the next take, for at most so many items of these queues. */
    QueueCommand take(int free, List<QueueRef> open) {
        List<QueueRef> order = open.size() == queues.size()
                ? List.copyOf(queues)
                : queues.stream().filter(open::contains).toList();
        // All items of a take are of one queue.
        int count = options.fair() ? (free + order.size() - 1) / order.size() : free;
        Take take = new Take(order, count, options.lease().toMillis());
        served(order.get(0));
        return fallback.formOf(new TakeItems(take, options.name()));
    }

    private void served(QueueRef queue) {
        if (options.fair() && queues.remove(queue)) {
            queues.add(queue);
        }
    }

    /** Returns whether the take was refused for the cluster's level, so that the next one can succeed. */
    boolean fallsBack(QueueCommand take, Outcome outcome) {
        return take instanceof TakeItems && fallback.note(outcome);
    }

    /** Returns the items in the reply to a take. If the level was raised meanwhile they go back, to be taken with their records. */
    CompletableFuture<List<WorkItem>> items(QueueCommand take, byte[] reply) {
        if (take instanceof TakeItems) {
            return CompletableFuture.completedFuture(noted(QueueOps.TAKE_ITEMS.decodeReply(reply).stream()
                    .map(taken -> new WorkItem(taken, client))
                    .toList()));
        }
        List<WorkItem> items = QueueOps.TAKE.decodeReply(reply).stream()
                .map(leased -> new WorkItem(leased, queueOf(leased.lease()), client))
                .toList();
        if (items.isEmpty()) {
            return CompletableFuture.completedFuture(items);
        }
        return askForLevel()
                .thenCompose(asked -> fallback.isBelow()
                        ? CompletableFuture.completedFuture(noted(items))
                        : returnUntouched(items).thenApply(returned -> List.of()));
    }

    private List<WorkItem> noted(List<WorkItem> items) {
        if (!items.isEmpty()) {
            served(items.get(0).queue());
            served(QueueRef.of(items.get(0).lease().queueId()));
        }
        return items;
    }

    private QueueRef queueOf(Lease lease) {
        return queues.size() == 1 ? queues.get(0) : QueueRef.of(lease.queueId());
    }

    /** Completes when an answer has told the level, or the client is closed. */
    private CompletableFuture<Void> askForLevel() {
        if (!fallback.isBelow()) {
            return CompletableFuture.completedFuture(null);
        }
        return client.read(new QueueCommand.Query.Describe(queues.get(0)))
                .thenComposeAsync(
                        answer -> levelAnswered(answer.outcome()),
                        client.dispatcher().thread());
    }

    private CompletableFuture<Void> levelAnswered(Outcome outcome) {
        if (wasUnderstood(outcome) || Fallback.isTooNew(outcome)) {
            if (fallback.isBelow()) {
                // A late refusal must not undo what a later answer has told.
                fallback.note(outcome);
            }
            trouble.accept(Optional.empty());
        } else if (!client.dispatcher().isClosed()) {
            trouble.accept(Optional.of(
                    outcome instanceof Outcome.Rejected refusal
                            ? refusal.hint()
                            : ((Outcome.Unknown) outcome).cause()));
            CompletableFuture<Void> paused = new CompletableFuture<>();
            client.dispatcher().thread().schedule(PersistentRequest.PAUSE_MILLIS, () -> paused.complete(null));
            return paused.thenCompose(over -> askForLevel());
        }
        return CompletableFuture.completedFuture(null);
    }

    private static boolean wasUnderstood(Outcome outcome) {
        return outcome instanceof Outcome.Applied
                || isRefused(outcome, Reason.ACCESS_DENIED)
                || isRefused(outcome, Reason.NO_SUCH_QUEUE);
    }

    // ---- giving back

    /** Gives back items that no handler has seen. */
    CompletableFuture<Void> returnUntouched(List<WorkItem> items) {
        int cluster = client.dispatcher().session().cluster();
        return CompletableFuture.allOf(items.stream()
                .map(item -> giveBack(untouched(item.lease()), cluster))
                .toArray(CompletableFuture<?>[]::new));
    }

    /** Returns the give-back that needs neither a right nor memory. */
    static GiveBack untouched(Lease lease) {
        return new GiveBack(lease, How.UNCOUNTED, 0, "");
    }

    /** Gives an item back as asked, or in the nearest way that the cluster accepts. */
    CompletableFuture<Returned> giveBack(GiveBack back, int cluster) {
        return askForLevel()
                .thenCompose(asked -> fallback.isBelow() ? withoutRecord(back, cluster) : withRecord(back, cluster));
    }

    /** Gives an item back as a {@link Handover}, or {@link #untouched} if the cluster refuses that. */
    CompletableFuture<Returned> handOver(WorkItem item, int cluster) {
        return send(Handover.of(item), cluster)
                .thenCompose(outcome -> outcome instanceof Outcome.Applied || isRefused(outcome, Reason.LEASE_LOST)
                        ? CompletableFuture.completedFuture(returned(outcome, How.UNCOUNTED, 0))
                        : giveBack(untouched(item.lease()), cluster));
    }

    private CompletableFuture<Returned> withoutRecord(GiveBack back, int cluster) {
        boolean rejects = back.how() == How.REJECT;
        return send(fallback.formOf(back), cluster)
                .thenApply(outcome ->
                        returned(outcome, rejects ? How.REJECT : How.RELEASE, rejects ? 0 : back.delayMillis()));
    }

    private CompletableFuture<Returned> withRecord(GiveBack back, int cluster) {
        return send(back, cluster).thenCompose(outcome -> {
            if (outcome instanceof Outcome.Applied applied) {
                GivenBack given = QueueOps.GIVE_BACK.decodeReply(applied.reply());
                How how = back.how() == How.UNCOUNTED
                        ? How.UNCOUNTED
                        : given.deadLetters().isPresent() ? How.REJECT : How.RELEASE;
                return CompletableFuture.completedFuture(new Returned(
                        Optional.of(how), given.deadLetters(), Duration.ofMillis(given.delayMillis()), false, false));
            }
            GiveBack plainer = plainer(back, outcome);
            return plainer.equals(back)
                    ? CompletableFuture.completedFuture(returned(outcome, How.RELEASE, back.delayMillis()))
                    : withRecord(plainer, cluster);
        });
    }

    /** Returns what to send after this refusal; the same if nothing helps. */
    private static GiveBack plainer(GiveBack back, Outcome refusal) {
        if (isRefused(refusal, Reason.ACCESS_DENIED)) {
            return untouched(back.lease());
        }
        String reason = back.reason();
        if (isRefused(refusal, Reason.TOO_LARGE) && reason.length() > SHORT_REASON_LENGTH) {
            reason = reason.substring(0, SHORT_REASON_LENGTH);
        } else if (isRefused(refusal, Reason.TOO_LARGE) || isRefused(refusal, Reason.NO_SPACE)) {
            reason = "";
        }
        return new GiveBack(back.lease(), back.how(), back.delayMillis(), reason);
    }

    /** After any other refusal the lease expires, which has the effect of a release. */
    private static Returned returned(Outcome outcome, How how, long delayMillis) {
        return new Returned(
                isRefused(outcome, Reason.LEASE_LOST)
                        ? Optional.empty()
                        : Optional.of(outcome instanceof Outcome.Applied ? how : How.RELEASE),
                Optional.empty(),
                Duration.ofMillis(delayMillis),
                !(outcome instanceof Outcome.Applied),
                Answers.isCancelled(outcome));
    }
}
