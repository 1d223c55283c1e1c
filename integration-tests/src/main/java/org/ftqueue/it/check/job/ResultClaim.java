package org.ftqueue.it.check.job;

import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import org.ftqueue.api.Reason;
import org.ftqueue.it.check.Result;
import org.ftqueue.it.check.work.JobOperation.ShowItem;
import org.ftqueue.it.check.work.JobOperation.ShowQueue;
import org.ftqueue.it.check.work.WorkEvent;
import org.ftqueue.it.check.work.WorkOperation.Acknowledge;

/** A job shows the result of the lease that acknowledged it. It is gone early only if its queue has counted an eviction for it. */
final class ResultClaim extends Claim {
    private static final String RESULTS = "reads of a result";
    private static final String CONTESTED = "reads of a result for which a lost lease had sent another";
    private static final String COUNTERS = "reads of a queue's counters";

    private final Set<Job> contested = new HashSet<>();
    private final Map<JobQueue, Set<Job>> gone = new HashMap<>();

    ResultClaim(JobModel model) {
        super(model, "Each result was that of the acknowledged lease", RESULTS, CONTESTED, COUNTERS);
    }

    @Override
    void answered(WorkEvent event) {
        for (Acknowledge acknowledge : event.steps(Acknowledge.class)) {
            if (acknowledge.result().isPresent() && !model.isValid(acknowledge.lease())) {
                model.job(acknowledge.lease()).ifPresent(contested::add);
                if (event.isApplied()) {
                    violated(event, "the result of a lost lease was accepted");
                }
            }
        }
        if (event.operation() instanceof ShowItem show) {
            model.job(show.id()).ifPresent(job -> shown(event, job));
        } else if (event.operation() instanceof ShowQueue show
                && event.answer().result() instanceof Result.Fields counters) {
            counted(event, model.queue(show.queue()), counters);
        }
    }

    private void shown(WorkEvent event, Job job) {
        if (event.answer().result() instanceof Result.Fields fields) {
            found(event, job, fields);
        } else if (event.isRejected(Reason.NO_SUCH_ITEM)
                || (event.isRejected(Reason.ITEM_GONE) && job.state.isStored())) {
            violated(event, job + " was not found");
        } else if (event.isRejected(Reason.ITEM_GONE)
                && (job.state == Job.State.ACKNOWLEDGED || job.state == Job.State.CANCELLED)
                && event.returned() < job.keptUntilNanos) {
            gone.computeIfAbsent(job.tenant.queue, queue -> new LinkedHashSet<>())
                    .add(job);
        }
    }

    private void found(WorkEvent event, Job job, Result.Fields fields) {
        String state = fields.get("state").orElseThrow();
        Result.Fields expected = Result.Fields.NONE
                .with("state", state)
                .with("value", job.value)
                .withAny("result", job.result)
                .withAny("saved", fields.get("saved"))
                .withAny("seen", fields.get("seen"));
        if (!job.state.canShowAs(state) || !fields.equals(expected)) {
            violated(
                    event,
                    "expected " + job
                            + job.result.map(result -> " with result " + result).orElse(" without a result"));
        } else if (job.result.isPresent()) {
            count(RESULTS);
            if (contested.contains(job)) {
                count(CONTESTED);
            }
        }
    }

    private void counted(WorkEvent event, JobQueue queue, Result.Fields counters) {
        count(COUNTERS);
        Set<Job> missing = gone.getOrDefault(queue, Set.of());
        if (Long.parseLong(counters.get("acknowledged").orElseThrow()) != queue.acknowledged) {
            violated(event, queue.acknowledged + " jobs were acknowledged");
        } else if (Long.parseLong(counters.get("evicted").orElseThrow()) < missing.size()) {
            violated(
                    event,
                    missing.size() + " done jobs are gone, first "
                            + missing.iterator().next());
        }
    }
}
