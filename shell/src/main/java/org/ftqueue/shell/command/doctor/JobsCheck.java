package org.ftqueue.shell.command.doctor;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.ftqueue.api.BatchInfo;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.QueueCommand.Query;
import org.ftqueue.api.QueueDetails;
import org.ftqueue.api.QueueOutcomes;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.ScheduleInfo;
import org.ftqueue.client.ClientOptions;
import org.ftqueue.client.FtqClient;
import org.ftqueue.internal.queue.OutboxReport;
import org.ftqueue.internal.wire.queue.JobOps;
import org.ftqueue.internal.wire.queue.ManagementOps;
import org.ftqueue.internal.wire.queue.OutboxOps;
import org.ftqueue.report.MissingRelay;
import org.ftqueue.shell.command.outbox.Checkpoints;
import org.ftqueue.shell.environment.ClusterChoice;
import org.ftqueue.shell.environment.ClusterView;
import org.ftqueue.shell.environment.QueuePages;
import org.ftqueue.wire.BatchRemedy;

/**
 * Warns of stuck queues, failing schedules, blocked batches, full groups and orphaned dead letters, and reports outcomes. It sees what the caller may
 * read, and omits what is unused.
 */
record JobsCheck(Supplier<Jobs> jobs) implements Check {
    private static final int MOST_NAMED = 10;

    /**
     * What the cluster has listed.
     *
     * @param batches the unfinished ones
     * @param queues  those with outcomes or orphaned dead letters
     * @param stuck   the rows of {@link StuckQueues}, and those of missing relays
     */
    record Jobs(
            List<ScheduleInfo> schedules,
            List<BatchInfo> batches,
            List<QueueDetails> queues,
            List<FullGroup> fullGroups,
            List<Finding> stuck) {
        Jobs(
                List<ScheduleInfo> schedules,
                List<BatchInfo> batches,
                List<QueueDetails> queues,
                List<FullGroup> fullGroups) {
            this(schedules, batches, queues, fullGroups, List.of());
        }
    }

    /** Returns the check for a cluster. It finds nothing without a leader or below the newest level, which other checks report. */
    static JobsCheck of(ClusterChoice cluster, Supplier<ClusterView> look, Duration timeout) {
        return new JobsCheck(() -> {
            if (!AgreementChecks.hasNewestLevel(look.get())) {
                return new Jobs(List.of(), List.of(), List.of(), List.of());
            }
            try (FtqClient client =
                    FtqClient.connect(ClientOptions.of(cluster.nodes()).withDeadline(timeout))) {
                List<ScheduleInfo> schedules = client.schedules().join();

                List<QueueDetails> queues = notable(client);
                return new Jobs(
                        schedules,
                        unfinished(client),
                        queues.stream().filter(JobsCheck::isReported).toList(),
                        queues.stream()
                                .filter(FullGroup::canBeIn)
                                .flatMap(queue -> FullGroup.of(queue, client).stream())
                                .limit(MOST_NAMED)
                                .toList(),
                        Stream.concat(
                                        StuckQueues.of(queues, queue -> described(queue, client)).stream(),
                                        missingRelays(client))
                                .toList());
            }
        });
    }

    private static Stream<Finding> missingRelays(FtqClient client) {
        List<MissingRelay> all =
                Checkpoints.all(query -> client.query(OutboxOps.OUTBOXES, query).join()).checkpoints().stream()
                        .filter(OutboxReport.Entry::lacksRelay)
                        .map(MissingRelay::new)
                        .toList();
        Stream<Finding> named = all.stream()
                .limit(MOST_NAMED)
                .map(missing -> noRelay("database " + missing.database(), missing.finding(), missing.remedy()));
        return all.size() <= MOST_NAMED
                ? named
                : Stream.concat(
                        named,
                        Stream.of(noRelay(
                                "databases", (all.size() - MOST_NAMED) + " more", "'ftq outbox list' shows all")));
    }

    private static Finding noRelay(String about, String finding, String remedy) {
        return new Finding(StuckQueues.CHECK, about, Verdict.WARNING, "noRelay: " + finding, remedy);
    }

    /** Returns empty if the queue was destroyed since the listing. */
    private static Optional<QueueDetails> described(QueueDetails listed, FtqClient client) {
        Query query = new Query.Describe(QueueRef.of(listed.summary().id()));
        return client.read(query).join().outcome() instanceof Outcome.Applied applied
                ? Optional.of(ManagementOps.DESCRIBE.decodeReply(applied.reply()))
                : Optional.empty();
    }

    private static List<BatchInfo> unfinished(FtqClient client) {
        List<BatchInfo> found = new ArrayList<>();
        Optional<Query.ListBatches> next = Optional.of(new Query.ListBatches(Optional.empty()));
        while (next.isPresent()) {
            BatchInfo.Page page = client.query(JobOps.LIST_BATCHES, next.get()).join();
            page.batches().stream()
                    .filter(batch -> batch.state() != BatchInfo.State.FINISHED)
                    .forEach(found::add);
            next = page.next();
        }
        return found;
    }

    private static boolean isReported(QueueDetails queue) {
        return !queue.outcomes().equals(QueueOutcomes.NONE) || queue.orphaned() > 0;
    }

