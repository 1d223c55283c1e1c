package org.ftqueue.lab.sequencer;

import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.Executor;
import org.ftqueue.api.Outcome;
import org.ftqueue.internal.wire.datagram.Packet;
import org.ftqueue.internal.wire.datagram.PacketCodec;
import org.ftqueue.internal.wire.datagram.Phase;
import org.ftqueue.internal.wire.datagram.ReplyList;
import org.ftqueue.report.RejectionHints;

/** Answers clients that want something else than an order: who is there, and what this member has delivered. */
final class ClientHandler {
    private static final int MAX_READS = 64;

    private final GroupSettings group;
    private final MemberList members;
    private final StateView state;
    private final PacketSender sender;
    private final Executor background;
    private final Executor memberThread;

    /** Reads that are on their way. Member's thread only. */
    private int reads;

    ClientHandler(
            GroupSettings group,
            MemberList members,
            StateView state,
            PacketSender sender,
            Executor background,
            Executor memberThread) {
        this.group = group;
        this.members = members;
        this.state = state;
        this.sender = sender;
        this.background = background;
        this.memberThread = memberThread;
    }

    void welcome(InetSocketAddress client, Phase phase, String hint) {
        sender.to(client, new Packet.Welcome(group.name(), phase, group.datagramBytes(), members.texts(), hint));
    }

    void digest(InetSocketAddress client, Packet.DigestQuery query) {
        sender.to(client, new Packet.DigestReport(query.correlation(), state.digestAt(query.number())));
    }

    /** False if too many are being answered; the client asks again. */
    boolean read(InetSocketAddress client, Packet.LocalRead read) {
        if (reads >= MAX_READS) {
            return false;
        }
        reads++;
        background.execute(() -> {
            Outcome outcome = state.read(read.machine(), read.query());
            byte[] answer =
                    ReplyList.encode(List.of(read.wantsDetails() ? RejectionHints.withDetails(outcome) : outcome));
            memberThread.execute(() -> {
                reads--;
                send(client, read.correlation(), answer);
            });
        });
        return true;
    }

    private void send(InetSocketAddress client, long correlation, byte[] answer) {
        List<byte[]> parts = ReplyList.parts(answer, group.datagramBytes() - PacketCodec.LOCAL_ANSWER_OVERHEAD_BYTES);
        for (int part = 0; part < parts.size(); part++) {
            sender.to(client, new Packet.LocalAnswer(correlation, part, parts.size(), parts.get(part)));
        }
    }
}
