package org.ftqueue.shell.command.queue;

import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.ftqueue.api.ItemFilter;
import org.ftqueue.observe.failure.Cause;
import org.ftqueue.observe.failure.FailureGroup;
import org.ftqueue.observe.failure.FailureSource;
import org.ftqueue.observe.failure.FailureTally;
import org.ftqueue.observe.failure.ReasonSample;
import org.ftqueue.shell.command.queue.repair.RetryNotes;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.invocation.DashedWords;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.invocation.ReadingCommand;
import org.ftqueue.shell.render.Column;
import org.ftqueue.shell.render.Field;
import org.ftqueue.shell.render.Output;
import org.ftqueue.shell.render.Table;
import org.ftqueue.shell.render.Visible;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        name = "failures",
        description = {
            "Group dead and retrying jobs by task and cause, or retry or delete the jobs of one cause.",
            "Numbers and ids in a message make no new cause. Without a queue, list the causes of all queues.",
            "--retry and --delete show the count and ask first; jobs that fail after the count are left alone.",
            "Plain output has five columns, separated by tabs: cause id, count, queue, task, cause."
        },
        footer = {
            "",
            "Examples:",
            "  ftq queue failures jobs",
            "  ftq queue failures jobs --retry 5f0c2a9e41b7",
            "  ftq queue failures jobs --delete 5f0c2a9e41b7 --state dead",
            "  ftq queue failures -o json"
        })
final class QueueFailures extends ReadingCommand implements DashedWords {
    private static final int TABLE_ROWS = 100;
    private static final int WIDTH_FOR_ALL_COLUMNS = 120;

    @Mixin
    private QueueArgument argument = new QueueArgument();

    @Option(names = "--retry", paramLabel = "CAUSE", description = "Retry the jobs of the cause with this id.")
    private @Nullable String retry;

    @Option(
            names = "--from-start",
            description = "With --retry: drop the checkpoints of the jobs." + RetryNotes.FROM_START_HELP)
    private boolean fromStart;

    @Option(names = "--delete", paramLabel = "CAUSE", description = "Delete the jobs of the cause with this id.")
    private @Nullable String delete;

    @Option(
            names = "--match",
            paramLabel = "TEXT",
            description = "Only jobs with this text in their body, attributes or failure.")
    private String match = "";

    @Option(
            names = "--state",
            paramLabel = "dead|retrying",
            description = "Only dead letters, or only jobs that wait for a retry (default: both).")
    private @Nullable String state;

    @Mixin
    private GroupOption group = new GroupOption();

    @Override
    public boolean onlyReads() {
        return retry == null && delete == null;
    }

    @Override
    protected ExitCode run(Invocation shell) {
        if (shell.options().requestId().isPresent()) {
            throw Failure.usage(
                    "this command takes many requests, so --request-id does not apply; run it again without");
        }
        if (retry != null && delete != null) {
            throw Failure.usage("--retry and --delete are given; use one of them");
        }
        if (fromStart && retry == null) {
            throw Failure.usage("--from-start goes with --retry");
        }
        ItemFilter filter = Invocation.checked(() -> group.limit(ItemFilter.ALL.matching(match)));
        if (retry != null) {
            return change(CauseChange.Action.retry(fromStart), retry, filter, shell);
        }
        if (delete != null) {
            return change(CauseChange.Action.DELETE, delete, filter, shell);
        }
        FailureScan scan = new FailureScan(shell, sources(), filter, job -> true);
        FailureTally tally = argument.isGiven() ? scan.of(argument.queue()) : scan.ofAllQueues();
        print(tally, scan.orphaned(), shell.output());
        return ExitCode.APPLIED;
    }

    private ExitCode change(CauseChange.Action action, String given, ItemFilter filter, Invocation shell) {
        String id = Invocation.checked(() -> Cause.parseId(given));
        FailureScan scan = new FailureScan(
                shell, sources(), filter, job -> Cause.of(job).id().equals(id));
        FailureGroup found = scan.of(argument.queue()).groups().stream()
                .findFirst()
                .orElseThrow(() -> new Failure(
                        ExitCode.REJECTED,
                        "no " + states() + " job" + scope() + " has the cause " + id
                                + "; 'ftq queue failures' lists the causes"));
        long count = found.total().count();
        if (delete != null) {
            warnBeforeDeleting(found, scan.reasons().mostFrequent(), shell.output());
        }
        shell.confirm(action.verb() + " " + count + (count == 1 ? " job" : " jobs") + " (" + dead(found) + " dead, "
                + retrying(found) + " retrying)"
                + found.cause().task().map(task -> " of task '" + task + "'").orElse("")
                + " with the cause '" + found.cause().text() + "'");
        if (fromStart) {
            RetryNotes.fromStart(shell.output());
        }
        return new CauseChange(shell, action).run(found, filter);
    }