    private static List<QueueDetails> notable(FtqClient client) {
        List<QueueDetails> found = new ArrayList<>();
        QueuePages pages = new QueuePages("*");
        while (pages.hasMore()) {
            Query.ListQueues next = pages.query();
            pages
                    .advance(client.listDetails(next.glob(), next.afterId(), next.rows())
                            .join())
                    .stream()
                    .filter(queue -> isReported(queue) || FullGroup.canBeIn(queue) || StuckQueues.isStuck(queue))
                    .forEach(found::add);
        }
        return found;
    }

    @Override
    public String name() {
        return "jobs";
    }

    @Override
    public List<Finding> examine() {
        Jobs listed = jobs.get();
        List<Finding> rows = new ArrayList<>(listed.stuck());
        rows.addAll(schedules(listed.schedules()));
        rows.addAll(batches(listed.batches()));
        for (FullGroup full : listed.fullGroups()) {
            rows.add(
                    warning(
                            "queue " + full.queue(),
                            full.finding(),
                            "pushes beyond the limit are refused; see 'ftq group list', and let the group run faster, purge it, or raise --group-max-items"));
        }
        rows.addAll(orphaned(listed.queues()));
        rows.addAll(outcomes(listed.queues()));
        return rows;
    }

    private List<Finding> schedules(List<ScheduleInfo> all) {
        List<ScheduleInfo> running =
                all.stream().filter(schedule -> !schedule.paused()).toList();
        String paused = running.size() == all.size() ? "" : "; " + (all.size() - running.size()) + " paused";
        List<Finding> failing = running.stream()
                .flatMap(schedule -> schedule
                        .last()
                        .filter(run -> run.item().isEmpty())
                        .map(
                                run -> warning(
                                        "schedule " + schedule.definition().name(),
                                        "its last push was rejected: " + run.failure(),
                                        "fix that cause, and the cluster pushes the latest missed run; 'ftq schedule remove' removes the schedule"))
                        .stream())
                .toList();
        return failing.isEmpty() && !all.isEmpty()
                ? List.of(ok("schedules", "none of " + all.size() + " fails" + paused))
                : firstOf(failing, "schedules", "cannot push", "'ftq schedule list' shows all");
    }

    private List<Finding> batches(List<BatchInfo> unfinished) {
        List<Finding> blocked = unfinished.stream()
                .filter(batch -> batch.state() == BatchInfo.State.BLOCKED)
                .map(batch -> warning(
                        "batch " + batch.name(), "its follow-up is blocked: " + batch.failure(), BatchRemedy.of(batch)))
                .toList();
        return blocked.isEmpty() && !unfinished.isEmpty()
                ? List.of(ok("batches", unfinished.size() + " unfinished, none blocked"))
                : firstOf(blocked, "batches", "cannot push", "'ftq batch list' shows all");
    }

    private List<Finding> orphaned(List<QueueDetails> queues) {
        List<Finding> holders = queues.stream()
                .filter(queue -> queue.orphaned() > 0)
                .sorted(Comparator.comparingLong(QueueDetails::orphaned).reversed())
                .map(
                        queue -> warning(
                                "queue " + queue.summary().label(),
                                "holds " + Words.count(queue.orphaned(), "dead letter")
                                        + " of queues that no longer use it",
                                "with its label, 'ftq queue failures LABEL' lists, retries or deletes them by cause, and 'ftq queue retry LABEL --all' retries all"))
                .toList();
        return firstOf(holders, "queues", "hold such dead letters", "clear those that are named, and check again");
    }

    private List<Finding> firstOf(List<Finding> warnings, String about, String trouble, String remedy) {
        List<Finding> rows = new ArrayList<>(warnings.stream().limit(MOST_NAMED).toList());
        if (warnings.size() > MOST_NAMED) {
            rows.add(warning(about, (warnings.size() - MOST_NAMED) + " more " + trouble, remedy));
        }
        return rows;
    }

    /** Counters never fall, so a warning for them would never end. The alerts look at the last minutes. */
    private List<Finding> outcomes(List<QueueDetails> queues) {
        if (queues.isEmpty()) {
            return List.of();
        }
        List<Finding> rows = new ArrayList<>(List.of(ok("all queues", sums(queues))));
        queues.stream()
                .filter(queue -> badOutcomes(queue) > 0)
                .sorted(Comparator.comparingLong(JobsCheck::badOutcomes).reversed())
                .limit(MOST_NAMED)
                .forEach(queue -> rows.add(ok("queue " + queue.summary().label(), sums(List.of(queue)))));
        return rows;
    }

    private static long badOutcomes(QueueDetails queue) {
        QueueOutcomes outcomes = queue.outcomes();
        return outcomes.failed() + outcomes.deadLettered() + outcomes.dropped() + outcomes.doneEvicted();
    }

    private static String sums(List<QueueDetails> queues) {
        return sum(queues, QueueOutcomes::acknowledged) + " acknowledged, "
                + Words.count(sum(queues, QueueOutcomes::failed), "failed attempt") + ", "
                + sum(queues, QueueOutcomes::deadLettered) + " dead-lettered, "
                + sum(queues, QueueOutcomes::dropped) + " dropped, "
                + sum(queues, QueueOutcomes::done) + " kept as done, "
                + sum(queues, QueueOutcomes::doneEvicted) + " evicted";
    }

    private static long sum(List<QueueDetails> queues, ToLongFunction<QueueOutcomes> count) {
        return queues.stream().map(QueueDetails::outcomes).mapToLong(count).sum();
    }
}
