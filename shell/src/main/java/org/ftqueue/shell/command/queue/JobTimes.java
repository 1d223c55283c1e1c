package org.ftqueue.shell.command.queue;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.ToLongFunction;
import org.ftqueue.api.QueueDetails;
import org.ftqueue.api.RecentJobs;
import org.ftqueue.api.RecentJobs.Percentiles;
import org.ftqueue.api.RecentJobs.Task;
import org.ftqueue.shell.render.Cell;
import org.ftqueue.shell.render.Column;
import org.ftqueue.shell.render.Field;
import org.ftqueue.shell.render.Result;
import org.ftqueue.shell.render.Table;

/** The wait and run times and the tasks of a queue in {@code show}. */
final class JobTimes {
    /** One job in ten minutes is not to look like none. */
    private static final int RATE_DECIMALS = 3;

    private static final Table<Task> TASKS = new Table<Task>()
            .column(Column.notPlain("task"), task -> Optional.of(task.name()).filter(name -> !name.isEmpty()))
            .column(
                    Column.notPlain("perSecond").titled("runs/s").rank(2),
                    task -> new Cell.Real(task.attempts().perSecond(), RATE_DECIMALS))
            .column(
                    Column.notPlain("acknowledged").rank(3),
                    task -> task.attempts().acknowledged())
            .column(Column.notPlain("failed"), task -> task.attempts().failed())
            .column(timeColumn("runP50Millis").rank(1), task -> runTime(task, Percentiles::p50Millis))
            .column(timeColumn("runP95Millis"), task -> runTime(task, Percentiles::p95Millis))
            .column(Column.onlyData("runP99Millis"), task -> runTime(task, Percentiles::p99Millis))
            .column(timeColumn("runMaxMillis").rank(4), task -> runTime(task, Percentiles::maxMillis));

    private JobTimes() {}

    /** Returns the fields for JSON and CSV, which always have them. */
    static List<Field> fields(QueueDetails queue) {
        List<Field> fields = new ArrayList<>(times(queue));
        fields.add(Field.onlyJson("tasks", TASKS.inside(queue.traffic().jobs().tasks())));
        return fields;
    }

    /** Returns the tables for a person, without those that would say nothing. */
    static List<Result> tables(QueueDetails queue) {
        RecentJobs jobs = queue.traffic().jobs();
        List<Result> tables = new ArrayList<>();
        if (!jobs.equals(RecentJobs.NONE) || queue.drainMillis().orElse(0) > 0) {
            tables.add(Result.one(times(queue)));
        }
        if (!jobs.tasks().isEmpty()) {
            tables.add(TASKS.of("tasks", jobs.tasks()));
        }
        return tables;
    }

    private static List<Field> times(QueueDetails queue) {
        return queue.times().entrySet().stream()
                .map(time -> new Field(timeColumn(time.getKey()), millis(time.getValue())))
                .toList();
    }

    /** The title of {@code runP50Millis} is "run p50". */
    private static Column timeColumn(String name) {
        String title = name.equals("drainMillis")
                ? "empty in"
                : name.replace("Millis", "").replaceAll("[A-Z]", " $0").toLowerCase(Locale.ROOT);
        return Column.notPlain(name).titled(title).rank(name.contains("P99") ? 1 : 0);
    }

    private static Cell runTime(Task task, ToLongFunction<Percentiles> figure) {
        return millis(task.attempts().runTime().known(figure));
    }

    private static Cell millis(OptionalLong value) {
        return value.isPresent() ? new Cell.Millis(value.getAsLong()) : Cell.ABSENT;
    }
}
