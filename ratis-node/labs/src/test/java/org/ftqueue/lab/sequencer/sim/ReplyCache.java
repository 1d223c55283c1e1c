package org.ftqueue.lab.sequencer.sim;

import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import org.ftqueue.internal.wire.datagram.FrameId;
import org.ftqueue.internal.wire.datagram.Packet;
import org.ftqueue.internal.wire.datagram.RefusalReason;

/** The replies that one member may have to send again; those that found no room are remembered as gone. */
final class ReplyCache {
    private final int room;
    private final Map<FrameId, Packet.Reply> replies = new LinkedHashMap<>();
    private final Set<FrameId> gone = new HashSet<>();

    ReplyCache(int room) {
        this.room = room;
    }

    void add(Packet.Reply reply) {
        replies.put(reply.frame(), reply);
        if (replies.size() > room) {
            FrameId oldest = replies.keySet().iterator().next();
            replies.remove(oldest);
            gone.add(oldest);
        }
    }

    /** What to send to a client that asks again; null if this member has nothing to say. */
    Packet again(FrameId frame, boolean elseGone) {
        if (gone.contains(frame) || elseGone && !replies.containsKey(frame)) {
            return new Packet.Refusal(frame, 0, RefusalReason.REPLY_GONE, "the reply is gone");
        }
        return replies.get(frame);
    }

    void acknowledged(long client, long through) {
        replies.keySet().removeIf(frame -> frame.client() == client && frame.sequence() <= through);
        gone.removeIf(frame -> frame.client() == client && frame.sequence() <= through);
    }
}
