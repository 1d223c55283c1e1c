package org.ftqueue.internal.wire.datagram;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Position;
import org.ftqueue.api.Reason;
import org.ftqueue.internal.wire.DetailCodec;
import org.ftqueue.internal.wire.OneLine;
import org.ftqueue.internal.wire.ReplyCodes;
import org.ftqueue.internal.wire.WireException;
import org.ftqueue.internal.wire.WireReader;
import org.ftqueue.internal.wire.WireWriter;

/** What the parts of a {@link Packet.Reply} make together: the outcomes of a frame's requests, in their order. */
public final class ReplyList {
    private static final int APPLIED = 1;
    private static final int REJECTED = 2;
    private static final int UNKNOWN = 3;
    private static final int REJECTED_WITH_DETAILS = 4;

    /** Form, index, ordinal and length, of a byte each or more. */
    private static final int SHORTEST_OUTCOME_BYTES = 4;

    private ReplyList() {}

    public static byte[] encode(List<Outcome> outcomes) {
        WireWriter out = new WireWriter(256);
        if (outcomes.size() > RequestList.MAX_REQUESTS) {
            throw new WireException(outcomes.size() + " outcomes do not fit one reply");
        }
        out.u16(outcomes.size());
        for (Outcome outcome : outcomes) {
            encode(out, outcome);
        }
        return out.toByteArray();
    }

    private static void encode(WireWriter out, Outcome outcome) {
        if (outcome instanceof Outcome.Applied applied) {
            position(out.u8(APPLIED), applied.position());
            out.varint(applied.reply().length).raw(applied.reply());
        } else if (outcome instanceof Outcome.Rejected rejected) {
            boolean detailed = !rejected.details().isEmpty();
            position(
                    out.u8(detailed ? REJECTED_WITH_DETAILS : REJECTED),
                    rejected.position().orElse(Position.NONE));
            text(out.u16(rejected.reason().code()), OneLine.of(rejected.hint()));
            if (detailed) {
                byte[] details = DetailCodec.encode(rejected.details());
                out.varint(details.length).raw(details);
            }
        } else if (outcome instanceof Outcome.Unknown unknown) {
            text(position(out.u8(UNKNOWN), Position.NONE), unknown.cause());
        }
    }

    /** @throws WireException if it is not a list of outcomes */
    public static List<Outcome> decode(byte[] reply) {
        WireReader in = new WireReader(reply);
        int count = in.u16("outcomes");
        if (count > in.remaining() / SHORTEST_OUTCOME_BYTES) {
            throw new WireException(count + " outcomes in " + in.remaining() + " bytes");
        }
        List<Outcome> outcomes = in.list(count, ReplyList::outcome);
        in.expectEnd("list of outcomes");
        return outcomes;
    }

    private static Outcome outcome(WireReader in) {
        int form = in.u8("form");
        Position position = new Position(in.varint("index"), (int) bounded(in.varint("ordinal"), Integer.MAX_VALUE));
        return switch (form) {
            case APPLIED -> new Outcome.Applied(position, bytes(in));
            case REJECTED, REJECTED_WITH_DETAILS ->
                new Outcome.Rejected(
                        position.equals(Position.NONE) ? Optional.empty() : Optional.of(position),
                        reason(in),
                        text(in),
                        form == REJECTED ? List.of() : DetailCodec.decode(bytes(in)));
            case UNKNOWN -> new Outcome.Unknown(text(in));
            default -> throw new WireException("form " + form + " does not exist");
        };
    }

    /** The parts of a reply, each of at most {@code maxPartBytes}, together the whole; at least one. */
    public static List<byte[]> parts(byte[] reply, int maxPartBytes) {
        List<byte[]> parts = new ArrayList<>();
        int from = 0;
        do {
            int to = Math.min(reply.length, from + maxPartBytes);
            parts.add(Arrays.copyOfRange(reply, from, to));
            from = to;
        } while (from < reply.length);
        return parts;
    }

    private static WireWriter position(WireWriter out, Position position) {
        return out.varint(position.index()).varint(position.ordinal());
    }

    private static void text(WireWriter out, String text) {
        byte[] utf8 =
                new WireWriter(64).textCut(text, PacketCodec.MAX_HINT_BYTES).toByteArray();
        out.varint(utf8.length).raw(utf8);
    }

    private static String text(WireReader in) {
        return new WireReader(bytes(in)).restAsText("hint");
    }

    private static byte[] bytes(WireReader in) {
        return in.raw((int) bounded(in.varint("length"), in.remaining()), "reply");
    }

    private static Reason reason(WireReader in) {
        return ReplyCodes.constant(in.u16("reason"), Reason::code, Reason.UNKNOWN);
    }

    private static long bounded(long value, int max) {
        if (value > max) {
            throw new WireException(value + " where at most " + max + " is possible");
        }
        return value;
    }
}
