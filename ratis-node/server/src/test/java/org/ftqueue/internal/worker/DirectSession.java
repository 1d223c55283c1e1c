package org.ftqueue.internal.worker;

import java.util.Objects;
import java.util.Optional;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.Identity;
import org.ftqueue.api.Machine;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.RequestId;
import org.ftqueue.api.SessionId;
import org.ftqueue.internal.wire.FrameCodec;
import org.ftqueue.internal.wire.WireWriter;
import org.ftqueue.internal.wire.queue.QueueOps;

/** Executes the blocking calls of Python's once at once and without faults, since virtual time cannot pass while they block. */
final class DirectSession {
    private static final Optional<Identity> CALLER = Optional.of(Identity.client("bob"));

    private final UnreliableCluster cluster;

    DirectSession(UnreliableCluster cluster) {
        this.cluster = cluster;
    }

    /** Returns the frame of the answer to an encoded command or query. */
    byte[] execute(byte[] request) {
        Envelope envelope = Objects.requireNonNull(QueueOps.find(request)).isQuery()
                ? Envelope.read(Machine.QUEUE, request)
                : Envelope.command(Machine.QUEUE, new RequestId(open(), 1), 0, request);
        WireWriter frame = new WireWriter();
        FrameCodec.answer(frame, 0, cluster.order(envelope.by(CALLER)));
        return frame.toByteArray();
    }

    private SessionId open() {
        return new SessionId(((Outcome.Applied) cluster.order(Envelope.open().by(CALLER))).position());
    }
}
