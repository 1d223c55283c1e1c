package org.ftqueue.statemachine.queue;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ftqueue.api.AccessCommand;
import org.ftqueue.api.AccessGrant;
import org.ftqueue.api.BatchDefinition;
import org.ftqueue.api.BatchInfo;
import org.ftqueue.api.Identity;
import org.ftqueue.api.ItemFilter;
import org.ftqueue.api.ItemPage;
import org.ftqueue.api.ItemState;
import org.ftqueue.api.JobCommand.Checkpoint;
import org.ftqueue.api.JobCommand.RememberedPush;
import org.ftqueue.api.Label;
import org.ftqueue.api.Lease;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueCommand.Query;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.QueuedItem;
import org.ftqueue.api.Reason;
import org.ftqueue.api.Right;
import org.ftqueue.api.Rights;
import org.ftqueue.internal.wire.queue.BatchCodec;
import org.ftqueue.internal.wire.queue.CallOps;
import org.ftqueue.internal.wire.queue.ItemCodec;
import org.ftqueue.internal.wire.queue.QueueOps;

/** Says for an {@link AccessRun} who may do what with batches, and checks with whose rights their follow-ups are pushed. */
final class BatchRights {
    private final Rule rule;
    private final Function<Query, Outcome> reading;
    private final Map<Label, Identity> creators = new HashMap<>();

    /** The batches as they were at the last {@link #checkFollowUps}. */
    private Map<Label, BatchInfo> batches = Map.of();

    /** Says whether a caller has a right on a queue now. */
    interface Rule {
        boolean has(Identity caller, Right right, QueueRef queue);
    }

    /** {@code reading} answers a query with all rights. */
    BatchRights(Rule rule, Function<Query, Outcome> reading) {
        this.rule = rule;
        this.reading = reading;
    }

    /** Returns whether the caller has the right on the queue of the follow-up, or there is no such batch. */
    boolean has(Identity caller, Right right, Label name) {
        return !batches.containsKey(name)
                || rule.has(caller, right, QueueRef.of(batches.get(name).queue()));
    }

    boolean mayOpen(Identity caller, BatchDefinition batch) {
        QueueRef queue = QueueRef.of(batch.queue());
        return rule.has(caller, Right.MANAGE, queue)
                && rule.has(caller, Right.PUSH, queue)
                && batch.parent().stream().allMatch(parent -> has(caller, Right.PUSH, parent));
    }

    /**
     * Returns whether the command had to be denied for a member that it adds. That right is checked last: another rejection, a key that
     * was stored before, or a call that its job remembers may come first.
     */
    boolean forbidsMembers(Identity caller, QueueCommand command, Outcome outcome) {
        List<Label> ofWorker = QueueOps.steps(command).stream()
                .filter(step -> QueueModel.acknowledges(step) || step instanceof Checkpoint)
                .flatMap(step -> batchOf(((QueueCommand.Settlement) step).lease()).stream())
                .toList();
        if (command instanceof RememberedPush
                && outcome instanceof Outcome.Applied applied
                && CallOps.PUSH_REMEMBERED.decodeReply(applied.reply()).skipped()) {
            return false;
        }
        List<PushOptions> forbidden = RandomJobs.pushesIn(command)
                .map(QueueCommand.Push::options)
                .filter(options -> options.batch().stream()
                        .anyMatch(name -> !ofWorker.contains(name) && !has(caller, Right.PUSH, name)))
                .toList();
        return outcome instanceof Outcome.Rejected rejected
                ? rejected.reason() == Reason.ACCESS_DENIED && !forbidden.isEmpty()
                : forbidden.stream().anyMatch(options -> options.key().isEmpty());
    }

    private Optional<Label> batchOf(Lease lease) {
        Query query = new Query.Items(
                QueueRef.of(lease.queueId()),
                ItemFilter.ALL,
                Optional.of(new ItemPage.Cursor(lease.queueId(), lease.item(), lease.item() + 1)),
                1,
                0);
        return reading.apply(query) instanceof Outcome.Applied page
                ? ItemCodec.decodePage(page.reply()).items().stream()
                        .filter(item -> item.state() != ItemState.DEAD)
                        .findFirst()
                        .flatMap(QueuedItem::batch)
                : Optional.empty();
    }

