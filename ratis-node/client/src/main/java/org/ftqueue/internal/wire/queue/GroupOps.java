package org.ftqueue.internal.wire.queue;

import static org.ftqueue.internal.cluster.Level.FIFTH;
import static org.ftqueue.internal.cluster.Level.NINTH;
import static org.ftqueue.internal.cluster.Level.SIXTH;
import static org.ftqueue.internal.wire.QueueFields.label;
import static org.ftqueue.internal.wire.QueueFields.optionalLabel;
import static org.ftqueue.internal.wire.QueueFields.ref;

import java.util.List;
import java.util.Optional;
import org.ftqueue.api.GroupCommand;
import org.ftqueue.api.GroupCommand.MoveGroup;
import org.ftqueue.api.GroupCommand.PauseGroup;
import org.ftqueue.api.GroupCommand.PurgeGroup;
import org.ftqueue.api.GroupCommand.ResumeGroup;
import org.ftqueue.api.GroupHold;
import org.ftqueue.api.GroupInfo;
import org.ftqueue.api.GroupStep;
import org.ftqueue.api.Label;
import org.ftqueue.api.QueueCommand.Query;
import org.ftqueue.api.QueueCommand.SetGroup;
import org.ftqueue.api.QueueCommand.UnsetGroup;
import org.ftqueue.api.QueueRef;
import org.ftqueue.internal.wire.WireWriter;

/** The operations on the groups of a queue. All but the last are for fair queues. Thread-safe. */
public final class GroupOps {
    static final Rows ROWS = new Rows();

    /** About the heap of the overrides of one group, without its name. */
    private static final int OVERRIDE_BYTES = 200;

    public static final Op<SetGroup, Void> SET_GROUP = ROWS.command(
            new Op.Id(0x25, "set-group", FIFTH),
            SetGroup.class,
            (out, set) -> GroupCodec.overrides(
                    ref(out, set.queue()).bytes8(set.group().utf8()), set.overrides()),
            in -> new SetGroup(ref(in), label(in), GroupCodec.overrides(in)),
            Rows.NOTHING,
            set -> Growth.adds(set.queue(), OVERRIDE_BYTES, 0, 0, OVERRIDE_BYTES),
            (set, payload) -> text(set.queue(), set.group(), payload) + ": " + GroupCodec.text(set.overrides()));

    public static final Op<UnsetGroup, Long> UNSET_GROUP = ROWS.command(
            new Op.Id(0x26, "unset-group", FIFTH),
            UnsetGroup.class,
            (out, unset) -> ref(out, unset.queue()).bytes8(unset.group().utf8()),
            in -> new UnsetGroup(ref(in), label(in)),
            Rows.NUMBER,
            Growth.always(Growth.Kind.CLEARS, 0),
            (unset, payload) -> text(unset.queue(), unset.group(), payload));

    public static final Op<PauseGroup, Long> PAUSE_GROUP = ROWS.command(
            new Op.Id(0x1c, "pause-group", SIXTH),
            PauseGroup.class,
            GroupOps::write,
            in -> new PauseGroup(ref(in), label(in)),
            Rows.NUMBER,
            pause -> Growth.adds(pause.queue(), OVERRIDE_BYTES, 0, 0, OVERRIDE_BYTES),
            GroupOps::text);

    public static final Op<ResumeGroup, Long> RESUME_GROUP = ROWS.command(
            new Op.Id(0x1d, "resume-group", SIXTH),
            ResumeGroup.class,
            GroupOps::write,
            in -> new ResumeGroup(ref(in), label(in)),
            Rows.NUMBER,
            Growth.always(Growth.Kind.CLEARS, 0),
            GroupOps::text);

    public static final Op<PurgeGroup, GroupStep> PURGE_GROUP = ROWS.command(
            new Op.Id(0x1e, "purge-group", SIXTH),
            PurgeGroup.class,
            (out, purge) -> write(out, purge).u64(purge.end()),
            in -> new PurgeGroup(ref(in), label(in), in.i64("end")),
            GroupCodec::decodeStep,
            Growth.always(Growth.Kind.CLEARS, 0),
            GroupOps::text);

    public static final Op<MoveGroup, GroupStep> MOVE_GROUP = ROWS.command(
            new Op.Id(0x1f, "move-group", SIXTH),
            MoveGroup.class,
            (out, move) -> ref(write(out, move), move.to()).u16(move.count()).u64(move.end()),
            in -> new MoveGroup(ref(in), label(in), ref(in), in.u16("count"), in.i64("end")),
            GroupCodec::decodeStep,
            move -> Growth.moves(List.of(move.queue(), move.to()), Math.min(move.count(), GroupStep.MAX_ITEMS), 0),
            (move, payload) -> text(move, payload) + " to " + move.to() + ": " + move.count());

    public static final Op<Query.ListGroups, GroupInfo.Page> LIST_GROUPS = ROWS.query(
            new Op.Id(0x52, "groups", FIFTH),
            Query.ListGroups.class,
            (out, list) -> optionalLabel(ref(out, list.queue()).u16(list.count()), list.only()),
            in -> new Query.ListGroups(ref(in), in.u16("count"), optionalLabel(in)),
            GroupCodec::decodePage);

    public static final Op<Query.HoldOfGroup, Optional<GroupHold>> GROUP_HOLD = ROWS.query(
            new Op.Id(0x62, "group-hold", NINTH),
            Query.HoldOfGroup.class,
            (out, hold) -> ref(out, hold.queue()).bytes8(hold.group().utf8()),
            in -> new Query.HoldOfGroup(ref(in), label(in)),
            GroupCodec::decodeHold);

    private GroupOps() {}

    private static WireWriter write(WireWriter out, GroupCommand command) {
        return ref(out, command.queue()).bytes8(command.group().utf8());
    }

    private static String text(GroupCommand command, boolean payload) {
        return text(command.queue(), command.group(), payload);
    }

    private static String text(QueueRef queue, Label group, boolean payload) {
        return queue + (payload ? ", group '" + group + "'" : "");
    }
}
