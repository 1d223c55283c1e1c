package org.ftqueue.outbox.once;

import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.ftqueue.api.Checkpoints;
import org.ftqueue.api.ItemState;
import org.ftqueue.api.JobCommand.SendOnce;
import org.ftqueue.api.Label;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.OutcomeUnknownException;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.Reason;
import org.ftqueue.api.RejectionDetail;
import org.ftqueue.api.UnavailableException;
import org.ftqueue.client.FtqClient;
import org.ftqueue.client.WorkItem;
import org.ftqueue.internal.queue.SentReport;
import org.ftqueue.internal.wire.WireException;
import org.ftqueue.internal.wire.queue.JobOps;
import org.ftqueue.internal.worker.JobRun;
import org.ftqueue.internal.worker.JobStates;
import org.ftqueue.internal.worker.RelayAccess;
import org.ftqueue.outbox.relay.Statements;

/**
 * Sends the pushes that 0.6.0 to 0.9.0 have stored in {@code ftq_once}; {@code docs/internals/storage.md} has their rows. Each has a serial,
 * by which the cluster or the job's item knows whether it was sent, so workers of any version may do this at once. For FTQueue's own shell,
 * not for applications. Methods block, and throw the exceptions of the database and of the client.
 *
 * @hidden
 */
@SuppressWarnings("InvalidBlockTag") // Error Prone does not know @hidden.
public final class StoredPushes {
    /** Is added to {@code check_at_ms} until the cluster is known to have the pushes, so no cleanup deletes the row. */
    static final long UNCONFIRMED = 1L << 62;

    /** The {@code check_at_ms} of a row that waits for an operator. It is never due. */
    static final long UNDECIDED = UNCONFIRMED + (1L << 61);

    private static final int PAGE_ROWS = 500;

    /** For the difference between the clocks of database and cluster, and the pause of a postponed row. */
    private static final long MARGIN_MILLIS = 120_000;

    /** So long after its take, a job whose status cannot be read is no longer waited for. */
    private static final long UNKNOWN_JOB_MILLIS = TimeUnit.MINUTES.toMillis(10);

    /** The time of the take, the delivery, the serial and the cluster. So the names of a job sort in the order of their commits. */
    private static final Pattern NAME =
            Pattern.compile("ftq\\.pushes ([0-9a-f]{16}) [0-9a-f]{8} ([0-9a-f]{16}) ([0-9a-f]{16})");

    private static final Pattern NUMBER = Pattern.compile("[0-9]{1,18}");
    private static final HexFormat HEX = HexFormat.of();

    private final OnceDatabase database;
    private final JobStates cluster;

    /** What the cluster knows of a call's pushes. */
    public enum State {
        UNSENT,
        /** It no longer knows whether it has stored them, or a restore has dropped their job. */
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

    private enum Job {
        WILL_RUN,
        OVER,
        /** It may still run, so it keeps the members of its batch. */
        UNKNOWN_FOR_LONG,
        /** A restore has dropped it. Its pushes have probably run before that. */
        NOT_IN_BACKUP
    }

    /** An unconfirmed row, without its commands. */
    private record Head(OnceTable.Due row, long takenMillis, long serial, long setId) {
        long ageMillis() {
            return Math.max(0, row.nowMillis() - UNCONFIRMED - takenMillis);
        }

        /** Returns whether the cluster would still know the serial if it had been sent. */
        boolean isDecidableBy(SentReport report) {
            long seenUnsentMillis = row.checkAtMillis() - UNCONFIRMED - MARGIN_MILLIS;
            return row.checkAtMillis() < UNDECIDED
                    && report.forgottenMillis() < Math.max(takenMillis, seenUnsentMillis);
        }
    }

    /** Reaches the table that a connection finds by itself. */
    public StoredPushes(DataSource database, FtqClient client) {
        this(new OnceDatabase(database), RelayAccess.statesOf(client));
    }

    StoredPushes(OnceDatabase database, JobStates cluster) {
        this.database = database;
        this.cluster = cluster;
    }

    // ---- pushes in the call's own row

