package org.ftqueue.statemachine;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.ftqueue.api.ChatCommand;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Position;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.SessionId;

/** One node's copy of the state, to which a test delivers entries as a log would. Commands are the next ones of a session. */
public class ReplicaRig {
    static final SessionId SESSION = new SessionId(new Position(1, 0));

    /** The node's own clock. */
    long nanos = 1_000;

    public final Replica replica = new Replica(Runnable::run, () -> nanos);
    private long number;
    private long stampNanos;

    @SuppressWarnings("this-escape") // No subclass overrides the methods that it calls.
    public ReplicaRig() {
        deliver(Envelope.open());
    }

    /** As one entry. */
    public List<Outcome> deliver(Envelope... envelopes) {
        return Rig.deliver(replica, Rig.entry(index() + 1, stampNanos, List.of(envelopes)));
    }

    /** As an entry with this time of day, in milliseconds since 1970. */
    public Outcome deliverAt(long dayMillis, Envelope envelope) {
        return Rig.deliver(replica, Rig.entry(index() + 1, stampNanos, dayMillis, List.of(envelope)))
                .get(0);
    }

    /** As one entry. */
    public void apply(QueueCommand... commands) {
        deliver(Stream.of(commands)
                .map(command -> Rig.request(SESSION, ++number, number - 1, command))
                .toArray(Envelope[]::new));
    }

    /** As one entry. */
    public void apply(ChatCommand... commands) {
        deliver(Stream.of(commands).map(this::next).toArray(Envelope[]::new));
    }

    Envelope next(ChatCommand command) {
        return Rig.request(SESSION, ++number, number - 1, command);
    }

    /** Replicated time goes on. */
    public void seconds(long count) {
        stampNanos += TimeUnit.SECONDS.toNanos(count);
        deliver();
    }

    /** Of the last entry. */
    public long index() {
        return replica.deliveredIndex();
    }

    public byte[] snapshot() {
        return Rig.write(replica.freeze());
    }

    public void restore(byte[] snapshot) throws IOException {
        replica.restore(new ByteArrayInputStream(snapshot));
    }
}
