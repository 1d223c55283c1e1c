package org.ftqueue.lab.causal.node;

import java.util.Optional;
import org.ftqueue.internal.env.Connection;
import org.ftqueue.internal.env.EventThread;
import org.ftqueue.internal.wire.WireException;
import org.ftqueue.internal.wire.WireReader;
import org.ftqueue.internal.wire.WireWriter;
import org.ftqueue.lab.causal.wire.AnswerCodec;
import org.ftqueue.lab.causal.wire.CausalCodec;
import org.ftqueue.lab.causal.wire.FromDataCentre;
import org.ftqueue.lab.causal.wire.ToDataCentre;

/** A connection that was accepted: frames, the hello that says whose it is, and the end. Confined to the event thread. */
final class IncomingConnection implements Connection.Handler {
    private final DataCentre self;
    private final FrameStream frames = new FrameStream();
    private final WireWriter out = new WireWriter(1024);
    private Connection connection;
    private EventThread.Timer helloTimer;
    private Optional<Visitor> visitor = Optional.empty();
    private boolean over;

    IncomingConnection(DataCentre self) {
        this.self = self;
    }

    @Override
    public void opened(Connection opened) {
        connection = opened;
        if (self.hasEnded()) {
            over = true;
            connection.close();
            return;
        }
        self.guarded(this::awaitHello);
    }

    private void awaitHello() {
        long millis = self.limits().helloMillis();
        helloTimer = connection.thread().schedule(millis, self.guardedTask(() -> {
            if (visitor.isEmpty()) {
                turnAway("it did not say hello in " + millis + " ms");
            }
        }));
        self.registry().opened(this);
    }

    @Override
    public void received(Connection.Received bytes) {
        self.guarded(() -> {
            if (!over) {
                try {
                    frames.received(bytes, this::frame);
                } catch (WireException e) {
                    turnAway(e.getMessage());
                }
                connection.unfinished(frames.unfinishedBytes());
            }
        });
    }

    @Override
    public void cutOff(String why) {
        self.guarded(() -> turnAway(why));
        frames.clear();
    }

    private void frame(WireReader in) {
        if (over) {
            return;
        }
        ToDataCentre frame = CausalCodec.decode(in);
        if (visitor.isPresent()) {
            visitor.get().said(frame);
        } else {
            visitor = self.registry().hello(this, frame);
            helloTimer.cancel();
        }
    }

    /** Does nothing once it is over. */
    void send(FromDataCentre frame) {
        if (!over) {
            AnswerCodec.encode(out, frame);
            connection.send(out.array(), 0, out.length());
            out.reset(1 << 16);
        }
    }

    boolean congested() {
        return !over && connection.congested();
    }

    void read(boolean wanted) {
        if (!over) {
            connection.read(wanted);
        }
    }

    /** Host and port, for people. */
    String address() {
        String peer = connection.peer();
        return peer.startsWith("/") ? peer.substring(1) : peer;
    }

    /** Closes it; the peer and the log are told why. */
    void turnAway(String why) {
        if (!over) {
            String address = address();
            int colon = address.lastIndexOf(':');
            self.log()
                    .turnedAway("rejects a connection from " + (colon < 0 ? address : address.substring(0, colon))
                            + ": " + why);
            end(why);
        }
    }

    /** Closes it; the peer is told why. */
    void end(String why) {
        send(new FromDataCentre.Goodbye(why));
        closed();
        connection.close();
    }

    @Override
    public void congestion(boolean congested) {
        if (!congested) {
            self.guarded(() -> visitor.ifPresent(Visitor::relieved));
        }
    }

    @Override
    public void closed() {
        if (!over) {
            over = true;
            if (helloTimer != null) {
                helloTimer.cancel();
            }
            self.registry().closed(this);
            self.guarded(() -> visitor.ifPresent(Visitor::gone));
        }
    }
}
