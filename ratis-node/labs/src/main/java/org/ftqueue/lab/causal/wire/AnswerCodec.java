package org.ftqueue.lab.causal.wire;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.ftqueue.internal.wire.FrameCodec;
import org.ftqueue.internal.wire.WireException;
import org.ftqueue.internal.wire.WireReader;
import org.ftqueue.internal.wire.WireWriter;
import org.ftqueue.lab.causal.Answer;
import org.ftqueue.lab.causal.Held;
import org.ftqueue.lab.causal.PeerMessage;

/** What a data centre answers, as bytes; {@link CausalCodec} is the other direction. */
public final class AnswerCodec {
    /** Writes that came ahead of others; those above are told to be missing, and come again. */
    static final int MAX_BEYOND = 4_096;

    /** No part of a board has more values. */
    public static final int MAX_BOARD_PART = 1_000;

    static final int WELCOME = 0xC1;
    static final int GREETING = 0xC2;
    static final int APPLIED = 0xC3;
    static final int WRITTEN = 0xC4;
    static final int WAITING = 0xC5;
    static final int VALUE = 0xC6;
    static final int ABSENT = 0xC7;
    static final int REFUSED = 0xC8;
    static final int BOARD_PART = 0xC9;
    static final int STATUS = 0xCA;
    static final int GOODBYE = 0xCB;

    private static final int MAX_LINE_BYTES = 1_024;

    private AnswerCodec() {}

    /** Appends the frame to {@code out}. */
    public static void encode(WireWriter out, FromDataCentre frame) {
        int mark;
        if (frame instanceof FromDataCentre.Answered answered) {
            mark = answer(out, answered.answer());
        } else if (frame instanceof FromDataCentre.Applied applied) {
            mark = FrameCodec.begin(out, APPLIED);
            through(out, applied.report().through());
        } else if (frame instanceof FromDataCentre.Greeting greeting) {
            mark = FrameCodec.begin(out, GREETING);
            held(out.u64(greeting.log()), greeting.greeting().received());
            through(out, greeting.greeting().applied().through());
        } else if (frame instanceof FromDataCentre.BoardPart part) {
            mark = FrameCodec.begin(out, BOARD_PART);
            out.u8(part.last() ? 1 : 0).u16(part.values().size());
            part.values().forEach(value -> value(out, value));
        } else if (frame instanceof FromDataCentre.Status status) {
            mark = FrameCodec.begin(out, STATUS);
            StatusCodec.encode(out, status.status());
        } else if (frame instanceof FromDataCentre.Welcome welcome) {
            mark = FrameCodec.begin(out, WELCOME);
            out.text8(welcome.run()).u8(welcome.dataCentre()).u8(welcome.dataCentres());
        } else if (frame instanceof FromDataCentre.Goodbye goodbye) {
            mark = FrameCodec.begin(out, GOODBYE);
            out.textCut(goodbye.why(), MAX_LINE_BYTES);
        } else {
            throw new IllegalArgumentException("no frame: " + frame);
        }
        FrameCodec.end(out, mark);
    }

    private static int answer(WireWriter out, Answer answer) {
        int mark;
        if (answer instanceof Answer.Written written) {
            mark = FrameCodec.begin(out, WRITTEN);
            WriteCodec.encode(out, written.write());
        } else if (answer instanceof Answer.Waiting waiting) {
            mark = FrameCodec.begin(out, WAITING);
            WriteCodec.encode(out, waiting.write());
            WriteCodec.needs(out, waiting.needs());
        } else if (answer instanceof Answer.Value value) {
            mark = FrameCodec.begin(out, VALUE);
            value(out, value);
        } else if (answer instanceof Answer.Absent absent) {
            mark = FrameCodec.begin(out, ABSENT);
            out.text8(absent.key());
        } else if (answer instanceof Answer.Refused refused) {
            mark = FrameCodec.begin(out, REFUSED);
            out.textCut(refused.why(), MAX_LINE_BYTES);
        } else {
            throw new IllegalArgumentException("no answer to one request: " + answer);
        }
        return mark;
    }