    /** Stores the commands of a row that an earlier run of this job has committed, unless its item has their serial. */
    static void replay(WorkItem item, OnceOutcome.Commands stored) {
        JobRun run = JobRun.of(item);
        long[] ranges = NUMBER.matcher(run.reserved(Checkpoints.ONCE).orElse(""))
                .results()
                .mapToLong(number -> Long.parseLong(number.group()))
                .toArray();
        for (int i = 0; i + 1 < ranges.length; i += 2) {
            if (stored.serial() != 0 && ranges[i] <= stored.serial() && stored.serial() < ranges[i] + ranges[i + 1]) {
                return;
            }
        }
        List<QueueCommand> commands = stored.list().stream()
                .map(command -> moved(command, stored.batch(), item.batch()))
                .toList();
        if (commands.stream()
                .allMatch(command -> command instanceof QueueCommand.Push push
                        && (push.options().batch().isEmpty()
                                || push.options().batch().equals(item.batch())))) {
            String json = LongStream.concat(LongStream.of(ranges), LongStream.of(stored.serial(), 1))
                    .mapToObj(Long::toString)
                    .collect(Collectors.joining(",", "[", "]"));
            run.storeReserved(Checkpoints.ONCE, json, commands);
            return;
        }
        // The run may have opened their batch, or added members to it, before this call.
        for (QueueCommand command : commands) {
            if (command instanceof QueueCommand.Push push) {
                item.push(push);
            } else if (command instanceof QueueCommand.OpenBatch open) {
                item.openBatch(open.batch());
            } else if (command instanceof QueueCommand.CloseBatch close) {
                item.closeBatch(close.name());
            }
        }
    }

    /** The job's earlier batch may have ended, and would refuse members for ever. */
    private static QueueCommand moved(QueueCommand command, Optional<Label> then, Optional<Label> now) {
        if (then.isEmpty()) {
            return command;
        } else if (command instanceof QueueCommand.Push push
                && push.options().batch().equals(then)) {
            return new QueueCommand.Push(
                    push.queue(),
                    push.items(),
                    now.map(push.options()::inBatch).orElseGet(push.options()::withoutBatch));
        } else if (command instanceof QueueCommand.OpenBatch open
                && open.batch().parent().equals(then)) {
            return new QueueCommand.OpenBatch(now.map(open.batch()::inBatch).orElseGet(open.batch()::withoutParent));
        }
        return command;
    }

    // ---- pushes in a row of their own

    /**
     * Confirms the rows of this cluster that it has, and sends those whose job has ended.
     *
     * @param problems gets a line for each job whose pushes are refused
     */
    void sweep(Consumer<String> problems) throws SQLException {
        long setId = cluster.setId();
        Map<String, Job> jobs = new HashMap<>();
        String own = HEX.toHexDigits(setId);
        for (List<Head> page = setId == 0 ? List.of() : pageAfter(List.of(), UNDECIDED - 1, own);
                !page.isEmpty();
                page = pageAfter(page, UNDECIDED - 1, own)) {
            SentReport report = reportOn(page);
            List<OnceTable.Due> settled = new ArrayList<>();
            List<OnceTable.Due> undecided = new ArrayList<>();
            List<OnceTable.Due> waiting = new ArrayList<>();
            for (int i = 0; i < page.size() && report.setId() == setId; i++) {
                Head head = page.get(i);
                if (report.sent().get(i)) {
                    settled.add(head.row);
                } else if (!head.isDecidableBy(report)
                        || jobs.computeIfAbsent(head.row.id().key(), key -> jobOf(head)) == Job.NOT_IN_BACKUP) {
                    undecided.add(head.row);
                } else {
                    (sendIfEnded(head, jobs, problems) ? settled : waiting).add(head.row);
                }
            }
            database.autoCommitted(table -> table.apply(OnceTable.Verdict.CHECK_AGAIN, settled)
                    + table.checkAt(now(table), waiting)
                    + table.checkAt(Long.toString(UNDECIDED), undecided));
            if (!undecided.isEmpty()) {
                Sweeper.LOG.log(
                        System.Logger.Level.ERROR,
                        "the cluster no longer knows whether it has had the pushes of " + undecided.size()
                                + " rows of ftq_once, such as of job "
                                + undecided.get(0).id().key() + "; send or drop them with 'ftq outbox unsent'");
            }
        }
    }

