package org.ftqueue.internal.wire.queue;

import static org.ftqueue.api.QueueCommand.Transaction.MAX_OPERATIONS;
import static org.ftqueue.internal.cluster.Level.SECOND;
import static org.ftqueue.internal.wire.queue.Growth.Kind.KEEPS;
import static org.ftqueue.internal.wire.queue.Growth.always;

import java.util.List;
import java.util.stream.Collectors;
import org.ftqueue.api.JobCommand.SendOnce;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueCommand.Transaction;
import org.ftqueue.internal.cluster.Level;
import org.ftqueue.internal.queue.SentReport;
import org.ftqueue.internal.wire.WireException;
import org.ftqueue.internal.wire.WireReader;
import org.ftqueue.internal.wire.WireWriter;

/** The operations that combine other commands into a transaction. Thread-safe. */
public final class TransactionOps {
    static final Rows ROWS = new Rows();

    /** Grows as its {@link QueueOps#steps} do. */
    public static final Op<Transaction, List<byte[]>> TRANSACTION = ROWS.add(new Op<>(
            new Op.Id(0x0e, "transaction", SECOND),
            Transaction.class,
            TransactionOps::write,
            (in, level) -> readShort(in, level.isAtLeast(SECOND) ? level : Level.NEWEST),
            QueueReplies::decodeReplies,
            always(KEEPS, 0),
            TransactionOps::text));

    /** The same bytes, for more than {@link Transaction#MAX_OPERATIONS} steps. */
    public static final Op<Transaction, List<byte[]>> LONG_TRANSACTION = ROWS.add(new Op<>(
            new Op.Id(0x5a, "transaction", " of more than 1,000 operations", Level.NINTH),
            Transaction.class,
            TransactionOps::write,
            TransactionOps::readLong,
            QueueReplies::decodeReplies,
            always(KEEPS, 0),
            TransactionOps::text));

    /** About the heap of one range of serials. */
    public static final int RANGE_BYTES = 112;

    public static final Op<SendOnce, Long> SEND_ONCE = ROWS.add(new Op<>(
            new Op.Id(0x36, "send-once", Level.SEVENTH),
            SendOnce.class,
            (out, guard) -> out.u64(guard.serial()).u16(guard.steps()).flag(guard.late()),
            TransactionOps::readGuard,
            QueueReplies::decodeNumber,
            guard -> new Growth(KEEPS, List.of(), 0, 0, 0, guard.steps() == 0 ? 0 : RANGE_BYTES, 0, null, List.of()),
            (guard, payload) -> guard.serial() + " for the next " + guard.steps() + (guard.late() ? ", late" : "")));

    public static final Op<QueueCommand.Query.Sent, SentReport> SENT = ROWS.add(new Op<>(
            new Op.Id(0x53, "sent-serials", Level.SEVENTH),
            QueueCommand.Query.Sent.class,
            (out, query) -> query.serials().forEach(out.u16(query.serials().size())::u64),
            in -> new QueueCommand.Query.Sent(in.list(in.u16("serial count"), each -> each.i64("serial"))),
            reply -> new WireReader(reply).whole("sent serials", TransactionOps::readReport),
            query -> Growth.NONE,
            (query, payload) -> ""));

    private TransactionOps() {}

    /** Returns whether these bytes begin as a transaction of any length. */
    public static boolean isTransaction(byte[] command) {
        return TRANSACTION.begins(command) || LONG_TRANSACTION.begins(command);
    }

    /** Returns the reply of {@link #SENT}. */
    public static byte[] reply(SentReport report) {
        WireWriter out = new WireWriter()
                .u64(report.setId())
                .u32(report.era())
                .u64(report.forgottenMillis())
                .u16(report.sent().size());
        report.sent().forEach(out::flag);
        return out.toByteArray();
    }

    private static SentReport readReport(WireReader in) {
        return new SentReport(
                in.i64("set"),
                in.i32("era"),
                in.i64("time"),
                in.list(in.u16("serial count"), each -> each.flag("sent")));
    }

    private static void write(WireWriter out, Transaction transaction) {
        out.u16(transaction.operations().size());
        transaction.operations().forEach(operation -> out.bytes32(QueueOps.encode(operation)));
    }

    private static SendOnce readGuard(WireReader in, Level level) {
        long serial = in.i64("serial");
        int steps = in.u16("operation count");
        boolean late = in.flag("late");
        if (!level.isAtLeast(Level.NINTH) && (serial < 1 || serial == Long.MAX_VALUE || steps >= MAX_OPERATIONS)) {
            // Sessions remember this text, so it must equal that of earlier versions.
            throw new WireException("send-once has a positive serial, and guards 0 to 999 operations");
        }
        return new SendOnce(serial, steps, late);
    }

    private static Transaction readShort(WireReader in, Level level) {
        List<QueueCommand> steps = readSteps(in, level);
        if (steps.isEmpty() || steps.size() > MAX_OPERATIONS) {
            // Sessions remember this text too.
            throw new WireException("a transaction has 1 to " + MAX_OPERATIONS + " operations, not " + steps.size());
        }
        return new Transaction(steps);
    }

    /** Each transaction has one spelling, so that a retry has the same bytes. */
    private static Transaction readLong(WireReader in, Level level) {
        List<QueueCommand> steps = readSteps(in, level);
        if (steps.size() <= MAX_OPERATIONS) {
            throw new WireException(
                    "a transaction of up to " + MAX_OPERATIONS + " operations has opcode " + TRANSACTION.opcode());
        }
        return new Transaction(steps);
    }

    /** @param level steps that begin above it are malformed, in the words of the versions that do not know them */
    private static List<QueueCommand> readSteps(WireReader in, Level level) {
        return in.list(in.u16("operation count"), each -> readStep(each, level));
    }

    private static QueueCommand readStep(WireReader in, Level level) {
        byte[] step = in.bytes32("operation", in.remaining());
        if (TRANSACTION.begins(step) || (LONG_TRANSACTION.begins(step) && level.isAtLeast(Level.NINTH))) {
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
        Op<?, ?> newest = LONG_TRANSACTION.begins(transaction) ? LONG_TRANSACTION : TRANSACTION;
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

    private static String text(Transaction transaction, boolean payload) {
        return transaction.operations().stream()
                .map(step -> QueueOps.describe(step, payload))
                .collect(Collectors.joining("; ", "(", ")"));
    }
}
