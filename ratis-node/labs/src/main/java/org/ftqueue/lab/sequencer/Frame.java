package org.ftqueue.lab.sequencer;

import org.ftqueue.internal.wire.datagram.FrameId;
import org.ftqueue.internal.wire.datagram.Packet;
import org.ftqueue.internal.wire.datagram.ReplyAddress;

/**
 * One frame that this member has, or has to get. It waits until it has a number; from then on it is part of a
 * {@link Numbered}, until every member has that.
 */
final class Frame {
    private final FrameId id;

    /** Null while it is missing. */
    private Packet.Data data;

    /** Null while it waits. */
    private Numbered numbered;

    /** Null until it is asked for. */
    private RepairTimes repairs;

    /** While it waits: the list it is in, and its neighbours there. */
    FrameList list;

    Frame before;
    Frame after;

    /** While it waits: what its client has had replies to, and the number that this member was to give next when it learnt that. */
    long acknowledgedThrough;

    long nextOwnThen;

    Frame(FrameId id, Packet.Data data) {
        this.id = id;
        this.data = data;
    }

    FrameId id() {
        return id;
    }

    Packet.Data data() {
        return data;
    }

    boolean isMissing() {
        return data == null;
    }

    int bytes() {
        return data.payload().length;
    }

    boolean isWaiting() {
        return numbered == null;
    }

    Numbered numbered() {
        return numbered;
    }

    void takeNumber(Numbered number) {
        numbered = number;
    }

    void fill(Packet.Data missing) {
        data = missing;
    }

    /** What this member saw itself is newer than what another told it. */
    void replyTo(ReplyAddress address) {
        if (!data.replyTo().equals(address)) {
            data = new Packet.Data(id, data.acknowledgedThrough(), data.attempt(), address, data.payload());
        }
    }

    RepairTimes repairs(long spacingNanos, long nowNanos) {
        if (repairs == null) {
            repairs = new RepairTimes(spacingNanos, nowNanos);
        }
        return repairs;
    }
}
