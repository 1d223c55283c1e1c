package org.ftqueue.outbox;

import java.sql.SQLException;
import java.time.Duration;
import javax.sql.DataSource;
import org.ftqueue.client.FtqClient;
import org.ftqueue.client.RelayAccess;
import org.ftqueue.env.Clock;

/** Runs the {@link OwedSweep} between the rounds of a relay, so that owed pushes need no further job. Confined to the relay's thread. */
final class RelaySweep {
    private static final Duration PAUSE = Duration.ofSeconds(10);
    /** Each attempt without the table or its privileges is an error in the log of the database. */
    private static final Duration PAUSE_WITHOUT_TABLE = Duration.ofMinutes(10);

    private final OwedSweep sweep;
    private final Clock clock;
    private final RareWarning failures = new RareWarning(Duration.ofHours(1));
    private long dueNanos;

    RelaySweep(DataSource database, FtqClient client, Clock clock) {
        this.sweep = new OwedSweep(
                new OnceDatabase(database),
                RelayAccess.statesOf(client),
                PAUSE.toMillis(),
                new RareWarning(Duration.ofMinutes(1)));
        this.clock = clock;
        this.dueNanos = clock.monotonicNanos();
    }

    /** Blocks, and logs a failure. */
    void runIfDue() {
        if (clock.monotonicNanos() - dueNanos < 0) {
            return;
        }
        Duration pause = PAUSE;
        try {
            pause = sweep.round() ? Duration.ZERO : PAUSE;
        } catch (SQLException e) {
            String state = String.valueOf(e.getSQLState());
            pause = state.startsWith("42") ? PAUSE_WITHOUT_TABLE : PAUSE;
            if (!Statements.NO_SUCH_TABLE.contains(state)) {
                failures.accept(
                        "the relay cannot send the pushes that wait in ftq_once, for which it needs SELECT and UPDATE: "
                                + e.getMessage());
            }
        } catch (RuntimeException e) {
            OutboxRelay.LOG.log(System.Logger.Level.DEBUG, "the cluster does not answer for the pushes in ftq_once", e);
        }
        dueNanos = clock.monotonicNanos() + pause.toNanos();
    }
}
