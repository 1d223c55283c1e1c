package org.ftqueue.outbox.once;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import javax.sql.DataSource;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.internal.worker.JobRun;
import org.ftqueue.outbox.relay.Relay;
import org.jspecify.annotations.Nullable;

/** Where the pushes of one call of once go. For one thread at a time; methods block. */
interface OnceRows {
    /** Adds a command to the transaction. */
    void write(Connection transaction, ClaimedRow call, QueueCommand command) throws SQLException;

    /** Is called when the function has returned. */
    default void beforeCommit(Connection transaction, ClaimedRow call) throws SQLException {}

    /** Is called after the commit, when the call holds no connection any more. */
    void afterCommit(JobRun.Part part);

    /** Makes them rows of the outbox. */
    final class InOutbox implements OnceRows {
        private static final String REMEDY = "call Once.addDatabase(dataSource) before the worker starts";

        private final JobRun run;
        private final DataSource database;
        private final WorkerRelays relays;
        private final Optional<Relay> own;

        /** Null until the first row. */
        private @Nullable Relay relay;

        /** Waits for the first round of the database's relay, which may need the connection or the lock that the call takes next. */
        InOutbox(JobRun run, DataSource database) throws InterruptedException {
            this.run = run;
            this.database = database;
            this.relays = WorkerRelays.of(run.states());
            this.own = relays.runningFor(database);
            if (own.isPresent()) {
                own.get().awaitStart();
            }
        }

        @Override
        public void write(Connection transaction, ClaimedRow call, QueueCommand command) throws SQLException {
            if (relay == null) {
                try {
                    Relay found = relayOf(transaction);
                    found.requireServed(transaction, REMEDY);
                    relay = found;
                } catch (InterruptedException e) {
                    Thread.currentThread().interrupt();
                    throw new CancellationException("the job was interrupted, so its push is not stored");
                }
            }
            relay.insert(transaction, command);
        }

        /** A DataSource that routes, or that a job has made, can lead to a database that is named by another. */
        private Relay relayOf(Connection transaction) throws SQLException, InterruptedException {
            if (own.isPresent() && own.get().isOf(transaction)) {
                return own.get();
            }
            for (boolean waits : List.of(false, true)) {
                for (Relay other : relays.all()) {
                    if (waits) {
                        other.awaitStart();
                    }
                    if (other.isOf(transaction)) {
                        return other;
                    }
                }
            }
            return own.orElseGet(() -> relays.writerFor(database));
        }

        @Override
        public void afterCommit(JobRun.Part part) {
            if (relay == null) {
                return;
            }
            relay.wake();
            if (run.endsWhenEmpty() && relays.all().contains(relay)) {
                try {
                    relay.flush();
                } catch (InterruptedException e) {
                    Thread.currentThread().interrupt();
                } catch (SQLException | RuntimeException reportedByTheRelay) {
                    // The rows stay in the outbox.
                }
            }
        }
    }

    /**
     * Keeps them in memory for a test kit, where the test's transaction may never commit, so that no relay would see a row. Their number
     * is stored in the call's row, and so shows a rollback to a savepoint.
     */
    final class InMemory implements OnceRows {
        private final List<QueueCommand> commands = new ArrayList<>();

        @Override
        public void write(Connection transaction, ClaimedRow call, QueueCommand command) throws SQLException {
            beforeCommit(transaction, call);
            commands.add(command);
            call.setCounter(transaction, commands.size());
        }

        @Override
        public void beforeCommit(Connection transaction, ClaimedRow call) throws SQLException {
            if (!commands.isEmpty()) {
                commands.subList(call.counter(transaction), commands.size()).clear();
            }
        }

        @Override
        public void afterCommit(JobRun.Part part) {
            part.sendAtClose(commands);
        }
    }
}
