package org.ftqueue.lab.sequencer;

import java.util.function.Consumer;
import java.util.function.Supplier;
import org.ftqueue.internal.wire.datagram.FrameId;
import org.ftqueue.internal.wire.datagram.Packet;

/** Turns the inputs, actions and state of a core into events. It only reads them. Member's thread only. */
final class MemberTrace {
    private final int self;
    private final Supplier<SequencerCore.Figures> figures;
    private final Consumer<MemberEvent> listener;
    private long lastTurn;
    private long lastGap;

    MemberTrace(int self, Supplier<SequencerCore.Figures> figures, Consumer<MemberEvent> listener) {
        this.self = self;
        this.figures = figures;
        this.listener = listener;
    }

    /** Reports a packet before the core gets it. */
    void received(int from, Packet.Protocol packet) {
        if (!(packet instanceof Packet.Status)) {
            listener.accept(new MemberEvent.Received(from, packet));
        }
    }

    /** Reports an action before it is performed, so that a send always comes before its receipt. */
    void performing(Action action) {
        if (action instanceof Action.Multicast multicast && !(multicast.packet() instanceof Packet.Status)) {
            if (multicast.packet() instanceof Packet.Order order) {
                turn(order.number());
            }
            listener.accept(new MemberEvent.Multicast(multicast.packet()));
        } else if (action instanceof Action.Send send) {
            if (send.packet() instanceof Packet.Nack) {
                gap(figures.get());
            }
            listener.accept(new MemberEvent.Sent(send.member(), send.packet()));
        } else if (action instanceof Action.Deliver deliver) {
            listener.accept(new MemberEvent.Delivered(deliver.order()));
        }
    }

    /** Reports a reply before it is sent. */
    void replying(FrameId frame) {
        listener.accept(new MemberEvent.Replied(frame));
    }

    /** Reports a new gap or turn, after all actions of one input were performed. */
    void performed() {
        SequencerCore.Figures now = figures.get();
        gap(now);
        if (now.turn() == self && now.nextDelivered() == now.nextOrdered()) {
            turn(now.nextOrdered());
        }
    }

    private void gap(SequencerCore.Figures now) {
        if (now.missing() > 0 && now.nextDelivered() > lastGap) {
            lastGap = now.nextDelivered();
            listener.accept(new MemberEvent.Gap(lastGap, now.nextOrdered() > lastGap));
        }
    }

    private void turn(long number) {
        if (number > lastTurn) {
            lastTurn = number;
            listener.accept(new MemberEvent.Turn(number));
        }
    }
}
