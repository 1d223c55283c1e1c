package org.ftqueue.lab.causal.client;

import org.ftqueue.client.NodeAddress;
import org.ftqueue.internal.env.Connection;
import org.ftqueue.internal.env.EventThread;
import org.ftqueue.internal.wire.FrameAssembler;
import org.ftqueue.internal.wire.WireException;
import org.ftqueue.internal.wire.WireReader;
import org.ftqueue.internal.wire.WireWriter;
import org.ftqueue.lab.causal.wire.AnswerCodec;
import org.ftqueue.lab.causal.wire.CausalCodec;
import org.ftqueue.lab.causal.wire.FromDataCentre;
import org.ftqueue.lab.causal.wire.ToDataCentre;

/** One connection to a data centre: says hello, sends frames, hands over what comes. Confined to one thread. */
final class HomeLink implements Connection.Handler {
    private static final int CONNECT_MILLIS = 1_000;

    private final NodeAddress address;
    private final ToDataCentre hello;
    private final Listener listener;
    private final FrameAssembler assembler = new FrameAssembler();
    private Connection connection;
    private boolean down;
    private String whyDown;

    /** What happens on the link; on its thread. */
    interface Listener {
        void frame(FromDataCentre frame);

        /**
         * Once: the link cannot be used (any more).
         *
         * @param refused by the data centre, which closed it with these words
         */
        void down(String why, boolean refused);
    }

    private HomeLink(NodeAddress address, ToDataCentre hello, Listener listener) {
        this.address = address;
        this.hello = hello;
        this.listener = listener;
        this.whyDown = "cannot connect to " + address;
    }

    static HomeLink connect(EventThread thread, NodeAddress address, ToDataCentre hello, Listener listener) {
        HomeLink link = new HomeLink(address, hello, listener);
        ClientThread.SOCKETS.connect(thread, address.host(), address.port(), CONNECT_MILLIS, link);
        return link;
    }

    void send(ToDataCentre frame) {
        if (connection != null && !down) {
            WireWriter out = new WireWriter();
            CausalCodec.encode(out, frame);
            connection.send(out.array(), 0, out.length());
        }
    }

    /** Closes it; {@link Listener#down} does not follow. */
    void close() {
        down = true;
        if (connection != null) {
            connection.close();
        }
    }

    @Override
    public void opened(Connection opened) {
        connection = opened;
        if (down) {
            connection.close();
            return;
        }
        whyDown = "the connection to " + address + " broke";
        send(hello);
    }

    @Override
    public void received(Connection.Received bytes) {
        if (down) {
            return;
        }
        byte[] target = assembler.room(bytes.count());
        bytes.copyTo(target, assembler.writeAt());
        assembler.added(bytes.count());
        try {
            assembler.drain(this::frame);
        } catch (WireException e) {
            end(address + " is not a causal data centre, or runs another version: " + e.getMessage(), true);
        }
    }

    private void frame(WireReader in) {
        if (down) {
            return;
        }
        FromDataCentre frame = AnswerCodec.decode(in);
        if (frame instanceof FromDataCentre.Goodbye goodbye) {
            end(address + " closed the connection: " + goodbye.why(), true);
        } else {
            listener.frame(frame);
        }
    }

    private void end(String why, boolean refused) {
        if (!down) {
            close();
            listener.down(why, refused);
        }
    }

    @Override
    public void congestion(boolean congested) {
        // One request at a time.
    }

    @Override
    public void closed() {
        end(whyDown, false);
    }
}
