package org.ftqueue.shell.command.definitions;

import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ftqueue.shell.command.definitions.file.Written;
import org.ftqueue.shell.render.Cell;
import org.ftqueue.shell.render.Column;
import org.ftqueue.shell.render.Field;
import org.ftqueue.shell.render.Format;
import org.ftqueue.shell.render.Output;
import org.ftqueue.shell.render.Table;
import org.ftqueue.shell.render.Visible;

/** Prints a plan: as data in JSON and CSV, and otherwise as text, also into the log of a pipeline. */
record PlanOutput(Plan plan, Output output, boolean forced) {
    private static final Table<Change.Value> VALUES = new Table<Change.Value>()
            .column(Column.everywhere("key"), Change.Value::key)
            .column(Column.everywhere("from"), value -> value.from().map(Written::text))
            .column(Column.everywhere("to"), value -> value.to().map(Written::text));

    private static final Table<Change> CHANGES = new Table<Change>()
            .column(Column.everywhere("action"), change -> change.action().word())
            .column(Column.everywhere("kind"), Change::kind)
            .column(Column.everywhere("name"), Change::name)
            .column(Column.onlyJson("values"), change -> VALUES.inside(change.values()));

    /** Returns whether the format is for programs. */
    static boolean isData(Output output) {
        return output.format() == Format.JSON || output.format() == Format.CSV;
    }

    void print() {
        if (isData(output)) {
            output.print(CHANGES.of(
                    "changes",
                    plan.changes(),
                    field("notes", plan.notes()),
                    field("warnings", plan.warnings()),
                    field("needsForce", plan.losses()),
                    field("refusals", plan.refusals())));
            if (output.format() == Format.CSV) {
                remarks().forEach(output::remark);
            }
            return;
        }
        plan.changes().forEach(this::print);
        if (plan.changes().isEmpty()) {
            output.tell(plan.refusals().isEmpty() ? "No changes." : "No plan.");
        } else {
            long added = count(Change.Action.ADD);
            long removed = count(Change.Action.REMOVE);
            output.tell("Plan: " + added + " to add, " + (plan.changes().size() - added - removed) + " to change, "
                    + removed + " to remove.");
        }
        remarks().forEach(line -> output.tell(Visible.line(output.suggestions().completed(line))));
    }

    private void print(Change change) {
        output.tell(change.action().sign() + " " + change.title()
                + (change.action() == Change.Action.ADOPT ? " (belongs to the file from now on)" : ""));
        for (Change.Value value : change.values()) {
            char sign = value.from().isEmpty() ? '+' : value.to().isEmpty() ? '-' : '~';
            output.tell("    " + sign + " " + Written.quoted(value.key()) + ": "
                    + Stream.concat(value.from().stream(), value.to().stream())
                            .map(each ->
                                    each.text().isEmpty() && change.kind().equals("queue") ? "(default)" : each.yaml())
                            .collect(Collectors.joining(" -> ")));
        }
    }

    private long count(Change.Action action) {
        return plan.changes().stream()
                .filter(change -> change.action() == action)
                .count();
    }

    private Stream<String> remarks() {
        return Stream.of(
                        titled("Note", plan.notes()),
                        titled("Warning", plan.warnings()),
                        titled(forced ? "Forced" : "Needs --force", plan.losses()),
                        titled("Cannot be applied", plan.refusals()))
                .flatMap(Function.identity());
    }

    private static Stream<String> titled(String title, List<String> lines) {
        return lines.stream().distinct().map(line -> title + ": " + line);
    }

    private static Field field(String name, List<String> lines) {
        return new Field(
                Column.onlyJson(name), new Cell.Names(lines.stream().distinct().toList()));
    }
}
