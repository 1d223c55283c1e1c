package org.ftqueue.lab.sequencer.sim;

import java.util.HashMap;
import java.util.Map;
import org.ftqueue.internal.wire.datagram.FrameId;
import org.ftqueue.internal.wire.datagram.Packet;
import org.ftqueue.lab.sequencer.SequencerSettings;

/** A member that has what another lacks still has it, and sends it when it is asked, unless it has just done so. */
final class Repairs {
    private final SequencerSettings settings;
    private final AgreedOrder order;
    private final Map<Repair, Long> lastSentNanos = new HashMap<>();

    /** @param what a number or a {@link FrameId} */
    private record Repair(int to, Object what) {}

    Repairs(SequencerSettings settings, AgreedOrder order) {
        this.settings = settings;
        this.order = order;
    }

    void sent(int to, Packet.Protocol packet, long nowNanos) {
        if (packet instanceof Packet.Order again) {
            lastSentNanos.put(new Repair(to, again.number()), nowNanos);
        } else if (packet instanceof Packet.Data data) {
            lastSentNanos.put(new Repair(to, data.id()), nowNanos);
        }
    }

    /**
     * The member has dealt with a request.
     *
     * @param delivered      what this member has delivered, the highest number
     * @param askerDelivered the same of the one that asked
     */
    void check(Packet.Nack nack, int asker, long delivered, long askerDelivered, long nowNanos) {
        for (Packet.Range range : nack.orders()) {
            for (long number = range.from(); number < range.from() + range.count(); number++) {
                if (number > askerDelivered && number <= delivered) {
                    checkSent(new Repair(asker, number), nowNanos);
                }
            }
        }
        for (FrameId frame : nack.frames()) {
            Long number = order.numberOf(frame);
            if (number != null && number > askerDelivered && number <= delivered) {
                checkSent(new Repair(asker, frame), nowNanos);
            }
        }
    }

    private void checkSent(Repair repair, long nowNanos) {
        Long last = lastSentNanos.get(repair);
        Violation.unless(
                last != null && nowNanos - last <= settings.timers().repairSpacing(),
                "member %d was asked for %s and does not have it",
                settings.self(),
                repair);
    }
}
