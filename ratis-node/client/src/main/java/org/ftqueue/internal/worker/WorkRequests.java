package org.ftqueue.internal.worker;

import static org.ftqueue.internal.connection.Answers.isRefused;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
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
import org.ftqueue.client.WorkItem;
import org.ftqueue.client.WorkOptions;
import org.ftqueue.internal.connection.Answers;
import org.ftqueue.internal.connection.PersistentRequest;
import org.ftqueue.internal.connection.Requests;
import org.ftqueue.internal.connection.Session;
import org.ftqueue.internal.queue.GivenBack;
import org.ftqueue.internal.wire.queue.DeliveryOps;
import org.ftqueue.internal.wire.queue.GroupOps;

/** Takes items and gives them back for one worker. Confined to the client's thread; its futures complete there, and never exceptionally. */
public final class WorkRequests {
    private final Requests client;
    private final WorkOptions options;
    private final Consumer<Optional<String>> trouble;

    /** The order of the next take. */
    private final List<QueueRef> queues;

    /**
     * What became of an item that was given back.
     *
     * @param how         what the cluster did, which may differ from what was asked; empty if the lease was lost
     * @param deadLetters where the item is now; empty if it stays in its queue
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

    // ---- taking

    /** Returns the next take, for at most so many items of these queues. */
    TakeItems take(int free, List<QueueRef> open) {
        List<QueueRef> order = open.size() == queues.size()
                ? List.copyOf(queues)
                : queues.stream().filter(open::contains).toList();
        // All items of a take are of one queue.
        int count = options.fair() ? (free + order.size() - 1) / order.size() : free;
        Take take = new Take(order, count, options.lease().toMillis());
        served(order.get(0));
        return new TakeItems(take, options.name());
    }

    private void served(QueueRef queue) {
        if (options.fair() && queues.remove(queue)) {
            queues.add(queue);
        }
    }

    /** Returns the items in the reply to a take. */
    List<WorkItem> items(byte[] reply) {
        List<WorkItem> items = DeliveryOps.TAKE_ITEMS.decodeReply(reply).stream()
                .map(taken -> new WorkItem(taken, client))
                .toList();
        if (!items.isEmpty()) {
            served(items.get(0).queue());
            served(QueueRef.of(items.get(0).lease().queueId()));
        }
        return items;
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
    public static GiveBack untouched(Lease lease) {
        return new GiveBack(lease, How.UNCOUNTED, 0, "");
    }

    /** Gives an item back as a {@link Handover}, or {@link #untouched} if the cluster refuses that. */
    CompletableFuture<Returned> handOver(WorkItem item, int cluster) {
        return send(Handover.of(item), cluster)
                .thenCompose(outcome -> outcome instanceof Outcome.Applied || isRefused(outcome, Reason.LEASE_LOST)
                        ? CompletableFuture.completedFuture(returned(outcome, How.UNCOUNTED, 0))
                        : giveBack(untouched(item.lease()), cluster));
    }

    /** Gives an item back as asked, or in the nearest way that the cluster accepts. */
    CompletableFuture<Returned> giveBack(GiveBack back, int cluster) {
        return send(back, cluster).thenCompose(outcome -> {
            if (outcome instanceof Outcome.Applied applied) {
                GivenBack given = DeliveryOps.GIVE_BACK.decodeReply(applied.reply());
                How how = back.how() == How.UNCOUNTED
                        ? How.UNCOUNTED
                        : given.deadLetters().isPresent() ? How.REJECT : How.RELEASE;
                return CompletableFuture.completedFuture(new Returned(
                        Optional.of(how), given.deadLetters(), Duration.ofMillis(given.delayMillis()), false, false));
            }
            GiveBack plainer = plainer(back, outcome);
            return plainer.equals(back)
                    ? CompletableFuture.completedFuture(returned(outcome, How.RELEASE, back.delayMillis()))
                    : giveBack(plainer, cluster);
        });
    }

    /** Asks whether its group waits for an item that is now in {@code deadLetters}, and tells the item. Asks nothing if that is empty. */
    CompletableFuture<Void> noteHold(WorkItem item, Optional<Label> deadLetters) {
        if (deadLetters.isEmpty() || item.group().isEmpty()) {
            return CompletableFuture.completedFuture(null);
        }
        return client.read(new QueueCommand.Query.HoldOfGroup(
                        item.queue(), item.group().get()))
                .thenAccept(answer -> {
                    if (answer.outcome() instanceof Outcome.Applied applied) {
                        GroupOps.GROUP_HOLD
                                .decodeReply(applied.reply())
                                .filter(hold -> hold.deadLetter().equals(item.id()))
                                .ifPresent(item::holds);
                    }
                });
    }

    /** Returns what to send after this refusal; the same if nothing helps. */
    private static GiveBack plainer(GiveBack back, Outcome refusal) {
        if (isRefused(refusal, Reason.ACCESS_DENIED)) {
            return untouched(back.lease());
        }
        return isRefused(refusal, Reason.TOO_LARGE) || isRefused(refusal, Reason.NO_SPACE) ? back.because("") : back;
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