    /** After a refusal, the job's later rows wait too. */
    private boolean sendIfEnded(Head head, Map<String, Job> jobs, Consumer<String> problems) {
        String key = head.row.id().key();
        if (jobs.get(key) == Job.WILL_RUN) {
            return false;
        }
        try {
            send(head, jobs.get(key) == Job.OVER);
            return true;
        } catch (UnavailableException | OutcomeUnknownException away) {
            throw away;
        } catch (SQLException | RuntimeException e) {
            jobs.put(key, Job.WILL_RUN);
            problems.accept(
                    "the pushes of job " + key + " wait in ftq_once: " + e.getMessage() + "; see 'ftq outbox unsent'");
            return false;
        }
    }

    /** Writes the row first, since its commit may be visible before it is durable. {@code late} is that of {@link SendOnce}. */
    private void send(Head head, boolean late) throws SQLException {
        List<byte[]> found = new ArrayList<>();
        new JdbcTransactions(database.source()).run(connection -> {
            OnceTable table = new OnceTable(connection, database.schema());
            table.touch(head.row.id(), "TRUE");
            return table.outcome(head.row.id()).map(found::add).orElse(false);
        });
        for (byte[] outcome : found) {
            send(head.serial, OnceOutcome.decode(outcome).commands().list(), late);
        }
    }

    private void send(long serial, List<QueueCommand> commands, boolean late) {
        cluster.execute(new QueueCommand.Transaction(
                Stream.concat(Stream.of(new SendOnce(serial, commands.size(), late)), commands.stream())
                        .toList()));
    }

    private Job jobOf(Head head) {
        RowJobs.Job job = head.row.jobs().list().get(0);
        Outcome outcome = cluster.of(job.queue(), job.id()).join().outcome();
        if (outcome instanceof Outcome.Applied applied) {
            ItemState state = JobOps.STATUS.decodeReply(applied.reply()).state();
            return state == ItemState.DONE || state == ItemState.DEAD ? Job.OVER : Job.WILL_RUN;
        }
        if (!(outcome instanceof Outcome.Rejected refusal) || refusal.reason() == Reason.NO_LEADER) {
            throw new UnavailableException("the cluster does not tell the status of jobs");
        } else if (refusal.reason() == Reason.ACCESS_DENIED
                || refusal.detail().orElse(null) instanceof RejectionDetail.Moved) {
            return head.ageMillis() > UNKNOWN_JOB_MILLIS ? Job.UNKNOWN_FOR_LONG : Job.WILL_RUN;
        }
        return switch (refusal.reason()) {
            case ITEM_GONE, NO_SUCH_QUEUE -> Job.OVER;
            case NO_SUCH_ITEM -> Job.NOT_IN_BACKUP;
            default -> Job.WILL_RUN;
        };
    }

    /** Returns the next unconfirmed rows whose names end so, by job and in the order of their commits. */
    private List<Head> pageAfter(List<Head> page, long latestCheck, String ending) throws SQLException {
        OnceTable.Id last = page.isEmpty()
                ? new OnceTable.Id("", "")
                : page.get(page.size() - 1).row.id();
        return select(
                "check_at_ms BETWEEN " + UNCONFIRMED + " AND " + latestCheck + " AND name LIKE ? AND (job_key > ? OR"
                        + " job_key = ? AND name > ?) ORDER BY job_key, name LIMIT " + PAGE_ROWS,
                "ftq.pushes %" + ending,
                last.key(),
                last.key(),
                last.name());
    }

    private List<Head> select(String condition, Object... parameters) throws SQLException {
        List<Head> heads = new ArrayList<>();
        for (OnceTable.Due row : database.autoCommitted(table -> table.select(now(table), condition, parameters))) {
            Matcher name = NAME.matcher(row.id().name());
            if (name.matches()) {
                heads.add(new Head(
                        row,
                        HexFormat.fromHexDigitsToLong(name.group(1)),
                        HexFormat.fromHexDigitsToLong(name.group(2)),
                        HexFormat.fromHexDigitsToLong(name.group(3))));
            }
        }
        return heads;
    }

