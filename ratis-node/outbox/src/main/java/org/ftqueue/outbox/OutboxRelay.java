package org.ftqueue.outbox;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.sql.DataSource;
import org.ftqueue.api.Label;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.Reason;
import org.ftqueue.api.RejectedException;
import org.ftqueue.api.RejectionDetail;
import org.ftqueue.client.FtqClient;
import org.ftqueue.client.WorkerFaultException;
import org.ftqueue.internal.env.Clock;
import org.ftqueue.internal.env.DaemonThreads;
import org.ftqueue.internal.text.ShellWord;
import org.ftqueue.outbox.RelayRole.Pause;
import org.jspecify.annotations.Nullable;

/**
 * Moves each committed row of the {@link Outbox} to the cluster once. Any number of relays may serve one database: one of them is active
 * and polls, and the others look every few seconds. The client needs the rights read, push, take and declare on
 * {@link Outbox#checkpointQueue}. A database belongs to the cluster that has relayed it first; a relay of another cluster moves nothing, and
 * reports a {@link #failure}. Thread-safe.
 */
public final class OutboxRelay implements AutoCloseable {
    static final System.Logger LOG = System.getLogger(OutboxRelay.class.getName());

    private static final long FIRST_BACKOFF_MILLIS = 10;
    private static final long BACKOFF_MILLIS = 1_000;

    /** For missing tables and rights, which need a person. */
    private static final long LONG_BACKOFF_MILLIS = 5_000;

    private static final long START_MILLIS = 5_000;
    private static final long LOOKUP_MILLIS = 2_000;
    private static final long CLOSE_NANOS = TimeUnit.SECONDS.toNanos(2);
    private static final long STUCK_NANOS = TimeUnit.MINUTES.toNanos(2);

    private final OutboxTable table;
    private final Clock clock;
    private final RelayRole role;
    private final OtherRelays others;
    private final Thread thread = DaemonThreads.unstarted("ftq-outbox", this::run);
    private final AtomicBoolean started = new AtomicBoolean();
    private final Semaphore commits = new Semaphore(0);
    private final CountDownLatch firstAttempt = new CountDownLatch(1);
    private final CountDownLatch closed = new CountDownLatch(1);

    /** Opens when the thread has next looked for the tables. */
    private volatile CountDownLatch lookup = new CountDownLatch(1);

    private volatile Duration poll = RelayRole.POLL;
    private volatile boolean mayBeUnused;
    private volatile long progressAtNanos;
    private volatile @Nullable String failure;

    /** The tables, rights or ownership that the relay lacks, with the remedy; null if nothing is known to be missing. */
    private volatile @Nullable String lack;

    /** Confined to the thread. */
    private long backoffMillis;

    /**
     * The committed rows that wait in the table.
     *
     * @param age since the transaction of the oldest row began, by the database's clock; zero without rows
     */
    public record Backlog(long rows, Duration age) {}

    /**
     * Creates a relay that is not started yet.
     *
     * @param database the primary; a read on a standby is a {@link #failure}. It should be a pool, since each poll takes a connection.
     *     Its connections must not join the caller's transaction
     */
    public OutboxRelay(DataSource database, FtqClient client) {
        this(database, client, Clock.system());
    }

    OutboxRelay(DataSource database, FtqClient client, Clock clock) {
        LibraryVersions.requireOne();
        this.table = new OutboxTable(database);
        this.clock = clock;
        this.role = new RelayRole(table, client, clock);
        this.others = new OtherRelays(client, clock);
    }

    /** Starts the relay's thread, unless that was done. While this relay is active, it polls every 50 ms. It logs and retries failures. */
    public void start() {
        mayBeUnused = false;
        startThread();
    }

    /** As {@link #start()}, with another time between two polls. For FTQueue's own shell, not for applications. */
    public void start(Duration betweenPolls) {
        poll = betweenPolls;
        start();
    }

    /** As {@link #start()}, but reports no failure until it has found the tables on a primary. For FTQueue's own libraries, not for applications. */
    public void startIfUsed() {
        if (!started.get()) {
            mayBeUnused = true;
            startThread();
        }
    }

    private void startThread() {
        progressAtNanos = started.get() ? progressAtNanos : clock.monotonicNanos();
        if (!started.getAndSet(true)) {
            thread.start();
        }
    }

    /** Makes the thread look at the table now; call it after a commit. A standby then gives the active relay 200 ms. Does not block. */
    public void wake() {
        if (commits.availablePermits() == 0) {
            commits.release();
        }
    }

    /** Moves all rows that the cluster accepts, on this thread. For tests and short programs. Also throws the client's exceptions. */
    public void flush() throws SQLException, InterruptedException {
        role.flush();
    }

    /** Returns whether this relay wrote the newest checkpoint that it knows of, and so polls. Does not block. */
    public boolean isActive() {
        return role.isActive();
    }

