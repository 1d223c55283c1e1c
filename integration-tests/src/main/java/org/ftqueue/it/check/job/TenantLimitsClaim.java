package org.ftqueue.it.check.job;

import java.util.List;
import java.util.Optional;
import org.ftqueue.api.Reason;
import org.ftqueue.it.check.Result;
import org.ftqueue.it.check.work.JobOperation.MakeFair;
import org.ftqueue.it.check.work.JobOperation.SetGroup;
import org.ftqueue.it.check.work.JobOperation.ShowGroup;
import org.ftqueue.it.check.work.RateMeter;
import org.ftqueue.it.check.work.WorkEvent;
import org.ftqueue.it.check.work.WorkOperation.Push;
import org.ftqueue.it.check.work.WorkOperation.Take;

/** A tenant keeps its limits on leases, on its rate and on its items, and is refused only at the last of these. */
final class TenantLimitsClaim extends Claim {
    private static final String AT_MAX_LEASED = "takes while a tenant waited at its limit on leases";
    private static final String AT_RATE = "deliveries to a tenant with a rate";
    private static final String FULL = "pushes to a full tenant";

    private final RateMeter<Tenant> rates;

    /** @param events in the order of their positions */
    TenantLimitsClaim(JobModel model, List<WorkEvent> events) {
        super(model, "Each tenant stayed within its limits", AT_MAX_LEASED, AT_RATE, FULL);
        this.rates = new RateMeter<>(events);
    }

    @Override
    void answered(WorkEvent event) {
        if (event.operation() instanceof Push push && model.waitingFor(push).isEmpty()) {
            pushed(event, push, model.queue(push.queue()).tenant(push.group()));
        } else if (event.operation() instanceof SetGroup set && event.isApplied()) {
            rates.restart(model.queue(set.queue()).tenant(Optional.of(set.group())));
        } else if (event.operation() instanceof ShowGroup show
                && event.answer().result() instanceof Result.Fields fields) {
            shown(event, model.queue(show.queue()).tenant(Optional.of(show.group())), fields);
        } else if (event.operation() instanceof Take take
                && take.queues().stream()
                        .flatMap(queue -> model.queue(queue).tenants.values().stream())
                        .anyMatch(tenant -> tenant.firstReady().isPresent()
                                && !tenant.mayLeaseBeside(tenant.leasedAtLeast(event)))) {
            count(AT_MAX_LEASED);
        }
    }

    /** Judges only producers, not the pushes in a worker's transaction. */
    private void pushed(WorkEvent event, Push push, Tenant tenant) {
        int most = tenant.queue.fairness.map(MakeFair::maxItems).orElse(0);
        boolean fits = tenant.jobs.size() + push.values().size() <= most;
        boolean refused = event.isRejected(Reason.LIMIT_EXCEEDED);
        if (most > 0 && (fits ? refused : event.isApplied())) {
            violated(event, tenant + " had " + tenant.jobs.size() + " of at most " + most + " items");
        } else if (most > 0 && refused) {
            count(FULL);
        }
    }

    private void shown(WorkEvent event, Tenant tenant, Result.Fields fields) {
        Result.Fields expected = Result.Fields.NONE
                .with("items", tenant.jobs.size())
                .with("maxLeased", tenant.maxLeased())
                .with("rate", tenant.rate())
                .with("priority", tenant.priority());
        boolean unlisted = fields.equals(Result.Fields.NONE) && tenant.jobs.isEmpty() && tenant.overrides.isEmpty();
        if (!unlisted && !fields.equals(expected)) {
            violated(event, "expected " + expected);
        }
    }

    @Override
    void delivered(WorkEvent take, Result.Delivery delivery, Job job) {
        Tenant tenant = job.tenant;
        if (!tenant.mayLeaseBeside(tenant.leasedAtLeast(take))) {
            violated(take, tenant + " got more than " + tenant.maxLeased() + " leases");
        } else if (tenant.rate().limits()) {
            count(AT_RATE);
            rates.delivered(tenant, tenant.rate(), take).ifPresent(reason -> violated(tenant + " was " + reason));
        }
    }
}
