package org.ftqueue.statemachine.queue;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.Iterator;
import java.util.Optional;
import org.ftqueue.api.BatchDefinition;
import org.ftqueue.api.Identity;
import org.ftqueue.api.ItemId;
import org.ftqueue.internal.wire.WireException;
import org.ftqueue.internal.wire.WireReader;
import org.ftqueue.internal.wire.WireWriter;
import org.ftqueue.internal.wire.queue.BatchCodec;
import org.ftqueue.statemachine.machine.SnapshotFormat;
import org.ftqueue.statemachine.queue.items.Deadline;
import org.ftqueue.statemachine.queue.state.Batch;
import org.ftqueue.statemachine.queue.state.BatchTable;

/** Batches in a snapshot of level 4. {@code docs/internals/storage.md} has the layout. */
final class BatchFormat {
    /** From level 9 on, in place of the flag {@code closed} of a batch that has more fields. */
    private static final int MORE_FOLLOWS = 2;

    private BatchFormat() {}

    static void write(DataOutputStream out, BatchTable batches) throws IOException {
        out.writeLong(batches.lastId());
        out.writeInt(batches.unfinishedCount() + batches.finishedCount());
        for (Iterator<Batch> each = batches.after(Optional.empty()).iterator(); each.hasNext(); ) {
            Batch batch = each.next();
            SnapshotFormat.writeIdentity(out, Optional.of(batch.creator()));
            SnapshotFormat.writeBytes(out, bytesOf(batch));
        }
    }

    private static byte[] bytesOf(Batch batch) {
        Batch.Plan plan = batch.plan();
        WireWriter out = BatchCodec.definition(new WireWriter(256).u64(plan.id()), plan.definition());
        out.u32(plan.itemCrc()).u64(plan.parentId());
        if (!plan.definition().always() || batch.blockedNanos() != Deadline.NEVER) {
            out.u8(MORE_FOLLOWS)
                    .flag(plan.definition().always())
                    .flag(batch.closedAlways())
                    .u64(batch.blockedNanos());
        }
        out.flag(batch.closed());
        out.u64(batch.pending()).u64(batch.done()).u64(batch.failed()).u64(batch.endNanos());
        Batch.Ending ending = batch.ending();
        out.flag(ending != null);
        if (ending != null) {
            ItemId id = ending.followUp();
            out.flag(id != null);
            if (id != null) {
                out.u32(id.queueId()).u64(id.number()).u32(id.era());
            }
            out.text16(ending.failure());
        }
        return BatchCodec.group(out, plan.definition()).toByteArray();
    }

    static BatchTable read(DataInputStream in) throws IOException {
        BatchTable batches = new BatchTable(in.readLong());
        try {
            for (int left = SnapshotFormat.readCount(in, "batches", Integer.MAX_VALUE); left > 0; left--) {
                Identity creator =
                        SnapshotFormat.readIdentity(in).orElseThrow(() -> new WireException("a batch has no creator"));
                byte[] bytes = SnapshotFormat.readBytes(in, "batch", 2 * BatchDefinition.MAX_ITEM_BYTES);
                batches = batches.with(new WireReader(bytes).whole("batch", fields -> batch(fields, creator)));
            }
        } catch (WireException e) {
            throw new IOException("snapshot is damaged: " + e.getMessage(), e);
        }
        return batches;
    }

    private static Batch batch(WireReader in, Identity creator) {
        long id = in.count64("id");
        BatchDefinition definition = BatchCodec.definition(in);
        int itemCrc = in.i32("checksum");
        long parentId = in.count64("parent");
        int marker = in.u8("closed");
        if (marker > MORE_FOLLOWS) {
            throw new WireException("a batch has the unknown form " + marker);
        }
        boolean more = marker == MORE_FOLLOWS;
        boolean always = !more || in.flag("always");
        boolean closedAlways = more && in.flag("closed always");
        long blockedNanos = more ? in.i64("blocked since") : Deadline.NEVER;
        boolean closed = more ? in.flag("closed") : marker == 1;
        long pending = in.count64("pending");
        long done = in.count64("done");
        long failed = in.count64("failed");
        long endNanos = in.i64("end");
        Batch.Ending ending = in.flag("ended") ? ending(in) : null;
        Batch.Plan plan = new Batch.Plan(
                id, BatchCodec.withGroup(always ? definition.withAlways() : definition, in), itemCrc, parentId);
        return new Batch(plan, creator, closed, pending, done, failed, endNanos, ending, closedAlways, blockedNanos);
    }

    private static Batch.Ending ending(WireReader in) {
        return new Batch.Ending(
                in.flag("pushed") ? new ItemId(in.i32("queue"), in.i64("number"), in.i32("era")) : null,
                in.text16("failure"));
    }
}
