package org.ftqueue.shell.command.doctor;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.ftqueue.shell.environment.ClusterView;
import org.ftqueue.shell.health.Health;

/** Gives tests of other packages the rows that {@code doctor} makes of a cluster's health. */
public final class DoctorRows {
    private DoctorRows() {}

    /** Returns check and subject of each row that is not ok, such as {@code door n3}. */
    public static List<String> problems(ClusterView view) throws InterruptedException {
        Supplier<Health> health = () -> Health.of(view);
        List<Check> checks = List.of(
                HealthChecks.nodes(health, Optional.empty()),
                HealthChecks.leader(health, () -> view),
                HealthChecks.connections(health),
                HealthChecks.lag(health));
        return CheckRunner.of(checks, Duration.ofMinutes(1)).stream()
                .filter(row -> row.verdict() != Verdict.OK)
                .map(row -> row.check() + " " + row.subject())
                .toList();
    }
}
