package org.ftqueue.lab.sequencer.node;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.concurrent.CompletionException;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.env.HostConnector;
import org.ftqueue.internal.wire.datagram.Packet;
import org.ftqueue.lab.sequencer.SequencerMember;
import org.ftqueue.node.NodeStartException;

/** The first question of a process that joins a sequencer group, and what is wrong if it gets no answer. */
final class GroupContact {
    private static final int TCP_MILLIS = 500;

    private GroupContact() {}

    /**
     * What all members have alike.
     *
     * @param address where others would reach the new member
     * @throws NodeStartException if it cannot join, with one line for the operator
     */
    static Packet.JoinOffer offer(NodeAddress contact, int member, InetSocketAddress address, Duration patience) {
        try {
            return MemberProbe.offer(contact, member, SequencerMember.packed(address), patience)
                    .join();
        } catch (CompletionException e) {
            if (e.getCause() instanceof MemberProbe.RefusedException refused) {
                throw new NodeStartException(refused.getMessage());
            }
            throw new NodeStartException(silence(contact));
        }
    }

    private static String silence(NodeAddress contact) {
        String where = contact.host() + ":" + contact.port();
        return "no member of a sequencer group answers at " + where
                + (HostConnector.accepts(contact.host(), contact.port(), TCP_MILLIS)
                        ? ": what listens there speaks TCP, as the nodes of a Raft cluster do"
                        : " over UDP");
    }
}
