package org.ftqueue.outbox.relay;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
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
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.Reason;
import org.ftqueue.api.RejectedException;
import org.ftqueue.api.RejectionDetail;
import org.ftqueue.client.FtqClient;
import org.ftqueue.client.WorkerFaultException;
import org.ftqueue.internal.env.Clock;
import org.ftqueue.internal.env.DaemonThreads;
import org.ftqueue.internal.text.ShellWord;
import org.ftqueue.outbox.relay.RelayRole.Pause;
import org.jspecify.annotations.Nullable;

/** The thread of a relay, and what the libraries ask it. {@code OutboxRelay} documents the methods that applications have. Thread-safe. */
public final class Relay implements AutoCloseable {
    public static final String LOGGER = "org.ftqueue.outbox.OutboxRelay";
    public static final System.Logger LOG = System.getLogger(LOGGER);

    private static final long FIRST_BACKOFF_MILLIS = 10;
    private static final long BACKOFF_MILLIS = 1_000;

    /** For missing tables and rights, which need a person. */
    private static final long LONG_BACKOFF_MILLIS = 5_000;

    /** The relay must also rewrite its checkpoint in time. */
    private static final Duration LONGEST_POLL = Duration.ofSeconds(30);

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

    // Confined to the thread.
    private long backoffMillis;
    private String loggedKind = "";

    public record Backlog(long rows, Duration age) {}

    public Relay(DataSource database, FtqClient client) {
        this(database, client, Clock.system());
    }

    Relay(DataSource database, FtqClient client, Clock clock) {
        this.table = new OutboxTable(database);
        this.clock = clock;
        this.role = new RelayRole(table, client, clock);
        this.others = new OtherRelays(client, clock);
    }

    public void start() {
        mayBeUnused = false;
        startThread();
    }

    /**
     * Sets the time between two polls while this relay is active (default: 50 ms). A row of another process waits that long.
     *
     * @throws IllegalArgumentException unless it is 1 ms to 30 s
     */
    public void pollEvery(Duration interval) {
        if (interval.toMillis() < 1 || interval.compareTo(LONGEST_POLL) > 0) {
            throw new IllegalArgumentException("the time between two polls of the outbox is 1ms to 30s");
        }
        poll = interval;
    }

    /** As {@link #start()}, but reports no failure until it has found the tables on a primary. */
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

    public void wake() {
        if (commits.availablePermits() == 0) {
            commits.release();
        }
    }

    public void flush() throws SQLException, InterruptedException {
        role.flush();
    }

    public boolean isActive() {
        return role.isActive();
    }

    public Optional<String> failure() {
        if (isUnused()) {
            return Optional.empty();
        }
        return started.get() && clock.monotonicNanos() - progressAtNanos > STUCK_NANOS
                ? Optional.of(
                        "the relay has been stuck for more than 2 minutes; give its pool a timeout for new connections")
                : Optional.ofNullable(failure);
    }

    private boolean isUnused() {
        return mayBeUnused && table.statements().found().isEmpty();
    }

    public Map<String, String> refusals() {
        Map<String, String> reasons = new TreeMap<>(role.refused.reasons());
        role.groups
                .refused()
                .reasons()
                .forEach((name, reason) -> reasons.putIfAbsent(WaitingGroups.keyOf(name), reason));
        reasons.putAll(role.held.reasons());
        return reasons;
    }

    public Set<String> missingQueues() {
        return role.refused.refusedWith(Reason.NO_SUCH_QUEUE);
    }

    public Set<String> denied() {
        Set<String> denied = new TreeSet<>(role.refused.refusedWith(Reason.ACCESS_DENIED));
        denied.addAll(role.held.denied());
        return denied;
    }

    public void forgetRefusals() {
        role.forgetRefusals();
    }

    /** Deletes the committed rows that this relay would move. Blocks. */
    public void dropRows() throws SQLException, InterruptedException {
        role.dropRows();
    }

    public long moved() {
        return role.moved.sum();
    }

