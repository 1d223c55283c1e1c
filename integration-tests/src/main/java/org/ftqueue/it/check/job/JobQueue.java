package org.ftqueue.it.check.job;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.ftqueue.it.check.work.JobOperation.MakeFair;

/** One queue of the {@link JobModel}. A queue that is not fair has only the tenant without a name. */
final class JobQueue {
    final int id;
    final Map<Optional<String>, Tenant> tenants = new LinkedHashMap<>();

    /** The jobs that wait for their first delivery, by their unique keys. */
    final Map<String, Job> waiting = new HashMap<>();

    /** The oldest first. */
    final Set<Job> deadLetters = new LinkedHashSet<>();

    Optional<MakeFair> fairness = Optional.empty();
    long keepDoneMillis;
    long acknowledged;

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
