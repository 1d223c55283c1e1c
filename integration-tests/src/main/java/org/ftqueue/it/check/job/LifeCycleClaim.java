package org.ftqueue.it.check.job;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.ftqueue.api.ItemState;
import org.ftqueue.api.Reason;
import org.ftqueue.it.check.OrderCheck;
import org.ftqueue.it.check.Result;
import org.ftqueue.it.check.work.JobOperation.MoveBack;
import org.ftqueue.it.check.work.WorkEvent;
import org.ftqueue.it.check.work.WorkOperation.ById;
import org.ftqueue.it.check.work.WorkOperation.Extend;
import org.ftqueue.it.check.work.WorkOperation.Purge;
import org.ftqueue.it.check.work.WorkOperation.Settlement;

/** Each job is where the model has it. The other claims rest on that. */
final class LifeCycleClaim extends Claim {
    private static final String DELIVERIES = "deliveries";
    private static final String DRAINED = "drained queues";

    /** @param events in the order of their positions */
    LifeCycleClaim(JobModel model, List<WorkEvent> events) {
        super(model, "No job was lost, leased twice at once, or delivered after its end", DELIVERIES, DRAINED);
        OrderCheck.violations(events).stream().findFirst().ifPresent(this::violated);
    }

    @Override
    void answered(WorkEvent event) {
        for (Result.Delivery delivery : event.given()) {
            if (model.job(delivery.value()).isEmpty()) {
                violated(event, "job " + delivery.value() + " was never pushed");
            }
        }
        event.steps(Settlement.class).forEach(settlement -> settled(event, settlement));
        if (event.operation() instanceof ById byId && event.answer().result() instanceof Result.Found found) {
            for (int i = 0; i < byId.ids().size(); i++) {
                Optional<ItemState> state = found.states().get(i);
                model.job(byId.ids().get(i))
                        .filter(job -> !canBeFound(job, state))
                        .ifPresent(job -> violated(event, "wrong state of " + job));
            }
        } else if (event.operation() instanceof MoveBack move
                && event.number() > model.queue(move.queue()).deadLetters.size()) {
            violated(event, "more dead letters than were rejected");
        } else if (event.operation() instanceof Purge purge && event.isApplied()) {
            drained(event, model.queue(purge.queue()));
        }
    }

    /** A transaction has one settlement. The extension of an expired lease may fail at the limit of its tenant. */
    private void settled(WorkEvent event, Settlement settlement) {
        boolean valid = model.isValid(settlement.lease());
        if (event.isApplied() && !valid) {
            violated(event, "a lost lease was accepted");
        } else if (event.isRejected(Reason.LEASE_LOST)
                && valid
                && (!(settlement instanceof Extend)
                        || model.job(settlement.lease()).orElseThrow().isCertainlyLeased(event))) {
            violated(event, "a valid lease was refused");
        }
    }

    private static boolean canBeFound(Job job, Optional<ItemState> found) {
        return found.map(job.state::canShowAs).orElse(!job.state.isStored());
    }

    private void drained(WorkEvent purge, JobQueue queue) {
        count(DRAINED);
        Optional<Job> left =
                Stream.concat(queue.jobs(), queue.deadLetters.stream()).findFirst();
        if (left.isPresent()) {
            violated(purge, left.get() + " of " + left.get().tenant + " is lost or stuck");
        } else if (purge.number() > 0) {
            violated(purge, "items were left after all jobs had ended");
        }
    }

    @Override
    void delivered(WorkEvent take, Result.Delivery delivery, Job job) {
        count(DELIVERIES);
        if (!job.state.isInQueue() || job.isCertainlyLeased(take)) {
            violated(take, job + " was delivered");
        } else if (delivery.lease().queueId() != job.tenant.queue.id
                || !delivery.fields().get("group").equals(job.tenant.name)) {
            violated(take, job + " belongs to " + job.tenant);
        }
    }
}
