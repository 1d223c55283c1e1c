package org.ftqueue.lab.sequencer;

import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import org.ftqueue.internal.wire.datagram.Header;
import org.ftqueue.internal.wire.datagram.PacketCodec;

/**
 * What a member needs to know of its group.
 *
 * @param name          of the group
 * @param self          id of this member
 * @param members       where each is reached, in order of their ids; none if this one joins a group that runs
 * @param addresses     the same as {@code host:port}, for clients
 * @param multicast     what reaches all members at once, if there is such an address
 * @param datagramBytes longest datagram
 * @param strict        one frame under each number, one request in each frame
 * @param configuration everything that members must have alike, as text
 * @param growth        whether members come and go
 */
public record GroupSettings(
        String name,
        int self,
        List<InetSocketAddress> members,
        List<String> addresses,
        Optional<InetSocketAddress> multicast,
        int datagramBytes,
        boolean strict,
        String configuration,
        Growth growth) {

    public GroupSettings {
        members = List.copyOf(members);
        addresses = List.copyOf(addresses);
        if (self < 0 || self >= members.size() && !(growth instanceof Growth.Joins)) {
            throw new IllegalArgumentException("there is no member " + self + " of " + members.size());
        }
    }

    /** A group whose members stay. */
    public GroupSettings(
            String name,
            int self,
            List<InetSocketAddress> members,
            List<String> addresses,
            Optional<InetSocketAddress> multicast,
            int datagramBytes,
            boolean strict,
            String configuration) {
        this(name, self, members, addresses, multicast, datagramBytes, strict, configuration, new Growth.None());
    }

    /** Whether members come and go. */
    boolean grows() {
        return !(growth instanceof Growth.None);
    }

    /** Longest payload of a frame. */
    public int maxPayloadBytes() {
        return datagramBytes - PacketCodec.DATA_OVERHEAD_BYTES;
    }

    /** As shipped, with as many frames under a number as an ORDER has room for. */
    SequencerSettings core() {
        return core(SequencerTimers.SHIPPED);
    }

    /** The same with other timers. */
    SequencerSettings core(SequencerTimers timers) {
        int count = Math.max(members.size(), self + 1);
        SequencerSettings shipped = SequencerSettings.of(count, self);
        int fitting = (datagramBytes - PacketCodec.ORDER_OVERHEAD_BYTES) / PacketCodec.FRAME_ID_BYTES;
        // For as many members as the group can come to have.
        int remembered = shipped.maxClients() / (SequencerSettings.ROUNDS_KEPT * Header.MAX_MEMBERS);
        return new SequencerSettings(
                count,
                self,
                strict ? 1 : Math.min(fitting, remembered),
                shipped.maxOrderBytes(),
                shipped.history(),
                shipped.maxWaitingFrames(),
                shipped.maxWaitingBytes(),
                shipped.maxClients(),
                timers);
    }
}
