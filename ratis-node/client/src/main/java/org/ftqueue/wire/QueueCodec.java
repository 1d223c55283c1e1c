package org.ftqueue.wire;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.ftqueue.api.Item;
import org.ftqueue.api.Label;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueCommand.Create;
import org.ftqueue.api.QueueCommand.Destroy;
import org.ftqueue.api.QueueCommand.Move;
import org.ftqueue.api.QueueCommand.Pop;
import org.ftqueue.api.QueueCommand.Purge;
import org.ftqueue.api.QueueCommand.Push;
import org.ftqueue.api.QueueCommand.Query;
import org.ftqueue.api.QueueCommand.SetLimits;
import org.ftqueue.api.QueueLimits;
import org.ftqueue.api.QueuePage;
import org.ftqueue.api.QueuePage.QueueSummary;
import org.ftqueue.api.QueueRef;

/** Commands, queries and replies of the queue machine as bytes. Opcodes stand in logs and never change meaning. */
public final class QueueCodec {
    /** Bytes of a reply before its only item: their count, and its length. */
    public static final int BEFORE_ONE_ITEM = Short.BYTES + Integer.BYTES;

    static final int CREATE = 1;
    static final int DESTROY = 2;
    static final int PUSH = 3;
    static final int POP = 4;
    static final int PURGE = 5;
    static final int SET_LIMITS = 6;
    static final int MOVE = 7;
    static final int ID = 0x41;
    static final int TOP = 0x42;
    static final int SIZE = 0x43;
    static final int LIST = 0x44;
    static final int LIMITS = 0x45;

    private static final int REF_ID = 1;
    private static final int REF_LABEL = 2;

    private QueueCodec() {}

    // ---- commands

    public static byte[] encode(QueueCommand command) {
        WireWriter out = new WireWriter(64);
        if (command instanceof Create create) {
            out.u8(CREATE).bytes8(create.label().utf8());
        } else if (command instanceof Destroy destroy) {
            ref(out.u8(DESTROY), destroy.queue()).flag(destroy.onlyIfEmpty());
        } else if (command instanceof Push push && push.options().equals(PushOptions.NONE)) {
            items(ref(out.u8(PUSH), push.queue()), push.items());
        } else if (command instanceof Pop pop) {
            ref(out.u8(POP), pop.queue()).u16(pop.count()).flag(pop.intOnly());
        } else if (command instanceof Purge purge) {
            ref(out.u8(PURGE), purge.queue());
        } else if (command instanceof SetLimits set) {
            limits(out.u8(SET_LIMITS), set.limits());
        } else if (command instanceof Move move) {
            ref(ref(out.u8(MOVE), move.from()), move.to()).u16(move.count());
        } else {
            WorkCodec.encode(out, command);
        }
        return out.toByteArray();
    }

    public static byte[] encode(Query query) {
        WireWriter out = new WireWriter(64);
        if (query instanceof Query.Id id) {
            out.u8(ID).bytes8(id.label().utf8());
        } else if (query instanceof Query.Top top) {
            ref(out.u8(TOP), top.queue()).flag(top.intOnly());
        } else if (query instanceof Query.Size size) {
            ref(out.u8(SIZE), size.queue());
        } else if (query instanceof Query.ListQueues list) {
            listQueues(out.u8(LIST), list);
        } else if (query instanceof Query.Limits) {
            out.u8(LIMITS);
        } else {
            WorkCodec.encode(out, query);
        }
        return out.toByteArray();
    }

    public static QueueCommand decodeCommand(byte[] bytes) {
        return new WireReader(bytes).whole("queue command", QueueCodec::command);
    }

