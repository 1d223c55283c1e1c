package org.ftqueue.ordering.raft;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.apache.ratis.protocol.exceptions.LeaderNotReadyException;
import org.apache.ratis.protocol.exceptions.LeaderSteppingDownException;
import org.apache.ratis.protocol.exceptions.ReconfigurationInProgressException;
import org.apache.ratis.protocol.exceptions.ReconfigurationTimeoutException;
import org.apache.ratis.protocol.exceptions.SetConfigurationException;
import org.ftqueue.api.NodeId;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Position;
import org.ftqueue.api.Reason;
import org.ftqueue.internal.cluster.ClusterChange;
import org.ftqueue.internal.cluster.Member;
import org.ftqueue.internal.cluster.Membership;
import org.ftqueue.internal.wire.StatusCodec;

/**
 * Changes who belongs to the group and who leads it, at the leader. Any thread; futures complete on threads of Ratis or
 * on the timer, and never exceptionally.
 */
public final class GroupChanges {
    private static final long BETWEEN_LOOKS_MILLIS = 2;

    /** How long a leader waits for a successor to answer and to catch up. */
    private static final Duration CATCH_UP_WAIT = Duration.ofSeconds(2);

    /** The same for a leader that stops, and so cannot be asked again. */
    private static final Duration STOP_WAIT = Duration.ofSeconds(5);

    private final NodeId self;
    private final RatisAdmin ratis;
    private final Successors successors;
    private final LeaderContext context;
    private final NewcomerCopy copy;
    private final NewcomerPause pause;
    private final RemainingQuorum quorum;
    private final ScheduledExecutorService timer;
    private final long patienceMillis;
    private final AtomicBoolean handingOver = new AtomicBoolean();
    private boolean lackedMajority;

    /** The steps that Ratis was asked for and has not answered. It refuses all but the first at once. */
    private final Queue<ClusterChange.Members> asked = new ConcurrentLinkedQueue<>();

    private enum Urgency {
        CAN_STAY,
        STOPS
    }

    /** @param patienceMillis a node that was not heard for longer counts as lost; nobody gets longer to take over */
    GroupChanges(
            NodeId self,
            RatisAdmin ratis,
            Successors successors,
            LeaderContext context,
            NewcomerCopy copy,
            NewcomerPause pause,
            Supplier<StoredIndices> indices,
            ScheduledExecutorService timer,
            long patienceMillis) {
        this.self = self;
        this.ratis = ratis;
        this.successors = successors;
        this.context = context;
        this.copy = copy;
        this.pause = pause;
        this.quorum = new RemainingQuorum(context, indices, timer);
        this.timer = timer;
        this.patienceMillis = patienceMillis;
    }

    // ---- who belongs to it

    /** Why the change is not tried; empty if nothing here speaks against it. */
    public Optional<Outcome> refusal(ClusterChange.Members change) {
        return refusal(change, context.membership(), context.status());
    }

    private Optional<Outcome> refusal(ClusterChange.Members change, Membership now, RaftStatus raft) {
        return context.accepting() ? MemberRules.refusal(change, now, raft, patienceMillis) : Optional.of(notLeading());
    }

    /**
     * Completes when the change is effective, or refused, or when this node cannot know what becomes of it. A leader that
     * is to leave hands over first, and leaves the change to its successor: whoever wants it is sent there. While a new node gets the
     * backlog, the answer is BUSY. A replacement takes two steps; the same change continues after the first.
     *
     * @param precondition is asked before each step; it completes with the answer if the step must not be made
     */
    public CompletableFuture<Outcome> change(
            ClusterChange.Members change, Supplier<CompletableFuture<Optional<Outcome>>> precondition) {
        Optional<Outcome> refusal = refusal(change);
        if (refusal.isPresent()) {
            return CompletableFuture.completedFuture(refusal.get());
        }
        MemberSteps steps = new MemberSteps(change);
        List<NodeId> staying = context.membership().members().stream()
                .filter(member -> !steps.leaving().contains(member.name()))
                .map(Member::id)
                .toList();
        if (!staying.isEmpty() && !staying.contains(self)) {
            return ifQuorumRemains(
                    step(steps, context.membership(), context.status()),
                    () -> handOver(new ClusterChange.HandOver(Optional.empty()), staying::contains, Urgency.CAN_STAY)
                            .thenApply(outcome -> outcome instanceof Outcome.Applied ? notLeading() : outcome));
        }
        // Ratis tells this change from the one that it is making.
        if (!asked.isEmpty()) {
            return nextStep(steps, precondition);
        }
        return precondition
                .get()
                .thenCompose(unmet -> unmet.isPresent() || newcomer(change).isEmpty()
                        ? CompletableFuture.completedFuture(unmet)
                        : copy.obstacle(change))
                .thenCompose(obstacle -> obstacle.map(CompletableFuture::completedFuture)
                        .orElseGet(() -> nextStep(steps, precondition)));
    }

    /** Returns whether this leader is that member, or has heard it lately. */
    public boolean hears(NodeId member) {
        return context.status().hears(member, patienceMillis);
    }

