package org.ftqueue.internal.wire.queue;

import static org.ftqueue.internal.cluster.Level.FIRST;
import static org.ftqueue.internal.cluster.Level.NINTH;
import static org.ftqueue.internal.cluster.Level.SECOND;
import static org.ftqueue.internal.cluster.Level.THIRD;
import static org.ftqueue.internal.wire.QueueFields.lease;
import static org.ftqueue.internal.wire.QueueFields.ref;
import static org.ftqueue.internal.wire.queue.Growth.Kind.FREES;
import static org.ftqueue.internal.wire.queue.Growth.Kind.KEEPS;
import static org.ftqueue.internal.wire.queue.Growth.always;

import java.util.List;
import java.util.stream.Collectors;
import org.ftqueue.api.LeasedItem;
import org.ftqueue.api.QueueCommand.Acknowledge;
import org.ftqueue.api.QueueCommand.Extend;
import org.ftqueue.api.QueueCommand.GiveBack;
import org.ftqueue.api.QueueCommand.Pop;
import org.ftqueue.api.QueueCommand.Query;
import org.ftqueue.api.QueueCommand.Reject;
import org.ftqueue.api.QueueCommand.Release;
import org.ftqueue.api.QueueCommand.Take;
import org.ftqueue.api.QueueCommand.TakeItems;
import org.ftqueue.api.QueueRef;
import org.ftqueue.internal.queue.GivenBack;
import org.ftqueue.internal.queue.TakenItem;
import org.ftqueue.internal.wire.QueueFields;
import org.ftqueue.internal.wire.WireException;
import org.ftqueue.internal.wire.WireReader;
import org.ftqueue.internal.wire.WireWriter;

/** The operations that deliver items and settle leases. Thread-safe. */
public final class DeliveryOps {
    static final Rows ROWS = new Rows();

    public static final Op<Pop, List<byte[]>> POP = ROWS.command(
            new Op.Id(0x04, "pop", FIRST),
            Pop.class,
            (out, pop) -> ref(out, pop.queue()).u16(pop.count()).flag(pop.intOnly()),
            in -> new Pop(ref(in), in.u16("count"), in.flag("int-only")),
            QueueReplies::decodeItems,
            pop -> Growth.delivers(List.of(pop.queue()), pop.count(), false, 0),
            (pop, payload) -> pop.queue() + ": " + pop.count());

    public static final Op<Take, List<LeasedItem>> TAKE = ROWS.command(
            new Op.Id(0x09, "take", SECOND),
            Take.class,
            DeliveryOps::write,
            DeliveryOps::readTake,
            QueueReplies::decodeLeasedItems,
            take -> Growth.delivers(take, 0),
            (take, payload) -> text(take));

    public static final Op<Acknowledge, Void> ACK = ROWS.command(
            new Op.Id(0x0a, "ack", SECOND),
            Acknowledge.class,
            (out, ack) -> lease(out, ack.lease()),
            in -> new Acknowledge(lease(in)),
            Rows.NOTHING,
            ack -> Growth.settles(FREES, ack.lease(), 0),
            (ack, payload) -> ack.lease().toString());

    public static final Op<Release, Void> RELEASE = ROWS.command(
            new Op.Id(0x0b, "release", SECOND),
            Release.class,
            (out, release) -> lease(out, release.lease()).u64(release.delayMillis()),
            in -> new Release(lease(in), in.i64("delay")),
            Rows.NOTHING,
            always(KEEPS, 0),
            (release, payload) -> release.lease() + " for " + release.delayMillis() + " ms");

    public static final Op<Extend, Void> EXTEND = ROWS.command(
            new Op.Id(0x0c, "extend", SECOND),
            Extend.class,
            (out, extend) -> lease(out, extend.lease()).u64(extend.leaseMillis()),
            in -> new Extend(lease(in), in.i64("lease length")),
            Rows.NOTHING,
            always(KEEPS, 0),
            (extend, payload) -> extend.lease() + " by " + extend.leaseMillis() + " ms");

    public static final Op<Reject, Void> REJECT = ROWS.command(
            new Op.Id(0x0d, "reject", SECOND),
            Reject.class,
            (out, reject) -> lease(out, reject.lease()),
            in -> new Reject(lease(in)),
            Rows.NOTHING,
            always(KEEPS, 0),
            (reject, payload) -> reject.lease().toString());

    public static final Op<TakeItems, List<TakenItem>> TAKE_ITEMS = ROWS.command(
            new Op.Id(0x12, "take", " with the records of the items", THIRD),
            TakeItems.class,
            DeliveryOps::write,
            DeliveryOps::readTakeItems,
            ItemCodec::decodeTaken,
            ItemRows::growth,
            (take, payload) -> text(take));

    public static final Op<TakeItems, List<TakenItem>> TAKE_AHEAD = ROWS.command(
            new Op.Id(0x5f, "take", " ahead", NINTH),
            TakeItems.class,
            DeliveryOps::writeAhead,
            DeliveryOps::readTakeAhead,
            ItemCodec::decodeTaken,
            ItemRows::growth,
            (take, payload) -> text(take) + ", " + take.ahead() + " of them ahead");

    public static final Op<GiveBack, GivenBack> GIVE_BACK = ROWS.command(
            new Op.Id(0x13, "give-back", THIRD),
            GiveBack.class,
            ItemRows::write,
            ItemRows::readGiveBack,
            ItemCodec::decodeGivenBack,
            ItemRows::growth,
            ItemRows::text);

    public static final Op<Query.Top, List<byte[]>> TOP = ROWS.query(
            new Op.Id(0x42, "top", FIRST),
            Query.Top.class,
            (out, top) -> ref(out, top.queue()).flag(top.intOnly()),
            in -> new Query.Top(ref(in), in.flag("int-only")),
            QueueReplies::decodeItems);

    private DeliveryOps() {}

    private static void write(WireWriter out, Take take) {
        out.u16(take.count()).u64(take.leaseMillis()).u8(take.queues().size());
        take.queues().forEach(queue -> QueueFields.ref(out, queue));
    }

    private static Take readTake(WireReader in) {
        int count = in.u16("count");
        long leaseMillis = in.i64("lease length");
        return new Take(in.list(in.u8("queue count"), QueueFields::ref), count, leaseMillis);
    }

    private static String text(Take take) {
        return take.queues().stream().map(QueueRef::toString).collect(Collectors.joining(" or ")) + ": " + take.count()
                + (take.leaseMillis() == 0 ? "" : " for " + take.leaseMillis() + " ms");
    }

    private static String text(TakeItems take) {
        return text(take.take()) + (take.worker().isEmpty() ? "" : " by " + take.worker());
    }

    private static void writeAhead(WireWriter out, TakeItems take) {
        write(out, take);
        out.u16(take.ahead());
    }

    private static TakeItems readTakeAhead(WireReader in) {
        TakeItems take = readTakeItems(in);
        int ahead = in.u16("ahead");
        if (ahead == 0) {
            throw new WireException("a take of no items ahead has the opcode 0x12");
        }
        return new TakeItems(take.take(), take.worker(), ahead);
    }

    private static void write(WireWriter out, TakeItems take) {
        write(out, take.take());
        out.text8(take.worker());
    }

    private static TakeItems readTakeItems(WireReader in) {
        return new TakeItems(readTake(in), ItemRows.atMost(TakeItems.MAX_WORKER_BYTES, "worker", in.text8("worker")));
    }
}
