package org.ftqueue.it.check.job;

import java.util.HashMap;
import java.util.Map;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.SeenJob;
import org.ftqueue.it.check.Result;
import org.ftqueue.it.check.work.JobOperation;
import org.ftqueue.it.check.work.WorkEvent;

/** A repair changes exactly the dead letter that was seen. The other claims notice if it loses its tenant, batch or checkpoints. */
final class RepairClaim extends Claim {
    private static final String DELIVERED = "deliveries of repaired jobs";
    private static final String REPEATED = "repairs of jobs that were no longer dead";
    private static final String OUTDATED = "repairs that named another failure";

    /** How a dead letter was shown. That holds until it comes into its queue again. */
    private record Sighting(SeenJob seen, long arrivedAt) {}

    private final Map<Job, Sighting> sightings = new HashMap<>();
    private final Map<Job, ItemId> repaired = new HashMap<>();

    RepairClaim(JobModel model) {
        super(model, "Each repair changed only the dead letter that was seen", DELIVERED, REPEATED, OUTDATED);
    }

    @Override
    void answered(WorkEvent event) {
        if (event.operation() instanceof JobOperation.ShowItem show
                && event.answer().result() instanceof Result.Fields fields) {
            fields.get("seen")
                    .map(SeenJob::parse)
                    .ifPresent(seen -> model.job(show.id())
                            .ifPresent(job -> sightings.put(job, new Sighting(seen, job.arrivedAt))));
        } else if (event.operation() instanceof JobOperation.RepairJob repair && event.isApplied()) {
            model.job(repair.seen().id()).ifPresent(job -> judge(event, repair.seen(), job));
        }
    }

    private void judge(WorkEvent event, SeenJob named, Job job) {
        boolean changed = event.number() == 1;
        Sighting last = sightings.get(job);
        if (changed) {
            repaired.put(job, named.id());
        }
        if (job.state != Job.State.DEAD) {
            count(REPEATED);
            if (changed) {
                violated(event, job + " was repaired");
            }
        } else if (last != null && last.arrivedAt() == job.arrivedAt) {
            if (changed != last.seen().equals(named)) {
                violated(event, job + " was seen as " + last.seen());
            } else if (!changed) {
                count(OUTDATED);
            }
        }
    }

    @Override
    void delivered(WorkEvent take, Result.Delivery delivery, Job job) {
        ItemId id = repaired.get(job);
        if (id != null) {
            count(DELIVERED);
            if (delivery.value() != job.value || !delivery.id().orElse(id).equals(id)) {
                violated(take, "expected " + job + " with the id " + id);
            }
        }
    }
}
