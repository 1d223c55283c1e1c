package org.ftqueue.lab.sequencer;

import java.util.ArrayList;
import java.util.List;
import org.ftqueue.internal.wire.datagram.Packet;

/** A number whose ORDER is known, and its frames, some of which may be missing. */
final class Numbered {
    private final Packet.Order order;
    private final List<Frame> frames;
    private int missing;

    /** Null until it is asked for. */
    private RepairTimes repairs;

    Numbered(Packet.Order order) {
        this.order = order;
        frames = new ArrayList<>(order.frames().size());
    }

    /** The next frame of the order. */
    void add(Frame frame) {
        frames.add(frame);
        frame.takeNumber(this);
        if (frame.isMissing()) {
            missing++;
        }
    }

    /** A frame that was missing has arrived. */
    void fill(Frame frame, Packet.Data data) {
        frame.fill(data);
        missing--;
    }

    Packet.Order order() {
        return order;
    }

    long number() {
        return order.number();
    }

    List<Frame> frames() {
        return frames;
    }

    boolean isComplete() {
        return missing == 0;
    }

    List<Packet.Data> data() {
        List<Packet.Data> data = new ArrayList<>(frames.size());
        for (Frame frame : frames) {
            data.add(frame.data());
        }
        return data;
    }

    /** @throws IllegalStateException if a number was given twice */
    void requireSame(Packet.Order again) {
        if (!order.equals(again)) {
            throw new IllegalStateException("number " + number() + " was given twice: " + order + " and " + again);
        }
    }

    RepairTimes repairs(long spacingNanos, long nowNanos) {
        if (repairs == null) {
            repairs = new RepairTimes(spacingNanos, nowNanos);
        }
        return repairs;
    }
}
