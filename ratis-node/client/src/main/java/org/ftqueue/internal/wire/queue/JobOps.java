package org.ftqueue.internal.wire.queue;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.ftqueue.internal.cluster.Level.FOURTH;
import static org.ftqueue.internal.cluster.Level.NINTH;
import static org.ftqueue.internal.cluster.Level.SIXTH;
import static org.ftqueue.internal.wire.QueueFields.label;
import static org.ftqueue.internal.wire.QueueFields.lease;
import static org.ftqueue.internal.wire.QueueFields.ref;

import java.util.List;
import java.util.Optional;
import org.ftqueue.api.BatchDefinition;
import org.ftqueue.api.BatchInfo;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.Item;
import org.ftqueue.api.ItemState;
import org.ftqueue.api.JobCommand.Cancel;
import org.ftqueue.api.JobCommand.Checkpoint;
import org.ftqueue.api.JobCommand.RetryFromStart;
import org.ftqueue.api.QueueCommand.AcknowledgeAndKeep;
import org.ftqueue.api.QueueCommand.AcknowledgeUnkept;
import org.ftqueue.api.QueueCommand.AcknowledgeWith;
import org.ftqueue.api.QueueCommand.CloseBatch;
import org.ftqueue.api.QueueCommand.CloseBatchAlways;
import org.ftqueue.api.QueueCommand.OpenBatch;
import org.ftqueue.api.QueueCommand.Query;
import org.ftqueue.api.QueueCommand.RemoveBatch;
import org.ftqueue.api.QueuedItem;
import org.ftqueue.internal.cluster.Level;
import org.ftqueue.internal.wire.QueueFields;

/** The rows of {@link QueueOps} for results, the status of an item, batches, and long jobs. Thread-safe. */
public final class JobOps {
    public static final Op<AcknowledgeWith, Long> ACK_WITH = new Op<>(
            new Op.Id(0x1a, "ack", " with a result", FOURTH),
            AcknowledgeWith.class,
            (out, ack) -> lease(out, ack.lease()).bytes32(ack.result()),
            in -> new AcknowledgeWith(lease(in), in.bytes32("result", Envelope.MAX_COMMAND_BYTES)),
            QueueReplies::decodeNumber,
            ack -> Growth.settles(Growth.Kind.FREES, ack.lease(), ack.result().length),
            (ack, payload) -> ack.lease() + (payload ? ": " + Item.text(ack.result()) : ", with a result"));

    public static final Op<AcknowledgeUnkept, Long> ACK_UNKEPT = new Op<>(
            new Op.Id(0x1b, "ack", " that keeps nothing", FOURTH),
            AcknowledgeUnkept.class,
            (out, ack) -> lease(out, ack.lease()),
            in -> new AcknowledgeUnkept(lease(in)),
            QueueReplies::decodeNumber,
            ack -> Growth.settles(Growth.Kind.FREES, ack.lease(), 0),
            (ack, payload) -> ack.lease() + ", not kept");

    /** About the heap of a queue's store for done items, which the first kept job creates. */
    private static final int DONE_STORE_BYTES = 1_500;

    public static final Op<AcknowledgeAndKeep, Long> ACK_AND_KEEP = new Op<>(
            new Op.Id(0x5b, "ack", " that keeps its job", Level.NINTH),
            AcknowledgeAndKeep.class,
            (out, ack) -> ack.result()
                    .ifPresent(lease(out, ack.lease()).flag(ack.result().isPresent())::bytes32),
            in -> new AcknowledgeAndKeep(
                    lease(in),
                    in.flag("result")
                            ? Optional.of(in.bytes32("result", Envelope.MAX_COMMAND_BYTES))
                            : Optional.empty()),
            QueueReplies::decodeNumber,
            ack -> Growth.settles(
                    Growth.Kind.FREES,
                    ack.lease(),
                    DONE_STORE_BYTES + ack.result().map(result -> result.length).orElse(0)),
            (ack, payload) -> ack.lease() + ", kept"
                    + ack.result()
                            .map(result -> payload ? ": " + Item.text(result) : " with a result")
                            .orElse(""));

