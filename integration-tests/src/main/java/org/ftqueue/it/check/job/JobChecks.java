package org.ftqueue.it.check.job;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.ftqueue.it.check.Result;
import org.ftqueue.it.check.Verdict;
import org.ftqueue.it.check.work.Stall;
import org.ftqueue.it.check.work.WorkEvent;
import org.ftqueue.it.check.work.WorkHistory;

/** Replays a history of jobs in the order of the log, and asks each claim about each event. */
public final class JobChecks {
    private final JobModel model = new JobModel();
    private final List<Claim> claims = new ArrayList<>();

    /**
     * The verdict on one claim.
     *
     * @param cases how often the history had each situation that tests the claim; with a 0 among them, the claim cannot pass
     */
    public record Finding(String claim, Verdict verdict, Map<String, Integer> cases) {}

    private JobChecks(List<WorkEvent> events, List<Stall> stalls) {
        claims.add(new LifeCycleClaim(model, events));
        claims.add(new BatchClaim(model));
        claims.add(new UniqueKeyClaim(model));
        claims.add(new ResultClaim(model));
        claims.add(new TenantLimitsClaim(model, events));
        claims.add(new TenantTurnsClaim(model, stalls));
        claims.add(new OneTenantClaim(model));
        claims.add(new ConversionClaim(model));
        claims.add(new CheckpointClaim(model));
        claims.add(new CallClaim(model, !stalls.isEmpty()));
        claims.add(new CancellationClaim(model));
        claims.add(new RepairClaim(model));
    }

    /**
     * Judges all claims. The replay ends at the first violation or unknown outcome, because the state
     * is unknown from there on. The other claims are undecided then.
     *
     * @param history ends with the counters of each queue, and with a purge of each after it was drained
     */
    public static List<Finding> findings(WorkHistory history) {
        List<WorkEvent> events = history.inOrderOfPosition();
        JobChecks checks = new JobChecks(events, history.stalls());
        Optional<String> unfinished = checks.replay(
                events,
                history.events().stream()
                        .filter(event -> event.isUnknown() && event.isCommand())
                        .min(Comparator.comparingLong(WorkEvent::invoked)));
        return checks.claims.stream().map(claim -> claim.finding(unfinished)).toList();
    }

    /** Returns why it ended early, if it did. */
    private Optional<String> replay(List<WorkEvent> events, Optional<WorkEvent> firstUnknown) {
        long knownUntilNanos = firstUnknown.map(WorkEvent::invoked).orElse(Long.MAX_VALUE);
        for (WorkEvent event : events) {
            if (event.returned() >= knownUntilNanos) {
                break;
            } else if (!accept(event)) {
                return Optional.of("the replay ended at the violation of another claim");
            }
        }
        return firstUnknown.map(event -> "the replay ended at " + event);
    }

    private boolean accept(WorkEvent event) {
        if (!allAccept(claim -> claim.answered(event))) {
            return false;
        }
        for (Result.Delivery delivery : event.given()) {
            Job job = model.job(delivery.value()).orElseThrow();
            if (!allAccept(claim -> claim.delivered(event, delivery, job))) {
                return false;
            }
            model.deliver(event, delivery, job);
        }
        if (event.isApplied()) {
            model.apply(event);
        }
        return true;
    }

    private boolean allAccept(Consumer<Claim> judgement) {
        claims.forEach(judgement);
        return claims.stream().noneMatch(Claim::isViolated);
    }
}
