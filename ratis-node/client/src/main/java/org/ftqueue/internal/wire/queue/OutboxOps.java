package org.ftqueue.internal.wire.queue;

import static org.ftqueue.internal.cluster.Level.TENTH;
import static org.ftqueue.internal.wire.QueueFields.label;
import static org.ftqueue.internal.wire.QueueFields.optionalLabel;

import java.util.OptionalLong;
import org.ftqueue.api.QueueCommand.ChangeClaims;
import org.ftqueue.api.QueueCommand.OpenOutbox;
import org.ftqueue.api.QueueCommand.Query;
import org.ftqueue.api.QueueRef;
import org.ftqueue.internal.queue.OutboxReport;
import org.ftqueue.internal.wire.WireException;
import org.ftqueue.internal.wire.WireReader;
import org.ftqueue.internal.wire.WireWriter;

/** The operations on the checkpoints of outbox relays, and the format of a checkpoint. Thread-safe. */
public final class OutboxOps {
    /** The first byte of a checkpoint. The id and the token of each row follow. */
    public static final byte CHECKPOINT_FORMAT = 1;

    public static final int ROW_BYTES = 2 * Long.BYTES;

    /** For how long a relay takes its checkpoint. */
    public static final long LEASE_MILLIS = 5_000;

    static final Rows ROWS = new Rows();

    public static final Op<OpenOutbox, Void> OPEN = ROWS.command(
            new Op.Id(0x63, "open-outbox", TENTH),
            OpenOutbox.class,
            (out, open) -> out.bytes8(open.checkpointQueue().utf8())
                    .bytes8(open.database().utf8())
                    .flag(open.inMemory()),
            in -> new OpenOutbox(label(in), label(in), in.flag("in memory")),
            Rows.NOTHING,
            open -> Growth.adds(QueueRef.of(open.checkpointQueue()), 1, 0, 1, 0),
            (open, payload) -> "'" + open.checkpointQueue() + "'");

    public static final Op<ChangeClaims, Void> CHANGE_CLAIMS = ROWS.command(
            new Op.Id(0x64, "change-claims", TENTH),
            ChangeClaims.class,
            (out, claims) -> out.u8(claims.change().ordinal()),
            in -> new ChangeClaims(constant(in, "change", ChangeClaims.Change.values())),
            Rows.NOTHING,
            Growth.always(Growth.Kind.KEEPS, 0),
            (claims, payload) -> claims.change().name());

    public static final Op<Query.Outboxes, OutboxReport> OUTBOXES = ROWS.query(
            new Op.Id(0x65, "outboxes", TENTH),
            Query.Outboxes.class,
            (out, query) -> optionalLabel(out, query.only()).u32(query.afterId()),
            in -> new Query.Outboxes(optionalLabel(in), in.count32("after id", Integer.MAX_VALUE)),
            OutboxOps::decodeReport);

    private OutboxOps() {}

    /** Returns whether an item has the format of a checkpoint. */
    public static boolean isCheckpoint(byte[] item) {
        return item.length % ROW_BYTES == 1 && item[0] == CHECKPOINT_FORMAT;
    }

    /** Returns the reply of {@link #OUTBOXES}. */
    @SuppressWarnings("EnumOrdinal") // The protocol is defined by it.
    public static byte[] reply(OutboxReport report) {
        OutboxReport.Owner owner = report.owner();
        WireWriter out = new WireWriter()
                .u64(owner.id())
                .u64(owner.restoredFrom())
                .flag(owner.adoptsRestored())
                .flag(owner.temporary())
                .u64(owner.testKitSinceMillis().orElse(0))
                .u16(report.checkpoints().size());
        for (OutboxReport.Entry entry : report.checkpoints()) {
            out.bytes8(entry.label().utf8()).u32(entry.queueId()).u64(entry.number());
            out.u8(entry.state().ordinal()).u64(entry.ageMillis());
            optionalLabel(out, entry.database()).flag(entry.inMemory());
        }
        return out.flag(report.more()).toByteArray();
    }

    /** Decodes the reply of {@link #OUTBOXES}; throws {@link WireException} if the bytes are none. */
    public static OutboxReport decodeReport(byte[] reply) {
        return new WireReader(reply)
                .whole(
                        "outboxes",
                        in -> new OutboxReport(
                                owner(in), in.list(in.u16("checkpoint count"), OutboxOps::entry), in.flag("more")));
    }

    private static OutboxReport.Owner owner(WireReader in) {
        long id = in.i64("owner");
        long restoredFrom = in.i64("former owner");
        boolean adopts = in.flag("adopts");
        boolean temporary = in.flag("temporary");
        long sinceMillis = in.count64("start of the test kit");
        return new OutboxReport.Owner(
                id,
                restoredFrom,
                adopts,
                temporary,
                sinceMillis == 0 ? OptionalLong.empty() : OptionalLong.of(sinceMillis));
    }

    private static OutboxReport.Entry entry(WireReader in) {
        return new OutboxReport.Entry(
                label(in),
                in.count32("queue id", Integer.MAX_VALUE),
                in.i64("number"),
                constant(in, "state", OutboxReport.State.values()),
                in.count64("age"),
                optionalLabel(in),
                in.flag("in memory"));
    }

    private static <E> E constant(WireReader in, String field, E[] all) {
        int ordinal = in.u8(field);
        if (ordinal >= all.length) {
            throw new WireException("the " + field + " is 0 to " + (all.length - 1) + ", not " + ordinal);
        }
        return all[ordinal];
    }
}
