package org.ftqueue.internal.wire.queue;

import java.util.stream.Stream;
import org.ftqueue.api.BatchInfo;
import org.ftqueue.api.ItemState;
import org.ftqueue.api.JobCommand.IfUnchanged;
import org.ftqueue.api.Seen;
import org.ftqueue.internal.cluster.Level;
import org.ftqueue.internal.wire.WireException;
import org.ftqueue.internal.wire.WireReader;
import org.ftqueue.internal.wire.WireWriter;

/** The bytes of {@link ItemOps#IF_UNCHANGED}. Thread-safe. */
final class IfUnchangedCodec {
    private static final int JOBS = 1;
    private static final int BATCH = 2;
    private static final int QUEUE = 3;

    private IfUnchangedCodec() {}

    static void write(WireWriter out, IfUnchanged guarded) {
        if (guarded.seen() instanceof Seen.Jobs seen) {
            out.u8(JOBS).u16(seen.jobs().size());
            seen.jobs()
                    .forEach(job ->
                            RepairCodec.seen(out, job.times()).u8(job.state().code()));
        } else if (guarded.seen() instanceof Seen.Batch batch) {
            out.u8(BATCH).u8(batch.state().code()).u64(batch.failed());
        } else if (guarded.seen() instanceof Seen.Queue queue) {
            out.u8(QUEUE).u32(queue.id()).u64(queue.pushed());
        }
        out.bytes32(OpIndex.encode(guarded.command()));
    }

    static IfUnchanged read(WireReader in, Level level) {
        Seen seen = seen(in);
        byte[] command = in.bytes32("command", in.remaining());
        // Checked before decoding, since deep nesting would overflow the stack.
        if (ItemOps.IF_UNCHANGED.begins(command) || TransactionOps.isTransaction(command)) {
            throw new WireException("if-unchanged holds a command that has commands of its own");
        }
        return new IfUnchanged(seen, QueueOps.decodeCommand(command, level));
    }

    private static Seen seen(WireReader in) {
        int kind = in.u8("kind");
        return switch (kind) {
            case JOBS -> new Seen.Jobs(in.list(in.u16("job count"), IfUnchangedCodec::job));
            case BATCH -> new Seen.Batch(batchState(in.u8("state")), in.i64("failed members"));
            case QUEUE -> new Seen.Queue(in.i32("queue id"), in.i64("pushed items"));
            default -> throw new WireException("kind is " + kind + ", 1 to " + QUEUE + " is allowed");
        };
    }

    private static Seen.Job job(WireReader in) {
        return new Seen.Job(
                RepairCodec.seen(in), ItemState.ofCode(in.u8("state")).orElse(ItemState.UNKNOWN));
    }

    private static BatchInfo.State batchState(int code) {
        return Stream.of(BatchInfo.State.values())
                .filter(state -> state.code() == code)
                .findFirst()
                .orElse(BatchInfo.State.UNKNOWN);
    }
}
