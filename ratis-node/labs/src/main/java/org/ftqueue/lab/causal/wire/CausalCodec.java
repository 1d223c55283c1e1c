package org.ftqueue.lab.causal.wire;

import org.ftqueue.internal.wire.FrameCodec;
import org.ftqueue.internal.wire.WireException;
import org.ftqueue.internal.wire.WireReader;
import org.ftqueue.internal.wire.WireWriter;
import org.ftqueue.lab.causal.Write;
import org.ftqueue.lab.causal.wire.ToDataCentre.AskStatus;
import org.ftqueue.lab.causal.wire.ToDataCentre.Board;
import org.ftqueue.lab.causal.wire.ToDataCentre.ChangeLink;
import org.ftqueue.lab.causal.wire.ToDataCentre.ClientHello;
import org.ftqueue.lab.causal.wire.ToDataCentre.Get;
import org.ftqueue.lab.causal.wire.ToDataCentre.LinkHello;
import org.ftqueue.lab.causal.wire.ToDataCentre.OperatorHello;
import org.ftqueue.lab.causal.wire.ToDataCentre.Put;
import org.ftqueue.lab.causal.wire.ToDataCentre.Replicate;

/**
 * What is sent to a data centre, as bytes. Frames are those of the binary client protocol ({@link FrameCodec}); their types
 * and bodies are specified in {@code docs/labs/causal-wire.md}.
 */
public final class CausalCodec {
    /** Starts the body of every hello: "FTQC". */
    public static final int MAGIC = 0x46545143;

    /** The protocol version of this build. */
    public static final int VERSION = 1;

    static final int LINK_HELLO = 0x41;
    static final int CLIENT_HELLO = 0x42;
    static final int OPERATOR_HELLO = 0x43;
    static final int REPLICATE = 0x44;
    static final int PUT = 0x45;
    static final int GET = 0x46;
    static final int BOARD = 0x47;
    static final int CHANGE_LINK = 0x48;
    static final int ASK_STATUS = 0x49;

    private static final int DELAY = 1;
    private static final int CUT = 2;
    private static final int HEAL = 3;

    private CausalCodec() {}

    /** Appends the frame to {@code out}. */
    public static void encode(WireWriter out, ToDataCentre frame) {
        int mark;
        if (frame instanceof Replicate replicate) {
            mark = FrameCodec.begin(out, REPLICATE);
            WriteCodec.encode(out, replicate.write());
        } else if (frame instanceof Put put) {
            mark = FrameCodec.begin(out, PUT);
            WriteCodec.requestId(out, put.id());
            out.text8(put.key()).text32(put.value()).u64(put.time());
            WriteCodec.dependencies(out, put.dependencies());
        } else if (frame instanceof Get get) {
            mark = FrameCodec.begin(out, GET);
            WriteCodec.dependencies(out.text8(get.key()), get.dependencies());
        } else if (frame instanceof Board board) {
            mark = FrameCodec.begin(out, BOARD);
            WriteCodec.dependencies(out, board.dependencies());
        } else if (frame instanceof ChangeLink change) {
            mark = FrameCodec.begin(out, CHANGE_LINK);
            change(out.u8(change.to()), change.change());
        } else if (frame instanceof AskStatus) {
            mark = FrameCodec.begin(out, ASK_STATUS);
        } else {
            mark = hello(out, frame);
        }
        FrameCodec.end(out, mark);
    }

    private static int hello(WireWriter out, ToDataCentre frame) {
        if (frame instanceof LinkHello hello) {
            int mark = magic(out, LINK_HELLO, hello.version());
            out.text8(hello.run())
                    .u8(hello.dataCentres())
                    .u8(hello.from())
                    .u8(hello.to())
                    .u64(hello.log());
            return mark;
        } else if (frame instanceof ClientHello hello) {
            int mark = magic(out, CLIENT_HELLO, hello.version());
            WriteCodec.session(out.text8(hello.name()), hello.session());
            return mark;
        } else if (frame instanceof OperatorHello hello) {
            return magic(out, OPERATOR_HELLO, hello.version());
        }
        throw new IllegalArgumentException("no frame: " + frame);
    }

    private static int magic(WireWriter out, int type, int version) {
        int mark = FrameCodec.begin(out, type);
        out.u32(MAGIC).u16(version);
        return mark;
    }

    private static void change(WireWriter out, LinkChange change) {
        if (change instanceof LinkChange.Delay delay) {
            StatusCodec.delay(out.u8(DELAY), delay.delay());
        } else {
            out.u8(change instanceof LinkChange.Cut ? CUT : HEAL);
        }
    }

    /** Decodes type and body of one frame whose CRC32C was right. */
    public static ToDataCentre decode(WireReader in) {
        int type = in.u8("type");
        if (type == LINK_HELLO || type == CLIENT_HELLO || type == OPERATOR_HELLO) {
            return hello(in, type);
        }
        ToDataCentre frame = switch (type) {
            case REPLICATE -> new Replicate(WriteCodec.decode(in));
            case PUT ->
                new Put(
                        WriteCodec.requestId(in),
                        in.text8("key"),
                        in.text32("value", Write.MAX_VALUE_BYTES),
                        in.count64("time"),
                        WriteCodec.dependencies(in));
            case GET -> new Get(in.text8("key"), WriteCodec.dependencies(in));
            case BOARD -> new Board(WriteCodec.dependencies(in));
            case CHANGE_LINK -> new ChangeLink(in.u8("to"), change(in));
            case ASK_STATUS -> new AskStatus();
            default -> throw new WireException("frame type " + type + " is not one that a data centre is sent");
        };
        in.expectEnd("frame");
        return frame;
    }

    private static ToDataCentre hello(WireReader in, int type) {
        int magic = in.i32("magic");
        if (magic != MAGIC) {
            throw new WireException("the hello does not begin with FTQC");
        }
        int version = in.u16("version");
        if (version != VERSION) {
            // What follows belongs to that version, so nothing can be wrong with it here.
            return new OperatorHello(version);
        }
        ToDataCentre hello = switch (type) {
            case LINK_HELLO ->
                new LinkHello(
                        version, in.text8("run"), in.u8("data centres"), in.u8("from"), in.u8("to"), in.i64("log"));
            case CLIENT_HELLO -> new ClientHello(version, in.text8("name"), WriteCodec.session(in));
            default -> new OperatorHello(version);
        };
        in.expectEnd("hello");
        return hello;
    }

    private static LinkChange change(WireReader in) {
        int kind = in.u8("change");
        return switch (kind) {
            case DELAY -> new LinkChange.Delay(StatusCodec.delay(in));
            case CUT -> new LinkChange.Cut();
            case HEAL -> new LinkChange.Heal();
            default -> throw new WireException("change " + kind + " of a link does not exist");
        };
    }
}
