package org.ftqueue.shell.command.outbox;

import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.ftqueue.api.RejectedException;
import org.ftqueue.outbox.once.StoredPushes;
import org.ftqueue.outbox.once.StoredPushes.Call;
import org.ftqueue.outbox.once.StoredPushes.State;
import org.ftqueue.outbox.relay.WaitingRows;
import org.ftqueue.outbox.relay.WaitingRows.Row;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.invocation.ShellCommand;
import org.ftqueue.shell.render.Cell;
import org.ftqueue.shell.render.Column;
import org.ftqueue.shell.render.Field;
import org.ftqueue.shell.render.Result;
import org.ftqueue.shell.render.Table;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "unsent",
        description = {
            "List the pushes that are committed in a database and have not reached the cluster.",
            "A row of ftq_outbox is waiting or refused. Pushes that 0.7.0 to 0.9.0 have left in ftq_once",
            "are unsent, undecided (the cluster no longer knows), or foreign (of another cluster)."
        },
        footer = {
            "",
            "Examples:",
            "  ftq outbox unsent --database postgresql://shop@localhost/shop",
            "  ftq outbox unsent --database-file shop.url --drop 4711"
        })
final class UnsentCommand extends ShellCommand {
    private static final int MOST_LISTED = 10_000;
    /** The id of a call has 16 hexadecimal digits. */
    private static final String ROW_ID = "[0-9]{1,15}";

    private static final Table<Line> LINES = new Table<Line>()
            .column(Column.everywhere("call").titled("id"), Line::id)
            .column(
                    Column.everywhere("job"),
                    line -> line.call().map(call -> call.job().split("@", 2)[0]))
            .column(Column.onlyData("idempotencyKey"), line -> line.call().map(Call::job))
            .column(
                    Column.everywhere("queue").titled("job's queue"),
                    line -> line.call().map(Call::queue))
            .column(Column.everywhere("pushesTo").titled("pushes to"), line -> new Cell.Names(line.targets()))
            .column(
                    Column.everywhere("ageMillis").titled("age"),
                    line -> new Cell.Millis(line.age().toMillis()))
            .column(Column.everywhere("state"), Line::state)
            .column(Column.notPlain("batch"), line -> line.row().flatMap(Row::batch))
            .column(Column.notPlain("refusal"), line -> line.row().flatMap(Row::refusal));

    /** A row of {@code ftq_outbox}, or a call of once in {@code ftq_once}. */
    private record Line(
            String id, List<String> targets, Duration age, String state, Optional<Row> row, Optional<Call> call) {
        static Line of(Row row) {
            return new Line(
                    Long.toString(row.id()),
                    row.queue().isEmpty() ? List.of() : List.of(row.queue()),
                    row.age(),
                    row.refusal().isPresent() ? "refused" : "waiting",
                    Optional.of(row),
                    Optional.empty());
        }

        static Line of(Call call) {
            String state = call.state().name().toLowerCase(Locale.ROOT);
            return new Line(call.id(), call.targets(), call.age(), state, Optional.empty(), Optional.of(call));
        }
    }

    @Mixin
    private DatabaseOptions options = new DatabaseOptions();

    @Parameters(
            paramLabel = "ID",
            arity = "0..*",
            description = "Ids from the first column of the list (default: list all).")
    private List<String> ids = new ArrayList<>();

    @Option(names = "--send", description = "Send these pushes of ftq_once now, with your rights.")
    private boolean send;

    @Option(names = "--drop", description = "Give up these pushes. The other writes of their transactions stay.")
    private boolean drop;

