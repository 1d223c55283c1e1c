package org.ftqueue.shell.command.queue;

import java.util.ArrayList;
import java.util.List;
import org.ftqueue.api.QueueDetails;
import org.ftqueue.api.QueueOptions;
import org.ftqueue.api.QueueOutcomes;
import org.ftqueue.api.QueuePage.QueueSummary;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.invocation.DashedWords;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.invocation.Operations;
import org.ftqueue.shell.invocation.ReadingCommand;
import org.ftqueue.shell.render.Cell;
import org.ftqueue.shell.render.Column;
import org.ftqueue.shell.render.Field;
import org.ftqueue.shell.render.Result;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

@Command(
        name = "show",
        description = {
            "Show a queue's item counts, traffic, settings, outcomes and job times.",
            "Ready items ('size' in JSON and CSV) can be taken now, unless their group or a limit holds them",
            "back. Workers hold leased items, delayed items become ready later, dead items are in the",
            "dead-letter queue. 'Waiting' counts the consumers that wait at the answering node, usually the",
            "leader. Push and pop rates are averages over the last 10 to 20 seconds.",
            "A table shows a pause, limits and the visibility timeout for SQS only if they were set.",
            "'groups' counts the groups of a fair queue that have items; 'ftq group list' shows the largest.",
            "'held groups' counts the ordered groups that wait for a dead letter.",
            "After '--fair on', 'unconverted' counts the earlier items that have yet to join their groups.",
            "The outcomes count acknowledged items, failed attempts, and items that were dead-lettered or",
            "dropped. 'done' items are kept now ('queue set --keep-done'); 'doneEvicted' ones were deleted",
            "early, because space was short. A table leaves the outcomes out while all are 0.",
            "'cancelled' counts the items that 'ftq queue cancel' ended; 'done' includes those that are kept.",
            "Percentiles of wait and run time, and the tasks, cover the last 5 to 10 minutes. 'empty in'",
            "estimates when no item will be ready; it is '-' if the queue does not shrink.",
            "The last line ('diagnosis' in JSON) says why its jobs run or wait, and what to do.",
            "Plain output has the first seven columns, separated by tabs."
        },
        footer = {"", "Examples:", "  ftq queue show jobs", "  ftq queue show jobs -o json"})
final class QueueShow extends ReadingCommand implements DashedWords {
    @Mixin
    private QueueArgument argument;

    @Mixin
    private QueueCommands.ReadOptions read;

    @Override
    protected ExitCode run(Invocation shell) {
        Operations operations = new Operations(shell);
        var described = QueueDescriptions.describe(argument.queue(), query -> operations.read(query, read.stale()));
        QueueDetails details = described.details();
        QueueSummary queue = details.summary();
        QueueOptions options = details.options();
        List<Field> fields = new ArrayList<>(List.of(
                Field.everywhere("id", queue.id()),
                Field.everywhere("label", queue.label().toString()),
                new Field(Column.everywhere("size").titled("ready"), Cell.of(queue.size())),
                Field.everywhere("leased", details.leased()),
                Field.everywhere("delayed", details.delayed()),
                Field.everywhere("dead", details.dead()),
                new Field(
                        Column.everywhere("oldestReadyMillis").titled("oldest"),
                        new Cell.Millis(details.oldestReadyMillis())),
                Field.onlyData("bytes", queue.bytes()),
                Field.onlyData("pushed", queue.pushed()),
                Field.onlyData("popped", queue.popped()),
                new Field(
                        Column.notPlain("maxDeliveries").titled("deliveries").rank(1),
                        Cell.Limit.onDeliveries(options.maxDeliveries())),
                new Field(
                        Column.notPlain("deadLetters").titled("dead letters").rank(1),
                        Cell.of(options.deadLettersOf(queue.label())))));
        List<Cell> traffic = TrafficColumns.cells(details.traffic());
        for (int i = 0; i < traffic.size(); i++) {
            fields.add(new Field(TrafficColumns.COLUMNS.get(i), traffic.get(i)));
        }
        fields.add(described.done().position());
        fields.addAll(SettingsColumns.fields(
                details.settings(), VisibilityTimeout.read(described, query -> operations.read(query, read.stale()))));
        List<Field> outcomes = new ArrayList<>(OutcomeColumns.fields(details.outcomes()));
        if (!shell.output().forPeople()) {
            fields.addAll(outcomes);
        }
        fields.addAll(SettingsColumns.lastFields(details.settings()));
        fields.add(new Field(
                SettingsColumns.column("groups", details.settings().fairness().fair()), Cell.of(details.groups())));
        (shell.output().forPeople() ? outcomes : fields).add(OutcomeColumns.cancelled(details.outcomes()));
        if (!shell.output().forPeople()) {
            fields.addAll(JobTimes.fields(details));
            fields.add(Field.onlyData("unconverted", details.unconverted()));
            fields.addAll(SettingsColumns.appendedFields(details.settings()));
            fields.add(heldGroups(details));
            fields.add(new Field(
                    Column.onlyJson("diagnosis"),
                    DiagnosisOutput.cell(details.traffic().diagnosis())));
            return shell.print(Result.one(fields));
        }
        fields.addAll(SettingsColumns.appendedFields(details.settings()));
        fields.add(heldGroups(details));
        // One line has no space for all.
        List<Result> further = new ArrayList<>(JobTimes.tables(details));
        if (!details.outcomes().equals(QueueOutcomes.NONE)) {
            further.add(0, Result.one(outcomes));
        }
        ExitCode code = shell.print(Result.one(fields));
        for (Result table : further) {
            shell.output().tell("");
            shell.print(table);
        }
        if (details.unconverted() > 0) {
            shell.output().tell("");
            shell.output()
                    .tell("becoming fair: " + details.unconverted() + " of "
                            + (queue.size() + details.leased() + details.delayed())
                            + " items have yet to join the turns");
        }
        details.traffic().diagnosis().ifPresent(diagnosis -> {
            shell.output().tell("");
            shell.output().tell(DiagnosisOutput.line(diagnosis, shell.output()));
        });
        return code;
    }

    private static Field heldGroups(QueueDetails details) {
        return new Field(
                SettingsColumns.column("heldGroups", details.heldGroups() > 0).titled("held groups"),
                Cell.of(details.heldGroups()));
    }
}
