package org.ftqueue.it.check.job;

import org.ftqueue.it.check.Result;
import org.ftqueue.it.check.work.JobOperation.MakeOrdered;
import org.ftqueue.it.check.work.WorkEvent;

/** The jobs of a queue that becomes fair keep their order within each tenant. The other claims cover their loss, limits and turns. */
final class ConversionClaim extends Claim {
    private static final String CONVERTED = "deliveries of jobs that came before their queue was fair";

    ConversionClaim(JobModel model) {
        super(model, "A queue in use became fair, and its jobs kept their order", CONVERTED);
    }

    @Override
    void answered(WorkEvent event) {
        if (event.operation() instanceof MakeOrdered ordered
                && event.isApplied()
                && model.queue(ordered.queue()).fairness.isPresent()) {
            model.queue(ordered.queue())
                    .jobs()
                    .findFirst()
                    .ifPresent(job -> violated(event, "the queue counted as empty with " + job));
        }
    }

    @Override
    void delivered(WorkEvent take, Result.Delivery delivery, Job job) {
        if (job.predatesFairness()) {
            count(CONVERTED);
            job.tenant.jobs.stream()
                    .takeWhile(earlier -> !earlier.equals(job))
                    .filter(earlier -> earlier.state == Job.State.READY)
                    .findFirst()
                    .ifPresent(earlier -> violated(take, job + " overtook " + earlier + " of " + job.tenant));
        }
    }
}
