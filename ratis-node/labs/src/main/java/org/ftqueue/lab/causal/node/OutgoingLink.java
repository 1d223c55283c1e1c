package org.ftqueue.lab.causal.node;

import java.util.Optional;
import org.ftqueue.internal.env.Connection;
import org.ftqueue.internal.env.EventThread;
import org.ftqueue.internal.wire.WireException;
import org.ftqueue.internal.wire.WireReader;
import org.ftqueue.internal.wire.WireWriter;
import org.ftqueue.lab.causal.Write;
import org.ftqueue.lab.causal.config.DataCentreConfig;
import org.ftqueue.lab.causal.config.LinkDelay;
import org.ftqueue.lab.causal.wire.AnswerCodec;
import org.ftqueue.lab.causal.wire.CausalCodec;
import org.ftqueue.lab.causal.wire.FromDataCentre;
import org.ftqueue.lab.causal.wire.LinkStatus;
import org.ftqueue.lab.causal.wire.ToDataCentre;

/**
 * The link to one other data centre: one connection at a time, made again for ever until the link is cut. What is written
 * here goes over it in order, each write after its delay; what is on its way when the connection ends is lost, and the
 * replica makes that good when the next one is up. Confined to the event thread.
 */
final class OutgoingLink {
    private static final int CONNECT_MILLIS = 1_000;
    private static final long GREETING_MILLIS = 5_000;
    private static final long FIRST_PAUSE_MILLIS = 20;
    private static final long LONGEST_PAUSE_MILLIS = 1_000;

    private final DataCentre self;
    private final DataCentreConfig peer;
    private final EventThread thread;
    private final DelayLine<Write> onTheWay;
    private Optional<Attempt> attempt = Optional.empty();
    private LinkStatus.State state = LinkStatus.State.CONNECTING;
    private long pauseMillis = FIRST_PAUSE_MILLIS;
    private boolean closed;

    OutgoingLink(DataCentre self, DataCentreConfig peer, DelayLine<Write> onTheWay) {
        this.self = self;
        this.peer = peer;
        this.thread = self.thread();
        this.onTheWay = onTheWay;
    }

    /** Tries, unless it does so already or may not. */
    void connect() {
        if (!closed && attempt.isEmpty() && state != LinkStatus.State.CUT) {
            Attempt next = new Attempt();
            attempt = Optional.of(next);
            self.sockets().connect(thread, peer.host(), peer.port(), CONNECT_MILLIS, next);
        }
    }

    /** Whether it is on its way; it is not while the link is not up. */
    boolean send(Write write) {
        if (attempt.isEmpty() || state != LinkStatus.State.UP) {
            return false;
        }
        onTheWay.add(write, self.nowNanos());
        attempt.get().letGo();
        return true;
    }

    void delay(LinkDelay changed) {
        onTheWay.delay(changed);
    }

    void cut() {
        state = LinkStatus.State.CUT;
        attempt.ifPresent(Attempt::end);
    }

    void heal() {
        if (state == LinkStatus.State.CUT) {
            state = LinkStatus.State.CONNECTING;
            pauseMillis = FIRST_PAUSE_MILLIS;
            connect();
        }
    }

    LinkStatus status() {
        return new LinkStatus(peer.id(), state, onTheWay.delay(), onTheWay.size());
    }

    void close() {
        closed = true;
        attempt.ifPresent(Attempt::end);
    }

    /** One connection, from dialling to its end. What comes late from one that has ended is ignored. */
    private final class Attempt implements Connection.Handler {
        private final FrameStream frames = new FrameStream();
        private final WireWriter out = new WireWriter(1024);
        private Connection connection;
        private EventThread.Timer greetingTimer;
        private EventThread.Timer letGoTimer;

        private boolean isCurrent() {
            return attempt.filter(current -> current == this).isPresent();
        }

        @Override
        public void opened(Connection opened) {
            connection = opened;
            if (isCurrent()) {
                self.guarded(this::hello);
            } else {
                connection.close();
            }
        }

        private void hello() {
            send(self.linkHello(peer.id()));
            greetingTimer = thread.schedule(GREETING_MILLIS, self.guardedTask(() -> {
                if (state != LinkStatus.State.UP) {
                    end();
                }
            }));
        }

        @Override
        public void received(Connection.Received bytes) {
            self.guarded(() -> {
                if (isCurrent()) {
                    try {
                        frames.received(bytes, this::frame);
                    } catch (WireException e) {
                        self.log()
                                .turnedAway("does not understand server " + peer.id() + " at " + peer.address() + ": "
                                        + e.getMessage());
                        end();
                    }
                }
            });
        }

        private void frame(WireReader in) {
            if (!isCurrent()) {
                return;
            }
            FromDataCentre frame = AnswerCodec.decode(in);
            if (frame instanceof FromDataCentre.Greeting greeting && state != LinkStatus.State.UP) {
                state = LinkStatus.State.UP;
                pauseMillis = FIRST_PAUSE_MILLIS;
                greetingTimer.cancel();
                self.linkUp(peer.id(), greeting.greeting(), greeting.log());
            } else if (frame instanceof FromDataCentre.Applied applied && state == LinkStatus.State.UP) {
                self.applied(peer.id(), applied.report());
            } else if (frame instanceof FromDataCentre.Goodbye goodbye) {
                self.log()
                        .turnedAway(
                                "is refused by server " + peer.id() + " at " + peer.address() + ": " + goodbye.why());
                pauseMillis = LONGEST_PAUSE_MILLIS;
                end();
            } else {
                throw new WireException("a data centre must not send this on a link: "
                        + frame.getClass().getSimpleName());
            }
        }

        /** Sends what is due; the rest later. */
        private void letGo() {
            if (letGoTimer != null) {
                letGoTimer.cancel();
                letGoTimer = null;
            }
            while (isCurrent() && !connection.congested() && onTheWay.isDue(self.nowNanos())) {
                send(new ToDataCentre.Replicate(onTheWay.take()));
            }
            if (isCurrent() && !connection.congested() && onTheWay.size() > 0) {
                letGoTimer = thread.schedule(onTheWay.millisUntilDue(self.nowNanos()), self.guardedTask(this::letGo));
            }
        }

        private void send(ToDataCentre frame) {
            CausalCodec.encode(out, frame);
            connection.send(out.array(), 0, out.length());
            out.reset(1 << 16);
        }

        @Override
        public void congestion(boolean congested) {
            if (!congested && isCurrent()) {
                self.guarded(this::letGo);
            }
        }

        @Override
        public void closed() {
            self.guarded(this::end);
        }

        /** Idempotent. */
        private void end() {
            if (!isCurrent()) {
                return;
            }
            attempt = Optional.empty();
            onTheWay.clear();
            if (greetingTimer != null) {
                greetingTimer.cancel();
            }
            if (letGoTimer != null) {
                letGoTimer.cancel();
            }
            if (connection != null) {
                connection.close();
            }
            self.linkDown(peer.id(), state == LinkStatus.State.UP);
            if (state == LinkStatus.State.UP) {
                state = LinkStatus.State.CONNECTING;
            }
            thread.schedule(pauseMillis, self.guardedTask(OutgoingLink.this::connect));
            pauseMillis = Math.min(2 * pauseMillis, LONGEST_PAUSE_MILLIS);
        }
    }
}
