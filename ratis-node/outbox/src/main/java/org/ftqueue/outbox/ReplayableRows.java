package org.ftqueue.outbox;

import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import org.ftqueue.client.JobRun;
import org.ftqueue.client.WorkItem;
import org.ftqueue.wire.WireException;

/** Reads the rows of a job's earlier effects, for {@link JobRun#expectCall}. Blocks. */
record ReplayableRows(OnceTable table) {
    /** A larger outcome is read alone. */
    private static final String PAGE = "SELECT name, CASE WHEN length(outcome) <= 16384 THEN outcome END FROM ftq_once"
            + " WHERE job_key = ? AND name > ? AND name NOT LIKE ? AND outcome IS NOT NULL ORDER BY name LIMIT "
            + OwedRows.PAGE_ROWS;

    private record Row(OnceTable.Id id, Optional<byte[]> smallOutcome) {}

    /** Shows the item's run all effects under its job's key. */
    void showTo(WorkItem item) throws SQLException {
        String key = Once.keyOf(item);
        String last = "";
        List<Row> page;
        do {
            page = table.query(
                    PAGE,
                    row -> new Row(new OnceTable.Id(key, table.text(row, 1)), Optional.ofNullable(row.getBytes(2))),
                    key,
                    last,
                    OwedName.FIRST + "%");
            for (Row row : page) {
                last = row.id.name();
                (row.smallOutcome.isPresent() ? row.smallOutcome : table.outcome(row.id))
                        .flatMap(ReplayableRows::decode)
                        .filter(outcome -> !outcome.forOtherJobs())
                        .ifPresent(outcome -> JobRun.of(item).expectCall(row.id, row.id.name(), outcome.output()));
            }
        } while (page.size() == OwedRows.PAGE_ROWS);
    }

    private static Optional<OnceOutcome> decode(byte[] stored) {
        try {
            return Optional.of(OnceOutcome.decode(stored));
        } catch (WireException | IllegalArgumentException reportedByItsCall) {
            return Optional.empty();
        }
    }
}
