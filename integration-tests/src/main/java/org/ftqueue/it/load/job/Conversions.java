package org.ftqueue.it.load.job;

import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import org.ftqueue.it.check.work.JobOperation.MakeFair;
import org.ftqueue.it.check.work.JobOperation.MakeOrdered;
import org.ftqueue.it.check.work.JobOptions;
import org.ftqueue.it.check.work.WorkOperation.Take;
import org.ftqueue.it.load.UserThreads;

/** Fills an ordered queue, makes it fair while jobs are leased, empties it, and begins again. So faults meet conversions. From level 6 on. */
final class Conversions implements UserThreads.User {
    private static final int PUSHES = 12;
    private static final int SHORT_RUN = 20;
    /** With such runs, a conversion takes several log entries even if no job is on disk. */
    private static final int LONG_RUN = 400;
    /** These leases are never settled. */
    private static final int LEASE_MILLIS = 300;

    private static final int MOST_TAKEN = 40;

    private final JobClient client;
    private final int queue;
    private boolean fair = true;

    Conversions(JobClient client, JobQueues queues) {
        this.client = client;
        this.queue = queues.converted();
    }

    /** Converts the new queue once, so that each run has the case. Must precede the first step. */
    static void begin(JobClient client, JobQueues queues) {
        client.insist(client.newJobs(queues.converted(), 2, 0, Optional.of("first"), JobOptions.NONE));
        client.insist(new MakeFair(queues.converted(), 1, 0));
    }

    @Override
    public void step(SplittableRandom random) {
        if (!fair) {
            // The cluster has refused it, for lack of space.
            fair = client.attempt(new MakeFair(queue, 1, 0)).isPresent();
        } else if (!take(1 + random.nextInt(MOST_TAKEN), 0)
                && client.attempt(new MakeOrdered(queue)).isPresent()) {
            convert(random);
        }
    }

    private void convert(SplittableRandom random) {
        int longest = random.nextInt(4) == 0 ? LONG_RUN : SHORT_RUN;
        for (int i = 1; i < PUSHES; i++) {
            push(anyTenant(random), 1 + random.nextInt(longest));
        }
        // The lease of this tenant is converted last.
        Optional<String> last = Optional.of("last");
        push(last, 2);
        take(1 + random.nextInt(PUSHES), LEASE_MILLIS);
        fair = client.attempt(new MakeFair(queue, random.nextInt(3), 0)).isPresent();
        push(random.nextBoolean() ? last : anyTenant(random), 2);
        take(PUSHES, LEASE_MILLIS);
    }

    private static Optional<String> anyTenant(SplittableRandom random) {
        return Optional.of(JobQueues.anyTenant(random)).filter(named -> random.nextInt(2 * PUSHES) > 0);
    }

    private void push(Optional<String> tenant, int count) {
        client.attempt(client.newJobs(queue, count, 0, tenant, JobOptions.NONE));
    }

    private boolean take(int count, int leaseMillis) {
        return client.attempt(new Take(List.of(queue), count, leaseMillis, true))
                .isPresent();
    }

    @Override
    public void close() {
        client.close();
    }
}
