package org.ftqueue.outbox;

import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.LongAdder;
import javax.sql.DataSource;
import org.ftqueue.api.Label;
import org.ftqueue.api.Reason;
import org.ftqueue.client.FtqClient;
import org.ftqueue.env.Clock;
import org.ftqueue.env.DaemonThreads;
import org.jspecify.annotations.Nullable;

/**
 * Moves each committed row of the {@link Outbox} to the cluster once. Any number of relays may serve one database. The client needs the
 * rights read, push, take and manage on {@link Outbox#checkpointQueue}. Thread-safe.
 */
public final class OutboxRelay implements AutoCloseable {
    static final System.Logger LOG = System.getLogger(OutboxRelay.class.getName());

    private static final long POLL_MILLIS = 1_000;
    private static final long FIRST_BACKOFF_MILLIS = 10;
    private static final long CLOSE_MILLIS = 2_000;
    private static final long STUCK_NANOS = TimeUnit.MINUTES.toNanos(2);

    /** An old checkpoint would set off the alert for items that wait long. */
    private static final long REFRESH_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final OutboxTable table;
    private final FtqClient client;
    private final Clock clock;
    private final RefusedRows refused;
    private final WaitingGroups groups;
    private final HeldBatches held;
    private final RelaySweep owed;
    private final Thread thread = DaemonThreads.unstarted("ftq-outbox", this::run);
    private final AtomicBoolean started = new AtomicBoolean();
    private final Semaphore commits = new Semaphore(0);
    private final CountDownLatch closed = new CountDownLatch(1);
    private final LongAdder moved = new LongAdder();
    private long refreshAtNanos;
    private volatile long activeAtNanos;
    private volatile @Nullable String failure;

    /**
     * The committed rows that wait in the table.
     *
     * @param age since the transaction of the oldest row began, by the database's clock; zero without rows
     */
    public record Backlog(long rows, Duration age) {}

    /**
     * Creates a relay that is not started yet.
     *
     * @param database the primary; a read on a standby is a {@link #failure}. Its connections must not join the caller's transaction
     */
    public OutboxRelay(DataSource database, FtqClient client) {
        this(database, client, Clock.system());
    }

    OutboxRelay(DataSource database, FtqClient client, Clock clock) {
        LibraryVersions.requireOne();
        this.table = new OutboxTable(database);
        this.client = client;
        this.clock = clock;
        this.refused = new RefusedRows(clock);
        this.groups = new WaitingGroups(table, clock);
        this.held = new HeldBatches(table, clock);
        this.owed = new RelaySweep(database, client, clock);
        this.refreshAtNanos = clock.monotonicNanos();
    }

    /** Starts the relay's thread, unless that was done. The thread looks at the table every second, and logs and retries failures. */
    public void start() {
        if (!started.getAndSet(true)) {
            activeAtNanos = clock.monotonicNanos();
            thread.start();
        }
    }

    /** Makes the thread look at the table now; call it after a commit. Does not block. */
    public void wake() {
        if (commits.availablePermits() == 0) {
            commits.release();
        }
    }

    /** Moves all rows that the cluster accepts, on this thread. For tests and short programs. Also throws the client's exceptions. */
    public synchronized void flush() throws SQLException, InterruptedException {
        refused.names().clear();
        groups.refused().names().clear();
        held.endPause();
        boolean done;
        do {
            done = transfer();
        } while (!done);
    }

    /** Returns why the relay's thread moves nothing; empty while it works. */
    public Optional<String> failure() {
        return started.get() && clock.monotonicNanos() - activeAtNanos > STUCK_NANOS
                ? Optional.of("the relay has been stuck for more than 2 minutes; set a socket timeout for the database")
                : Optional.ofNullable(failure);
    }

    /**
     * Returns the row and the reason for each queue whose oldest row the cluster refuses, for groups as
     * {@code group 'KEY' of queue 'LABEL'}, and for up to 50 batches as {@code batch 'NAME'}.
     */
    public Map<String, String> refusals() {
        Map<String, String> reasons = new TreeMap<>(refused.reasons());
        groups.refused().reasons().forEach((name, reason) -> reasons.putIfAbsent(WaitingGroups.keyOf(name), reason));
        reasons.putAll(held.reasons());
        return reasons;
    }

