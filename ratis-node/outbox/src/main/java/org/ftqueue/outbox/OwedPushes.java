package org.ftqueue.outbox;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import javax.sql.DataSource;
import org.ftqueue.api.RejectedException;
import org.ftqueue.api.SentReport;
import org.ftqueue.client.JobRun;
import org.ftqueue.client.JobStates;
import org.ftqueue.client.WorkItem;
import org.ftqueue.outbox.OwedRows.Head;

/**
 * Finds the pushes that the effects of a job have committed and the cluster lacks. It holds no lock and no connection while it waits for
 * the cluster. Methods block, and throw the exceptions of the database and of the client.
 */
record OwedPushes(OnceTransactions transactions, JobStates cluster) {
    /** Each has up to 1 MiB. */
    private static final int CLAIMED_AT_ONCE = 16;

    /** A job owes pushes, and its cluster was restored from a backup below level 7. */
    static final class LevelTooLow extends IllegalStateException {
        private static final long serialVersionUID = 1;

        LevelTooLow() {
            super(
                    "the job has committed pushes at level 7, and the restored cluster is below that; run 'ftq cluster upgrade'");
        }
    }

    /** Adds them to a run of their job. A later call for the same database reads only the newer rows of earlier runs. */
    static void adopt(WorkItem item, DataSource database, OnceTransactions transactions) throws Exception {
        JobRun run = JobRun.of(item);
        boolean again = run.adoptedThrough().containsKey(database);
        String before =
                again ? new OwedName(run.takenMillis(), item.lease().delivery(), 0, 0).toString() : OwedName.LAST;
        String after = run.adoptedThrough().getOrDefault(database, OwedName.FIRST);
        if (!again) {
            transactions.commit(connection -> {
                OnceTable table = new OnceTable(connection);
                try {
                    new ReplayableRows(table).showTo(item);
                } catch (SQLException e) {
                    table.throwIfMissing(e);
                    throw e;
                }
            });
        }
        run.adoptedThrough()
                .put(
                        database,
                        new OwedPushes(transactions, run.states())
                                .forEach(Once.keyOf(item), after, before, run::adopt));
    }

    /** Adds those of a commit that has seemed to fail, so that the next effect of its run does not overtake them. */
    static void adoptInDoubt(WorkItem item, OnceTransactions transactions) throws Exception {
        JobRun run = JobRun.of(item);
        String name = run.rowInDoubt().get();
        if (name != null) {
            new OwedPushes(transactions, run.states())
                    .forEach(Once.keyOf(item), name.substring(0, name.length() - 1), name + "!", run::adopt);
            run.rowInDoubt().set(null);
        }
    }

    /** Passes them on in their order, from the rows between these names. Returns the last name that it has read. */
    String forEach(String jobKey, String after, String before, Consumer<JobRun.Output> receiver) throws Exception {
        String last = after;
        List<OnceTable.Due> page;
        do {
            page = page(jobKey, last, before);
            List<Head> unsent = unsent(Head.among(page));
            for (int from = 0; from < unsent.size(); from += CLAIMED_AT_ONCE) {
                claim(unsent.subList(from, Math.min(from + CLAIMED_AT_ONCE, unsent.size())))
                        .forEach(receiver);
            }
            last = page.isEmpty() ? last : page.get(page.size() - 1).id().name();
        } while (page.size() == OwedRows.PAGE_ROWS);
        return last;
    }

    private List<OnceTable.Due> page(String jobKey, String after, String before) throws Exception {
        List<OnceTable.Due> rows = new ArrayList<>();
        transactions.commit(connection -> {
            OnceTable table = new OnceTable(connection);
            try {
                rows.addAll(new OwedRows(table).ofJob(jobKey, after, before));
            } catch (SQLException e) {
                table.throwIfMissing(e);
                throw e;
            }
        });
        return rows;
    }

    private List<Head> unsent(List<Head> heads) {
        if (heads.isEmpty()) {
            return heads;
        }
        SentReport report;
        try {
            report = cluster.sent(Head.serialsOf(heads));
        } catch (RejectedException e) {
            throw e.reason().mayMeanLowerLevel() ? new LevelTooLow() : e;
        }
        return IntStream.range(0, heads.size())
                .filter(i -> !report.sent().get(i))
                .mapToObj(heads::get)
                .filter(head -> head.isDecidableBy(report))
                .toList();
    }

    private List<JobRun.Output> claim(List<Head> heads) throws Exception {
        List<JobRun.Output> claimed = new ArrayList<>();
        transactions.commit(connection -> {
            OwedRows rows = new OwedRows(new OnceTable(connection));
            for (Head head : heads) {
                rows.claim(head).ifPresent(claimed::add);
            }
        });
        return claimed;
    }
}
