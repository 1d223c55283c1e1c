package org.ftqueue.outbox;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.ftqueue.api.ItemState;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.OutcomeUnknownException;
import org.ftqueue.api.Reason;
import org.ftqueue.api.RejectionDetail;
import org.ftqueue.api.SentReport;
import org.ftqueue.api.UnavailableException;
import org.ftqueue.client.JobStates;
import org.ftqueue.env.Clock;
import org.ftqueue.outbox.OwedRows.Head;
import org.ftqueue.wire.queue.JobOps;

/**
 * Confirms the rows of owed pushes that the cluster has, and sends those that no run of their job will send. Any number of workers,
 * relays and commands may do so at once.
 *
 * @param pauseMillis until a row that stays is looked at again
 * @param problems gets a line for each job whose pushes cannot be sent
 */
record OwedSweep(OnceDatabase database, JobStates cluster, long pauseMillis, Consumer<String> problems) {
    private static final System.Logger LOG = System.getLogger(Once.class.getName());
    /** So long after its take, a job whose status cannot be read is no longer waited for. */
    private static final long UNKNOWN_JOB_MILLIS = TimeUnit.MINUTES.toMillis(10);

    /** A relay moves no rows of its outbox meanwhile. */
    private static final long SENDING_NANOS = TimeUnit.SECONDS.toNanos(2);

    private enum Job {
        WILL_RUN,
        OVER,
        /** It may still run, so it keeps the members of its batch. */
        UNKNOWN_FOR_LONG,
        /** A restore has dropped it. Its pushes have probably run before that. */
        NOT_IN_BACKUP
    }

    /** Checks some due rows. Returns whether more are due. Blocks, and also throws the client's exceptions. */
    boolean round() throws SQLException {
        long setId = cluster.recentReport().setId();
        List<Head> due =
                setId == 0 ? List.of() : Head.among(database.autoCommitted(table -> new OwedRows(table).due(setId)));
        if (due.isEmpty()) {
            return false;
        }
        SentReport report = cluster.sent(Head.serialsOf(due));
        if (report.setId() != setId) {
            return false;
        }
        List<OnceTable.Due> settled = new ArrayList<>();
        List<OnceTable.Due> undecided = new ArrayList<>();
        List<OnceTable.Due> waiting = new ArrayList<>();
        Map<String, Boolean> settledJobs = new HashMap<>();
        long endNanos = Clock.system().monotonicNanos() + SENDING_NANOS;
        for (int i = 0; i < due.size(); i++) {
            Head head = due.get(i);
            if (report.sent().get(i)) {
                settled.add(head.row());
            } else if (!head.isDecidableBy(report)) {
                undecided.add(head.row());
            } else if (Clock.system().monotonicNanos() - endNanos < 0
                    || settledJobs.containsKey(head.row().id().key())) {
                (settledJobs.computeIfAbsent(head.row().id().key(), key -> settle(head)) ? settled : waiting)
                        .add(head.row());
            }
        }
        if (!undecided.isEmpty()) {
            LOG.log(
                    System.Logger.Level.ERROR,
                    "the cluster no longer knows whether it has the pushes of " + undecided.size()
                            + " rows of ftq_once, such as of job "
                            + undecided.get(0).id().key() + "; send or drop them with 'ftq outbox unsent'");
        }
        return database.autoCommitted(table -> {
            OwedRows rows = new OwedRows(table);
            rows.postpone(waiting, pauseMillis);
            return rows.markUndecided(undecided) + rows.confirm(settled) >= OwedRows.PAGE_ROWS / 2
                    && due.size() == OwedRows.PAGE_ROWS;
        });
    }

    /** Returns whether the row's job owes nothing any more. */
    private boolean settle(Head head) {
        String key = head.row().id().key();
        try {
            Job job = jobOf(head);
            if (job == Job.OVER || job == Job.UNKNOWN_FOR_LONG) {
                send(key, OwedName.Range.ALL, false, job == Job.OVER);
            } else if (job == Job.NOT_IN_BACKUP) {
                RestoreScan.warnOfDropped(List.of(head.row()));
            }
            return job != Job.WILL_RUN;
        } catch (UnavailableException | OutcomeUnknownException away) {
            throw away;
        } catch (SQLException | RuntimeException e) {
            problems.accept(
                    "the pushes of job " + key + " wait in ftq_once: " + e.getMessage() + "; see 'ftq outbox unsent'");
            return false;
        }
    }

    /** Sends one row for an operator, whatever its state and that of its job. Blocks, and also throws the client's exceptions. */
    void sendNow(Head head, boolean foreign) throws SQLException {
        Job job = foreign ? Job.OVER : jobOf(head);
        OnceTable.Id row = head.row().id();
        send(row.key(), OwedName.Range.only(row.name()), true, job == Job.OVER || job == Job.NOT_IN_BACKUP);
        database.autoCommitted(table -> new OwedRows(table).confirm(List.of(head.row())));
    }

    /** {@code late} as in {@link JobStates#send}. */
    private void send(String key, OwedName.Range names, boolean undecidedToo, boolean late) throws SQLException {
        try {
            new OwedPushes(new JdbcTransactions(database.source()), database.schema(), cluster)
                    .forEach(key, names, undecidedToo, owed -> cluster.send(owed, late));
        } catch (SQLException | RuntimeException e) {
            throw e;
        } catch (Exception e) {
            throw new SQLException(e);
        }
    }

    /** Returns the status of the row's job, or its refusal. Blocks, and throws if the cluster does not answer. */
    static Outcome statusOf(JobStates cluster, Head head) {
        RowJobs.Job job = head.row().jobs().list().get(0);
        Outcome outcome = cluster.of(job.queue(), job.id()).join().outcome();
        if (outcome instanceof Outcome.Applied
                || (outcome instanceof Outcome.Rejected refusal && refusal.reason() != Reason.NO_LEADER)) {
            return outcome;
        }
        throw new UnavailableException("the cluster does not tell the status of jobs");
    }

    private Job jobOf(Head head) {
        Outcome outcome = statusOf(cluster, head);
        if (outcome instanceof Outcome.Applied applied) {
            ItemState state = JobOps.STATUS.decodeReply(applied.reply()).state();
            return state == ItemState.DONE || state == ItemState.DEAD ? Job.OVER : Job.WILL_RUN;
        }
        Outcome.Rejected refusal = (Outcome.Rejected) outcome;
        if (refusal.reason() == Reason.ACCESS_DENIED
                || refusal.detail().orElse(null) instanceof RejectionDetail.Moved) {
            long ageMillis =
                    head.row().nowMillis() - OwedRows.UNCONFIRMED - head.name().takenMillis();
            return ageMillis > UNKNOWN_JOB_MILLIS ? Job.UNKNOWN_FOR_LONG : Job.WILL_RUN;
        }
        return switch (refusal.reason()) {
            case ITEM_GONE, NO_SUCH_QUEUE -> Job.OVER;
            case NO_SUCH_ITEM -> Job.NOT_IN_BACKUP;
            default -> Job.WILL_RUN;
        };
    }
}