    /** Returns why the relay's thread moves nothing; empty while it works. */
    public Optional<String> failure() {
        if (isUnused()) {
            return Optional.empty();
        }
        return started.get() && clock.monotonicNanos() - progressAtNanos > STUCK_NANOS
                ? Optional.of("the relay has been stuck for more than 2 minutes; set a socket timeout for the database")
                : Optional.ofNullable(failure);
    }

    private boolean isUnused() {
        return mayBeUnused && table.statements().found().isEmpty();
    }

    /**
     * Returns the row and the reason for each queue whose oldest row the cluster refuses, for groups as
     * {@code group 'KEY' of queue 'LABEL'}, and for up to 50 batches as {@code batch 'NAME'}.
     */
    public Map<String, String> refusals() {
        Map<String, String> reasons = new TreeMap<>(role.refused.reasons());
        role.groups
                .refused()
                .reasons()
                .forEach((name, reason) -> reasons.putIfAbsent(WaitingGroups.keyOf(name), reason));
        reasons.putAll(role.held.reasons());
        return reasons;
    }

    /** Returns those queues of {@link #refusals} that do not exist, which is often a misspelt name. */
    public Set<String> missingQueues() {
        return role.refused.refusedWith(Reason.NO_SUCH_QUEUE);
    }

    /** Returns those queues and batches of {@link #refusals} for which the client lacks a right. */
    public Set<String> denied() {
        Set<String> denied = new TreeSet<>(role.refused.refusedWith(Reason.ACCESS_DENIED));
        denied.addAll(role.held.denied());
        return denied;
    }

    /** Empties {@link #refusals}, as after their rows were deleted. Rows that are still there are tried again. */
    public void forgetRefusals() {
        role.forgetRefusals();
    }

