package org.ftqueue.internal.wire;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.HostAndPort;
import org.ftqueue.api.Identity;
import org.ftqueue.api.Machine;
import org.ftqueue.api.NodeId;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Position;
import org.ftqueue.api.Reason;
import org.ftqueue.api.RejectionDetail;
import org.ftqueue.api.SessionId;
import org.ftqueue.internal.cluster.NodeLevels;

/**
 * The binary client protocol: a frame is {@code length u32, crc32c u32, type u8, body}; the length counts what follows
 * it and the CRC32C covers type and body. Specified byte by byte in {@code docs/reference/protocol.md}.
 */
public final class FrameCodec {
    /** Starts the body of a {@link ClientFrame.Hello}: "FTQ1". */
    public static final int MAGIC = 0x46545131;

    /** The newest protocol version, and the one that this build's clients speak with nodes that can. */
    public static final int VERSION = 2;

    /** Of the first release. HELLO looks the same in both, WELCOME has levels since the second. */
    public static final int FIRST_VERSION = 1;

    /** No frame's length field is larger. */
    public static final int MAX_FRAME_BYTES = Envelope.MAX_COMMAND_BYTES + 4096;

    /** Length field, CRC32C and type. */
    static final int HEADER_BYTES = 9;

    private static final int MAX_HINT_BYTES = 1024;

    private static final int HELLO = 0x01;
    private static final int SUBMIT = 0x02;
    private static final int FORWARD = 0x03;
    private static final int STALE_READ = 0x04;
    private static final int AWAIT = 0x05;
    private static final int CANCEL_AWAIT = 0x06;
    private static final int ASK_STATUS = 0x07;
    private static final int ASK_DIGEST = 0x08;
    private static final int WATCH = 0x09;
    private static final int CANCEL_WATCH = 0x0A;
    private static final int ASK_MEMBERS = 0x0B;
    private static final int CHANGE = 0x0C;
    private static final int ASK_COPY = 0x10;
    private static final int READ_COPY = 0x11;
    private static final int RELAY = 0x12;
    private static final int CHECK_AWAIT = 0x13;
    private static final int ASK_STATUS_SQS = 0x14;
    private static final int WANT_DETAILS = 0x15;
    private static final int ASK_SPACE = 0x16;
    private static final int AWAIT_END = 0x17;
    private static final int ASK_DISK = 0x18;
    private static final int ASK_TRANSPORT = 0x19;
    private static final int ASK_CLOCKS = 0x1A;
    private static final int HOLD = 0x1B;
    private static final int SUBMIT_LAZY = 0x1C;
    private static final int ASK_LOG_END = 0x1D;
    private static final int ASK_WORKERS = 0x1E;
    private static final int ASK_BACKUPS = 0x2F;
    private static final int WELCOME = 0x81;
    private static final int ANSWER = 0x82;
    private static final int LEADER = 0x83;
    private static final int READY = 0x84;
    private static final int GOODBYE = 0x85;
    private static final int MESSAGE = 0x86;
    private static final int LOGIN_ENDED = 0x87;

    private static final int APPLIED = 1;
    private static final int REJECTED = 2;
    private static final int UNKNOWN = 3;
    private static final int REJECTED_WITH_DETAILS = 4;

    private FrameCodec() {}

    // ---- client to node