    @Override
    protected ExitCode run(Invocation shell) throws IOException {
        if (send && drop) {
            throw Failure.usage("give --send or --drop, not both");
        } else if ((send || drop) && ids.isEmpty()) {
            throw Failure.usage("name the pushes; 'ftq outbox unsent' lists their ids in its first column");
        } else if (send && ids.stream().anyMatch(id -> id.matches(ROW_ID))) {
            throw Failure.usage(
                    "only a relay sends a row of ftq_outbox; remove the cause of its refusal, or start a relay");
        }
        DatabaseUrl url = options.url(shell.environment().variables());
        shell.clusterFor("'outbox unsent'");
        try (Database database = Database.of(url, shell)) {
            StoredPushes unsent = new StoredPushes(database, shell.client());
            WaitingRows outbox = new WaitingRows(database);
            if (!outbox.exist()) {
                shell.output()
                        .remark(
                                "ftq: warning: " + url
                                        + " has no ftq_outbox; run 'ftq outbox create-tables', or on PostgreSQL add ?schema=NAME to the URL");
            }
            List<Row> rows = ids.isEmpty() ? outbox.oldest(MOST_LISTED) : named(outbox);
            List<Call> calls = ids.isEmpty() ? unsent.list(id -> true, MOST_LISTED) : named(unsent);
            if (send || drop) {
                confirm(shell, rows.size(), calls);
                int done = calls.size();
                repair(shell, unsent, calls);
                for (Row row : rows) {
                    if (outbox.drop(row)) {
                        done++;
                    } else {
                        shell.output().remark("ftq: row " + row.id() + " has been sent or deleted in the meantime");
                    }
                }
                return shell.print(Result.one(Field.everywhere(send ? "sent" : "dropped", done)));
            } else if (rows.size() == MOST_LISTED || calls.size() == MOST_LISTED) {
                shell.output().remark("ftq: only the first " + MOST_LISTED + " of each table are listed");
            }
            return shell.print(LINES.of(
                    "calls",
                    Stream.concat(rows.stream().map(Line::of), calls.stream().map(Line::of))
                            .toList()));
        } catch (SQLException e) {
            throw new Failure(
                    CreateTablesCommand.exitCode(e),
                    "cannot use the tables in " + url + ": " + RelayLog.line(e.getMessage()));
        }
    }

    private List<Row> named(WaitingRows outbox) throws SQLException {
        List<Row> rows = new ArrayList<>();
        for (String id : new LinkedHashSet<>(ids)) {
            if (id.matches(ROW_ID)) {
                rows.add(outbox.find(Long.parseLong(id)).orElseThrow(() -> unknown(id)));
            }
        }
        return rows;
    }

    private List<Call> named(StoredPushes unsent) throws SQLException {
        Set<String> missing = new LinkedHashSet<>(ids);
        missing.removeIf(id -> id.matches(ROW_ID));
        List<Call> calls = missing.isEmpty() ? List.of() : unsent.list(missing::contains, missing.size());
        calls.forEach(call -> missing.remove(call.id()));
        if (!missing.isEmpty()) {
            throw unknown(missing.iterator().next());
        }
        return calls;
    }

    private static Failure unknown(String id) {
        return new Failure(
                ExitCode.REJECTED,
                "'" + Cell.visible(id)
                        + "' is no unsent call or row in this database, so nothing was done; list them again");
    }

    private void confirm(Invocation shell, int rows, List<Call> calls) {
        long foreign =
                calls.stream().filter(call -> call.state() == State.FOREIGN).count();
        String risks = foreign == 0
                ? ""
                : "; " + foreign + " of these calls " + (foreign == 1 ? "belongs" : "belong")
                        + " to another cluster, "
                        + (send ? "so the pushes go to the wrong one, or to both" : "which may still need the pushes")
                        + " (if it still exists, connect to it instead)";
        long unknown =
                calls.stream().filter(call -> call.state() == State.UNDECIDED).count();
        if (unknown > 0) {
            risks += "; the cluster cannot tell whether " + unknown + " of these calls were sent before"
                    + (send ? ", so their jobs may be doubled" : "");
        }
        List<String> parts = new ArrayList<>();
        if (rows > 0) {
            parts.add(rows + (rows == 1 ? " row" : " rows"));
        }
        if (!calls.isEmpty()) {
            parts.add(calls.size() + (calls.size() == 1 ? " call" : " calls"));
        }
        shell.confirmWithoutCluster(
                (send ? "send" : "give up") + " the pushes of " + String.join(" and ", parts) + risks);
    }

    private void repair(Invocation shell, StoredPushes unsent, List<Call> calls) throws SQLException {
        for (Call call : calls) {
            try {
                if (send) {
                    unsent.send(call);
                } else {
                    unsent.drop(call);
                }
            } catch (RejectedException e) {
                shell.output()
                        .remark("ftq: call " + call.id() + " is refused; calls done before it: " + calls.indexOf(call));
                throw e;
            }
        }
    }
}
