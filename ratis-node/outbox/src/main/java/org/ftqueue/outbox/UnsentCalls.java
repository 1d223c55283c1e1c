package org.ftqueue.outbox;

import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.ftqueue.api.Label;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.SentReport;
import org.ftqueue.client.FtqClient;
import org.ftqueue.client.JobRun;
import org.ftqueue.client.JobStates;
import org.ftqueue.client.RelayAccess;
import org.ftqueue.outbox.OwedRows.Head;

/**
 * Lists and repairs the calls of once whose pushes the cluster lacks. For FTQueue's own shell, not for applications. Methods block, and
 * throw the exceptions of the database and of the client.
 */
public final class UnsentCalls {
    private final OnceDatabase database;
    private final JobStates cluster;

    /** What the cluster knows of a call's pushes. */
    public enum State {
        UNSENT,
        /** It no longer knows whether it has stored them. */
        UNDECIDED,
        /** The job is of another cluster. */
        FOREIGN
    }

    /**
     * One call of once.
     *
     * @param id its serial, in 16 hexadecimal digits
     * @param job the idempotency key
     * @param queue of the job
     * @param targets the queues of its pushes
     * @param age since its run began
     * @param row its name in the table
     */
    public record Call(
            String id, String job, String queue, List<String> targets, Duration age, State state, String row) {}

    public UnsentCalls(DataSource database, FtqClient client) {
        this.database = new OnceDatabase(database);
        this.cluster = RelayAccess.statesOf(client);
    }

    /** Returns at most so many calls whose ids are accepted. Those of a job are in the order of their commits. */
    public List<Call> list(Predicate<String> ids, int most) throws SQLException {
        List<Call> calls = new ArrayList<>();
        List<OnceTable.Due> page = List.of();
        do {
            OnceTable.Id after = page.isEmpty()
                    ? new OnceTable.Id("", "")
                    : page.get(page.size() - 1).id();
            page = database.autoCommitted(table -> new OwedRows(table).unconfirmed(after));
            List<Head> heads = Head.among(page);
            SentReport report = cluster.sent(Head.serialsOf(heads));
            for (int i = 0; i < heads.size() && calls.size() < most; i++) {
                String id = HexFormat.of().toHexDigits(heads.get(i).name().serial());
                if (!report.sent().get(i) && ids.test(id)) {
                    calls.add(describe(id, heads.get(i), report));
                }
            }
        } while (page.size() == OwedRows.PAGE_ROWS && calls.size() < most);
        return calls;
    }

    private Call describe(String id, Head head, SentReport report) throws SQLException {
        OnceTable.Due row = head.row();
        List<String> targets =
                database.autoCommitted(table -> table.outcome(row.id())).flatMap(ReplayableRows::decode).stream()
                        .flatMap(outcome -> outcome.output().commands().stream())
                        .flatMap(command ->
                                command instanceof QueueCommand.Push push ? Stream.of(push.queue()) : Stream.empty())
                        .map(queue -> queue instanceof QueueRef.ByLabel named
                                ? named.label().toString()
                                : queue.toString())
                        .distinct()
                        .toList();
        State own = head.isDecidableBy(report) ? State.UNSENT : State.UNDECIDED;
        return new Call(
                id,
                row.id().key(),
                row.jobs().list().get(0).queue().toString(),
                targets,
                Duration.ofMillis(Math.max(
                        0, row.nowMillis() - OwedRows.UNCONFIRMED - head.name().takenMillis())),
                head.name().setId() == report.setId() ? own : State.FOREIGN,
                row.id().name());
    }

    /** Sends the pushes with the rights of this client, and leaves the row to the cleanup. */
    public void send(Call call) throws SQLException {
        for (Head head : Head.among(database.autoCommitted(table ->
                table.select(Long.toString(OwedRows.UNDECIDED), "job_key = ? AND name = ?", call.job, call.row)))) {
            new OwedSweep(database, cluster, 0, problem -> {}).sendNow(head, call.state == State.FOREIGN);
        }
    }

    /** Gives the pushes up. The cluster notes the serial as sent, so that a run which has them in its memory skips them. */
    public void drop(Call call) throws SQLException {
        String delete = "DELETE FROM ftq_once WHERE job_key = ? AND name = ?";
        // Fails without the privilege, before the cluster is changed.
        database.autoCommitted(
                table -> table.update(Statements.TIMEOUT_SECONDS, delete + " AND 1 = 0", call.job, call.row));
        // A serial must guard an operation. A late close of a batch that does not exist does nothing.
        QueueCommand nothing = new QueueCommand.CloseBatch(Label.of("ftq.dropped." + call.id));
        cluster.send(
                new JobRun.Output(List.of(nothing), Optional.empty(), HexFormat.fromHexDigitsToLong(call.id)), true);
        database.autoCommitted(table -> table.update(Statements.TIMEOUT_SECONDS, delete, call.job, call.row));
    }
}
