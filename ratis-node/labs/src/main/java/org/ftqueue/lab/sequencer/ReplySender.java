package org.ftqueue.lab.sequencer;

import java.util.List;
import java.util.Optional;
import org.ftqueue.internal.wire.datagram.FrameId;
import org.ftqueue.internal.wire.datagram.Packet;
import org.ftqueue.internal.wire.datagram.PacketCodec;
import org.ftqueue.internal.wire.datagram.RefusalReason;
import org.ftqueue.internal.wire.datagram.ReplyAddress;
import org.ftqueue.internal.wire.datagram.ReplyList;

/** Sends replies to the frames that this member numbered, and sends them again as long as they may be asked for. */
final class ReplySender {
    private static final long MAX_BYTES = 64L << 20;
    private static final int MAX_MARKS = 1 << 16;

    private final PacketSender sender;
    private final ClientAddresses addresses = new ClientAddresses();
    private final ReplyCache cache;
    private final int maxPartBytes;

    ReplySender(PacketSender sender, GroupSettings group, int maxClients) {
        this.sender = sender;
        this.cache = new ReplyCache(MAX_BYTES, maxClients, MAX_MARKS);
        this.maxPartBytes = group.datagramBytes() - PacketCodec.REPLY_OVERHEAD_BYTES;
    }

    ClientAddresses addresses() {
        return addresses;
    }

    /** For a client's frame, which always says where the client is. */
    void answered(Packet.Data frame, long number, byte[] reply) {
        cache.put(frame.id(), number, reply);
        send(frame.id(), number, reply, frame.replyTo());
    }

    /**
     * Nothing happens if this member did not answer the frame, or has not yet.
     *
     * @param elseGone if this member has no reply, nobody has
     */
    void repeat(FrameId frame, ReplyAddress to, boolean elseGone) {
        if (to.equals(ReplyAddress.NONE)) {
            return;
        }
        Optional<ReplyCache.Reply> known = cache.get(frame);
        if (known.isEmpty() && !elseGone) {
            return;
        }
        known.flatMap(ReplyCache.Reply::answer)
                .ifPresentOrElse(
                        reply -> send(frame, known.get().number(), reply, to),
                        () -> refuse(
                                frame,
                                0,
                                to,
                                RefusalReason.REPLY_GONE,
                                "the reply was not kept: ask again under the same request id"));
    }

    void refuse(FrameId frame, int attempt, ReplyAddress to, RefusalReason why, String hint) {
        if (!to.equals(ReplyAddress.NONE)) {
            sender.to(addresses.of(to), new Packet.Refusal(frame, attempt, why, hint));
        }
    }

    void acknowledged(long client, long through) {
        cache.acknowledged(client, through);
    }

    private void send(FrameId frame, long number, byte[] reply, ReplyAddress to) {
        if (reply.length <= maxPartBytes) {
            sender.to(addresses.of(to), new Packet.Reply(frame, number, 0, 1, reply));
            return;
        }
        List<byte[]> parts = ReplyList.parts(reply, maxPartBytes);
        for (int part = 0; part < parts.size(); part++) {
            sender.to(addresses.of(to), new Packet.Reply(frame, number, part, parts.size(), parts.get(part)));
        }
    }

    long bytes() {
        return cache.bytes();
    }
}