    /** Decodes type and body of one frame whose CRC32C was right. */
    public static FromDataCentre decode(WireReader in) {
        int type = in.u8("type");
        FromDataCentre frame = switch (type) {
            case WELCOME -> new FromDataCentre.Welcome(in.text8("run"), in.u8("data centre"), in.u8("data centres"));
            case GREETING -> greeting(in);
            case APPLIED -> new FromDataCentre.Applied(applied(in));
            case BOARD_PART -> boardPart(in);
            case STATUS -> new FromDataCentre.Status(StatusCodec.decode(in));
            case GOODBYE -> new FromDataCentre.Goodbye(line(in));
            default -> new FromDataCentre.Answered(answer(type, in));
        };
        in.expectEnd("frame");
        return frame;
    }

    private static Answer answer(int type, WireReader in) {
        return switch (type) {
            case WRITTEN -> new Answer.Written(WriteCodec.decode(in));
            case WAITING -> new Answer.Waiting(WriteCodec.decode(in), WriteCodec.needs(in));
            case VALUE -> value(in);
            case ABSENT -> new Answer.Absent(in.text8("key"));
            case REFUSED -> new Answer.Refused(line(in));
            default -> throw new WireException("frame type " + type + " is not one that a data centre sends");
        };
    }

    private static String line(WireReader in) {
        if (in.remaining() > MAX_LINE_BYTES) {
            throw new WireException(
                    "a line of " + in.remaining() + " bytes, at most " + MAX_LINE_BYTES + " are allowed");
        }
        return in.restAsText("line");
    }

    private static void value(WireWriter out, Answer.Value value) {
        WriteCodec.encode(out.u8(value.appliedEverywhere() ? 1 : 0), value.write());
    }

    private static Answer.Value value(WireReader in) {
        boolean everywhere = in.u8("applied everywhere") != 0;
        return new Answer.Value(WriteCodec.decode(in), everywhere);
    }

    private static FromDataCentre.BoardPart boardPart(WireReader in) {
        boolean last = in.u8("last") != 0;
        int count = in.u16("values");
        if (count > MAX_BOARD_PART) {
            throw new WireException("values are " + count + ", at most " + MAX_BOARD_PART + " are allowed");
        }
        List<Answer.Value> values = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            values.add(value(in));
        }
        return new FromDataCentre.BoardPart(values, last);
    }

    private static FromDataCentre greeting(WireReader in) {
        long log = in.i64("log");
        return new FromDataCentre.Greeting(new PeerMessage.Greeting(held(in), applied(in)), log);
    }

    private static void held(WireWriter out, Held held) {
        List<Long> beyond = held.beyond();
        int count = Math.min(beyond.size(), MAX_BEYOND);
        out.u64(held.through()).u16(count);
        beyond.subList(0, count).forEach(out::u64);
    }

    private static Held held(WireReader in) {
        long through = in.count64("through");
        int count = in.u16("beyond");
        if (count > MAX_BEYOND) {
            throw new WireException("beyond has " + count + " numbers, at most " + MAX_BEYOND + " are allowed");
        }
        List<Long> beyond = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            beyond.add(in.count64("beyond"));
        }
        return WriteCodec.possible(() -> new Held(through, beyond));
    }

    static void through(WireWriter out, Map<Integer, Long> through) {
        out.u8(through.size());
        new TreeMap<>(through).forEach((origin, number) -> out.u8(origin).u64(number));
    }

    private static PeerMessage.Applied applied(WireReader in) {
        return new PeerMessage.Applied(through(in));
    }

    static Map<Integer, Long> through(WireReader in) {
        int count = in.u8("origins");
        Map<Integer, Long> through = new TreeMap<>();
        for (int i = 0; i < count; i++) {
            through.put(in.u8("origin"), in.count64("applied"));
        }
        return through;
    }
}
