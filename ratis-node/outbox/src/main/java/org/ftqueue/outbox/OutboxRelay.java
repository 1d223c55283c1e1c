package org.ftqueue.outbox;

import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import javax.sql.DataSource;
import org.ftqueue.api.Label;
import org.ftqueue.client.FtqClient;
import org.ftqueue.outbox.relay.Relay;

/**
 * Moves each committed row of the {@link Outbox} to the cluster once. Any number of relays may serve one database: one of them is active
 * and polls, and the others look every few seconds. The client needs the rights read, push, take and declare on
 * {@link Outbox#checkpointQueue}. A database belongs to the cluster that has relayed it first. A relay of another or a restored cluster, or
 * on a copy under another name, moves nothing, and reports a {@link #failure}. Thread-safe.
 */
public final class OutboxRelay implements AutoCloseable {
    private final Relay relay;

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
        LibraryVersions.requireOne();
        relay = new Relay(database, client);
    }

    /** Starts the relay's thread, unless that was done. It logs and retries failures. */
    public void start() {
        relay.start();
    }

    /**
     * As {@link #start()}, with another time between two polls than 50 ms. A row of another process waits that long.
     *
     * @throws IllegalArgumentException unless it is 1 ms to 30 s
     */
    public void start(Duration betweenPolls) {
        relay.pollEvery(betweenPolls);
        relay.start();
    }

    /** Makes the thread look at the table now; call it after a commit. A standby then gives the active relay 200 ms. Does not block. */
    public void wake() {
        relay.wake();
    }

    /** Moves all rows that the cluster accepts, on this thread. For tests and short programs. Also throws the client's exceptions. */
    public void flush() throws SQLException, InterruptedException {
        relay.flush();
    }

    /** Returns whether this relay wrote the newest checkpoint that it knows of, and so polls. Does not block. */
    public boolean isActive() {
        return relay.isActive();
    }

    /** Returns why the relay's thread moves nothing; empty while it works. */
    public Optional<String> failure() {
        return relay.failure();
    }

    /**
     * Returns the row and the reason for each queue whose oldest row the cluster refuses, for groups as
     * {@code group 'KEY' of queue 'LABEL'}, and for up to 50 batches as {@code batch 'NAME'}.
     */
    public Map<String, String> refusals() {
        return relay.refusals();
    }

    /** Returns those queues of {@link #refusals} that do not exist, which is often a misspelt name. */
    public Set<String> missingQueues() {
        return relay.missingQueues();
    }

    /** Returns those queues and batches of {@link #refusals} for which the client lacks a right. */
    public Set<String> denied() {
        return relay.denied();
    }

    /** Empties {@link #refusals}, as after their rows were deleted. Rows that are still there are tried again. */
    public void forgetRefusals() {
        relay.forgetRefusals();
    }

    /** Returns how many rows the cluster has confirmed to this relay. Does not block. */
    public long moved() {
        return relay.moved();
    }

    /** Counts the rows of the table. Blocks. */
    public Backlog backlog() throws SQLException {
        Relay.Backlog backlog = relay.backlog();
        return new Backlog(backlog.rows(), backlog.age());
    }

    /** Waits until no committed row of a batch is left in the table. Returns false at the timeout, or if this relay is closed before. */
    public boolean awaitBatch(Label name, Duration timeout) throws SQLException, InterruptedException {
        return relay.awaitBatch(name, timeout);
    }

    /** Lets the thread move the last rows for at most 2 seconds, and ends it. Call it before closing the client and the database. */
    @Override
    public void close() {
        relay.close();
    }
}