    /** Appends the frame to {@code out}. */
    public static void encode(WireWriter out, ClientFrame frame) {
        int mark = out.length();
        if (frame instanceof ClientFrame.Submit submit) {
            Envelope envelope = submit.envelope();
            header(out, submit.lazy() ? SUBMIT_LAZY : SUBMIT).u64(submit.correlation());
            ids(out.u8(envelope.kind().code()).u8(envelope.machine().code()), envelope);
        } else if (frame instanceof ClientFrame.Forward forward) {
            Envelope envelope = forward.envelope();
            header(out, FORWARD).u64(forward.correlation()).u64(envelope.fingerprint());
            EnvelopeCodec.kindAndCaller(out, envelope);
            ids(out, envelope);
        } else if (frame instanceof ClientFrame.Hello hello) {
            header(out, HELLO).u32(MAGIC).u16(hello.version()).flag(hello.nodeLink());
            StatusCodec.clusterId(out, hello.clusterId()).text8(hello.name());
            if (!hello.key().isEmpty()) {
                out.text8(hello.key());
            }
        } else if (frame instanceof ClientFrame.StaleRead read) {
            header(out, STALE_READ).u64(read.correlation());
            out.u8(read.machine().code()).raw(read.query());
        } else if (frame instanceof ClientFrame.Await await) {
            header(out, AWAIT).u64(await.correlation()).u64(await.afterIndex()).u64(await.ticket());
            QueueFields.ref(out, await.queue());
        } else if (frame instanceof ClientFrame.AwaitEnd await) {
            header(out, AWAIT_END).u64(await.correlation()).raw(await.query());
        } else if (frame instanceof ClientFrame.CancelAwait cancel) {
            header(out, CANCEL_AWAIT).u64(cancel.correlation());
        } else if (frame instanceof ClientFrame.CheckAwait check) {
            header(out, CHECK_AWAIT).u64(check.correlation());
        } else if (frame instanceof ClientFrame.Hold hold) {
            header(out, HOLD).u64(hold.correlation()).u8(hold.awaits().size());
            hold.awaits().forEach(out::u64);
            ids(out.u8(hold.take().kind().code()).u8(hold.take().machine().code()), hold.take());
        } else if (frame instanceof ClientFrame.WantDetails) {
            header(out, WANT_DETAILS);
        } else if (frame instanceof ClientFrame.AskStatus ask) {
            header(out, ask.withSqs() ? ASK_STATUS_SQS : ASK_STATUS).u64(ask.correlation());
        } else if (frame instanceof ClientFrame.AskMembers ask) {
            header(out, ASK_MEMBERS).u64(ask.correlation());
        } else if (frame instanceof ClientFrame.AskSpace ask) {
            header(out, ASK_SPACE).u64(ask.correlation());
        } else if (frame instanceof ClientFrame.AskDisk ask) {
            header(out, ASK_DISK).u64(ask.correlation());
        } else if (frame instanceof ClientFrame.AskTransport ask) {
            header(out, ASK_TRANSPORT).u64(ask.correlation());
        } else if (frame instanceof ClientFrame.AskClocks ask) {
            header(out, ASK_CLOCKS).u64(ask.correlation());
        } else if (frame instanceof ClientFrame.AskBackups ask) {
            header(out, ASK_BACKUPS).u64(ask.correlation());
        } else if (frame instanceof ClientFrame.AskLogEnd ask) {
            header(out, ASK_LOG_END).u64(ask.correlation());
        } else if (frame instanceof ClientFrame.AskWorkers ask) {
            QueueFields.optionalLabel(header(out, ASK_WORKERS).u64(ask.correlation()), ask.queue());
        } else if (frame instanceof ClientFrame.Change change) {
            ChangeCodec.write(header(out, CHANGE).u64(change.correlation()), change.change());
        } else if (frame instanceof ClientFrame.AskDigest ask) {
            header(out, ASK_DIGEST).u64(ask.correlation()).u64(ask.index());
        } else if (frame instanceof ClientFrame.Watch watch) {
            header(out, WATCH).u64(watch.correlation());
            ChatCodec.login(out, watch.login()).u64(watch.afterId());
        } else if (frame instanceof ClientFrame.CancelWatch cancel) {
            header(out, CANCEL_WATCH).u64(cancel.correlation());
        } else if (frame instanceof ClientFrame.AskCopy ask) {
            header(out, ASK_COPY).u64(ask.correlation()).u64(ask.index());
        } else if (frame instanceof ClientFrame.ReadCopy read) {
            header(out, READ_COPY).u64(read.correlation()).u64(read.offset());
        } else if (frame instanceof ClientFrame.Relay relay) {
            header(out, RELAY).u64(relay.correlation()).text8(relay.address().toString());
        }
        end(out, mark);
    }

    /** Decodes type and body of one frame whose CRC32C was right. */
    public static ClientFrame decodeClient(WireReader in) {
        return in.whole("frame", FrameCodec::clientFrame);
    }