    private static QueueCommand command(WireReader in) {
        int opcode = in.u8("opcode");
        return switch (opcode) {
            case CREATE -> new Create(label(in));
            case DESTROY -> new Destroy(ref(in), in.flag("only-if-empty"));
            case PUSH -> new Push(ref(in), items(in));
            case POP -> new Pop(ref(in), in.u16("count"), in.flag("int-only"));
            case PURGE -> new Purge(ref(in));
            case SET_LIMITS -> new SetLimits(limits(in));
            case MOVE -> new Move(ref(in), ref(in), in.u16("count"));
            default -> WorkCodec.decode(opcode, in);
        };
    }

    public static Query decodeQuery(byte[] bytes) {
        return new WireReader(bytes).whole("queue query", QueueCodec::query);
    }

    private static Query query(WireReader in) {
        int opcode = in.u8("opcode");
        return switch (opcode) {
            case ID -> new Query.Id(label(in));
            case TOP -> new Query.Top(ref(in), in.flag("int-only"));
            case SIZE -> new Query.Size(ref(in));
            case LIST -> listQueues(in);
            case LIMITS -> new Query.Limits();
            case WorkCodec.LIST_DETAILS -> new Query.ListDetails(listQueues(in));
            case WorkCodec.DETAILS -> new Query.Details(ref(in));
            default -> throw new WireException("opcode " + opcode + " is no queue query");
        };
    }

    static WireWriter listQueues(WireWriter out, Query.ListQueues list) {
        return out.u32(list.afterId()).u16(list.rows()).text16(list.glob());
    }

    private static Query.ListQueues listQueues(WireReader in) {
        int afterId = in.count32("after id", Integer.MAX_VALUE);
        int rows = in.u16("rows");
        String glob = in.text16("glob");
        if (glob.length() > Query.ListQueues.MAX_GLOB_BYTES) {
            throw new WireException("glob has more than " + Query.ListQueues.MAX_GLOB_BYTES + " characters");
        }
        return new Query.ListQueues(glob, afterId, rows);
    }

    /** Whether these are the bytes of a command after which there is more to keep than before. */
    public static boolean adds(byte[] command) {
        return switch (command.length == 0 ? 0 : command[0]) {
            case CREATE, PUSH, WorkCodec.PUSH_WITH -> true;
            case WorkCodec.TRANSACTION -> WorkCodec.hasPush(command);
            default -> false;
        };
    }

    /** Returns whether these are the bytes of a push without a delay or a key. */
    public static boolean isPlainPush(byte[] command) {
        return command.length > 0 && command[0] == PUSH;
    }

    /** What the bytes of a command or query ask for, in one word; {@code malformed} if they cannot be read. */
    public static String operationName(byte[] bytes) {
        return switch (bytes.length == 0 ? 0 : bytes[0]) {
            case CREATE -> "create";
            case DESTROY -> "destroy";
            case PUSH -> "push";
            case POP -> "pop";
            case PURGE -> "purge";
            case SET_LIMITS -> "set-limits";
            case MOVE -> "move";
            case WorkCodec.PUSH_WITH -> "push";
            case WorkCodec.TAKE -> "take";
            case WorkCodec.ACKNOWLEDGE -> "ack";
            case WorkCodec.RELEASE -> "release";
            case WorkCodec.EXTEND -> "extend";
            case WorkCodec.REJECT -> "reject";
            case WorkCodec.TRANSACTION -> "transaction";
            case WorkCodec.SET_OPTIONS -> "set-options";
            case WorkCodec.LIST_DETAILS -> "list";
            case WorkCodec.DETAILS -> "show";
            case ID -> "id";
            case TOP -> "top";
            case SIZE -> "size";
            case LIST -> "list";
            case LIMITS -> "limits";
            default -> "malformed";
        };
    }

    // ---- replies

    public static byte[] number(long value) {
        return ByteBuffer.allocate(Long.BYTES).putLong(value).array();
    }

    public static long decodeNumber(byte[] reply) {
        WireReader in = new WireReader(reply);
        long value = in.i64("number");
        in.expectEnd("number");
        return value;
    }

