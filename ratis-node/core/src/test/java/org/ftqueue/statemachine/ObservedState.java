package org.ftqueue.statemachine;

import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.security.DigestOutputStream;
import java.time.Duration;
import java.util.HexFormat;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.Outcome;
import org.ftqueue.internal.cluster.Level;

/** A replicated state behind a listener under test. Its time passes only when the test says so. Thread-safe. */
public final class ObservedState {
    private final Rig rig = new Rig();

    public ObservedState(Level level) {
        rig.withTimeOfDay().deliver(Rig.founding(), Rig.raiseLevel(level));
    }

    /** Applies the envelope as an entry of its own. */
    public synchronized Outcome order(Envelope envelope) {
        return rig.one(envelope);
    }

    public synchronized void pass(Duration time) {
        rig.after(time).deliver();
    }

    /** Of queues, chat and access control. It leaves out the sessions, which remember rejections too. */
    public synchronized String digest() {
        DigestOutputStream digest = new DigestOutputStream(OutputStream.nullOutputStream(), DigestChain.sha256());
        try (DataOutputStream out = new DataOutputStream(digest)) {
            rig.queues.freeze().writeTo(out);
            rig.chat.freeze().writeTo(out);
            rig.host.access().freeze(Level.NEWEST).writeTo(out);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return HexFormat.of().formatHex(digest.getMessageDigest().digest());
    }
}
