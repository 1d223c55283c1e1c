package org.ftqueue.lab.sequencer.config;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.ftqueue.api.QueueLimits;

/**
 * A whole sequencer group; the same for every member.
 *
 * @param name          of the group, 1 to 64 letters, digits, {@code -} or {@code _}
 * @param members       in order of their ids, which are 0 to n-1
 * @param datagramBytes most bytes that one UDP datagram carries
 * @param strict        one message under each number
 * @param multicast     empty when each member is sent a copy of its own
 * @param limits        the first limits; once the group is founded they are replicated state
 */
public record GroupConfig(
        String name,
        List<MemberConfig> members,
        int datagramBytes,
        boolean strict,
        Optional<MulticastConfig> multicast,
        QueueLimits limits) {
    public static final int MAX_MEMBERS = 64;
    /** Leaves room for the headers of IPv6 and of a tunnel in an Ethernet frame, so that no datagram is cut in pieces. */
    public static final int USUAL_DATAGRAM_BYTES = 1_400;

    public static final int MIN_DATAGRAM_BYTES = 512;
    public static final int MAX_DATAGRAM_BYTES = 60_000;

    public GroupConfig {
        members = List.copyOf(members);
        if (members.isEmpty() || members.size() > MAX_MEMBERS) {
            throw new IllegalArgumentException("1 to " + MAX_MEMBERS + " members make a group, not " + members.size());
        }
        for (int id = 0; id < members.size(); id++) {
            if (members.get(id).id() != id) {
                throw new IllegalArgumentException("member " + id + " is missing");
            }
        }
        if (datagramBytes < MIN_DATAGRAM_BYTES || datagramBytes > MAX_DATAGRAM_BYTES) {
            throw new IllegalArgumentException("a datagram has " + MIN_DATAGRAM_BYTES + " to " + MAX_DATAGRAM_BYTES
                    + " bytes, not " + datagramBytes);
        }
    }

    /** As shipped, with these members. */
    public static GroupConfig of(String name, List<MemberConfig> members) {
        return new GroupConfig(name, members, USUAL_DATAGRAM_BYTES, false, Optional.empty(), QueueLimits.DEFAULT);
    }

    /** {@code 0, 1, 2}. */
    public List<Integer> ids() {
        return IntStream.range(0, members.size()).boxed().toList();
    }

    /** {@code udp://host:port,host:port}: what clients are given. */
    public String address() {
        return "udp://"
                + String.join(",", members.stream().map(MemberConfig::address).toList());
    }

    /** Everything that members must agree on, as text: all but where each of them listens on its own machine. */
    public String agreed() {
        List<MemberConfig> reached = members.stream()
                .map(member -> new MemberConfig(member.id(), member.host(), member.port()))
                .toList();
        return GroupConfigFile.write(new GroupConfig(name, reached, datagramBytes, strict, multicast, limits));
    }
}