    private SentReport reportOn(List<Head> page) {
        return cluster.sent(page.stream().map(Head::serial).toList());
    }

    private static String now(OnceTable table) {
        return UNCONFIRMED + " + " + table.dialect().nowMillis();
    }

    // ---- for an operator

    /** Returns at most so many unsent calls whose ids are accepted; none without the table. Those of a job are in the order of their commits. */
    public List<Call> list(Predicate<String> ids, int most) throws SQLException {
        List<Call> calls = new ArrayList<>();
        if (!database.autoCommitted(OnceTable::exists)) {
            return calls;
        }
        for (List<Head> page = pageAfter(List.of(), Long.MAX_VALUE, "");
                !page.isEmpty() && calls.size() < most;
                page = pageAfter(page, Long.MAX_VALUE, "")) {
            SentReport report = reportOn(page);
            for (int i = 0; i < page.size() && calls.size() < most; i++) {
                if (!report.sent().get(i) && ids.test(HEX.toHexDigits(page.get(i).serial))) {
                    calls.add(describe(page.get(i), report));
                }
            }
        }
        return calls;
    }

    private Call describe(Head head, SentReport report) throws SQLException {
        OnceTable.Id id = head.row.id();
        State own = head.isDecidableBy(report) ? State.UNSENT : State.UNDECIDED;
        return new Call(
                HEX.toHexDigits(head.serial),
                id.key(),
                head.row.jobs().list().get(0).queue().toString(),
                database.autoCommitted(table -> table.outcome(id))
                        .map(StoredPushes::targetsOf)
                        .orElse(List.of()),
                Duration.ofMillis(head.ageMillis()),
                head.setId == report.setId() ? own : State.FOREIGN,
                id.name());
    }

    private static List<String> targetsOf(byte[] outcome) {
        try {
            return OnceOutcome.decode(outcome).commands().list().stream()
                    .flatMap(command ->
                            command instanceof QueueCommand.Push push ? Stream.of(push.queue()) : Stream.empty())
                    .map(queue -> queue instanceof QueueRef.ByLabel named
                            ? named.label().toString()
                            : queue.toString())
                    .distinct()
                    .toList();
        } catch (WireException | IllegalArgumentException damaged) {
            return List.of();
        }
    }

    /** Sends the pushes with the rights of this client, whatever the state of their job, and leaves the row to the cleanup. */
    public void send(Call call) throws SQLException {
        for (Head head : select("job_key = ? AND name = ?", call.job, call.row)) {
            Job job = call.state == State.FOREIGN ? Job.OVER : jobOf(head);
            send(head, job == Job.OVER || job == Job.NOT_IN_BACKUP);
            database.autoCommitted(table -> table.update(
                    Statements.TIMEOUT_SECONDS,
                    "UPDATE ftq_once SET check_at_ms = " + table.dialect().nowMillis() + OnceTable.ONE_ROW,
                    call.job,
                    call.row));
        }
    }

    /** Gives the pushes up. The cluster notes the serial as sent, so that a run which has them in its memory skips them. */
    public void drop(Call call) throws SQLException {
        String delete = "DELETE FROM ftq_once" + OnceTable.ONE_ROW;
        // Fails without the privilege, before the cluster is changed.
        database.autoCommitted(
                table -> table.update(Statements.TIMEOUT_SECONDS, delete + " AND 1 = 0", call.job, call.row));
        // A serial must guard an operation. A late close of a batch that does not exist does nothing.
        QueueCommand nothing = new QueueCommand.CloseBatch(Label.of("ftq.dropped." + call.id));
        send(HexFormat.fromHexDigitsToLong(call.id), List.of(nothing), true);
        database.autoCommitted(table -> table.update(Statements.TIMEOUT_SECONDS, delete, call.job, call.row));
    }
}