    /** Follows a command that was applied. The caller is unknown while access control is off. */
    void applied(Identity caller, QueueCommand command) {
        if (command instanceof QueueCommand.OpenBatch open) {
            offerRights(caller, open.batch().name());
        }
        closedBy(command).ifPresent(name -> offerRights(caller, name));
    }

    /** Returns the batch that the command closes, in either way. */
    static Optional<Label> closedBy(QueueCommand command) {
        if (command instanceof QueueCommand.CloseBatchAlways close) {
            return Optional.of(close.name());
        }
        return command instanceof QueueCommand.CloseBatch close ? Optional.of(close.name()) : Optional.empty();
    }

    private void offerRights(Identity caller, Label name) {
        BatchInfo batch = batches.get(name);
        boolean lends = !caller.equals(Identity.UNKNOWN) && has(caller, Right.PUSH, name);
        if (batch == null
                || (lends
                        && ((batch.state() == BatchInfo.State.BLOCKED && !batch.isBlockedByMembers())
                                || creators.get(name).equals(Identity.UNKNOWN)
                                || (batch.followUp().isEmpty() && !has(creators.get(name), Right.PUSH, name))))) {
            creators.put(name, caller);
        }
    }

    /** Must be called after time has passed and after each command, before any right changes. */
    void checkFollowUps(long seed, Set<String> seen) {
        Map<Label, BatchInfo> before = batches;
        batches = listed(reading.apply(new Query.ListBatches(Optional.empty())))
                .collect(Collectors.toMap(BatchInfo::name, batch -> batch));
        batches.forEach((name, batch) -> {
            if ((batch.followUp().isPresent() || !(batch.failure().isEmpty() || batch.isBlockedByMembers()))
                    && !hasSameEnding(batch, before.get(name))) {
                assertThat(isDenied(batch))
                        .as("seed %s: %s of %s", seed, batch, creators.get(name))
                        .isEqualTo(!Identity.UNKNOWN.equals(creators.get(name))
                                && !has(creators.get(name), Right.PUSH, name));
                seen.add(
                        isDenied(batch)
                                ? "follow-up denied"
                                : isDenied(before.get(name)) ? "follow-up allowed again" : "follow-up");
            }
        });
    }

    private static boolean hasSameEnding(BatchInfo batch, BatchInfo before) {
        return before != null
                && batch.followUp().equals(before.followUp())
                && batch.failure().equals(before.failure());
    }

    /** Returns a change that takes the right to push from the creator of an unfinished batch, or gives it back after a denial. */
    Optional<AccessCommand> changeForCreator() {
        return batches.values().stream()
                .filter(batch ->
                        batch.followUp().isEmpty() && creators.get(batch.name()).kind() == Identity.Kind.CLIENT)
                .min(Comparator.comparing(BatchInfo::name))
                .map(batch -> isDenied(batch)
                        ? new AccessCommand.Grant(new AccessGrant(batch.creator(), Rights.of(Right.PUSH), "*"))
                        : new AccessCommand.Revoke(
                                batch.creator(), Rights.of(Right.PUSH, Right.ADMIN), Optional.empty()));
    }

    private static boolean isDenied(BatchInfo batch) {
        return batch.failure().contains(Reason.ACCESS_DENIED.name());
    }

    private static Stream<BatchInfo> listed(Outcome page) {
        return BatchCodec.decodePage(((Outcome.Applied) page).reply()).batches().stream();
    }

    /** Returns the page with only the batches that the caller may see. */
    byte[] visible(Identity caller, Outcome page) {
        return BatchCodec.page(new BatchInfo.Page(
                listed(page)
                        .filter(batch -> has(caller, Right.READ, batch.name()))
                        .toList(),
                false));
    }
}
