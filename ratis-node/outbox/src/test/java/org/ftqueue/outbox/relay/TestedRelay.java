package org.ftqueue.outbox.relay;

import java.sql.SQLException;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import javax.sql.DataSource;
import org.ftqueue.client.FtqClient;
import org.ftqueue.internal.env.Clock;

/** The methods of {@link Relay} that the relays of all languages have, so that they share their tests. */
public interface TestedRelay extends AutoCloseable {
    /** The relay of this module. */
    Language JAVA = (database, client, clock) -> new InJava(new Relay(database, client, clock));

    /** Makes relays that are not started yet. */
    interface Language {
        TestedRelay relay(DataSource database, FtqClient client, Clock clock);

        default TestedRelay relay(DataSource database, FtqClient client) {
            return relay(database, client, Clock.system());
        }
    }

    /** The time until a relay's next attempt. */
    record Pause(long millis, boolean endsAtWake) {}

    /** Does one turn of the relay's thread, in its place. */
    Pause attempt() throws InterruptedException;

    boolean isActive();

    void start();

    void wake();

    void flush() throws SQLException, InterruptedException;

    Optional<String> failure();

    Map<String, String> refusals();

    Set<String> missingQueues();

    long moved();

    @Override
    void close();

    /** Passes each call on. */
    record InJava(Relay relay) implements TestedRelay {
        @Override
        public Pause attempt() throws InterruptedException {
            RelayRole.Pause pause = relay.attempt();
            return new Pause(pause.millis(), pause.endsAtWake());
        }

        @Override
        public boolean isActive() {
            return relay.isActive();
        }

        @Override
        public void start() {
            relay.start();
        }

        @Override
        public void wake() {
            relay.wake();
        }

        @Override
        public void flush() throws SQLException, InterruptedException {
            relay.flush();
        }

        @Override
        public Optional<String> failure() {
            return relay.failure();
        }

        @Override
        public Map<String, String> refusals() {
            return relay.refusals();
        }

        @Override
        public Set<String> missingQueues() {
            return relay.missingQueues();
        }

        @Override
        public long moved() {
            return relay.moved();
        }

        @Override
        public void close() {
            relay.close();
        }
    }
}