    /** Returns how many rows the cluster has confirmed to this relay. Does not block. */
    public long moved() {
        return role.moved.sum();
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
                pauseMillis = Math.min(2 * pauseMillis, BACKOFF_MILLIS)) {
            wake();
            if (clock.monotonicNanos() - endNanos >= 0 || closed.await(pauseMillis, TimeUnit.MILLISECONDS)) {
                return false;
            }
        }
        return true;
    }

    /**
     * Resolves the qualified name of the tables on a connection of its own, unless that was done. Returns false if they are missing,
     * or if the database is a standby. Blocks. For FTQueue's own libraries, not for applications.
     */
    public boolean findTables() throws SQLException {
        try {
            return table.statements().find().isPresent();
        } catch (Statements.OnStandby replica) {
            return false;
        }
    }

    /**
     * Waits until a started relay has tried its first round, for at most 5 seconds. The caller should hold no connection, since the relay
     * needs one. For FTQueue's own libraries, not for applications.
     */
    public void awaitStart() throws InterruptedException {
        if (started.get() && !firstAttempt.await(START_MILLIS, TimeUnit.MILLISECONDS)) {
            firstAttempt.countDown();
        }
    }

    /**
     * Adds a push, or the opening or closing of a batch, to a transaction. It uses this relay's table, whatever the connection's search
     * path is. A connection with another JDBC URL uses the table that it finds itself. Blocks. For FTQueue's own libraries, not for
     * applications.
     *
     * @return the row's token
     * @throws IllegalArgumentException as {@link Outbox#push} and {@link Outbox#openBatch}
     */
    public long insert(Connection transaction, QueueCommand command) throws SQLException {
        return Outbox.insert(transaction, tableFor(transaction), command);
    }

    /** Returns the name of the table of {@link #insert}, as SQL needs it. */
    String tableFor(Connection transaction) throws SQLException {
        return nameFor(transaction).map(OutboxName::rows).orElse(Outbox.TABLE);
    }

    /**
     * Checks that a relay is known to move the rows of {@link #insert}: this one, or another that has rewritten the checkpoint in the
     * last 3 minutes. Blocks. For FTQueue's own libraries, not for applications.
     *
     * @param remedy tells the user how to make the program relay this database
     * @throws WorkerFaultException if none is known, or the tables are missing
     */
    public void requireServed(Connection transaction, String remedy) throws SQLException, InterruptedException {
        Optional<OutboxName> own = nameFor(transaction);
        boolean runs = own.isPresent() && started.get() && closed.getCount() > 0;
        String lacking = lack;
        if (runs && lacking == null) {
            return;
        }
        OutboxName name = (own.isPresent() ? own : OutboxName.find(transaction))
                .orElseThrow(
                        () -> new WorkerFaultException("a push in once needs the outbox, but " + Statements.NO_TABLES)
                                .neverCounted());
        if (!others.serve(transaction, name)) {
            throw new WorkerFaultException(
                            "this push is a row of ftq_outbox, but no relay is known to serve this database; "
                                    + (runs ? lacking : remedy))
                    .neverCounted();
        }
    }

    /** Returns whether the relay has found its tables in the database of this connection. */
    boolean isOf(Connection transaction) throws SQLException {
        String url = Statements.urlOf(transaction);
        return table.statements()
                .found()
                .filter(found -> found.url().equals(url))
                .isPresent();
    }

    /** Returns empty if the relay has found no tables, or if the connection leads to another database. */
    private Optional<OutboxName> nameFor(Connection transaction) throws SQLException {
        CountDownLatch next = lookup;
        if (table.statements().found().isEmpty() && thread.isAlive()) {
            // They may be new. This thread cannot look, since it may have a tenant.
            wake();
            try {
                next.await(LOOKUP_MILLIS, TimeUnit.MILLISECONDS);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
        return isOf(transaction) ? table.statements().found().map(Statements.Found::name) : Optional.empty();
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
            role.restart();
            while (closed.getCount() > 0) {
                commits.drainPermits();
                Pause pause = attempt();
                firstAttempt.countDown();
                if (pause.endsAtWake() && closed.getCount() > 0) {
                    commits.tryAcquire(pause.millis(), TimeUnit.MILLISECONDS);
                } else {
                    closed.await(pause.millis(), TimeUnit.MILLISECONDS);
                }
            }
            try {
                if (lack == null && !isUnused()) {
                    role.drain();
                }
            } catch (SQLException | RuntimeException e) {
                failed(e);
            }
        } catch (InterruptedException closing) {
            LOG.log(
                    System.Logger.Level.INFO,
                    "the outbox relay has stopped; any remaining rows wait for the next relay");
        }
    }

    /** Does one step of the thread, and reports a failure. */
    Pause attempt() throws InterruptedException {
        try {
            lookForTables();
            Pause pause = role.step(poll);
            lack = null;
            backoffMillis = 0;
            if (failure != null) {
                failure = null;
                LOG.log(System.Logger.Level.INFO, "the outbox relay works again");
            }
            return pause;
        } catch (SQLException | RuntimeException | Error e) {
            failed(e);
            boolean lasting = lack != null || table.statements().found().isEmpty();
            backoffMillis = Math.min(
                    Math.max(FIRST_BACKOFF_MILLIS, 2 * backoffMillis), lasting ? LONG_BACKOFF_MILLIS : BACKOFF_MILLIS);
            return new Pause(backoffMillis, table.statements().found().isEmpty());
        } finally {
            progressAtNanos = clock.monotonicNanos();
        }
    }

    private void lookForTables() throws SQLException {
        CountDownLatch begun = lookup;
        if (table.statements().found().isPresent()) {
            begun.countDown();
            return;
        }
        lookup = new CountDownLatch(1);
        try {
            table.statements().name();
            lookup.countDown();
            backoffMillis = 0;
        } finally {
            begun.countDown();
        }
    }

    private void failed(Throwable e) {
        // MariaDB's driver names the connection, which would make each attempt a new failure.
        String cause = e.toString().replaceAll("\\(conn=\\d+\\) ", "");
        boolean denied = e instanceof RejectedException refusal && refusal.reason() == Reason.ACCESS_DENIED;
        boolean barred = denied || e instanceof Ownership.OtherCluster;
        if (barred) {
            cause = denied ? grantFor((RejectedException) e) : String.valueOf(e.getMessage());
        }
        // The class 42 has missing tables and privileges.
        if (barred
                || (e instanceof SQLException sql
                        && String.valueOf(sql.getSQLState()).startsWith("42"))) {
            lack = table.statements().found().isPresent() ? cause : null;
            role.restart();
        }
        if (isUnused() || cause.equals(failure)) {
            return;
        }
        failure = cause;
        if (barred) {
            LOG.log(System.Logger.Level.ERROR, cause);
        } else {
            LOG.log(System.Logger.Level.WARNING, "the outbox relay cannot move rows, and keeps trying: " + cause);
        }
    }

    private String grantFor(RejectedException refusal) {
        Object identity = refusal.detail().orElse(null) instanceof RejectionDetail.MissingRight missing
                ? missing.identity()
                : "NAME";
        return "the outbox relay lacks rights on its queue, so it moves no rows: "
                + refusal.rejection().withoutStep().hint()
                + table.lastCheckpointQueue()
                        .map(label -> "; unless another cluster uses this database, run: ftq access grant "
                                + ShellWord.operands(identity, Ownership.RIGHTS, label))
                        .orElse("");
    }

    /** Lets the thread move the last rows for at most 2 seconds, and ends it. Call it before closing the client and the database. */
    @Override
    public void close() {
        closeAll(List.of(this));
    }

    /** Closes these relays within the same 2 seconds. For FTQueue's own libraries, not for applications. */
    public static void closeAll(Collection<OutboxRelay> relays) {
        for (OutboxRelay relay : relays) {
            relay.closed.countDown();
            relay.wake();
        }
        long endNanos = Clock.system().monotonicNanos() + CLOSE_NANOS;
        try {
            for (OutboxRelay relay : relays) {
                if (!relay.isUnused()) {
                    TimeUnit.NANOSECONDS.timedJoin(
                            relay.thread, endNanos - Clock.system().monotonicNanos());
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        relays.forEach(relay -> relay.thread.interrupt());
    }
}