    /** Returns the node that the change has yet to add. */
    public Optional<Member> newcomer(ClusterChange.Members change) {
        List<String> now =
                context.membership().members().stream().map(Member::name).toList();
        return new MemberSteps(change)
                .joining().stream()
                        .filter(member -> !now.contains(member.name()))
                        .findFirst();
    }

    private CompletableFuture<Outcome> nextStep(
            MemberSteps steps, Supplier<CompletableFuture<Optional<Outcome>>> precondition) {
        Membership now = context.membership();
        RaftStatus raft = context.status();
        Optional<Outcome> refusal = refusal(steps.change(), now, raft);
        if (refusal.isPresent()) {
            return CompletableFuture.completedFuture(refusal.get());
        }
        ClusterChange.Members step = step(steps, now, raft);
        return ifQuorumRemains(step, () -> take(step, steps, precondition));
    }

    private ClusterChange.Members step(MemberSteps steps, Membership now, RaftStatus raft) {
        return steps.next(now.members(), raft.heard(patienceMillis));
    }

    /**
     * Goes on if a majority of the members after the step has stored the commit index. For an addition Ratis sees to that: it waits
     * until the new node has, and that node and a majority of the present members are a majority.
     */
    private CompletableFuture<Outcome> ifQuorumRemains(
            ClusterChange.Members step, Supplier<CompletableFuture<Outcome>> next) {
        if (step.force() || new MemberSteps(step).leaving().isEmpty()) {
            return next.get();
        }
        return quorum.lagging(step.after())
                .thenCompose(lagging -> lagging.isEmpty()
                        ? next.get()
                        : CompletableFuture.completedFuture(
                                context.accepting() ? MemberRules.needsLagging(step, lagging.get()) : notLeading()));
    }

    /** The only caller of Ratis' change of members. Ratis refuses a step if the members are no longer those that it was made for. */
    private CompletableFuture<Outcome> take(
            ClusterChange.Members step,
            MemberSteps steps,
            Supplier<CompletableFuture<Optional<Outcome>>> precondition) {
        asked.add(step);
        return ratis.members(step.before(), step.after())
                .whenComplete((failure, never) -> asked.remove(step))
                .thenCompose(failure -> failure.isEmpty() && steps.isHalfDone(step.after())
                        ? secondStep(steps, precondition)
                        : CompletableFuture.completedFuture(
                                failure.map(this::notChanged).orElseGet(this::effective)));
    }

    /** Leaves Ratis' thread, which holds the division's monitor. NO_LEADER would tell the caller that nothing has changed. */
    private CompletableFuture<Outcome> secondStep(
            MemberSteps steps, Supplier<CompletableFuture<Optional<Outcome>>> precondition) {
        Outcome unfinished = new Outcome.Unknown("the replacement is half done, and the next leader must finish it");
        return CompletableFuture.completedFuture(steps.change())
                .thenComposeAsync(change -> change(change, precondition), timer)
                .handle((outcome, closing) -> closing != null
                                || (outcome instanceof Outcome.Rejected refusal && refusal.reason() == Reason.NO_LEADER)
                        ? unfinished
                        : outcome);
    }

    /** Lets a node that is being added reach the commit index. Timer's thread. */
    void helpNewcomer() {
        catchingUp()
                .ifPresent(newcomer -> pause.look(newcomer, () -> catchingUp().isPresent()));
    }

    private Optional<Member> catchingUp() {
        return Optional.ofNullable(asked.peek())
                .filter(step -> !context.membership().changing())
                .flatMap(this::newcomer);
    }

    /**
     * Whether the log has to move on for the sake of a new node. If the answer to the last entry that it got was lost, only a
     * further one shows that it has everything.
     */
    boolean needEntries() {
        return !asked.isEmpty();
    }

    /**
     * Returns whether this leader hears no majority while a new node catches up. At all other times, Ratis checks that itself. It takes two
     * calls in a row, since Ratis may be replacing a sender. Timer's thread.
     */
    boolean lostMajority() {
        boolean before = lackedMajority;
        lackedMajority = lacksMajority();
        return before && lackedMajority;
    }

    private boolean lacksMajority() {
        if (asked.isEmpty()) {
            return false;
        }
        Membership now = context.membership();
        RaftStatus raft = context.status();
        long heard = now.members().stream()
                .filter(member -> raft.hears(member.id(), patienceMillis))
                .count();
        return raft.role().equals("leader")
                && !now.changing()
                && 2 * heard <= now.members().size();
    }

    private Outcome notChanged(Throwable failure) {
        if (failure instanceof ReconfigurationInProgressException) {
            return Outcome.rejected(
                    Reason.CHANGE_GOING_ON, "another membership change is in progress; wait until it is done");
        }
        if (failure instanceof ReconfigurationTimeoutException) {
            return Outcome.rejected(Reason.NOT_JOINING, "the new node stopped answering before it had caught up");
        }
        if (failure instanceof SetConfigurationException) {
            return Outcome.rejected(Reason.MEMBERS_DIFFER, "another request has just changed the members");
        }
        if (failure instanceof LeaderNotReadyException || failure instanceof LeaderSteppingDownException) {
            return notLeading();
        }
        return new Outcome.Unknown(self + " lost the leadership while the members were changed ("
                + failure.getClass().getSimpleName() + ")");
    }

