package org.ftqueue.it.check.job;

import java.util.Optional;
import org.ftqueue.api.Lease;
import org.ftqueue.it.check.Result;
import org.ftqueue.it.check.work.JobOperation.ShowItem;
import org.ftqueue.it.check.work.WorkEvent;
import org.ftqueue.it.check.work.WorkOperation.Checkpoint;
import org.ftqueue.it.check.work.WorkOperation.Push;
import org.ftqueue.it.check.work.WorkOperation.RetryFromStart;

/** A job has exactly the values that its valid leases stored. {@link LifeCycleClaim} notices the pushes of a refused checkpoint. */
final class CheckpointClaim extends Claim {
    private static final String RESUMED = "deliveries with checkpoints";
    private static final String STALE = "checkpoints of a lost lease while another held the job";
    private static final String WITH_PUSHES = "checkpoints with pushes";
    private static final String RESTARTED = "retries that dropped checkpoints";

    CheckpointClaim(JobModel model) {
        super(model, "Each checkpoint was fenced, and stayed with its job", RESUMED, STALE, WITH_PUSHES, RESTARTED);
    }

    @Override
    void answered(WorkEvent event) {
        event.steps(Checkpoint.class).forEach(checkpoint -> sent(event, checkpoint.lease()));
        if (event.operation() instanceof ShowItem show && event.answer().result() instanceof Result.Fields fields) {
            model.job(show.id()).ifPresent(job -> compare(event, job, fields));
        } else if (event.operation() instanceof RetryFromStart retry && event.isApplied()) {
            model.restarted(event, retry).filter(job -> !job.saved.isEmpty()).forEach(job -> count(RESTARTED));
        }
    }

    private void sent(WorkEvent event, Lease lease) {
        if (model.isValid(lease)) {
            if (event.isApplied() && !event.steps(Push.class).isEmpty()) {
                count(WITH_PUSHES);
            }
        } else if (event.isApplied()) {
            violated(event, "the checkpoint of a lost lease was accepted");
        } else if (model.job(lease).filter(job -> job.state == Job.State.LEASED).isPresent()) {
            count(STALE);
        }
    }

    @Override
    void delivered(WorkEvent take, Result.Delivery delivery, Job job) {
        compare(take, job, delivery.fields());
        if (!job.saved.isEmpty()) {
            count(RESUMED);
        }
    }

    private void compare(WorkEvent event, Job job, Result.Fields shown) {
        Optional<String> expected = Checkpoint.field(job.saved);
        if (!shown.get("saved").equals(expected)) {
            violated(event, job + " has saved " + expected.orElse("nothing"));
        }
    }
}
