package org.ftqueue.it.check.job;

import java.util.Optional;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.it.check.Result;
import org.ftqueue.it.check.work.WorkEvent;
import org.ftqueue.it.check.work.WorkOperation.Push;

/** A push is merged exactly while a job with its key waits for its first attempt, or keeps it until done. Such pushes are in no transaction, and ask for ids. */
final class UniqueKeyClaim extends Claim {
    private static final String MERGED = "pushes whose key was taken";
    private static final String REPLACED = "replaced bodies";
    private static final String DURING_RUN = "pushes while the job of their key ran";
    private static final String BY_BEGUN = "pushes whose key a begun job had kept";

    UniqueKeyClaim(JobModel model) {
        super(model, "Each unique key had at most one waiting job", MERGED, REPLACED, DURING_RUN);
    }

    @Override
    void answered(WorkEvent event) {
        if (event.operation() instanceof Push push && event.answer().result() instanceof Result.Stored stored) {
            pushed(event, push, stored);
        }
    }

    private void pushed(WorkEvent event, Push push, Result.Stored stored) {
        Optional<Job> waiting = model.waitingFor(push);
        boolean merged = stored.ready() == QueueCommand.STORED_BEFORE;
        if (waiting.isEmpty()) {
            if (merged) {
                violated(event, "a push was dropped although no job waited with its key");
            } else if (push.job().unique().isPresent()
                    && model.queue(push.queue())
                            .jobs()
                            .anyMatch(job -> job.state == Job.State.LEASED
                                    && job.uniqueKey.equals(push.job().unique()))) {
                count(DURING_RUN);
            }
        } else if (!merged) {
            violated(event, "a second job waits beside " + waiting.get());
        } else if (!model.job(stored.ids().get(0)).equals(waiting)) {
            violated(event, "the id is not that of " + waiting.get());
        } else if (model.queue(push.queue()).begun.containsValue(waiting.get())) {
            count(BY_BEGUN);
        } else {
            count(push.job().replace() ? REPLACED : MERGED);
        }
    }

    @Override
    void delivered(WorkEvent take, Result.Delivery delivery, Job job) {
        if (delivery.value() != job.value) {
            violated(take, job + " has the body of a push that was dropped or replaced");
        }
    }
}
