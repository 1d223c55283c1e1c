package org.ftqueue.shell.command.queue;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.ftqueue.api.QueueDetails;
import org.ftqueue.api.QueueOutcomes;
import org.ftqueue.api.QueueSettings;
import org.ftqueue.api.RecentJobs;
import org.ftqueue.internal.wire.queue.SettingTable;
import org.ftqueue.records.VisibilityTimeout;
import org.ftqueue.shell.render.Cell;
import org.ftqueue.shell.render.Column;
import org.ftqueue.shell.render.Field;
import org.ftqueue.shell.render.Result;
import org.ftqueue.shell.render.Table;
import org.ftqueue.view.QueueView;
import org.ftqueue.view.View;

/** Chooses the fields of {@link QueueView} that tables and plain output show, with their titles. JSON and CSV have the others too. */
final class QueueColumns {
    /** The place of the visibility timeout among the settings, which begin with the pause. A CSV column keeps its place. */
    private static final int VISIBILITY_PLACE = 6;

    private QueueColumns() {}

    /** Returns the columns of {@code queue list}. Its table is wide already, so it has outcomes only if items have failed or were dropped. */
    static Table<QueueDetails> ofList(List<QueueDetails> all) {
        View<QueueDetails> view = QueueView.create();
        boolean failures = all.stream().anyMatch(queue -> queue.outcomes().failed() > 0);
        return common(view, all)
                .show(
                        Column.notPlain("bytes").rank(1),
                        Column.notPlain("leased").rank(1),
                        Column.notPlain("delayed").rank(1),
                        Column.notPlain("dead"),
                        Column.notPlain("oldestReadyMillis").titled("oldest").rank(1),
                        column("acknowledged", failures).rank(4),
                        column("failed", failures).rank(1),
                        column(
                                        "dropped",
                                        all.stream()
                                                .anyMatch(queue ->
                                                        queue.outcomes().dropped() > 0))
                                .rank(1))
                // A narrow terminal shows failures rather than this setting.
                .change("keepDoneMillis", column -> column.rank(4))
                .select(QueueView.listed());
    }

    /** Returns the fields of {@code queue show}. A table has those of its first line; {@link #furtherTables} has the others. */
    static List<Field> ofOne(QueueDetails queue, Field position, VisibilityTimeout visibility) {
        List<Field> fields = common(QueueView.create(), List.of(queue))
                .show(
                        Column.everywhere("leased"),
                        Column.everywhere("delayed"),
                        Column.everywhere("dead"),
                        Column.everywhere("oldestReadyMillis").titled("oldest"),
                        Column.notPlain("maxDeliveries").titled("deliveries").rank(1),
                        Column.notPlain("deadLetters").titled("dead letters").rank(1),
                        column("groups", queue.settings().fairness().fair()),
                        Column.onlyJson("tasks"),
                        Column.onlyJson("diagnosis"))
                .value("tasks", same -> tasks().inside(same.traffic().jobs().tasks()))
                .fields(queue);
        int settings =
                fields.stream().map(field -> field.column().path()).toList().indexOf("paused");
        fields.add(settings + VISIBILITY_PLACE, VisibilityOption.field(visibility));
        fields.add(settings, position);
        return fields;
    }

    /** Returns the outcomes, times and tasks of a queue for a person, without the tables that would say nothing. */
    static List<Result> furtherTables(QueueDetails queue) {
        List<Result> tables = new ArrayList<>();
        RecentJobs jobs = queue.traffic().jobs();
        if (!queue.outcomes().equals(QueueOutcomes.NONE)) {
            Table<QueueOutcomes> outcomes = new Table<>();
            QueueView.outcomes().fields().forEach((name, value) -> outcomes.column(Column.notPlain(name), value));
            outcomes.column(column("cancelled", queue.outcomes().cancelled() > 0), QueueOutcomes::cancelled);
            tables.add(outcomes.one(queue.outcomes()));
        }
        if (!jobs.equals(RecentJobs.NONE) || queue.drainMillis().orElse(0) > 0) {
            Table<QueueDetails> times = new Table<>();
            QueueView.times().fields().forEach((name, value) -> times.column(time(name), value));
            tables.add(times.one(queue));
        }
        if (!jobs.tasks().isEmpty()) {
            tables.add(tasks().of("tasks", jobs.tasks()));
        }
        return tables;
    }

    /** Returns the settings that {@code queue set} prints. */
    static List<Field> ofSettings(QueueSettings settings, VisibilityTimeout visibility) {
        List<Field> fields = Table.ofView(QueueView.settings(level -> true).fields())
                .show(settings(List.of(settings)))
                .fields(settings);
        fields.add(VISIBILITY_PLACE, VisibilityOption.field(visibility));
        return fields;
    }

    private static Table<QueueDetails> common(View<QueueDetails> view, List<QueueDetails> all) {
        return Table.ofView(view.fields())
                .show(settings(all.stream().map(QueueDetails::settings).toList()))
                .show(
                        Column.everywhere("id"),
                        Column.everywhere("label"),
                        Column.everywhere("size").titled("ready"),
                        Column.notPlain("waiting").rank(3),
                        Column.notPlain("pushesPerSecond").titled("pushes/s").rank(2),
                        Column.notPlain("popsPerSecond").titled("pops/s").rank(2),
                        column("heldGroups", all.stream().anyMatch(queue -> queue.heldGroups() > 0))
                                .titled("held groups"))
                .value(
                        "maxDeliveries",
                        queue -> Cell.Limit.onDeliveries(queue.options().maxDeliveries()));
    }

    /** A table has only the settings that differ from the default in one of its queues. */
    private static Column[] settings(List<QueueSettings> all) {
        Stream<Column> settings = SettingTable.settings().stream()
                .map(setting -> column(setting.row().name(), all.stream().anyMatch(setting::isSetIn))
                        .titled(setting.row().title())
                        .rank(1));
        return Stream.concat(settings, Stream.of(column("paused", all.stream().anyMatch(QueueSettings::paused))))
                .toArray(Column[]::new);
    }

    private static Table<RecentJobs.Task> tasks() {
        return Table.ofView(QueueView.task().fields())
                .show(
                        Column.notPlain("task"),
                        Column.notPlain("perSecond").titled("runs/s").rank(2),
                        Column.notPlain("acknowledged").rank(3),
                        Column.notPlain("failed"),
                        time("runP50Millis").rank(1),
                        time("runP95Millis"),
                        time("runMaxMillis").rank(4));
    }

    /** The title of {@code runP50Millis} is "run p50". */
    private static Column time(String name) {
        String title = name.equals("drainMillis")
                ? "empty in"
                : name.replace("Millis", "").replaceAll("[A-Z]", " $0").toLowerCase(Locale.ROOT);
        return Column.notPlain(name).titled(title).rank(name.contains("P99") ? 1 : 0);
    }

    private static Column column(String name, boolean inTable) {
        return inTable ? Column.notPlain(name) : Column.onlyData(name);
    }
}