    public Backlog backlog() throws SQLException {
        return table.backlog();
    }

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
     * Waits for the rows that a direct push must not overtake: those of its queue with its group, or with the key that it replaces, which
     * are committed now. Returns false at the timeout.
     *
     * @param held the caller's connection, which has no transaction; null to take one from the pool
     */
    public boolean awaitEarlierRows(Label queue, PushOptions options, @Nullable Connection held, Duration timeout)
            throws SQLException, InterruptedException {
        if ((options.group().isEmpty() && !options.replace()) || !hasFoundTables()) {
            return true;
        }
        long endNanos = clock.monotonicNanos() + timeout.toNanos();
        for (long id = table.lastRowBefore(held, queue, options, Long.MAX_VALUE);
                id != 0;
                id = table.lastRowBefore(held, queue, options, id)) {
            wake();
            if (clock.monotonicNanos() - endNanos >= 0 || closed.await(FIRST_BACKOFF_MILLIS, TimeUnit.MILLISECONDS)) {
                return false;
            }
        }
        return true;
    }

    /**
     * Resolves the qualified name of the tables on a connection of its own, unless that was done. Returns false if they are missing,
     * or if the database is a standby. Blocks.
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
     * needs one.
     */
    public void awaitStart() throws InterruptedException {
        if (started.get() && !firstAttempt.await(START_MILLIS, TimeUnit.MILLISECONDS)) {
            firstAttempt.countDown();
        }
    }

    /**
     * Adds a push, or the opening or closing of a batch, to a transaction. It uses this relay's table, whatever the connection's search
     * path is. A connection with another JDBC URL uses the table that it finds itself. Blocks.
     *
     * @return the row's token
     * @throws IllegalArgumentException as {@link NewRows#insert}
     */
    public long insert(Connection transaction, QueueCommand command) throws SQLException {
        return NewRows.insert(transaction, tableFor(transaction), command);
    }

    /** Deletes a row of {@link #insert} in the same transaction, and returns whether it was still there. For the test kit. Blocks. */
    public boolean withdraw(Connection transaction, long token) throws SQLException {
        try (Statement delete = transaction.createStatement()) {
            return delete.executeUpdate("DELETE FROM " + tableFor(transaction) + " WHERE token = " + token) > 0;
        }
    }

    /** Returns the name of the table of {@link #insert}, as SQL needs it. */
    String tableFor(Connection transaction) throws SQLException {
        return nameFor(transaction).map(OutboxName::rows).orElse(NewRows.TABLE);
    }

    /**
     * Checks that a relay is known to move the rows of {@link #insert}: this one, or another that has rewritten the checkpoint in the
     * last 3 minutes. Blocks.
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

    /** Returns whether the relay has found its tables, but not in the database of this connection. */
    public boolean isOfOtherThan(Connection transaction) throws SQLException {
        return hasFoundTables() && !isOf(transaction);
    }

    /** Returns whether the relay has found its tables in the database of this connection. */
    public boolean isOf(Connection transaction) throws SQLException {
        String url = Statements.urlOf(transaction);
        return table.statements()
                .found()
                .filter(found -> found.url().equals(url))
                .isPresent();
    }

    /** Returns empty if the relay has found no tables, or if the connection leads to another database. */
    private Optional<OutboxName> nameFor(Connection transaction) throws SQLException {
        return hasFoundTables() && isOf(transaction)
                ? table.statements().found().map(Statements.Found::name)
                : Optional.empty();
    }

    private boolean hasFoundTables() {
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
        return table.statements().found().isPresent();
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
        String cause = (e instanceof Statements.OnStandby ? String.valueOf(e.getMessage()) : e.toString())
                .replaceAll("\\(conn=\\d+\\) ", "");
        boolean denied = e instanceof RejectedException refusal && refusal.reason() == Reason.ACCESS_DENIED;
        boolean barred = denied || e instanceof Ownership.OtherOwner;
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
        String kind = e instanceof Ownership.OtherOwner other ? other.kind : cause;
        boolean isLogged = failure != null && kind.equals(loggedKind);
        failure = isUnused() ? null : cause;
        if (isUnused() || isLogged) {
            return;
        }
        loggedKind = kind;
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
                + table.identity
                        .lastCheckpointQueue()
                        .map(label -> "; run: ftq access grant "
                                + ShellWord.operands(identity, "read,push,take,declare", label))
                        .orElse("");
    }

    @Override
    public void close() {
        closeAll(List.of(this));
    }

    /** Closes these relays within the same 2 seconds. */
    public static void closeAll(Collection<Relay> relays) {
        for (Relay relay : relays) {
            relay.closed.countDown();
            relay.wake();
        }
        long endNanos = Clock.system().monotonicNanos() + CLOSE_NANOS;
        try {
            for (Relay relay : relays) {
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
