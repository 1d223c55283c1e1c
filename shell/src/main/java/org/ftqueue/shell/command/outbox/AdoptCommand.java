package org.ftqueue.shell.command.outbox;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.util.List;
import java.util.stream.Collectors;
import org.ftqueue.api.Label;
import org.ftqueue.api.QueueCommand.ChangeClaims;
import org.ftqueue.internal.queue.OutboxReport;
import org.ftqueue.internal.text.ShellWord;
import org.ftqueue.outbox.relay.Adoption;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.invocation.Operations;
import org.ftqueue.shell.invocation.ShellCommand;
import org.ftqueue.shell.render.Field;
import org.ftqueue.shell.render.Result;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        name = "adopt",
        description = {
            "Give the outbox of a database to this cluster. The relays of its former owner stop.",
            "Use it for a new cluster, for a copied or renamed database, and after a restore."
        },
        footer = {
            "",
            "Examples:",
            "  ftq outbox adopt --database postgresql://shop@localhost/shop_dev --drop-rows",
            "  ftq outbox adopt --restored",
            "  ftq outbox adopt --sql --send-rows | sqlite3 db.sqlite3"
        })
final class AdoptCommand extends ShellCommand {
    private static final String CHOICE =
            "add --send-rows to run them in this cluster, or --drop-rows to delete them, as in a copy";

    @Mixin
    private DatabaseOptions options = new DatabaseOptions();

    @Option(names = "--send-rows", description = "Let the rows that wait become jobs of this cluster.")
    private boolean sendRows;

    @Option(names = "--drop-rows", description = "Delete the rows that wait.")
    private boolean dropRows;

    @Option(
            names = "--restored",
            description =
                    "Let the relays take each database of the cluster from which this one was restored or recovered.")
    private boolean restored;

    @Option(
            names = "--sql",
            description =
                    "Print the statements, and change nothing. Without --database or its file, they are for SQLite or H2.")
    private boolean sql;

    @Override
    protected ExitCode run(Invocation shell) throws IOException, InterruptedException {
        if (sendRows && dropRows) {
            throw Failure.usage("give --send-rows or --drop-rows, not both");
        } else if (restored && (sendRows || dropRows || sql || options.isGiven())) {
            throw Failure.usage("--restored is for all databases, and sends their rows; give it alone");
        }
        shell.clusterFor("'outbox adopt'");
        if (restored) {
            return adoptRestored(shell);
        } else if (sql && !options.isGiven()) {
            return printForFile(shell);
        }
        DatabaseUrl url = options.url(shell.environment().variables());
        try (Database database = Database.of(url, shell)) {
            return adopt(new Adoption(database, shell.client()), url, shell);
        } catch (SQLException e) {
            throw new Failure(
                    CreateTablesCommand.exitCode(e), "cannot adopt " + url + ": " + RelayLog.line(e.getMessage()));
        }
    }

    private ExitCode adopt(Adoption adoption, DatabaseUrl url, Invocation shell)
            throws SQLException, InterruptedException {
        if (adoption.isOwn() && dropRows && adoption.waitingRows() > 0) {
            throw new Failure(
                    ExitCode.REJECTED,
                    "this cluster owns " + url
                            + " already, so no row was deleted; if it is a copy under the same name, empty ftq_outbox and ftq_outbox_identity in it");
        } else if (adoption.isOwn()) {
            shell.output().remark("ftq: this cluster owns " + url + " already, so nothing was done");
            return ExitCode.APPLIED;
        }
        long rows = adoption.waitingRows();
        if (rows > 0 && !sendRows && !dropRows) {
            throw Failure.usage(adoption.owner() + ", and rows wait in it: " + rows + "; " + CHOICE);
        } else if (sql) {
            shell.output().remark("ftq: " + adoption.owner());
            return print(adoption.statements(dropRows), shell);
        }
        shell.confirm("take " + url + " (" + adoption.owner() + ")"
                + (rows == 0 ? "" : ", and " + (dropRows ? "delete" : "send") + " its waiting rows: " + rows));
        Label checkpoint = adoption.adopt(dropRows);
        adoption.oldCheckpoint()
                .ifPresent(old -> shell.output()
                        .remark("ftq: unless another database still uses the old checkpoint, run: ftq outbox forget "
                                + ShellWord.of(old)));
        return shell.print(Result.one(Field.everywhere("checkpoint", checkpoint)));
    }

    private ExitCode printForFile(Invocation shell) throws InterruptedException {
        if (!sendRows && !dropRows) {
            throw Failure.usage("rows may wait in that database; " + CHOICE);
        }
        OutboxReport report = Checkpoints.all(new Operations(shell));
        return print(Adoption.statementsForFile(shell.client(), report.owner(), report.checkpoints(), dropRows), shell);
    }

    private static ExitCode print(List<String> statements, Invocation shell) {
        String script = statements.stream().collect(Collectors.joining(";\n", "BEGIN;\n", ";\nCOMMIT;\n"));
        shell.output().write(script.getBytes(StandardCharsets.UTF_8));
        return ExitCode.APPLIED;
    }

    private static ExitCode adoptRestored(Invocation shell) {
        Operations operations = new Operations(shell);
        OutboxReport report = Checkpoints.all(operations);
        if (report.owner().restoredFrom() == 0
                && report.checkpoints().stream().noneMatch(entry -> entry.state() == OutboxReport.State.PAUSED)) {
            throw new Failure(
                    ExitCode.REJECTED,
                    "this cluster was not restored from level 10 or later; adopt each database whose relay asks for it, with --database");
        }
        shell.confirm("take the databases of the cluster from which this one was restored, whose relays then stop");
        Operations.Done done = operations.change(new ChangeClaims(ChangeClaims.Change.ADOPT_RESTORED));
        shell.output()
                .remark(
                        "the relays now take the backup's databases; any other needs --database, as its relay's log says");
        return operations.print(
                done, Field.everywhere("databases", report.checkpoints().size()));
    }
}
