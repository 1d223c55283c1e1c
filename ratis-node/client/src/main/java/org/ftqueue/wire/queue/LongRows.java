package org.ftqueue.wire.queue;

import java.util.stream.Collectors;
import org.ftqueue.api.Item;
import org.ftqueue.api.Level;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueCommand.Push;
import org.ftqueue.api.QueueCommand.Query;
import org.ftqueue.api.QueueCommand.Take;
import org.ftqueue.api.QueueCommand.Transaction;
import org.ftqueue.api.QueueOptions;
import org.ftqueue.api.QueueRef;
import org.ftqueue.wire.QueueFields;
import org.ftqueue.wire.WireException;
import org.ftqueue.wire.WireReader;
import org.ftqueue.wire.WireWriter;

/** The parts of rows of {@link QueueOps} that take more than one expression. */
final class LongRows {
    private LongRows() {}

    // ---- push

    static void write(WireWriter out, Push push) {
        PushOptions options = push.options();
        QueueFields.ref(out, push.queue()).u64(options.delayMillis());
        QueueFields.optionalLabel(out, options.key()).u64(options.keyMillis());
        QueueFields.items(out, push.items());
    }

    static Push readPush(WireReader in) {
        QueueRef queue = QueueFields.ref(in);
        PushOptions options = new PushOptions(in.i64("delay"), QueueFields.optionalLabel(in), in.i64("key time"));
        if (options.equals(PushOptions.NONE)) {
            throw new WireException("a push without options has opcode " + QueueOps.PUSH.opcode());
        }
        return new Push(queue, QueueFields.items(in), options);
    }

    static String text(Push push, boolean payload) {
        PushOptions options = push.options();
        int count = push.items().size();
        String items = payload
                ? push.items().stream().map(Item::text).collect(Collectors.joining(", "))
                : count + (count == 1 ? " item" : " items");
        String delay = options.delayMillis() == 0 ? "" : ", ready after " + options.delayMillis() + " ms";
        String once = options.key()
                .map(key -> ", once in " + options.keyMillis() + " ms for " + (payload ? "'" + key + "'" : "a key"))
                .orElse("");
        return push.queue() + ": " + items + delay + once;
    }

    // ---- take

    static void write(WireWriter out, Take take) {
        out.u16(take.count()).u64(take.leaseMillis()).u8(take.queues().size());
        take.queues().forEach(queue -> QueueFields.ref(out, queue));
    }

    static Take readTake(WireReader in) {
        int count = in.u16("count");
        long leaseMillis = in.i64("lease length");
        return new Take(in.list(in.u8("queue count"), QueueFields::ref), count, leaseMillis);
    }

    static String text(Take take) {
        return take.queues().stream().map(QueueRef::toString).collect(Collectors.joining(" or ")) + ": " + take.count()
                + (take.leaseMillis() == 0 ? "" : " for " + take.leaseMillis() + " ms");
    }

    // ---- transaction

    static void write(WireWriter out, Transaction transaction) {
        out.u16(transaction.operations().size());
        transaction.operations().forEach(operation -> out.bytes32(QueueOps.encode(operation)));
    }

    /** @param level steps that begin above it are malformed, in the words of the versions that do not know them */
    static Transaction readTransaction(WireReader in, Level level) {
        return new Transaction(in.list(in.u16("operation count"), each -> readStep(each, level)));
    }

    private static QueueCommand readStep(WireReader in, Level level) {
        byte[] step = in.bytes32("operation", in.remaining());
        if (QueueOps.TRANSACTION.begins(step)) {
            throw new WireException("a transaction stands in a transaction");
        }
        Op<?, ?> op = QueueOps.find(step);
        if (op != null && op.level().isAbove(level)) {
            throw QueueOps.unknown(op.opcode(), false);
        }
        return QueueOps.decodeCommand(step, level);
    }

    /** Returns the row with the highest level among a transaction and its steps, as far as the bytes can be read. */
    static Op<?, ?> newestOf(byte[] transaction) {
        Op<?, ?> newest = QueueOps.TRANSACTION;
        int at = 1 + Short.BYTES;
        while (transaction.length - at > Integer.BYTES) {
            int length = new WireReader(transaction, at, Integer.BYTES).i32("length");
            at += Integer.BYTES;
            if (length < 1 || length > transaction.length - at) {
                break;
            }
            Op<?, ?> op = QueueOps.find(transaction[at]);
            newest = op != null && op.level().isAbove(newest.level()) ? op : newest;
            at += length;
        }
        return newest;
    }

    static String text(Transaction transaction, boolean payload) {
        return transaction.operations().stream()
                .map(step -> QueueOps.describe(step, payload))
                .collect(Collectors.joining("; ", "(", ")"));
    }

    // ---- set-options

    static String text(QueueOptions options) {
        int most = options.maxDeliveries();
        return (most == 0 ? "no limit of" : "at most " + most) + " deliveries"
                + options.deadLetters()
                        .map(label -> ", then to '" + label + "'")
                        .orElse("");
    }

    // ---- list

    static void write(WireWriter out, Query.ListQueues list) {
        out.u32(list.afterId()).u16(list.rows()).text16(list.glob());
    }

    static Query.ListQueues readList(WireReader in) {
        int afterId = in.count32("after id", Integer.MAX_VALUE);
        int rows = in.u16("rows");
        String glob = in.text16("glob");
        if (glob.length() > Query.ListQueues.MAX_GLOB_BYTES) {
            throw new WireException("glob has more than " + Query.ListQueues.MAX_GLOB_BYTES + " characters");
        }
        return new Query.ListQueues(glob, afterId, rows);
    }
}
