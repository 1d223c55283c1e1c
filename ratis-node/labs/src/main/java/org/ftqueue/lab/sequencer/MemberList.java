package org.ftqueue.lab.sequencer;

import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import org.ftqueue.internal.wire.datagram.Epoch;
import org.ftqueue.internal.wire.datagram.ReplyAddress;

/** The members as this one knows them, where each is reached, and the epoch. Not safe for use by two threads. */
final class MemberList {
    private final List<Member> members = new ArrayList<>();
    private long epoch;

    /**
     * One of them.
     *
     * @param text  the address for clients
     * @param since the first epoch with it under this id
     */
    private record Member(InetSocketAddress address, String text, long since) {}

    MemberList(GroupSettings group) {
        for (int id = 0; id < group.members().size(); id++) {
            members.add(new Member(group.members().get(id), group.addresses().get(id), 0));
        }
    }

    /** All members of the settings were heard. */
    void begin(long agreed) {
        epoch = agreed;
        members.replaceAll(member -> new Member(member.address(), member.text(), agreed));
    }

    /** These are the members of a group that runs. */
    void begin(long current, List<ReplyAddress> addresses) {
        members.clear();
        addresses.forEach(address -> members.add(member(address, current)));
        epoch = current;
    }

    /** One comes or goes. */
    void change(MemberChange change) {
        epoch = Epoch.next(epoch);
        if (change.members() > members.size()) {
            members.add(member(change.address(), epoch));
        } else {
            members.remove(members.size() - 1);
        }
    }

    private static Member member(ReplyAddress packed, long since) {
        InetSocketAddress address = ClientAddresses.unpack(packed);
        return new Member(address, text(address), since);
    }

    /** {@code host:port} with the numeric address. */
    static String text(InetSocketAddress address) {
        String host = address.getAddress().getHostAddress();
        return (host.indexOf(':') >= 0 ? "[" + host + "]" : host) + ":" + address.getPort();
    }

    /** Whether a packet that bears this epoch comes from a member, and not from one that had its id before and left. */
    boolean isMember(int id, long sentIn) {
        return id < members.size() && !Epoch.isNewer(members.get(id).since(), sentIn);
    }

    /** The first epoch with this process under this id; the present one for a process that has left. */
    long since(int id) {
        return id < members.size() ? members.get(id).since() : epoch;
    }

    int size() {
        return members.size();
    }

    InetSocketAddress address(int id) {
        return members.get(id).address();
    }

    List<ReplyAddress> packed() {
        return members.stream()
                .map(member -> ClientAddresses.pack(member.address()))
                .toList();
    }

    /** {@code host:port} of each, by id. */
    List<String> texts() {
        return members.stream().map(Member::text).toList();
    }

    long epoch() {
        return epoch;
    }
}