    private static ClientFrame clientFrame(WireReader in) {
        int type = in.u8("type");
        return switch (type) {
            case SUBMIT, SUBMIT_LAZY ->
                new ClientFrame.Submit(in.i64("correlation"), envelope(in, null), type == SUBMIT_LAZY);
            case FORWARD -> {
                long correlation = in.i64("correlation");
                yield new ClientFrame.Forward(correlation, envelope(in, in.i64("fingerprint")));
            }
            case HELLO -> hello(in);
            case STALE_READ -> new ClientFrame.StaleRead(in.i64("correlation"), EnvelopeCodec.machine(in), in.rest());
            case AWAIT -> await(in);
            case AWAIT_END -> new ClientFrame.AwaitEnd(in.i64("correlation"), in.rest());
            case CANCEL_AWAIT -> new ClientFrame.CancelAwait(in.i64("correlation"));
            case CHECK_AWAIT -> new ClientFrame.CheckAwait(in.i64("correlation"));
            case HOLD -> hold(in);
            case WANT_DETAILS -> new ClientFrame.WantDetails();
            case ASK_STATUS -> new ClientFrame.AskStatus(in.i64("correlation"));
            case ASK_STATUS_SQS -> new ClientFrame.AskStatus(in.i64("correlation"), true);
            case ASK_MEMBERS -> new ClientFrame.AskMembers(in.i64("correlation"));
            case ASK_SPACE -> new ClientFrame.AskSpace(in.i64("correlation"));
            case ASK_DISK -> new ClientFrame.AskDisk(in.i64("correlation"));
            case ASK_TRANSPORT -> new ClientFrame.AskTransport(in.i64("correlation"));
            case ASK_CLOCKS -> new ClientFrame.AskClocks(in.i64("correlation"));
            case ASK_BACKUPS -> new ClientFrame.AskBackups(in.i64("correlation"));
            case ASK_LOG_END -> new ClientFrame.AskLogEnd(in.i64("correlation"));
            case ASK_WORKERS -> new ClientFrame.AskWorkers(in.i64("correlation"), QueueFields.optionalLabel(in));
            case CHANGE -> new ClientFrame.Change(in.i64("correlation"), ChangeCodec.read(in));
            case ASK_DIGEST -> new ClientFrame.AskDigest(in.i64("correlation"), in.count64("index"));
            case WATCH -> new ClientFrame.Watch(in.i64("correlation"), ChatCodec.login(in), in.count64("after"));
            case CANCEL_WATCH -> new ClientFrame.CancelWatch(in.i64("correlation"));
            case ASK_COPY -> new ClientFrame.AskCopy(in.i64("correlation"), in.count64("index"));
            case READ_COPY -> new ClientFrame.ReadCopy(in.i64("correlation"), in.count64("offset"));
            case RELAY -> new ClientFrame.Relay(in.i64("correlation"), address(in));
            default -> throw new WireException("frame type " + type + " is not one that a client sends");
        };
    }

    private static HostAndPort address(WireReader in) {
        try {
            return HostAndPort.parse(in.text8("address"));
        } catch (IllegalArgumentException e) {
            throw new WireException("the address of a relay is not host:port");
        }
    }

    private static ClientFrame.Hello hello(WireReader in) {
        int magic = in.i32("magic");
        if (magic != MAGIC) {
            throw new WireException("the connection does not start with FTQ1; this port speaks the binary protocol");
        }
        int version = in.u16("version");
        if (!speaks(version)) {
            // What follows belongs to that version, so nothing can be wrong with it here.
            in.rest();
            return new ClientFrame.Hello(version, false, Optional.empty(), "");
        }
        boolean nodeLink = in.flag("node link");
        Optional<UUID> clusterId = StatusCodec.clusterId(in);
        String name = in.text8("name");
        String key = version > FIRST_VERSION && in.remaining() > 0 ? in.text8("key") : "";
        in.expectEnd("hello");
        return new ClientFrame.Hello(version, nodeLink, clusterId, name, key);
    }

