package org.ftqueue.it.check.job;

import org.ftqueue.it.check.Result;
import org.ftqueue.it.check.work.JobOperation.MoveTenantBack;
import org.ftqueue.it.check.work.JobOperation.PurgeTenant;
import org.ftqueue.it.check.work.JobOperation.SetTenantPaused;
import org.ftqueue.it.check.work.WorkEvent;
import org.ftqueue.it.check.work.WorkOperation.Take;

/** A paused tenant gets no job, and a purge or a move counts its jobs. {@link LifeCycleClaim} notices if one touches those of another. */
final class OneTenantClaim extends Claim {

    private static final String PAUSED = "takes while a paused tenant had a ready job";
    private static final String PURGED = "purges of a tenant with jobs";

    OneTenantClaim(JobModel model) {
        super(model, "Each pause, purge and move acted on its tenant", PAUSED, PURGED);
    }

    @Override
    void answered(WorkEvent event) {
        if (event.operation() instanceof Take take
                && take.queues().stream()
                        .flatMap(queue -> model.queue(queue).tenants.values().stream())
                        .anyMatch(tenant -> tenant.paused && tenant.firstReady().isPresent())) {
            count(PAUSED);
        } else if (event.isApplied()) {
            applied(event);
        }
    }

    private void applied(WorkEvent event) {
        if (event.operation() instanceof SetTenantPaused set) {
            int changes = model.tenant(set.queue(), set.group()).paused == set.paused() ? 0 : 1;
            expect(event, changes, changes);
        } else if (event.operation() instanceof PurgeTenant purge) {
            int jobs = model.tenant(purge.queue(), purge.group()).jobs.size();
            expect(event, jobs, jobs);
            if (jobs > 0) {
                count(PURGED);
            }
        } else if (event.operation() instanceof MoveTenantBack move) {
            // A step may end at a run on disk.
            int jobs = model.tenant(move.queue(), move.group()).deadLetters().size();
            expect(event, Math.min(1, jobs), Math.min(move.count(), jobs));
        }
    }

    private void expect(WorkEvent event, int least, int most) {
        if (event.number() < least || event.number() > most) {
            violated(event, "expected " + (least == most ? "" : least + " to ") + most);
        }
    }

    @Override
    void delivered(WorkEvent take, Result.Delivery delivery, Job job) {
        if (job.tenant.paused) {
            violated(take, job.tenant + " is paused");
        }
    }
}
