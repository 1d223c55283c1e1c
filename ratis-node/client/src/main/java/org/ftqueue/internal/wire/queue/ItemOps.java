package org.ftqueue.internal.wire.queue;

import static org.ftqueue.internal.cluster.Level.SECOND;
import static org.ftqueue.internal.cluster.Level.THIRD;
import static org.ftqueue.internal.wire.QueueFields.ref;
import static org.ftqueue.internal.wire.queue.Growth.Kind.KEEPS;
import static org.ftqueue.internal.wire.queue.Growth.always;

import java.util.List;
import java.util.Optional;
import org.ftqueue.api.ItemPage;
import org.ftqueue.api.ItemState;
import org.ftqueue.api.JobCommand.IfUnchanged;
import org.ftqueue.api.JobCommand.Repair;
import org.ftqueue.api.QueueCommand.DeleteItems;
import org.ftqueue.api.QueueCommand.Move;
import org.ftqueue.api.QueueCommand.Query;
import org.ftqueue.api.QueueCommand.RetryItems;
import org.ftqueue.internal.cluster.Level;

/** The operations that list, move, retry, repair and delete items. Thread-safe. */
public final class ItemOps {
    static final Rows ROWS = new Rows();

    public static final Op<Move, Long> MOVE = ROWS.command(
            new Op.Id(0x07, "move", SECOND),
            Move.class,
            (out, move) -> ref(ref(out, move.from()), move.to()).u16(move.count()),
            in -> new Move(ref(in), ref(in), in.u16("count")),
            Rows.NUMBER,
            move -> Growth.moves(List.of(move.from(), move.to()), move.count(), 0),
            (move, payload) -> move.from() + " to " + move.to() + ": " + move.count());

    public static final Op<DeleteItems, List<Optional<ItemState>>> DELETE = ROWS.command(
            new Op.Id(0x14, "delete", THIRD),
            DeleteItems.class,
            (out, delete) -> ItemRows.write(out, delete.queue(), delete.ids()),
            in -> new DeleteItems(ref(in), ItemRows.readIds(in)),
            ItemCodec::decodeStates,
            delete -> Growth.picks(Growth.Kind.DELETES, delete.queue(), delete.ids()),
            (delete, payload) -> ItemRows.text(delete.queue(), delete.ids()));

    public static final Op<RetryItems, List<Optional<ItemState>>> RETRY = ROWS.command(
            new Op.Id(0x15, "retry", THIRD),
            RetryItems.class,
            (out, retry) -> ItemRows.write(out, retry.queue(), retry.ids()),
            in -> new RetryItems(ref(in), ItemRows.readIds(in)),
            ItemCodec::decodeStates,
            retry -> Growth.picks(Growth.Kind.MOVES, retry.queue(), retry.ids()),
            (retry, payload) -> ItemRows.text(retry.queue(), retry.ids()));

    public static final Op<Repair, List<Repair.Verdict>> REPAIR = ROWS.command(
            new Op.Id(0x3e, "repair", Level.SEVENTH),
            Repair.class,
            RepairCodec::write,
            RepairCodec::read,
            RepairCodec::decodeVerdicts,
            RepairCodec::growth,
            RepairCodec::text);

    /** Its reply is that of its command. */
    public static final Op<IfUnchanged, byte[]> IF_UNCHANGED = ROWS.add(new Op<>(
            new Op.Id(0x58, "if-unchanged", Level.NINTH),
            IfUnchanged.class,
            IfUnchangedCodec::write,
            IfUnchangedCodec::read,
            reply -> reply,
            guarded -> QueueOps.growth(guarded.command()),
            (guarded, payload) -> QueueOps.describe(guarded.command(), payload)));

    public static final Op<Query.Items, ItemPage> ITEMS = ROWS.add(new Op<>(
            new Op.Id(0x4a, "items", THIRD),
            Query.Items.class,
            ItemRows::write,
            ItemRows::readItems,
            ItemCodec::decodePage,
            always(KEEPS, 0),
            (list, payload) -> ""));

    private ItemOps() {}
}
