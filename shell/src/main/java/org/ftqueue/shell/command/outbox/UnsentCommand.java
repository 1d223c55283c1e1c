package org.ftqueue.shell.command.outbox;

import java.io.IOException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.ftqueue.api.RejectedException;
import org.ftqueue.outbox.StoredPushes;
import org.ftqueue.outbox.StoredPushes.Call;
import org.ftqueue.outbox.StoredPushes.State;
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
            "List the calls of once whose pushes wait in ftq_once, or send or drop them.",
            "A refused call holds back the later calls of its job, which are listed after it.",
            "A call is unsent, undecided (the cluster no longer knows), or foreign (of another cluster)."
        },
        footer = {
            "",
            "Examples:",
            "  ftq outbox unsent --database postgresql://shop@localhost/shop",
            "  ftq outbox unsent --database-file shop.url --drop 1c9f04b2a7e35d18"
        })
final class UnsentCommand extends ShellCommand {
    private static final int MOST_LISTED = 10_000;
    private static final Table<Call> CALLS = new Table<Call>()
            .column(Column.everywhere("call"), Call::id)
            .column(Column.everywhere("job"), call -> call.job().split("@", 2)[0])
            .column(Column.onlyData("idempotencyKey"), Call::job)
            .column(Column.everywhere("queue"), Call::queue)
            .column(Column.everywhere("pushesTo").titled("pushes to"), call -> new Cell.Names(call.targets()))
            .column(
                    Column.everywhere("ageMillis").titled("age"),
                    call -> new Cell.Millis(call.age().toMillis()))
            .column(Column.everywhere("state"), call -> call.state().name().toLowerCase(Locale.ROOT));

    @Mixin
    private DatabaseOptions options = new DatabaseOptions();

    @Parameters(
            paramLabel = "CALL",
            arity = "0..*",
            description = "Calls from the first column of the list (default: list all).")
    private List<String> ids = new ArrayList<>();

    @Option(names = "--send", description = "Send the pushes of these calls now, with your rights.")
    private boolean send;

    @Option(names = "--drop", description = "Give up all pushes of these calls. Their database writes stay.")
    private boolean drop;

    @Override
    protected ExitCode run(Invocation shell) throws IOException {
        if (send && drop) {
            throw Failure.usage("give --send or --drop, not both");
        } else if ((send || drop) && ids.isEmpty()) {
            throw Failure.usage("name the calls; 'ftq outbox unsent' lists them in its first column");
        }
        DatabaseUrl url = options.url(shell.environment().variables());
        shell.raftCluster("'outbox unsent'");
        try (Database database = Database.of(url, shell)) {
            StoredPushes unsent = new StoredPushes(database, shell.client());
            List<Call> calls = ids.isEmpty() ? unsent.list(id -> true, MOST_LISTED) : named(unsent);
            if (send || drop) {
                return repair(shell, unsent, calls);
            } else if (calls.size() == MOST_LISTED) {
                shell.output().remark("ftq: only the first " + MOST_LISTED + " calls are listed");
            } else if (calls.isEmpty() && shell.output().forPeople()) {
                shell.output()
                        .remark(
                                "ftq: only one ftq_once was read; for a tenant's on PostgreSQL, add ?schema=NAME to the URL");
            }
            return shell.print(CALLS.of("calls", calls));
        } catch (SQLException e) {
            throw new Failure(
                    CreateTablesCommand.exitCode(e),
                    "cannot use ftq_once in " + url + ": " + RelayLog.line(e.getMessage()));
        }
    }

    private List<Call> named(StoredPushes unsent) throws SQLException {
        Set<String> missing = new LinkedHashSet<>(ids);
        List<Call> calls = unsent.list(missing::contains, missing.size());
        calls.forEach(call -> missing.remove(call.id()));
        if (!missing.isEmpty()) {
            throw new Failure(
                    ExitCode.REJECTED,
                    "'" + Cell.visible(missing.iterator().next())
                            + "' is no unsent call in this database, so nothing was done; list the calls again");
        }
        return calls;
    }

    private ExitCode repair(Invocation shell, StoredPushes unsent, List<Call> calls) throws SQLException {
        long foreign =
                calls.stream().filter(call -> call.state() == State.FOREIGN).count();
        if (foreign > 0) {
            shell.output()
                    .remark("ftq: warning: " + foreign + " of these calls " + (foreign == 1 ? "belongs" : "belong")
                            + " to another cluster, "
                            + (send
                                    ? "so the pushes go to the wrong one, or to both"
                                    : "which may still need the pushes")
                            + "; if it still exists, connect to it instead");
        }
        long unknown =
                calls.stream().filter(call -> call.state() == State.UNDECIDED).count();
        if (unknown > 0) {
            shell.output()
                    .remark("ftq: warning: the cluster cannot tell whether " + unknown
                            + " of these calls were sent before" + (send ? ", so their jobs may be doubled" : ""));
        }
        shell.confirm((send ? "send" : "give up") + " the pushes of " + calls.size()
                + (calls.size() == 1 ? " call" : " calls"));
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
        return shell.print(Result.one(Field.everywhere(send ? "sent" : "dropped", calls.size())));
    }
}