    private void warnBeforeDeleting(FailureGroup found, List<ReasonSample.Line> reasons, Output output) {
        if (reasons.size() > 1) {
            output.remark("the jobs of this cause have different reasons; --match TEXT selects some of them:");
            reasons.forEach(reason -> output.remark("  " + reason.count() + " with: " + Visible.line(reason.text())));
            long others = found.total().count()
                    - reasons.stream().mapToLong(ReasonSample.Line::count).sum();
            if (others > 0) {
                output.remark("  " + others + " with other reasons");
            }
        }
        if (state == null && retrying(found) > 0) {
            output.remark(
                    "this includes jobs that wait for a retry, and may still succeed; --state dead leaves them out");
        }
    }

    private Set<FailureSource> sources() {
        return state == null
                ? Set.of(FailureSource.values())
                : switch (states()) {
                    case "dead" -> Set.of(FailureSource.DEAD, FailureSource.READY);
                    case "retrying" -> Set.of(FailureSource.RETRYING);
                    default ->
                        throw Failure.usage("'" + state + "' is not a state of failed jobs; use dead or retrying");
                };
    }

    private String states() {
        return state == null ? "dead or retrying" : state.toLowerCase(Locale.ROOT);
    }

    private String scope() {
        return group.display()
                + (match.isEmpty() ? "" : " with '" + match + "'")
                + (argument.isGiven() ? " in queue " + argument.display() : " in any queue");
    }

    private void print(FailureTally tally, OrphanedLetters orphaned, Output output) {
        orphaned.warn(output);
        List<FailureGroup> groups = tally.groups();
        if (!output.forPeople()) {
            output.print(forPrograms()
                    .of(
                            "failures",
                            groups,
                            Field.onlyData("ungrouped", tally.ungrouped()),
                            Field.onlyData("orphaned", orphaned.count())));
        } else if (groups.isEmpty()) {
            output.remark((orphaned.count() > 0 ? "no other " : "no ") + states() + " jobs" + scope());
        } else {
            output.print(forPeople(groups, output)
                    .of("failures", groups.stream().limit(TABLE_ROWS).toList()));
            if (groups.size() > TABLE_ROWS) {
                output.remark(
                        "these are the largest " + TABLE_ROWS + " of " + groups.size() + " causes; -o plain lists all");
            }
        }
        if (tally.ungrouped() > 0) {
            output.remark("ftq: there are over " + FailureTally.MAX_GROUPS + " causes, and " + tally.ungrouped()
                    + " jobs are in no row; narrow the scan with --match");
        }
    }

    private static Table<FailureGroup> forPrograms() {
        return new Table<FailureGroup>()
                .column(Column.everywhere("causeId"), each -> each.cause().id())
                .column(Column.everywhere("count"), each -> each.total().count())
                .column(Column.everywhere("queue"), FailureGroup::queue)
                .column(Column.everywhere("task"), each -> each.cause().task())
                .column(Column.everywhere("cause"), each -> each.cause().text())
                .column(Column.onlyData("dead"), QueueFailures::dead)
                .column(Column.onlyData("retrying"), QueueFailures::retrying)
                .column(Column.onlyData("firstAt"), each -> each.total().firstAt())
                .column(Column.onlyData("lastAt"), each -> each.total().lastAt())
                .column(Column.onlyData("exampleId"), FailureGroup::exampleId);
    }

    /** A column with a rank is never cut. */
    private Table<FailureGroup> forPeople(List<FailureGroup> groups, Output output) {
        Instant now = Instant.now();
        Table<FailureGroup> table = new Table<FailureGroup>()
                .column(
                        Column.everywhere("cause id").rank(1),
                        each -> each.cause().id())
                .column(Column.everywhere("count"), each -> each.total().count());
        if (output.columns().orElse(Integer.MAX_VALUE) >= WIDTH_FOR_ALL_COLUMNS) {
            table.column(Column.everywhere("dead"), QueueFailures::dead)
                    .column(
                            Column.everywhere("last").rank(2),
                            each -> each.total().lastAt().map(at -> ItemWords.span(at, now) + " ago"))
                    .column(Column.everywhere("example").rank(2), FailureGroup::exampleId);
        }
        if (!argument.isGiven()) {
            table.column(Column.everywhere("queue"), FailureGroup::queue);
        }
        if (groups.stream().anyMatch(each -> each.cause().task().isPresent())) {
            table.column(Column.everywhere("task"), each -> each.cause().task());
        }
        return table.column(Column.everywhere("cause"), each -> each.cause().text());
    }

    private static long dead(FailureGroup group) {
        return group.total().count() - retrying(group);
    }

    private static long retrying(FailureGroup group) {
        return group.in(FailureSource.RETRYING).count();
    }
}
