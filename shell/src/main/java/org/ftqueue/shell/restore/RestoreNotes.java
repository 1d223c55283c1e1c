package org.ftqueue.shell.restore;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.ftqueue.api.Label;
import org.ftqueue.internal.text.ShellWord;
import org.ftqueue.shell.render.Cell;
import org.ftqueue.statemachine.Replica;
import org.ftqueue.statemachine.queue.EndingJobs;

/** Tells the operator what a restore undoes and repeats. */
public final class RestoreNotes {
    private static final int MOST_WARNINGS = 20;
    private static final String PREFIX = "ftq: ";
    private static final Duration ONCE_KEEP = Duration.ofDays(7);

    private RestoreNotes() {}

    /** Returns when the backup with this state was made, by its cluster's clock; empty below level 3. */
    public static Optional<Instant> date(Replica state) {
        return state.restoredQueues().timeOfDay().map(time -> time.truncatedTo(ChronoUnit.SECONDS));
    }

    /** Returns the lines that explain a restore of this state. Call it before the restore changes that state. */
    public static List<String> of(Replica state, Instant now) {
        Replica.Figures figures = state.figures();
        List<String> lines = new ArrayList<>();
        if (figures.queues() == 0) {
            lines.add(
                    "ftq: warning: this backup has no queues; if it is from a cluster that began empty, restore an earlier one");
        }
        lines.add("the backup "
                + date(state).map(date -> "is from " + date + age(date, now)).orElse("has no date") + "; queues: "
                + figures.queues() + ", items: " + figures.items() + ", schedules: "
                + state.schedules().size());
        lines.add(
                "jobs that finished since then run again, with the same idempotency keys; jobs pushed since then are lost");
        lines.add(
                "the jobs that a repeated job pushes get new idempotency keys, so their 'once' commits again unless it has a key of your own");
        lines.add("a lost job may have run; if you push it again, the same holds for it");

        if (date(state).filter(date -> date.plus(ONCE_KEEP).isBefore(now)).isPresent()) {
            lines.add("ftq: warning: by default 'once' forgets an effect after " + ONCE_KEEP.toDays()
                    + " days, and this backup is older; delete the jobs that must not repeat before workers get them");
        }
        lines.add(
                state.countsOutages()
                        ? "leases and retry delays continue where they stood; the backup's age counts for delays of pushes, times to live and access keys"
                        : "delays, leases and times to live continue where they stood");
        lines.add("each schedule pushes once for its missed times");
        lines.add("a schedule is paused only if it was paused in the backup; 'ftq schedule list' shows that");
        lines.add(
                "access keys, certificates and rights that were revoked since then are valid again; revoke them again");
        return lines;
    }

    /**
     * Returns the lines that the operator must see in every format: the access keys, and how to resume. Call it before the queues are paused.
     */
    public static List<String> steps(Replica state, boolean paused) {
        List<String> lines = new ArrayList<>(keys(state));
        if (paused) {
            lines.addAll(pause(state));
        } else {
            lines.add("workers get jobs as soon as the nodes run, because of --no-paused");
        }
        lines.addAll(adoption(state));
        return lines;
    }

    private static List<String> adoption(Replica state) {
        return state.restoredQueues().needsAdoption()
                ? List.of("outbox relays move no rows; unless this is a rehearsal, run: ftq outbox adopt --restored")
                : List.of();
    }

    /** Returns the lines for a recovered state. Call it before the queues are paused. */
    public static List<String> ofRecovery(Replica state, boolean paused) {
        return (paused ? steps(state, true) : adoption(state))
                .stream()
                        .map(line -> line.startsWith(PREFIX)
                                ? line
                                : Character.toUpperCase(line.charAt(0)) + line.substring(1))
                        .toList();
    }

    private static List<String> keys(Replica state) {
        long outageMillis = state.restoredQueues().outageUntil(Instant.now()).toMillis();
        List<String> lines = state.restoredKeys().stream()
                .filter(key -> key.leftMillis().orElse(Long.MAX_VALUE) > outageMillis)
                .map(key -> "  " + key.id() + " of " + ShellWord.of(key.name()))
                .collect(Collectors.toCollection(ArrayList::new));
        if (!lines.isEmpty()) {
            lines.add(
                    0,
                    "these access keys are valid until they expire, also if they were revoked since; 'ftq access"
                            + " revoke-key ID' revokes one:");
        }
        return lines;
    }

    private static List<String> pause(Replica state) {
        List<String> lines = endingJobs(state);
        List<Label> pausedBefore = state.restoredQueues().paused();
        if (!pausedBefore.isEmpty()) {
            lines.add("queues that were paused already: " + pausedBefore.size()
                    + "; the next command leaves them paused, and --all without --except resumes them too");
        }
        lines.add("all queues are paused; to let workers continue, run: " + resume(pausedBefore));
        return lines;
    }

    /** Returns warnings that name the jobs which end during the pause. */
    private static List<String> endingJobs(Replica state) {
        List<EndingJobs> all = state.restoredQueues().endingJobs(Instant.now());
        List<String> lines = new ArrayList<>(
                all.stream().limit(MOST_WARNINGS).map(RestoreNotes::warning).toList());
        if (all.size() > MOST_WARNINGS) {
            lines.add("ftq: warning: further jobs that end later despite the pause: "
                    + all.stream()
                            .skip(MOST_WARNINGS)
                            .mapToLong(EndingJobs::count)
                            .sum());
        }
        return lines;
    }

    private static String warning(EndingJobs jobs) {
        String retry = "'ftq queue retry " + ShellWord.operands(jobs.queue()) + " ID' brings one back";
        String export = "'ftq queue export " + ShellWord.operands(jobs.queue()) + "' saves them before that";
        return switch (jobs.fate()) {
            case LAST_LEASE -> warning(jobs, "become dead letters when their last lease expires", retry);
            case EXPIRED -> warning(jobs, "become dead letters when their time to live ends", retry);
            case DROPPED ->
                warning(
                        jobs,
                        "are dropped when their time to live ends",
                        jobs.firstAfter().isZero()
                                ? "the queue has --drop-expired, so those that have expired since the backup go at the start"
                                : export);
            case RETENTION -> warning(jobs, "are dropped when their retention period ends", export);
        };
    }

    private static String warning(EndingJobs jobs, String fate, String remedy) {
        String ids = jobs.examples().isEmpty()
                ? ""
                : jobs.examples().stream()
                        .map(Object::toString)
                        .collect(Collectors.joining(
                                ", ", " (", jobs.count() > jobs.examples().size() ? ", ...)" : ")"));
        return "ftq: warning: despite the pause, jobs of queue '" + jobs.queue() + "' " + fate + ": " + jobs.count()
                + ids + ", from " + new Cell.Millis(jobs.firstAfter().toMillis()).withUnit() + " after the start; "
                + remedy;
    }

    private static String age(Instant date, Instant now) {
        return date.isAfter(now)
                ? ""
                : ", " + new Cell.Millis(Duration.between(date, now).toMillis()).withUnit() + " ago";
    }

    private static String resume(List<Label> pausedBefore) {
        return pausedBefore.stream()
                .map(label -> " --except=" + ShellWord.of(label))
                .collect(Collectors.joining("", "ftq queue resume --all", ""));
    }
}