    /** Whether a node of this build speaks that version of the protocol. */
    public static boolean speaks(int version) {
        return version >= FIRST_VERSION && version <= VERSION;
    }

    private static ClientFrame hold(WireReader in) {
        long correlation = in.i64("correlation");
        List<Long> awaits = new ArrayList<>();
        for (int left = in.u8("number of awaits"); left > 0; left--) {
            awaits.add(in.i64("await"));
        }
        return new ClientFrame.Hold(correlation, awaits, envelope(in, null));
    }

    private static ClientFrame.Await await(WireReader in) {
        ClientFrame.Await await = new ClientFrame.Await(
                in.i64("correlation"), in.count64("after index"), in.count64("ticket"), QueueFields.ref(in));
        in.expectEnd("await");
        return await;
    }

    /** What follows kind and machine. */
    private static void ids(WireWriter out, Envelope envelope) {
        out.position(envelope.session().opened());
        out.u64(envelope.number()).u64(envelope.acknowledgedThrough());
        out.raw(envelope.command());
    }

    /** @param fingerprint of a request that a node forwards; only there the caller is named */
    private static Envelope envelope(WireReader in, Long fingerprint) {
        int first = in.u8("kind");
        boolean named = fingerprint != null && EnvelopeCodec.isNamed(first);
        Envelope.Kind kind = EnvelopeCodec.kind(named ? EnvelopeCodec.unnamed(first) : first);
        Machine machine = EnvelopeCodec.machine(in);
        Optional<Identity> caller = named ? Optional.of(EnvelopeCodec.caller(in)) : Optional.empty();
        SessionId session = new SessionId(in.position("session index", "session ordinal"));
        long number = in.count64("number");
        long acknowledgedThrough = in.count64("acknowledged through");
        byte[] command = in.rest();
        long known =
                fingerprint != null ? fingerprint : kind == Envelope.Kind.COMMAND ? Envelope.fingerprintOf(command) : 0;
        return EnvelopeCodec.checked(kind, machine, session, number, acknowledgedThrough, known, command, caller);
    }

    // ---- node to client

    /** Appends the frame to {@code out}. */
    public static void encode(WireWriter out, NodeFrame frame) {
        if (frame instanceof NodeFrame.Answer answer) {
            answer(out, answer.correlation(), answer.outcome());
            return;
        }
        int mark = out.length();
        if (frame instanceof NodeFrame.Welcome welcome) {
            StatusCodec.clusterId(header(out, WELCOME).u16(welcome.version()), welcome.clusterId());
            out.text8(welcome.node().value()).text8(welcome.cluster());
            if (welcome.version() > FIRST_VERSION) {
                LevelCodec.write(out, welcome.levels());
            }
        } else if (frame instanceof NodeFrame.Leader leader) {
            header(out, LEADER).u64(leader.term());
            out.text8(leader.leader().map(NodeId::value).orElse("")).text8(leader.address());
        } else if (frame instanceof NodeFrame.Ready ready) {
            header(out, READY).u64(ready.correlation()).u64(ready.ticket());
        } else if (frame instanceof NodeFrame.Goodbye goodbye) {
            header(out, GOODBYE).u16(goodbye.reason().code()).textCut(goodbye.hint(), MAX_HINT_BYTES);
        } else if (frame instanceof NodeFrame.Message message) {
            ChatCodec.message(header(out, MESSAGE).u64(message.correlation()), message.message());
        } else if (frame instanceof NodeFrame.LoginEnded ended) {
            header(out, LOGIN_ENDED).u64(ended.correlation()).u16(ended.why().code());
        }
        end(out, mark);
    }

