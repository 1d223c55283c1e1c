package org.ftqueue.wire.queue;

import static org.ftqueue.api.Level.SECOND;
import static org.ftqueue.wire.queue.Growth.Kind.KEEPS;
import static org.ftqueue.wire.queue.Growth.always;

import java.util.List;
import java.util.stream.Collectors;
import org.ftqueue.api.Level;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueCommand.Transaction;
import org.ftqueue.wire.WireException;
import org.ftqueue.wire.WireReader;
import org.ftqueue.wire.WireWriter;

/** The operations that combine other commands into a transaction. Thread-safe. */
public final class TransactionOps {
    static final Rows ROWS = new Rows();

    /** Grows as its {@link QueueOps#steps} do. */
    public static final Op<Transaction, List<byte[]>> TRANSACTION = ROWS.add(new Op<>(
            new Op.Id(0x0e, "transaction", SECOND),
            Transaction.class,
            TransactionOps::write,
            (in, level) -> readTransaction(in, level.isAtLeast(SECOND) ? level : Level.NEWEST),
            QueueReplies::decodeReplies,
            always(KEEPS, 0),
            TransactionOps::text));

    private TransactionOps() {}

    private static void write(WireWriter out, Transaction transaction) {
        out.u16(transaction.operations().size());
        transaction.operations().forEach(operation -> out.bytes32(QueueOps.encode(operation)));
    }

    /** @param level steps that begin above it are malformed, in the words of the versions that do not know them */
    private static Transaction readTransaction(WireReader in, Level level) {
        return new Transaction(in.list(in.u16("operation count"), each -> readStep(each, level)));
    }

    private static QueueCommand readStep(WireReader in, Level level) {
        byte[] step = in.bytes32("operation", in.remaining());
        if (TRANSACTION.begins(step)) {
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
        Op<?, ?> newest = TRANSACTION;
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
