package org.ftqueue.outbox;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.ftqueue.api.SentReport;
import org.ftqueue.client.JobRun;
import org.ftqueue.client.JobStates;
import org.ftqueue.outbox.OwedRows.Head;

/**
 * Finds the pushes that the effects of a job have committed and the cluster lacks. It holds no lock and no connection while it waits for
 * the cluster. Methods block, and throw the exceptions of the database and of the client.
 */
record OwedPushes(OnceTransactions transactions, String schema, JobStates cluster) {
    /** Each has up to 1 MiB. */
    private static final int CLAIMED_AT_ONCE = 16;

    private static final int CLAIM_ATTEMPTS = 5;

    /**
     * Passes them on in their order, and returns the last name that it has read.
     *
     * @param undecidedToo whether to pass on those that the cluster may have stored and forgotten
     */
    String forEach(String jobKey, OwedName.Range names, boolean undecidedToo, Consumer<JobRun.Output> receiver)
            throws Exception {
        String last = names.after();
        List<OnceTable.Due> page;
        do {
            page = page(jobKey, last, names.before());
            List<Head> unsent = unsent(Head.among(page), undecidedToo);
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
            OnceTable table = new OnceTable(connection, schema);
            try {
                rows.addAll(new OwedRows(table).ofJob(jobKey, after, before));
            } catch (SQLException e) {
                table.throwIfMissing(e);
                throw e;
            }
        });
        return rows;
    }

    private List<Head> unsent(List<Head> heads, boolean undecidedToo) {
        if (heads.isEmpty()) {
            return heads;
        }
        SentReport report = cluster.sent(Head.serialsOf(heads));
        return IntStream.range(0, heads.size())
                .filter(i -> !report.sent().get(i))
                .mapToObj(heads::get)
                .filter(head -> undecidedToo || head.isDecidableBy(report))
                .toList();
    }

    /** A worker that starts sweeps these rows meanwhile. Above READ COMMITTED, that must not cost the job an attempt. */
    private List<JobRun.Output> claim(List<Head> heads) throws Exception {
        for (int attempt = 1; ; attempt++) {
            try {
                return claimOnce(heads);
            } catch (SQLException e) {
                if (attempt == CLAIM_ATTEMPTS || !OnceDialect.isOutdated(e)) {
                    throw e;
                }
            }
        }
    }

    /** Returns the commands of the rows that still exist, once they are durable. */
    private List<JobRun.Output> claimOnce(List<Head> heads) throws Exception {
        List<JobRun.Output> claimed = new ArrayList<>();
        transactions.commit(connection -> {
            OwedRows rows = new OwedRows(new OnceTable(connection, schema));
            for (Head head : heads) {
                rows.claim(head).ifPresent(claimed::add);
            }
        });
        return claimed;
    }
}
