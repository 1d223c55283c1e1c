package org.ftqueue.shell.command.doctor;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.internal.cluster.Level;
import org.ftqueue.shell.environment.ClusterView;
import org.ftqueue.wire.BackupAges;

/**
 * Warns of a cluster beyond loopback that has had no backup for a day. Each node knows the backups that it has served, so all are asked.
 *
 * @param ask asks one node
 */
record BackupCheck(
        Supplier<ClusterView> look,
        Supplier<Exposure> exposure,
        Function<NodeAddress, CompletableFuture<BackupAges>> ask)
        implements Check {
    private static final long DAY_MILLIS = Duration.ofDays(1).toMillis();
    private static final String REMEDY = "run 'ftq backup create', and schedule it as operating/backups.md says";

    @Override
    public String name() {
        return "backup";
    }

    @Override
    public List<Finding> examine() {
        ClusterView view = look.get();
        if (view.answering().isEmpty() || !exposure.get().beyondLoopback()) {
            return List.of();
        }
        List<CompletableFuture<Optional<BackupAges>>> asked = view.members().stream()
                .filter(member -> member.status()
                        .filter(status -> status.levels().node().isAtLeast(Level.NINTH))
                        .isPresent())
                .map(member -> ask.apply(member.address()).handle((ages, unanswered) -> Optional.ofNullable(ages)))
                .toList();
        List<BackupAges> answers =
                asked.stream().flatMap(answer -> answer.join().stream()).toList();
        return answers.isEmpty()
                ? List.of()
                : List.of(judge(answers, view.members().size() - answers.size()));
    }

    private Finding judge(List<BackupAges> answers, int silent) {
        OptionalLong last = answers.stream()
                .flatMapToLong(ages -> ages.lastMillis().stream())
                .min();
        long recorded =
                answers.stream().mapToLong(BackupAges::recordedMillis).max().orElseThrow();
        String found = last.isPresent()
                ? "the last backup was " + hours(last.getAsLong()) + " ago"
                : "no backup was made in the " + hours(recorded) + " that its nodes have recorded";
        String unless = silent == 0 ? "" : ", unless from " + Words.count(silent, "node") + " that did not say";
        if (last.orElse(recorded) >= DAY_MILLIS) {
            return warning(found + unless, REMEDY);
        }
        return last.isPresent() ? ok(found) : note(subject(), "it has no backup yet" + unless, REMEDY);
    }

    private static String hours(long millis) {
        Duration age = Duration.ofMillis(millis);
        return age.toHours() == 0 ? Words.count(age.toMinutes(), "minute") : Words.count(age.toHours(), "hour");
    }
}
