package org.ftqueue.it.load.job;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.ftqueue.api.GroupOverrides;
import org.ftqueue.api.Rate;
import org.ftqueue.it.check.Result;
import org.ftqueue.it.check.work.JobOperation.PurgeTenant;
import org.ftqueue.it.check.work.JobOperation.SetGroup;
import org.ftqueue.it.check.work.JobOperation.SetTenantPaused;
import org.ftqueue.it.check.work.JobOperation.ShowGroup;
import org.ftqueue.it.check.work.JobOperation.UnsetGroup;
import org.ftqueue.it.check.work.JobOptions;

/** Keeps one tenant at each limit, and others in the middle of a round of turns, through all faults. */
final class StandingTenants extends Script {
    private static final Rate DAILY = new Rate(1, TimeUnit.DAYS.toMillis(1));

    /** More than the tenants within their limits have jobs. */
    private static final int LAST_TAKES = 8;

    private final List<Result.Delivery> running = new ArrayList<>();

    StandingTenants(JobClient client, JobQueues queues) {
        super(client, queues.standingFair());
    }

    @Override
    void beforeFaults() {
        client.insist(new SetTenantPaused(queue, "paused", true));
        push("paused", 2);
        client.insist(new SetGroup(queue, "urgent", 0, Rate.NONE, GroupOverrides.FIRST_PRIORITY));
        client.insist(new SetGroup(queue, "daily", 0, DAILY, GroupOverrides.DEFAULT_PRIORITY));
        push("daily", 2);
        take().ifPresent(this::finish);
        push("full", JobQueues.MAX_ITEMS);
        for (int i = 0; i < JobQueues.MAX_LEASED; i++) {
            take().ifPresent(running::add);
        }
        push("busy", 2);
        take().ifPresent(running::add);
        // Tenant b is next, although a is first by its name and by the age of its job.
        push("a", 2);
        push("b", 2);
        take().ifPresent(this::finish);
    }

    @Override
    void afterFaults() {
        push("full", 1);
        push("urgent", 1);
        for (int i = 0; i < LAST_TAKES; i++) {
            take().ifPresent(this::finish);
        }
        client.insist(new ShowGroup(queue, "daily"));
        client.insist(new UnsetGroup(queue, "daily"));
        running.forEach(this::finish);
        client.insist(new PurgeTenant(queue, "paused"));
    }

    private void push(String tenant, int count) {
        client.insist(client.newJobs(queue, count, 0, Optional.of(tenant), JobOptions.NONE));
    }
}
