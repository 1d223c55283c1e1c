package org.ftqueue.lab.causal.node;

import java.util.Optional;
import org.ftqueue.internal.wire.WireException;
import org.ftqueue.lab.causal.PeerMessage;
import org.ftqueue.lab.causal.wire.FromDataCentre;
import org.ftqueue.lab.causal.wire.ToDataCentre;

/** The link from another data centre: its writes come, and what is applied here goes back. */
final class IncomingLink implements Visitor {
    private final DataCentre self;
    private final IncomingConnection connection;
    private final int peer;
    private final long log;
    private Optional<PeerMessage.Applied> unsaid = Optional.empty();

    IncomingLink(DataCentre self, IncomingConnection connection, int peer, long log) {
        this.self = self;
        this.connection = connection;
        this.peer = peer;
        this.log = log;
    }

    int peer() {
        return peer;
    }

    long log() {
        return log;
    }

    String address() {
        return connection.address();
    }

    /** @param known the log of the peer that its writes here came from */
    void greet(PeerMessage.Greeting greeting, long known) {
        connection.send(new FromDataCentre.Greeting(greeting, known));
        if (known != log) {
            connection.turnAway(
                    "data centre " + peer + " has a different log than the one that its earlier writes came from");
        }
    }

    /** A later report says all that an earlier one does, so that one at most waits for a peer that does not read. */
    void tell(PeerMessage.Applied report) {
        if (connection.congested()) {
            unsaid = Optional.of(report);
        } else {
            unsaid = Optional.empty();
            connection.send(new FromDataCentre.Applied(report));
        }
    }

    @Override
    public void said(ToDataCentre frame) {
        if (frame instanceof ToDataCentre.Replicate replicate) {
            self.replicated(peer, replicate.write());
        } else {
            throw new WireException(
                    "data centre " + peer + " must not send " + frame.getClass().getSimpleName() + " on a link");
        }
    }

    /** The same process connects anew. */
    void replace() {
        connection.end("this link has a newer connection");
    }

    @Override
    public void relieved() {
        unsaid.ifPresent(this::tell);
    }

    @Override
    public void gone() {
        self.registry().gone(this);
    }
}
