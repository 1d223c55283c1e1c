package org.ftqueue.internal.wire.queue;

import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import org.ftqueue.api.Item;
import org.ftqueue.api.JobCommand.Repair;
import org.ftqueue.api.SeenJob;
import org.ftqueue.internal.wire.QueueFields;
import org.ftqueue.internal.wire.ReplyCodes;
import org.ftqueue.internal.wire.WireException;
import org.ftqueue.internal.wire.WireReader;
import org.ftqueue.internal.wire.WireWriter;

/** The bytes, the growth and the log text of {@link ItemOps#REPAIR}. Thread-safe. */
public final class RepairCodec {
    private RepairCodec() {}

    static void write(WireWriter out, Repair repair) {
        QueueFields.ref(out, repair.queue())
                .u8(repair.action().ordinal() + 1)
                .u16(repair.jobs().size());
        for (Repair.Target job : repair.jobs()) {
            seen(out, job.seen()).bytes32(job.body());
        }
    }

    static Repair read(WireReader in) {
        return new Repair(QueueFields.ref(in), action(in), in.list(in.u16("job count"), RepairCodec::target));
    }

    private static Repair.Target target(WireReader in) {
        return new Repair.Target(seen(in), in.bytes32("body", Item.MAX_BYTES));
    }

    static WireWriter seen(WireWriter out, SeenJob seen) {
        return ItemCodec.id(out, seen.id()).u64(seen.pushedAtMillis()).u64(seen.failedAtMillis());
    }

    static SeenJob seen(WireReader in) {
        return new SeenJob(ItemCodec.id(in), in.i64("time of the push"), in.i64("time of the failure"));
    }

    /** Returns the reply with these verdicts. */
    public static byte[] verdicts(List<Repair.Verdict> verdicts) {
        WireWriter out = new WireWriter().u16(verdicts.size());
        verdicts.forEach(verdict -> out.u8(code(verdict)));
        return out.toByteArray();
    }

    static List<Repair.Verdict> decodeVerdicts(byte[] reply) {
        return new WireReader(reply)
                .whole(
                        "verdicts",
                        in -> in.list(
                                in.u16("job count"),
                                each -> ReplyCodes.constant(
                                        each.u8("verdict"), RepairCodec::code, Repair.Verdict.UNKNOWN)));
    }

    private static int code(Repair.Verdict verdict) {
        return verdict.ordinal() + 1;
    }

    private static Repair.Action action(WireReader in) {
        Repair.Action[] actions = Repair.Action.values();
        int code = in.u8("action");
        if (code < 1 || code > actions.length) {
            throw new WireException("action is " + code + ", 1 to " + actions.length + " is allowed");
        }
        return actions[code - 1];
    }

    /** New bodies count as a push, since they can be far longer than the old ones. */
    static Growth growth(Repair repair) {
        Growth picks = Growth.picks(Growth.Kind.DELETES, repair.queue(), repair.ids());
        long bytes = repair.jobs().stream().mapToLong(job -> job.body().length).sum();
        return repair.action().deletes()
                ? picks
                : Growth.adds(repair.queue(), Math.max(1, bytes), picks.itemRecords(), 0, 0);
    }

    static String text(Repair repair, boolean payload) {
        String action = repair.action().name().toLowerCase(Locale.ROOT).replace('_', ' ');
        return "(" + action + ") " + ItemRows.text(repair.queue(), repair.ids())
                + (payload && !repair.action().deletes()
                        ? repair.jobs().stream()
                                .map(job -> Item.text(job.body()))
                                .collect(Collectors.joining(", ", ": ", ""))
                        : "");
    }
}
