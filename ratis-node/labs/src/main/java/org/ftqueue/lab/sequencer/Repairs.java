package org.ftqueue.lab.sequencer;

import java.util.ArrayList;
import java.util.List;
import org.ftqueue.internal.wire.datagram.FrameId;
import org.ftqueue.internal.wire.datagram.Packet;

/** What is missing here, and what others miss. Every repair is the original packet once more. */
final class Repairs {
    /** So many numbers from the lowest that is missing are asked for at a time. */
    private static final long WINDOW = 64;

    /** So that a negative acknowledgement fits into a datagram of 1,400 bytes. */
    private static final int MAX_FRAMES = 64;

    private static final int MAX_RANGES = 16;

    private final SequencerSettings settings;
    private final SequenceState sequence;
    private final Frames frames;
    private long askedBelow = 1;
    private long sent;

    Repairs(SequencerSettings settings, SequenceState sequence, Frames frames) {
        this.settings = settings;
        this.sequence = sequence;
        this.frames = frames;
    }

    /** Asks for everything that is missing; not empty if something is. */
    List<Packet.Nack> missing() {
        long end = Math.min(sequence.highest(), sequence.nextDelivered() + WINDOW);
        List<Packet.Range> ranges = new ArrayList<>();
        List<FrameId> ids = new ArrayList<>();
        for (long number = sequence.nextDelivered(); number < end; number++) {
            Numbered numbered = sequence.find(number);
            if (numbered == null) {
                addTo(ranges, number);
            } else {
                addMissing(numbered, ids);
            }
        }
        askedBelow = Math.max(askedBelow, end);
        return packets(ranges, ids);
    }

    /** Asks for the missing frames of one number. */
    List<Packet.Nack> missing(Numbered numbered) {
        List<FrameId> ids = new ArrayList<>();
        addMissing(numbered, ids);
        return packets(List.of(), ids);
    }

    /** Its ORDER was asked for, so its frames are no younger than what has been waited for already. */
    boolean wasAskedFor(long number) {
        return number < askedBelow;
    }

    private static void addTo(List<Packet.Range> ranges, long number) {
        int last = ranges.size() - 1;
        if (last >= 0 && ranges.get(last).from() + ranges.get(last).count() == number) {
            ranges.set(
                    last,
                    new Packet.Range(ranges.get(last).from(), ranges.get(last).count() + 1));
        } else if (ranges.size() < MAX_RANGES) {
            ranges.add(new Packet.Range(number, 1));
        }
    }

    private static void addMissing(Numbered numbered, List<FrameId> ids) {
        for (Frame frame : numbered.frames()) {
            if (frame.isMissing()) {
                ids.add(frame.id());
            }
        }
    }

    private static List<Packet.Nack> packets(List<Packet.Range> ranges, List<FrameId> ids) {
        List<Packet.Nack> packets = new ArrayList<>();
        int from = 0;
        do {
            int to = Math.min(ids.size(), from + MAX_FRAMES);
            packets.add(new Packet.Nack(from == 0 ? ranges : List.of(), ids.subList(from, to)));
            from = to;
        } while (from < ids.size());
        return packets;
    }

    /** Sends what a member asked for, as far as it is here. */
    void answer(int member, Packet.Nack nack, long nowNanos, List<Action> actions) {
        for (Packet.Range range : nack.orders()) {
            sendOrders(member, range.from(), range.from() + range.count(), nowNanos, actions);
        }
        for (FrameId id : nack.frames()) {
            Frame frame = frames.find(id);
            if (frame != null && !frame.isMissing() && take(frame, member, nowNanos)) {
                send(member, frame.data(), actions);
            }
        }
    }

    /** Sends the ORDERs from {@code from} on and below {@code end}, as far as they are here. */
    void sendOrders(int member, long from, long end, long nowNanos, List<Action> actions) {
        for (long number = Math.max(from, sequence.forgottenBelow());
                number < Math.min(end, sequence.highest());
                number++) {
            Numbered numbered = sequence.find(number);
            if (numbered != null && take(numbered, member, nowNanos)) {
                send(member, numbered.order(), actions);
            }
        }
    }

    private boolean take(Frame frame, int member, long nowNanos) {
        return frame.repairs(settings.timers().repairSpacing(), nowNanos).take(member, nowNanos);
    }

    private boolean take(Numbered numbered, int member, long nowNanos) {
        return numbered.repairs(settings.timers().repairSpacing(), nowNanos).take(member, nowNanos);
    }

    private void send(int member, Packet.Protocol packet, List<Action> actions) {
        actions.add(new Action.Send(member, packet));
        sent++;
    }

    /** Packets sent again. */
    long sent() {
        return sent;
    }
}
