package org.ftqueue.outbox.relay;

import java.sql.SQLException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import org.ftqueue.api.Label;
import org.ftqueue.client.FtqClient;
import org.ftqueue.internal.env.Clock;
import org.ftqueue.internal.env.Randomness;
import org.ftqueue.internal.queue.OutboxReport;
import org.jspecify.annotations.Nullable;

/**
 * Decides when a relay looks at the table, and when it moves rows. A relay is active while the newest checkpoint is the one that it wrote.
 * The active relay polls. A standby looks every few seconds, and moves rows only if the oldest one that it could move stays in the table.
 *
 * <p>The roles only save work. {@link Transfer} is correct with any number of relays that take themselves for active. Thread-safe.
 */
final class RelayRole {
    static final Duration POLL = Duration.ofMillis(50);

    private static final int STANDBY_MILLIS = 5_000;
    private static final int JITTER_MILLIS = 1_000;
    private static final long CHECK_NANOS = TimeUnit.SECONDS.toNanos(5);

    /** The cluster takes an old checkpoint for a missing relay. */
    private static final long REFRESH_MILLIS = 60_000;

    private static final long TAKEOVER_MILLIS = 90_000;

    /** Lets the rows of a busy application gather, since each round costs a commit. */
    private static final Pause BETWEEN_ROUNDS = new Pause(10, false);

    /** The time that a standby gives the active relay. */
    private static final Pause BEFORE_SECOND_LOOK = new Pause(200, false);

    final RefusedRows refused;
    final WaitingGroups groups;
    final HeldBatches held;
    final LongAdder moved = new LongAdder();

    private final OutboxTable table;
    private final FtqClient client;
    private final Clock clock;
    private final Randomness jitter = Randomness.system();

    /** The checkpoint that this relay wrote last; null on a standby. */
    private volatile @Nullable Checkpoint own;

    /** The checkpoint's queue; null until the relay has had its first turn. */
    private @Nullable Label label;

    /** The transfer whose last round found rows. */
    private @Nullable Transfer running;

    /** The oldest row that a standby could have moved at its last look. */
    private @Nullable RowKey seen;

    private long checkAtNanos;

    /** The time until the next step. */
    record Pause(long millis, boolean endsAtWake) {}

    RelayRole(OutboxTable table, FtqClient client, Clock clock) {
        this.table = table;
        this.client = client;
        this.clock = clock;
        this.refused = new RefusedRows(clock);
        this.groups = new WaitingGroups(table, clock);
        this.held = new HeldBatches(table, clock);
        this.checkAtNanos = clock.monotonicNanos();
    }

    boolean isActive() {
        return own != null;
    }

    /** Makes the next step rewrite the checkpoint, which shows whether the relay has its rights. */
    synchronized void restart() {
        label = null;
        running = null;
        own = null;
    }

    /** Does what is due, with at most one round. Blocks. */
    synchronized Pause step(Duration poll) throws SQLException, InterruptedException {
        Transfer going = running;
        running = null;
        if (going != null) {
            return pauseAfter(going, Transfer::round, poll);
        }
        if (needsRefresh()) {
            return pauseAfter(begin(), Transfer::refreshAndRound, poll);
        }
        if (table.isEmpty()) {
            forgetRefusals();
            seen = null;
            return idle(poll);
        }
        RowKey oldest = oldestMovable().orElse(null);
        boolean stays = oldest != null && oldest.equals(seen);
        if (stays || (oldest != null && isActive())) {
            Transfer transfer = begin();
            if (stays || isActive()) {
                return pauseAfter(transfer, Transfer::round, poll);
            }
        } else if (!refused.due().isEmpty() || !groups.refused().due().isEmpty() || held.isDue()) {
            run(begin(), Transfer::retry);
        }
        seen = oldest;
        return oldest == null || isActive() ? idle(poll) : BEFORE_SECOND_LOOK;
    }

    private Pause pauseAfter(Transfer transfer, Transfer.Work work, Duration poll)
            throws SQLException, InterruptedException {
        Transfer.End end = run(transfer, work);
        seen = null;
        running = end == Transfer.End.MORE ? transfer : null;
        return switch (end) {
            case MORE -> transfer.isCaughtUp() ? BETWEEN_ROUNDS : new Pause(0, false);
            case DONE -> idle(poll);
            case OVERTAKEN -> BEFORE_SECOND_LOOK;
        };
    }

    private Pause idle(Duration poll) {
        long standbyMillis = isActive() ? 0 : STANDBY_MILLIS - JITTER_MILLIS + jitter.below(2 * JITTER_MILLIS);
        return new Pause(Math.max(poll.toMillis(), standbyMillis), true);
    }

    /** Also finds out whether another relay has taken over. */
    private boolean needsRefresh() throws InterruptedException {
        if (label == null) {
            return true;
        } else if (clock.monotonicNanos() - checkAtNanos < 0) {
            return false;
        }
        OutboxReport.Entry queue = Checkpoint.state(client, label).orElse(null);
        if (queue == null || queue.state() == OutboxReport.State.EMPTY) {
            return true;
        }
        Checkpoint last = own;
        if (last != null && !last.isIn(queue)) {
            own = null;
        }
        if (queue.ageMillis() >= (isActive() ? REFRESH_MILLIS : TAKEOVER_MILLIS)) {
            return true;
        }
        checkAtNanos = clock.monotonicNanos() + CHECK_NANOS;
        return false;
    }

    /** Moves all rows that the cluster accepts, whichever relay is active. Blocks. */
    synchronized void flush() throws SQLException, InterruptedException {
        running = null;
        refused.names().clear();
        groups.refused().names().clear();
        held.endPause();
        while (label == null || !table.isEmpty()) {
            Transfer transfer = begin();
            transfer.actAsActive();
            Transfer.End end = run(transfer, label == null ? Transfer::refreshAndRound : Transfer::round);
            while (end == Transfer.End.MORE) {
                end = run(transfer, Transfer::round);
            }
            if (end == Transfer.End.DONE) {
                return;
            }
        }
        forgetRefusals();
    }

    /** Moves the rows that are in the table now. Later ones are left to the relays that stay. Blocks. */
    synchronized void drain() throws SQLException, InterruptedException {
        running = null;
        long lastId = table.lastId();
        while (oldestMovable().filter(row -> row.id() <= lastId).isPresent()) {
            run(begin(), Transfer::round);
        }
    }

    /** Deletes the rows that this relay would move. Blocks. */
    synchronized void dropRows() throws SQLException, InterruptedException {
        if (table.statements().find().isPresent() && !table.isEmpty()) {
            Ownership.require(table, client);
            table.deleteUpTo(table.lastId());
        }
        forgetRefusals();
    }

    synchronized void forgetRefusals() {
        refused.names().clear();
        groups.refused().names().clear();
        held.forgetReasons();
    }

    private Optional<RowKey> oldestMovable() throws SQLException {
        return table.firstExcept(
                refused.names(), groups.marks(), groups.refused().rows());
    }

    private Transfer begin() throws SQLException, InterruptedException {
        Transfer transfer = new Transfer(table, client, refused, groups, held, moved, own);
        own = transfer.own();
        return transfer;
    }

    private Transfer.End run(Transfer transfer, Transfer.Work work) throws SQLException, InterruptedException {
        try {
            Transfer.End end = transfer.run(work);
            label = transfer.label();
            return end;
        } finally {
            own = transfer.own();
        }
    }
}
