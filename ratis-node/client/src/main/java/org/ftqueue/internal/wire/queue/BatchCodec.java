package org.ftqueue.internal.wire.queue;

import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.ftqueue.api.BatchDefinition;
import org.ftqueue.api.BatchInfo;
import org.ftqueue.api.Item;
import org.ftqueue.api.Label;
import org.ftqueue.internal.wire.QueueFields;
import org.ftqueue.internal.wire.ReplyCodes;
import org.ftqueue.internal.wire.WireException;
import org.ftqueue.internal.wire.WireReader;
import org.ftqueue.internal.wire.WireWriter;

/** The bytes of batches in commands and replies. Each decoder throws {@link WireException} for other bytes. Thread-safe. */
public final class BatchCodec {
    // The tags of a reply.
    private static final int FOLLOW_UP = 1;
    private static final int FAILURE = 2;
    private static final int CREATOR = 3;
    private static final int ONLY_IF_DONE = 4;

    private BatchCodec() {}

    /** Writes a definition without its group and {@code always}, as commands and snapshots have it. */
    public static WireWriter definition(WireWriter out, BatchDefinition batch) {
        out.bytes8(batch.name().utf8())
                .bytes8(batch.queue().utf8())
                .bytes32(batch.item())
                .u64(batch.withinMillis());
        return QueueFields.optionalLabel(out, batch.parent());
    }

    /** Reads a definition. */
    public static BatchDefinition definition(WireReader in) {
        return new BatchDefinition(
                QueueFields.label(in),
                QueueFields.label(in),
                in.bytes32("item", Item.MAX_BYTES),
                in.i64("time limit"),
                QueueFields.optionalLabel(in));
    }

    /** Writes the group of the follow-up, if it has one. It must be the last field, since nothing marks its absence. */
    public static WireWriter group(WireWriter out, BatchDefinition batch) {
        return batch.group().map(group -> out.bytes8(group.utf8())).orElse(out);
    }

    /** Returns the definition with the group that {@link #group} wrote. */
    public static BatchDefinition withGroup(BatchDefinition batch, WireReader in) {
        return in.remaining() == 0 ? batch : batch.inGroup(QueueFields.label(in));
    }

    /** Returns the reply of {@link JobOps#SHOW_BATCH}. */
    public static byte[] info(BatchInfo info) {
        return write(new WireWriter(128), info).toByteArray();
    }

    /** Decodes what {@link #info} returned. */
    public static BatchInfo decodeInfo(byte[] reply) {
        return new WireReader(reply).whole("batch", BatchCodec::read);
    }

    /** Returns the reply of {@link JobOps#LIST_BATCHES}. */
    public static byte[] page(BatchInfo.Page page) {
        WireWriter out = new WireWriter().flag(page.more()).u16(page.batches().size());
        page.batches().forEach(info -> write(out, info));
        return out.toByteArray();
    }

    /** Decodes what {@link #page} returned. */
    public static BatchInfo.Page decodePage(byte[] reply) {
        return new WireReader(reply).whole("page of batches", in -> {
            boolean more = in.flag("more");
            return new BatchInfo.Page(in.list(in.u16("batch count"), BatchCodec::read), more);
        });
    }

    private static WireWriter write(WireWriter out, BatchInfo info) {
        out.bytes8(info.name().utf8()).u8(info.state().code());
        out.u64(info.pending()).u64(info.done()).u64(info.failed());
        QueueFields.optionalLabel(out.bytes8(info.queue().utf8()), info.parent());
        out.u64(info.leftMillis()).flag(info.timedOut());
        info.followUp()
                .ifPresent(id -> Tags.putNonEmpty(
                        out, FOLLOW_UP, ItemCodec.id(new WireWriter(16), id).toByteArray()));
        Tags.putNonEmpty(out, FAILURE, info.failure().getBytes(StandardCharsets.UTF_8));
        Tags.putNonEmpty(out, CREATOR, info.creator().getBytes(StandardCharsets.UTF_8));
        Tags.putNonZero(out, ONLY_IF_DONE, info.always() ? 0 : 1);
        return Tags.end(out);
    }

    private static BatchInfo read(WireReader in) {
        Label name = QueueFields.label(in);
        BatchInfo.State state = ReplyCodes.constant(in.u8("state"), BatchInfo.State::code, BatchInfo.State.UNKNOWN);
        long pending = in.count64("pending");
        long done = in.count64("done");
        long failed = in.count64("failed");
        Label queue = QueueFields.label(in);
        Optional<Label> parent = QueueFields.optionalLabel(in);
        long leftMillis = in.count64("time left");
        boolean timedOut = in.flag("timed out");
        Tags tags = Tags.ofReply(in, ONLY_IF_DONE);
        return new BatchInfo(
                name,
                state,
                pending,
                done,
                failed,
                queue,
                parent,
                leftMillis,
                timedOut,
                tags.get(FOLLOW_UP, "follow-up", ItemCodec::id),
                tags.get(FAILURE, "failure", text -> text.restAsText("failure")).orElse(""),
                tags.get(CREATOR, "creator", text -> text.restAsText("creator")).orElse(""),
                tags.nonZero(ONLY_IF_DONE, "kind") == 0);
    }
}