    public static byte[] itemsReply(List<byte[]> items) {
        int length = Short.BYTES;
        for (byte[] item : items) {
            length += Integer.BYTES + item.length;
        }
        // Of the right length, so that it need not be copied: each pop makes one.
        return items(new WireWriter(length), items).array();
    }

    /** Makes the same of an array that has one item behind {@link #BEFORE_ONE_ITEM} zeros, in place. */
    public static byte[] asOneItemReply(byte[] reply) {
        reply[1] = 1;
        int length = reply.length - BEFORE_ONE_ITEM;
        for (int at = BEFORE_ONE_ITEM - 1; length != 0; length >>>= Byte.SIZE) {
            reply[at--] = (byte) length;
        }
        return reply;
    }

    public static List<byte[]> decodeItems(byte[] reply) {
        return new WireReader(reply).whole("items", QueueCodec::items);
    }

    public static byte[] page(QueuePage page) {
        WireWriter out = new WireWriter(1024);
        out.u32(page.lastId()).flag(page.more()).u16(page.queues().size());
        for (QueueSummary queue : page.queues()) {
            summary(out, queue);
        }
        return out.toByteArray();
    }

    public static QueuePage decodePage(byte[] reply) {
        return new WireReader(reply).whole("page", in -> {
            int lastId = in.i32("last id");
            boolean more = in.flag("more");
            return new QueuePage(in.list(in.u16("rows"), QueueCodec::summary), lastId, more);
        });
    }

    static void summary(WireWriter out, QueueSummary queue) {
        out.u32(queue.id()).bytes8(queue.label().utf8()).u64(queue.size()).u64(queue.bytes());
        out.u64(queue.pushed()).u64(queue.popped());
    }

    static QueueSummary summary(WireReader in) {
        return new QueueSummary(
                in.i32("id"), label(in), in.i64("size"), in.i64("bytes"), in.i64("pushed"), in.i64("popped"));
    }

    public static byte[] limitsReply(QueueLimits limits) {
        return limits(new WireWriter(20), limits).toByteArray();
    }

    public static QueueLimits decodeLimits(byte[] reply) {
        return new WireReader(reply).whole("limits", QueueCodec::limits);
    }

    // ---- shared parts

    static WireWriter ref(WireWriter out, QueueRef queue) {
        if (queue instanceof QueueRef.ById byId) {
            return out.u8(REF_ID).u32(byId.id());
        }
        return out.u8(REF_LABEL).bytes8(((QueueRef.ByLabel) queue).label().utf8());
    }

    static QueueRef ref(WireReader in) {
        int form = in.u8("queue reference");
        return switch (form) {
            case REF_ID -> QueueRef.of(in.i32("queue id"));
            case REF_LABEL -> QueueRef.of(label(in));
            default -> throw new WireException("queue reference is " + form + ", 1 (id) or 2 (label) is allowed");
        };
    }

    static WireWriter limits(WireWriter out, QueueLimits limits) {
        return out.u32(limits.maxQueues()).u64(limits.maxItemsPerQueue()).u64(limits.maxBytesPerQueue());
    }

    static QueueLimits limits(WireReader in) {
        return new QueueLimits(in.i32("max queues"), in.i64("max items"), in.i64("max bytes"));
    }

    private static Label label(WireReader in) {
        return Label.ofUtf8(in.bytes8("label"));
    }

    static WireWriter items(WireWriter out, List<byte[]> items) {
        out.u16(items.size());
        for (byte[] item : items) {
            out.bytes32(item);
        }
        return out;
    }

    static List<byte[]> items(WireReader in) {
        int count = in.u16("item count");
        if (count == 1) {
            return List.of(in.bytes32("item", Item.MAX_BYTES));
        }
        List<byte[]> items = new ArrayList<>(Math.min(count, in.remaining() / 4 + 1));
        for (int i = 0; i < count; i++) {
            items.add(in.bytes32("item", Item.MAX_BYTES));
        }
        return items;
    }
}
