package org.ftqueue.it.check.job;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.ftqueue.api.GroupOverrides;
import org.ftqueue.api.Rate;
import org.ftqueue.it.check.work.JobOperation.MakeFair;
import org.ftqueue.it.check.work.JobOperation.SetGroup;
import org.ftqueue.it.check.work.WorkEvent;

/** One group of a {@link JobQueue}. Leases expire unseen, so it knows only bounds of its leases and of its wait. */
final class Tenant {
    final JobQueue queue;
    final Optional<String> name;

    /** Its ready, delayed and leased jobs, in the order of their arrival. */
    final Set<Job> jobs = new LinkedHashSet<>();

    Optional<SetGroup> overrides = Optional.empty();
    boolean paused;

    /** The step of the model with its last delivery. Its wait began no earlier. */
    long servedAt;

    /** The step of the model since which it has had a {@link #firstReady} and no delivery. Its wait began no later. */
    long waitingSince;

    Tenant(JobQueue queue, Optional<String> name) {
        this.queue = queue;
        this.name = name;
    }

    /** Returns the oldest job that is certainly ready, and takes part in the turns. */
    Optional<Job> firstReady() {
        return jobs.stream()
                .filter(job -> job.state == Job.State.READY && job.hasJoinedTurns())
                .findFirst();
    }

    /** Returns a copy of its dead letters, the oldest first. */
    List<Job> deadLetters() {
        return queue.deadLetters.stream().filter(job -> job.tenant.equals(this)).toList();
    }

    long leasedAtLeast(WorkEvent event) {
        return jobs.stream().filter(job -> job.isCertainlyLeased(event)).count();
    }

    long leasedAtMost() {
        return jobs.stream().filter(job -> job.state == Job.State.LEASED).count();
    }

    /** Returns 0 if it has no limit. */
    int maxLeased() {
        return overrides
                .map(SetGroup::maxLeased)
                .or(() -> queue.fairness.map(MakeFair::maxLeased))
                .orElse(0);
    }

    /** Returns whether it may have one more lease beside so many. */
    boolean mayLeaseBeside(long leased) {
        return maxLeased() == 0 || leased < maxLeased();
    }

    Rate rate() {
        return overrides.map(SetGroup::rate).orElse(Rate.NONE);
    }

    int priority() {
        return overrides.map(SetGroup::priority).orElse(GroupOverrides.DEFAULT_PRIORITY);
    }

    /** Returns whether it certainly has a ready job and is within its limits. With a rate, that is never certain. */
    boolean canDeliver() {
        return firstReady().isPresent() && !paused && !rate().limits() && mayLeaseBeside(leasedAtMost());
    }

    @Override
    public String toString() {
        return name.map(group -> "tenant " + group).orElse("the unnamed tenant") + " of queue " + queue.id;
    }
}
