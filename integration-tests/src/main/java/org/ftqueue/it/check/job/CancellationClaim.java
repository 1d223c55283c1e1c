package org.ftqueue.it.check.job;

import org.ftqueue.it.check.Result;
import org.ftqueue.it.check.work.JobOperation.ShowItem;
import org.ftqueue.it.check.work.JobOperation.ShowQueue;
import org.ftqueue.it.check.work.WorkEvent;
import org.ftqueue.it.check.work.WorkOperation.Acknowledge;
import org.ftqueue.it.check.work.WorkOperation.Cancel;

/** Of a cancellation and an acknowledgement, the first in the log ends the job. The other finds nothing to end. */
final class CancellationClaim extends Claim {
    private static final String LATE_ACKS = "acknowledgements of a cancelled job";
    private static final String LATE_CANCELS = "cancellations of a done job";
    private static final String READS = "reads of a cancelled job";

    CancellationClaim(JobModel model) {
        super(model, "No job was both cancelled and done", LATE_ACKS, LATE_CANCELS, READS);
    }

    @Override
    void answered(WorkEvent event) {
        for (Acknowledge acknowledge : event.steps(Acknowledge.class)) {
            model.job(acknowledge.lease())
                    .filter(job -> job.state == Job.State.CANCELLED)
                    .ifPresent(job -> judge(event, LATE_ACKS, !event.isApplied(), job + " was acknowledged"));
        }
        Result result = event.answer().result();
        if (event.operation() instanceof Cancel cancel && result instanceof Result.Found found) {
            for (int i = 0; i < cancel.ids().size(); i++) {
                boolean missed = found.states().get(i).isEmpty();
                model.job(cancel.ids().get(i))
                        .filter(job -> job.state == Job.State.ACKNOWLEDGED)
                        .ifPresent(job -> judge(event, LATE_CANCELS, missed, job + " was cancelled"));
            }
        } else if (event.operation() instanceof ShowItem show && result instanceof Result.Fields fields) {
            String state = fields.get("state").orElseThrow();
            model.job(show.id())
                    .filter(job -> job.state == Job.State.CANCELLED)
                    .ifPresent(job -> judge(event, READS, job.state.canShowAs(state), job + " is shown as " + state));
        } else if (event.operation() instanceof ShowQueue show && result instanceof Result.Fields counters) {
            long cancelled = model.queue(show.queue()).cancelled;
            if (Long.parseLong(counters.get("cancelled").orElse("0")) != cancelled) {
                violated(event, cancelled + " jobs were cancelled");
            }
        }
    }

    private void judge(WorkEvent event, String situation, boolean right, String otherwise) {
        count(situation);
        if (!right) {
            violated(event, otherwise);
        }
    }
}