    /** Appends an {@link NodeFrame.Answer}. A rejection may have details only for a client that has sent {@link ClientFrame.WantDetails}. */
    public static void answer(WireWriter out, long correlation, Outcome outcome) {
        int mark = begin(out, ANSWER);
        out.u64(correlation);
        if (outcome instanceof Outcome.Applied applied) {
            out.u8(APPLIED).position(applied.position()).raw(applied.reply());
        } else if (outcome instanceof Outcome.Rejected rejected) {
            boolean detailed = !rejected.details().isEmpty();
            out.u8(detailed ? REJECTED_WITH_DETAILS : REJECTED)
                    .position(rejected.position().orElse(Position.NONE));
            if (detailed) {
                out.bytes16(DetailCodec.encode(rejected.details()));
            }
            out.u16(rejected.reason().code()).textCut(OneLine.of(rejected.hint()), MAX_HINT_BYTES);
        } else if (outcome instanceof Outcome.Unknown unknown) {
            out.u8(UNKNOWN).position(Position.NONE).textCut(unknown.cause(), MAX_HINT_BYTES);
        }
        end(out, mark);
    }

    /** Decodes type and body of one frame whose CRC32C was right. */
    public static NodeFrame decodeNode(WireReader in) {
        return in.whole("frame", FrameCodec::nodeFrame);
    }

    private static NodeFrame nodeFrame(WireReader in) {
        int type = in.u8("type");
        return switch (type) {
            case ANSWER -> new NodeFrame.Answer(in.i64("correlation"), outcome(in));
            case WELCOME -> welcome(in);
            case LEADER ->
                new NodeFrame.Leader(in.count64("term"), StatusCodec.nodeOrNone(in, "node"), in.text8("address"));
            case READY -> new NodeFrame.Ready(in.i64("correlation"), in.count64("ticket"));
            case GOODBYE -> new NodeFrame.Goodbye(reason(in), in.restAsText("hint"));
            case MESSAGE -> new NodeFrame.Message(in.i64("correlation"), ChatCodec.message(in));
            case LOGIN_ENDED -> new NodeFrame.LoginEnded(in.i64("correlation"), reason(in));
            default -> throw new WireException("frame type " + type + " is not one that a node sends");
        };
    }

    private static NodeFrame.Welcome welcome(WireReader in) {
        int version = in.u16("version");
        Optional<UUID> clusterId = StatusCodec.clusterId(in);
        NodeId node = StatusCodec.nodeOrNone(in, "node").orElseThrow(() -> new WireException("welcome names no node"));
        String cluster = in.text8("cluster");
        NodeLevels levels = version == FIRST_VERSION ? NodeLevels.FIRST : LevelCodec.readNodeLevels(in);
        return new NodeFrame.Welcome(version, node, clusterId, cluster, levels);
    }

    private static Outcome outcome(WireReader in) {
        int status = in.u8("status");
        Position position = in.position("index", "ordinal");
        List<RejectionDetail> details =
                status == REJECTED_WITH_DETAILS ? DetailCodec.decode(in.bytes16("details")) : List.of();
        return switch (status) {
            case APPLIED -> new Outcome.Applied(position, in.rest());
            case REJECTED, REJECTED_WITH_DETAILS ->
                new Outcome.Rejected(
                        position.equals(Position.NONE) ? Optional.empty() : Optional.of(position),
                        reason(in),
                        in.restAsText("hint"),
                        details);
            case UNKNOWN -> new Outcome.Unknown(in.restAsText("cause"));
            default -> throw new WireException("status " + status + " does not exist");
        };
    }

    private static Reason reason(WireReader in) {
        return ReplyCodes.constant(in.u16("reason"), Reason::code, Reason.UNKNOWN);
    }

    // ---- shared parts

    /** Begins a frame; its body is written next, then {@link #end} with what this returns. */
    public static int begin(WireWriter out, int type) {
        int mark = out.length();
        header(out, type);
        return mark;
    }

    /** With room for the length and the CRC32C, which {@link #end} fills in. */
    private static WireWriter header(WireWriter out, int type) {
        return out.u32(0).u32(0).u8(type);
    }

    /** @throws WireException if the frame is too long; nothing of it is in {@code out} then */
    public static void end(WireWriter out, int mark) {
        int length = out.length() - mark - 4;
        if (length > MAX_FRAME_BYTES) {
            out.truncate(mark);
            throw new WireException("a frame of " + length + " bytes is longer than the limit of " + MAX_FRAME_BYTES);
        }
        out.patch32(mark, length);
        out.patch32(mark + 4, out.crcFrom(mark + 8));
    }
}