    private Outcome effective() {
        Membership now = context.membership();
        return new Outcome.Applied(new Position(Math.max(0, now.index()), 0), StatusCodec.encode(now));
    }

    private Outcome notLeading() {
        return Outcome.rejected(
                Reason.NO_LEADER,
                context.status()
                        .leader()
                        .filter(leader -> !leader.equals(self))
                        .map(leader -> leader + " leads, not " + self)
                        .orElse("no leader is known to " + self));
    }

    // ---- who leads

    /** Whether requests wait because another node is to lead. */
    boolean handingOver() {
        return handingOver.get();
    }

    /**
     * Completes when the other node leads, or refused when it does not. Only a node that has caught up takes over; until then this
     * node serves, and the answer is BUSY.
     */
    public CompletableFuture<Outcome> handOver(ClusterChange.HandOver change) {
        return handOver(change, node -> true, Urgency.CAN_STAY);
    }

    /** As {@link #handOver(ClusterChange.HandOver)}, but if no node catches up in time, the one that has applied most takes over. */
    public CompletableFuture<Outcome> handOverBeforeStop() {
        return handOver(new ClusterChange.HandOver(Optional.empty()), node -> true, Urgency.STOPS);
    }

    /** Starts a transfer that this node has decided on by itself. {@code failed} gets the cause, on any thread. */
    void handOver(NodeId successor, Consumer<String> failed) {
        Future<?> unused = handOver(new ClusterChange.HandOver(Optional.of(successor)))
                .thenAccept(outcome -> {
                    if (outcome instanceof Outcome.Rejected refusal) {
                        failed.accept(refusal.hint());
                    }
                });
    }

    private CompletableFuture<Outcome> handOver(
            ClusterChange.HandOver change, Predicate<NodeId> eligible, Urgency urgency) {
        if (!context.accepting()) {
            return CompletableFuture.completedFuture(notLeading());
        }
        if (change.to().equals(Optional.of(self))) {
            return CompletableFuture.completedFuture(effective());
        }
        RaftStatus raft = context.status();
        List<Member> candidates = context.membership().members().stream()
                .filter(member -> !member.id().equals(self)
                        && eligible.test(member.id())
                        && change.to().map(member.id()::equals).orElse(true)
                        && raft.hears(member.id(), patienceMillis))
                .toList();
        return successors
                .choose(candidates, raft.appliedIndex(), urgency == Urgency.STOPS ? STOP_WAIT : CATCH_UP_WAIT)
                .thenComposeAsync(choice -> handOverTo(choice, change, urgency), timer)
                .exceptionally(closing -> notLeading());
    }

    private CompletableFuture<Outcome> handOverTo(
            Optional<Successors.Choice> choice, ClusterChange.HandOver change, Urgency urgency) {
        if (!context.accepting()) {
            return CompletableFuture.completedFuture(notLeading());
        }
        if (choice.isEmpty()) {
            return CompletableFuture.completedFuture(Outcome.rejected(
                    Reason.QUORUM_AT_RISK,
                    change.to().map(node -> node + " does not answer").orElse("no other node answers") + "; " + self
                            + " remains the leader"));
        }
        Successors.Choice best = choice.get();
        return best.isCaughtUp() || urgency == Urgency.STOPS
                ? handOver(best.member())
                : CompletableFuture.completedFuture(Outcome.rejected(
                        Reason.BUSY,
                        best.member().id() + " has applied only "
                                + best.standing().appliedIndex() + " of " + best.goal()
                                + " entries, and could not serve yet; ask again"));
    }

    private CompletableFuture<Outcome> handOver(Member successor) {
        if (!handingOver.compareAndSet(false, true)) {
            return CompletableFuture.completedFuture(
                    Outcome.rejected(Reason.CHANGE_GOING_ON, self + " is already transferring the leadership"));
        }
        context.pause();
        CompletableFuture<Outcome> outcome = new CompletableFuture<>();
        finishThenHandOver(successor, patienceMillis / BETWEEN_LOOKS_MILLIS, outcome);
        return outcome.whenComplete((end, never) -> {
            handingOver.set(false);
            context.resume();
        });
    }

    /** Ratis turns away what is submitted during a transfer, so that nothing may be on its way then. */
    private void finishThenHandOver(Member successor, long looksLeft, CompletableFuture<Outcome> outcome) {
        if (context.busy() && looksLeft > 0) {
            timer.schedule(
                    () -> finishThenHandOver(successor, looksLeft - 1, outcome),
                    BETWEEN_LOOKS_MILLIS,
                    TimeUnit.MILLISECONDS);
            return;
        }
        ratis.handOver(successor, patienceMillis)
                .thenAccept(failure -> outcome.complete(
                        failure.isEmpty()
                                ? effective()
                                : Outcome.rejected(Reason.BUSY, successor.id() + " did not take over; ask again")));
    }
}
