package org.ftqueue.outbox;

import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.ftqueue.api.SentReport;
import org.ftqueue.client.JobRun;

/** The statements on the rows of owed pushes, for one connection. All methods block. */
record OwedRows(OnceTable table) {
    /**
     * Is added to {@code check_at_ms} until the cluster is known to have the pushes. So the column's index finds these rows, and no
     * cleanup deletes them, also not that of 0.6.0.
     */
    static final long UNCONFIRMED = 1L << 62;
    /** The {@code check_at_ms} of a row of which nobody can tell whether it was sent. It is never due. */
    static final long UNDECIDED = UNCONFIRMED + (1L << 61);

    static final int PAGE_ROWS = 500;
    /** For the difference between the clocks of database and cluster, and the pause of a postponed row. */
    private static final long MARGIN_MILLIS = 120_000;

    /** A row without its commands. */
    record Head(OnceTable.Due row, OwedName name) {
        /** Returns whether the cluster would still know the serial if it had been sent. */
        boolean isDecidableBy(SentReport report) {
            long checkAt = row.checkAtMillis();
            long seenUnsentMillis =
                    checkAt >= UNCONFIRMED && checkAt < UNDECIDED ? checkAt - UNCONFIRMED - MARGIN_MILLIS : 0;
            return report.forgottenMillis() == 0
                    || report.forgottenMillis() < Math.max(name.takenMillis(), seenUnsentMillis);
        }

        static List<Head> among(List<OnceTable.Due> rows) {
            return rows.stream()
                    .flatMap(row -> OwedName.parse(row.id().name()).map(name -> new Head(row, name)).stream())
                    .toList();
        }

        static List<Long> serialsOf(List<Head> heads) {
            return heads.stream().map(head -> head.name.serial()).toList();
        }
    }

    /** Adds a row in the transaction of its effect. */
    void insert(OnceTable.Id id, RowJobs job, Duration keep, byte[] outcome) throws SQLException {
        table.insertBeside(id, job, keep, outcome, now());
    }

    /** Returns the next page of the rows of one job, in their order. */
    List<OnceTable.Due> ofJob(String key, String after, String before) throws SQLException {
        return table.select(
                now(), "job_key = ? AND name > ? AND name < ? ORDER BY name LIMIT " + PAGE_ROWS, key, after, before);
    }

    /** Returns the unconfirmed rows of one cluster that have been due for longest. */
    List<OnceTable.Due> due(long setId) throws SQLException {
        return table.select(
                now(),
                "check_at_ms BETWEEN " + UNCONFIRMED + " AND " + now() + " AND name LIKE ? ORDER BY check_at_ms LIMIT "
                        + PAGE_ROWS,
                OwedName.patternOf(setId));
    }

    /** Returns the next page of the confirmed rows of one cluster. */
    List<OnceTable.Due> confirmed(long setId, OnceTable.Id after) throws SQLException {
        return table.select(
                Long.toString(UNCONFIRMED - 1),
                "job_key >= ? AND (job_key > ? OR name > ?) AND name LIKE ? AND check_at_ms + 0 < " + UNCONFIRMED
                        + " ORDER BY job_key, name LIMIT " + PAGE_ROWS,
                after.key(),
                after.key(),
                after.name(),
                OwedName.patternOf(setId));
    }

    /** Returns the next page of the unconfirmed rows of all clusters. */
    List<OnceTable.Due> unconfirmed(OnceTable.Id after) throws SQLException {
        return table.select(
                now(),
                "check_at_ms >= " + UNCONFIRMED
                        + " AND (job_key > ? OR job_key = ? AND name > ?) ORDER BY job_key, name LIMIT " + PAGE_ROWS,
                after.key(),
                after.key(),
                after.name());
    }

    /** Returns the commands of a row; empty if it is gone. They may be sent when this transaction has committed: see {@link OnceTable#touch}. */
    Optional<JobRun.Output> claim(Head head) throws SQLException {
        table.touch(head.row().id(), "TRUE");
        return table.outcome(head.row().id())
                .map(bytes -> OnceOutcome.decode(bytes).output());
    }

    /** Leaves the rows to the cleanup. */
    int confirm(List<OnceTable.Due> rows) throws SQLException {
        return table.apply(OnceTable.Verdict.CHECK_AGAIN, rows);
    }

    /** Notes that the rows are still unsent. */
    int postpone(List<OnceTable.Due> rows, long millis) throws SQLException {
        return table.checkAt(now() + " + " + millis, rows);
    }

    int markUndecided(List<OnceTable.Due> rows) throws SQLException {
        return table.checkAt(Long.toString(UNDECIDED), rows);
    }

    private String now() {
        return UNCONFIRMED + " + " + table.dialect().nowMillis();
    }
}
