package org.ftqueue.outbox;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import org.ftqueue.api.Label;
import org.ftqueue.client.JobRun;
import org.ftqueue.client.WorkItem;
import org.ftqueue.wire.WireException;

/** Reads the rows of a job's earlier effects, for {@link JobRun#expectCall}. Blocks. */
record ReplayableRows(OnceTable table) {
    /** A larger outcome is read alone. */
    private static final String PAGE = "SELECT name, CASE WHEN length(outcome) <= 16384 THEN outcome END FROM ftq_once"
            + " WHERE job_key = ? AND name > ? AND name NOT LIKE ? AND outcome IS NOT NULL ORDER BY name LIMIT "
            + OwedRows.PAGE_ROWS;

    /** Begins the name of a row that tells a job of its effect under a key of the user's. Its format hides it from 0.7.0. */
    private static final String NOTE = "ftq.key ";

    private record Row(OnceTable.Id id, Optional<byte[]> smallOutcome) {}

    /** Adds a {@link #NOTE}, in the transaction of an effect whose pushes only a further call can send. */
    void addNote(WorkItem item, String ownKey, Duration keep, JobRun.Output output) throws SQLException {
        String name = NOTE + HexFormat.of().toHexDigits(output.serial()) + " "
                + URLEncoder.encode(ownKey, StandardCharsets.UTF_8);
        table.insertBeside(
                new OnceTable.Id(Once.keyOf(item), name.substring(0, Math.min(name.length(), Label.MAX_BYTES))),
                RowJobs.of(item),
                keep,
                new OnceOutcome("null", Optional.empty(), output, true).encode(),
                table.dialect().nowMillis());
    }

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
                boolean note = last.startsWith(NOTE);
                (row.smallOutcome.isPresent() ? row.smallOutcome : table.outcome(row.id))
                        .flatMap(ReplayableRows::decode)
                        .filter(outcome -> note || !outcome.forOtherJobs())
                        .ifPresent(outcome -> JobRun.of(item)
                                .expectCall(
                                        note ? outcome.output().serial() : row.id, row.id.name(), outcome.output()));
            }
        } while (page.size() == OwedRows.PAGE_ROWS);
    }

    /** Returns empty for a damaged outcome. */
    static Optional<OnceOutcome> decode(byte[] stored) {
        try {
            return Optional.of(OnceOutcome.decode(stored));
        } catch (WireException | IllegalArgumentException reportedByItsCall) {
            return Optional.empty();
        }
    }
}
