package org.ftqueue.outbox.relay;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.ftqueue.api.Label;
import org.ftqueue.api.Reason;
import org.ftqueue.api.RejectedException;
import org.ftqueue.client.FtqClient;
import org.ftqueue.internal.env.Clock;
import org.ftqueue.internal.queue.OutboxReport;
import org.jspecify.annotations.Nullable;

/** Tells by the age of its checkpoint whether a relay serves an outbox. Thread-safe. */
final class OtherRelays {
    private static final long TRUSTED_NANOS = TimeUnit.SECONDS.toNanos(30);

    private final FtqClient client;
    private final Clock clock;
    private volatile @Nullable Running last;

    private record Running(Label checkpointQueue, long atNanos) {}

    OtherRelays(FtqClient client, Clock clock) {
        this.client = client;
        this.clock = clock;
    }

    /** Returns false also for a copy that has the checkpoint of its original, and if the client may not read the checkpoint. Blocks. */
    boolean serve(Connection transaction, OutboxName name) throws SQLException, InterruptedException {
        List<Label> labels;
        try (PreparedStatement query = transaction.prepareStatement(
                "SELECT checkpoint_queue FROM " + name.identity() + " WHERE place = " + name.place())) {
            name.dialect().setText(query, 1, name.placeName());
            query.execute();
            labels = Statements.rows(query, row -> Label.of(row.getString(1)));
        }
        return !labels.isEmpty() && isRewritten(labels.get(0));
    }

    private boolean isRewritten(Label label) throws InterruptedException {
        Running known = last;
        long nowNanos = clock.monotonicNanos();
        if (known != null && known.checkpointQueue().equals(label) && nowNanos - known.atNanos() < TRUSTED_NANOS) {
            return true;
        }
        try {
            boolean running = Checkpoint.state(client, label)
                    .filter(OutboxReport.Entry::isRelayed)
                    .isPresent();
            last = running ? new Running(label, nowNanos) : null;
            return running;
        } catch (RejectedException e) {
            if (e.reason() != Reason.ACCESS_DENIED) {
                throw e;
            }
            return false;
        }
    }
}