    /** Returns those queues of {@link #refusals} that do not exist, which is often a misspelt name. */
    public Set<String> missingQueues() {
        return refused.refusedWith(Reason.NO_SUCH_QUEUE);
    }

    /** Returns those queues and batches of {@link #refusals} for which the client lacks a right. */
    public Set<String> denied() {
        Set<String> denied = new TreeSet<>(refused.refusedWith(Reason.ACCESS_DENIED));
        denied.addAll(held.denied());
        return denied;
    }

    /** Empties {@link #refusals}, as after their rows were deleted. Rows that are still there are tried again. */
    public synchronized void forgetRefusals() {
        refused.names().clear();
        groups.refused().names().clear();
        held.forgetReasons();
    }

    /** Returns how many rows the cluster has confirmed to this relay. Does not block. */
    public long moved() {
        return moved.sum();
    }

    /** Counts the rows of the table. Blocks. */
    public Backlog backlog() throws SQLException {
        return table.backlog();
    }

    /** Waits until no committed row of a batch is left in the table. Returns false at the timeout, or if this relay is closed before. */
    public boolean awaitBatch(Label name, Duration timeout) throws SQLException, InterruptedException {
        long endNanos = clock.monotonicNanos() + timeout.toNanos();
        for (long pauseMillis = FIRST_BACKOFF_MILLIS;
                table.hasRowsOf(name);
                pauseMillis = Math.min(2 * pauseMillis, POLL_MILLIS)) {
            wake();
            if (clock.monotonicNanos() - endNanos >= 0 || closed.await(pauseMillis, TimeUnit.MILLISECONDS)) {
                return false;
            }
        }
        return true;
    }

    private synchronized boolean transfer() throws SQLException, InterruptedException {
        boolean refresh = clock.monotonicNanos() - refreshAtNanos >= 0;
        if (!refresh && table.isEmpty()) {
            forgetRefusals();
            return true;
        }
        boolean done = new Transfer(table, client, refused, groups, held, moved).run(refresh, this::worked);
        if (refresh) {
            refreshAtNanos = clock.monotonicNanos() + REFRESH_NANOS;
        }
        return done;
    }

    private void run() {
        do {
            try {
                relayUntilClosed();
                return;
            } catch (OutOfMemoryError e) {
                // There was no memory even to report a failure.
                failure = "the application's heap is full";
            }
        } while (closed.getCount() > 0);
    }

    private void relayUntilClosed() {
        try {
            long backoffMillis = FIRST_BACKOFF_MILLIS;
            while (closed.getCount() > 0) {
                commits.drainPermits();
                if (attempt()) {
                    owed.runIfDue();
                    backoffMillis = FIRST_BACKOFF_MILLIS;
                    commits.tryAcquire(POLL_MILLIS, TimeUnit.MILLISECONDS);
                } else {
                    // A relay that got in between moves this instance's rows too.
                    closed.await(backoffMillis, TimeUnit.MILLISECONDS);
                    backoffMillis = Math.min(2 * backoffMillis, POLL_MILLIS);
                }
            }
            attempt();
        } catch (InterruptedException closing) {
            LOG.log(
                    System.Logger.Level.INFO,
                    "the outbox relay has stopped; any remaining rows wait for the next relay");
        }
    }

    private boolean attempt() throws InterruptedException {
        try {
            boolean done = transfer();
            worked();
            return done;
        } catch (SQLException | RuntimeException | Error e) {
            activeAtNanos = clock.monotonicNanos();
            // MariaDB's driver names the connection, which would make each attempt a new failure.
            String cause = e.toString().replaceAll("\\(conn=\\d+\\) ", "");
            if (!cause.equals(failure)) {
                LOG.log(System.Logger.Level.WARNING, "the outbox relay cannot move rows, and keeps trying: " + cause);
            }
            failure = cause;
            return false;
        }
    }

    private void worked() {
        activeAtNanos = clock.monotonicNanos();
        if (failure != null) {
            failure = null;
            LOG.log(System.Logger.Level.INFO, "the outbox relay works again");
        }
    }

    /** Lets the thread move the last rows for at most 2 seconds, and ends it. Call it before closing the client and the database. */
    @Override
    public void close() {
        closed.countDown();
        wake();
        try {
            thread.join(CLOSE_MILLIS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        thread.interrupt();
    }
}