    public static final Op<AcknowledgeUnkept, Long> ACK_EVICTED = new Op<>(
            new Op.Id(0x5c, "ack", " whose job has no space", Level.NINTH),
            AcknowledgeUnkept.class,
            (out, ack) -> lease(out, ack.lease()),
            in -> new AcknowledgeUnkept(lease(in), true),
            QueueReplies::decodeNumber,
            ACK_UNKEPT::growth,
            (ack, payload) -> ack.lease() + ", evicted");

    public static final Op<OpenBatch, Long> OPEN_BATCH = new Op<>(
            new Op.Id(0x22, "open-batch", FOURTH),
            OpenBatch.class,
            (out, open) -> BatchCodec.definition(out, open.batch()),
            in -> new OpenBatch(BatchCodec.definition(in).withAlways()),
            QueueReplies::decodeNumber,
            open -> Growth.addsRecord(open.batch().queue(), open.batch().item()),
            (open, payload) ->
                    open.batch() + (payload ? ": " + Item.text(open.batch().item()) : ""));

    public static final Op<OpenBatch, Long> OPEN_BATCH_IN_GROUP = new Op<>(
            new Op.Id(0x27, "open-batch", " with a group", SIXTH),
            OpenBatch.class,
            (out, open) -> BatchCodec.group(BatchCodec.definition(out, open.batch()), open.batch()),
            in -> new OpenBatch(BatchCodec.definition(in).withAlways().inGroup(label(in))),
            QueueReplies::decodeNumber,
            OPEN_BATCH::growth,
            (open, payload) -> open.batch()
                    + (payload
                            ? ", group '" + open.batch().group().orElseThrow() + "': "
                                    + Item.text(open.batch().item())
                            : ", with a group"));

    public static final Op<OpenBatch, Long> OPEN_BATCH_ALL_DONE = new Op<>(
            new Op.Id(0x56, "open-batch", " without 'always'", NINTH),
            OpenBatch.class,
            (out, open) -> QueueFields.optionalLabel(
                    BatchCodec.definition(out, open.batch()), open.batch().group()),
            in -> {
                BatchDefinition batch = BatchCodec.definition(in);
                return new OpenBatch(
                        QueueFields.optionalLabel(in).map(batch::inGroup).orElse(batch));
            },
            QueueReplies::decodeNumber,
            OPEN_BATCH::growth,
            (open, payload) -> open.batch() + ", if all are done"
                    + open.batch()
                            .group()
                            .map(group -> payload ? ", group '" + group + "'" : ", with a group")
                            .orElse("")
                    + (payload ? ": " + Item.text(open.batch().item()) : ""));

    public static final Op<CloseBatch, Long> CLOSE_BATCH = new Op<>(
            new Op.Id(0x23, "close-batch", FOURTH),
            CloseBatch.class,
            (out, close) -> out.bytes8(close.name().utf8()),
            in -> new CloseBatch(label(in)),
            QueueReplies::decodeNumber,
            close -> Growth.NONE,
            (close, payload) -> "'" + close.name() + "'");

    public static final Op<CloseBatchAlways, Long> CLOSE_BATCH_ALWAYS = new Op<>(
            new Op.Id(0x57, "close-batch-always", NINTH),
            CloseBatchAlways.class,
            (out, close) -> out.bytes8(close.name().utf8()),
            in -> new CloseBatchAlways(label(in)),
            QueueReplies::decodeNumber,
            close -> Growth.NONE,
            (close, payload) -> "'" + close.name() + "'");

    public static final Op<RemoveBatch, Void> REMOVE_BATCH = new Op<>(
            new Op.Id(0x24, "remove-batch", FOURTH),
            RemoveBatch.class,
            (out, remove) -> out.bytes8(remove.name().utf8()),
            in -> new RemoveBatch(label(in)),
            reply -> null,
            Growth.always(Growth.Kind.CLEARS, 0),
            (remove, payload) -> "'" + remove.name() + "'");

