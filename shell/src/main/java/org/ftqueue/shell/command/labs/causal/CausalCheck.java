package org.ftqueue.shell.command.labs.causal;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.ftqueue.lab.causal.check.Guarantee;
import org.ftqueue.lab.causal.check.History;
import org.ftqueue.lab.causal.record.RecordedRun;
import org.ftqueue.lab.causal.record.RunHistory;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.invocation.ReadingCommand;
import org.ftqueue.shell.render.Cell;
import org.ftqueue.shell.render.Column;
import org.ftqueue.shell.render.Field;
import org.ftqueue.shell.render.Result;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

@Command(
        name = "check",
        description = {
            "Check a recorded run: the reads of clients, and the order in which writes became visible.",
            "Each guarantee gets its own result: ok, broken, or unfinished if some writes have not arrived yet.",
            "Exit code 1 if a guarantee is broken, 3 if none is broken but some are unfinished, 7 if a record is",
            "damaged.",
            "Plain output has two columns, separated by a tab: guarantee, result."
        },
        footer = {"", "Examples:", "  ftq causal check", "  ftq causal check /tmp/run -o json"})
final class CausalCheck extends ReadingCommand {
    private static final List<Column> COLUMNS =
            List.of(Column.everywhere("guarantee"), Column.everywhere("result"), Column.notPlain("found"));

    @Mixin
    private RecordArgument record;

    @Override
    protected ExitCode run(Invocation shell) throws IOException {
        return print(record.read(shell), shell);
    }

    /** Prints a row for each guarantee; the code says how the whole is. */
    static ExitCode print(RecordedRun record, Invocation shell, Field... more) {
        History history = RunHistory.of(record);
        List<List<Cell>> rows = new ArrayList<>();
        ExitCode code = ExitCode.APPLIED;
        for (Guarantee guarantee : Guarantee.values()) {
            Optional<String> violation = guarantee.violation(history);
            boolean unfinished = guarantee == Guarantee.EVERYTHING_ARRIVED;
            if (violation.isPresent() && code != ExitCode.REJECTED) {
                code = unfinished ? ExitCode.EMPTY : ExitCode.REJECTED;
            }
            rows.add(Cell.row(
                    guarantee.text(),
                    violation.isEmpty() ? "ok" : unfinished ? "unfinished" : "broken",
                    violation.map(why -> withoutName(guarantee, why))));
        }
        List<Field> about = new ArrayList<>(List.of(more));
        about.add(Field.onlyData("run", record.run()));
        about.add(Field.onlyData("operations", history.operations().size()));
        shell.print(Result.rows("guarantees", COLUMNS, rows, about.toArray(Field[]::new)));
        return code;
    }

    private static String withoutName(Guarantee guarantee, String violation) {
        String name = guarantee.text() + ": ";
        return violation.startsWith(name) ? violation.substring(name.length()) : violation;
    }
}
