package org.ftqueue.outbox;

import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Collectors;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Reason;
import org.ftqueue.api.RejectedException;
import org.ftqueue.api.RejectionDetail;
import org.ftqueue.api.SentReport;
import org.ftqueue.client.JobStates;
import org.ftqueue.outbox.OwedRows.Head;

/**
 * Reads the confirmed rows of owed pushes once after each restore, and gives those that the backup lacks back to the {@link OwedSweep}.
 * Its position has a row of its own, so all workers continue one scan.
 */
record RestoreScan(OnceDatabase database, JobStates cluster) {
    private static final System.Logger LOG = System.getLogger(Once.class.getName());
    private static final String KEY = "ftq.restore";

    /** A position is the key and the name of the last row, with a space between them. */
    private static final String START = " ";

    private static final String END = "end";

    /** Checks one page. Returns whether it has found any rows. Blocks, and also throws the client's exceptions. */
    boolean round() throws SQLException {
        SentReport known = cluster.recentReport();
        if (known.setId() == 0 || known.era() == 0) {
            return false;
        }
        OnceTable.Id id = new OnceTable.Id(
                KEY,
                HexFormat.of().toHexDigits(known.setId()) + " " + HexFormat.of().toHexDigits(known.era()));
        String position = database.autoCommitted(table -> table.outcome(id))
                .map(bytes -> new String(bytes, StandardCharsets.UTF_8))
                .orElse(START);
        if (position.equals(END)) {
            return false;
        }
        String[] last = position.split(" ", 2);
        List<Head> page = Head.among(database.autoCommitted(
                table -> new OwedRows(table).confirmed(known.setId(), new OnceTable.Id(last[0], last[1]))));
        SentReport report = cluster.sent(Head.serialsOf(page));
        List<OnceTable.Due> lost = new ArrayList<>();
        List<OnceTable.Due> dropped = new ArrayList<>();
        for (int i = 0; i < page.size(); i++) {
            Head head = page.get(i);
            if (!report.sent().get(i) && head.isDecidableBy(report)) {
                (isInBackup(head) ? lost : dropped).add(head.row());
            }
        }
        return report.setId() == known.setId()
                && database.autoCommitted(table -> {
                    if (new OwedRows(table).postpone(lost, 0) < lost.size()) {
                        return false;
                    }
                    warnOfDropped(dropped);
                    save(table, id, positionAfter(page));
                    return !page.isEmpty();
                });
    }

    /** Names the jobs of these rows, which the restore has dropped. */
    static void warnOfDropped(List<OnceTable.Due> rows) {
        if (!rows.isEmpty()) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "the restored backup lacks jobs whose once has committed; any of their pushes that had not run are lost: "
                            + rows.stream()
                                    .map(row -> row.id().key())
                                    .distinct()
                                    .collect(Collectors.joining(", ")));
        }
    }

    private boolean isInBackup(Head head) {
        if (!(OwedSweep.statusOf(cluster, head) instanceof Outcome.Rejected refusal)) {
            return true;
        }
        if (refusal.reason() == Reason.UNKNOWN) {
            throw new RejectedException(refusal);
        }
        return refusal.reason() == Reason.ITEM_GONE || refusal.detail().orElse(null) instanceof RejectionDetail.Moved;
    }

    private static String positionAfter(List<Head> page) {
        if (page.size() < OwedRows.PAGE_ROWS) {
            return END;
        }
        OnceTable.Id last = page.get(page.size() - 1).row().id();
        return last.key() + " " + last.name();
    }

    private static void save(OnceTable table, OnceTable.Id id, String position) throws SQLException {
        table.update(
                Statements.TIMEOUT_SECONDS,
                "INSERT INTO ftq_once (job_key, name, jobs, keep_ms, check_at_ms) "
                        + table.dialect().valuesIfNew("?, ?, '', 0, " + OwedRows.UNCONFIRMED / 2),
                id.key(),
                id.name());
        table.update(
                Statements.TIMEOUT_SECONDS,
                "UPDATE ftq_once SET outcome = ? WHERE job_key = ? AND name = ?",
                position.getBytes(StandardCharsets.UTF_8),
                id.key(),
                id.name());
    }
}
