package org.ftqueue.it.check.job;

import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.ftqueue.api.Reason;
import org.ftqueue.it.check.Result;
import org.ftqueue.it.check.work.Stall;
import org.ftqueue.it.check.work.WorkEvent;
import org.ftqueue.it.check.work.WorkOperation.Take;

/**
 * Of the tenants within their limits, the next is the one with the first priority, then the fewest leases, then the longest wait. It
 * delivers its oldest ready job. A delivery is wrong only if another one was due whichever leases and delays had ended.
 * During a {@link Stall}, any tenant may be passed, but keeps its order and its wait.
 */
final class TenantTurnsClaim extends Claim {
    /** Why one tenant comes before another. */
    private enum Precedence {
        PRIORITY("an earlier priority"),
        LEASES("fewer leases"),
        WAIT("a longer wait");

        private final String words;

        Precedence(String words) {
            this.words = words;
        }

        String asCase() {
            return "turns won by " + words;
        }
    }

    private final List<Stall> stalls;

    TenantTurnsClaim(JobModel model, List<Stall> stalls) {
        super(
                model,
                "Each tenant got its turn",
                Stream.of(Precedence.values()).map(Precedence::asCase).toArray(String[]::new));
        this.stalls = stalls;
    }

    private boolean mayMeetStall(WorkEvent take) {
        return stalls.stream().anyMatch(stall -> stall.overlaps(take.invoked(), take.returned()));
    }

    @Override
    void answered(WorkEvent event) {
        if (event.operation() instanceof Take take && event.isRejected(Reason.QUEUE_EMPTY) && !mayMeetStall(event)) {
            take.queues().stream()
                    .map(model::queue)
                    .filter(queue -> queue.fairness.isPresent())
                    .flatMap(queue -> queue.tenants.values().stream())
                    .filter(Tenant::canDeliver)
                    .findFirst()
                    .ifPresent(tenant -> violated(event, tenant + " had a ready job and was within its limits"));
        }
    }

    @Override
    void delivered(WorkEvent take, Result.Delivery delivery, Job job) {
        Tenant served = job.tenant;
        if (served.queue.fairness.isEmpty()) {
            return;
        }
        served.jobs.stream()
                .takeWhile(earlier -> !earlier.equals(job))
                .filter(earlier -> earlier.state == Job.State.READY && earlier.hasJoinedTurns())
                .findFirst()
                .ifPresent(earlier -> violated(take, job + " overtook " + earlier + " of " + served));
        if (mayMeetStall(take)) {
            return;
        }
        Set<Precedence> won = EnumSet.noneOf(Precedence.class);
        for (Tenant other : served.queue.tenants.values()) {
            if (!other.equals(served) && other.canDeliver()) {
                precedence(other, served, take)
                        .ifPresent(why -> violated(take, served + " passed " + other + ", which had " + why.words));
                precedence(served, other, take).ifPresent(won::add);
            }
        }
        won.forEach(why -> count(why.asCase()));
    }

    /** Returns why the first tenant certainly comes before the second, if it does. */
    private static Optional<Precedence> precedence(Tenant first, Tenant second, WorkEvent take) {
        if (first.priority() != second.priority()) {
            return first.priority() < second.priority() ? Optional.of(Precedence.PRIORITY) : Optional.empty();
        }
        long fewerLeases = second.leasedAtLeast(take) - first.leasedAtMost();
        if (fewerLeases > 0) {
            return Optional.of(Precedence.LEASES);
        }
        return fewerLeases == 0 && first.waitingSince < second.servedAt
                ? Optional.of(Precedence.WAIT)
                : Optional.empty();
    }
}
