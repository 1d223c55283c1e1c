package org.ftqueue.shell.command.batch;

import java.time.Instant;
import java.util.Optional;
import java.util.stream.Stream;
import org.ftqueue.api.BatchInfo;
import org.ftqueue.shell.command.queue.ItemWords;
import org.ftqueue.shell.render.Column;
import org.ftqueue.shell.render.Format;
import org.ftqueue.shell.render.Table;
import org.ftqueue.view.BatchView;
import org.ftqueue.wire.BatchRemedy;

/** Describes batches for {@code show} and {@code list}. Its sentences may contain control characters, which remarks make visible. */
final class BatchColumns {
    private static final int BAR_WIDTH = 20;

    private BatchColumns() {}

    /** Returns the columns; only a table has the bar. */
    static Table<BatchInfo> of(Format format) {
        Table<BatchInfo> table = Table.ofView(BatchView.create().fields())
                .show(Stream.of("name", "state", "pending", "done", "failed")
                        .map(Column::everywhere)
                        .toArray(Column[]::new));
        return format == Format.TABLE ? table.column(Column.notPlain("progress").rank(1), BatchColumns::bar) : table;
    }

    /** Returns a bar such as {@code [####x.....]}. A single failed or pending member is visible among millions. */
    static String bar(BatchInfo batch) {
        long all = batch.pending() + batch.done() + batch.failed();
        if (all == 0) {
            return "[" + (batch.state() == BatchInfo.State.OPEN ? " " : "#").repeat(BAR_WIDTH) + "]";
        }
        int pending = Math.min(cells(batch.pending(), all), BAR_WIDTH - Long.signum(batch.failed()));
        int failed = Math.min(cells(batch.failed(), all), BAR_WIDTH - pending);
        return "[" + "#".repeat(BAR_WIDTH - pending - failed) + "x".repeat(failed) + ".".repeat(pending) + "]";
    }

    /** Rounds up. */
    private static int cells(long part, long all) {
        return (int) ((part * BAR_WIDTH + all - 1) / all);
    }

    /** Returns why the batch is blocked, and the remedy; otherwise empty. */
    static Optional<String> blockage(BatchInfo batch) {
        return batch.state() == BatchInfo.State.BLOCKED ? Optional.of(followUp(batch)) : Optional.empty();
    }

    /** Returns a line that says where the follow-up is, or what it waits for. */
    static String followUp(BatchInfo batch) {
        String queue = "queue '" + batch.queue() + "'"
                + batch.parent().map(parent -> " (batch '" + parent + "')").orElse("");
        String left = ItemWords.span(Instant.EPOCH, Instant.ofEpochMilli(batch.leftMillis()));
        String condition =
                batch.always() ? "no member is pending, or in " + left : "all members are done; time left: " + left;
        return switch (batch.state()) {
            case OPEN -> "the follow-up goes to " + queue + " when the batch is closed and " + condition;
            case CLOSED -> "the follow-up goes to " + queue + " when " + condition;
            case BLOCKED ->
                batch.isBlockedByMembers()
                        ? "batch '" + batch.name() + "' is blocked: " + batch.failure() + "; " + BatchRemedy.of(batch)
                        : "batch '" + batch.name() + "' is blocked, and keeps trying to push its follow-up: "
                                + batch.failure();
            case UNKNOWN -> "this version of ftq does not know the state of the batch";
            case FINISHED ->
                (batch.timedOut() ? "the batch timed out; " : "") + "the follow-up is item "
                        + batch.followUp().orElseThrow() + " in " + queue;
        };
    }
}