    public static final Op<Checkpoint, Long> CHECKPOINT = new Op<>(
            new Op.Id(0x3b, "checkpoint", SIXTH),
            Checkpoint.class,
            (out, save) -> CheckpointField.writeEntry(lease(out, save.lease()), save),
            in -> new Checkpoint(lease(in), in.text8("name"), in.text16("value")),
            QueueReplies::decodeNumber,
            save -> Growth.settles(Growth.Kind.SAVES, save.lease(), save.storedBytes()),
            (save, payload) -> save.lease()
                    + (payload ? ": " + Item.text((save.name() + " = " + save.json()).getBytes(UTF_8)) : ""));

    public static final Op<Cancel, List<Optional<ItemState>>> CANCEL = new Op<>(
            new Op.Id(0x3c, "cancel", SIXTH),
            Cancel.class,
            (out, cancel) -> ItemRows.write(out, cancel.queue(), cancel.ids()),
            in -> new Cancel(ref(in), ItemRows.readIds(in)),
            ItemCodec::decodeStates,
            cancel -> Growth.picks(Growth.Kind.DELETES, cancel.queue(), cancel.ids()),
            (cancel, payload) -> ItemRows.text(cancel.queue(), cancel.ids()));

    public static final Op<RetryFromStart, List<Optional<ItemState>>> RETRY_FROM_START = new Op<>(
            new Op.Id(0x3d, "retry", " from the start", SIXTH),
            RetryFromStart.class,
            (out, retry) -> ItemRows.write(out, retry.queue(), retry.ids()),
            in -> new RetryFromStart(ref(in), ItemRows.readIds(in)),
            ItemCodec::decodeStates,
            retry -> Growth.picks(Growth.Kind.MOVES, retry.queue(), retry.ids()),
            (retry, payload) -> ItemRows.text(retry.queue(), retry.ids()) + ", from the start");

    public static final Op<Query.Status, QueuedItem> STATUS = new Op<>(
            new Op.Id(0x4b, "item-status", FOURTH),
            Query.Status.class,
            (out, status) -> ItemCodec.id(ref(out, status.queue()), status.id()),
            in -> new Query.Status(ref(in), ItemCodec.id(in)),
            ItemCodec::decodeStatus,
            status -> Growth.NONE,
            (status, payload) -> "");

    public static final Op<Query.ShowBatch, BatchInfo> SHOW_BATCH = new Op<>(
            new Op.Id(0x4e, "show-batch", FOURTH),
            Query.ShowBatch.class,
            (out, show) -> out.bytes8(show.name().utf8()),
            in -> new Query.ShowBatch(label(in)),
            BatchCodec::decodeInfo,
            show -> Growth.NONE,
            (show, payload) -> "");

    public static final Op<Query.ListBatches, BatchInfo.Page> LIST_BATCHES = new Op<>(
            new Op.Id(0x4f, "batches", FOURTH),
            Query.ListBatches.class,
            (out, list) -> QueueFields.optionalLabel(out, list.after()),
            in -> new Query.ListBatches(QueueFields.optionalLabel(in)),
            BatchCodec::decodePage,
            list -> Growth.NONE,
            (list, payload) -> "");

    static final List<Op<?, ?>> ALL = List.of(
            ACK_WITH,
            ACK_UNKEPT,
            ACK_AND_KEEP,
            ACK_EVICTED,
            OPEN_BATCH,
            OPEN_BATCH_IN_GROUP,
            OPEN_BATCH_ALL_DONE,
            CLOSE_BATCH,
            CLOSE_BATCH_ALWAYS,
            REMOVE_BATCH,
            CHECKPOINT,
            CANCEL,
            RETRY_FROM_START,
            STATUS,
            SHOW_BATCH,
            LIST_BATCHES);

    private JobOps() {}
}
