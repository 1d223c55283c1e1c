package org.ftqueue.it.check.job;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.ftqueue.it.check.work.JobOperation.MakeFair;

/** One queue of the {@link JobModel}. The order within the groups of a queue that is not fair is left to other checks. */
final class JobQueue {
    final int id;
    final Map<Optional<String>, Tenant> tenants = new LinkedHashMap<>();

    /** The jobs that wait for their first delivery, by their unique keys. */
    final Map<String, Job> waiting = new HashMap<>();

    /** The jobs that have begun and keep their unique keys. */
    final Map<String, Job> begun = new HashMap<>();

    /** The oldest first. */
    final Set<Job> deadLetters = new LinkedHashSet<>();

    Optional<MakeFair> fairness = Optional.empty();
    /** The step of the model at which it became fair. */
    long fairSince;
    /** Earlier jobs join the turns unseen, the oldest first. Those that arrived up to this step have, as a delivery has shown. */
    long convertedThrough;

    long keepDoneMillis;
    long acknowledged;
    long cancelled;

    JobQueue(int id) {
        this.id = id;
    }

    Tenant tenant(Optional<String> group) {
        return tenants.computeIfAbsent(group, name -> new Tenant(this, name));
    }

    /** Returns its ready, delayed and leased jobs. */
    Stream<Job> jobs() {
        return tenants.values().stream().flatMap(tenant -> tenant.jobs.stream());
    }
}
