package org.ftqueue.internal.wire.queue;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.ftqueue.api.GroupHold;
import org.ftqueue.api.GroupInfo;
import org.ftqueue.api.GroupOverrides;
import org.ftqueue.api.GroupStep;
import org.ftqueue.api.Label;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.Rate;
import org.ftqueue.internal.cluster.Level;
import org.ftqueue.internal.wire.QueueFields;
import org.ftqueue.internal.wire.ReplyCodes;
import org.ftqueue.internal.wire.WireException;
import org.ftqueue.internal.wire.WireReader;
import org.ftqueue.internal.wire.WireWriter;
import org.ftqueue.internal.wire.queue.OptionRow.Kind;

/** Encodes and decodes the overrides and the list of groups. Each decoder throws {@link WireException} for other bytes. */
public final class GroupCodec {
    /** The override of the limit on leased items. */
    public static final OptionRow MAX_LEASED = OptionRow.of(1, Level.FIFTH, "maxLeased", "max leased", Kind.COUNT)
            .atMost(QueueCommand.MAX_UNREADY)
            .flag("--max-leased", "Maximum number of leased jobs of this group; none for no limit.");

    /** The override of the rate. */
    public static final OptionRow RATE = OptionRow.of(2, Level.FIFTH, "rate", "rate", Kind.RATE)
            .flag("--rate", "Rate limit for this group, such as 10/s; none for no limit.");

    private static final OptionRow PRIORITY =
            OptionRow.of(3, Level.FIFTH, "priority", "priority", Kind.COUNT).atMost(Integer.MAX_VALUE);

    /** Follows the overrides in a list and in a snapshot. Clients that do not know it skip it. */
    private static final OptionRow PAUSED = OptionRow.of(4, Level.SIXTH, "paused", "paused", Kind.SWITCH);

    /** In the order of their codes, from 1 on. */

    /** All that an operator has set for one group. */
    public record Settings(GroupOverrides overrides, boolean paused) {}

    private GroupCodec() {}

    /** Writes overrides as tagged fields, and returns {@code out}. */
    public static WireWriter overrides(WireWriter out, GroupOverrides overrides) {
        return settings(out, new Settings(overrides, false));
    }

    /** Writes overrides and a pause as tagged fields, and returns {@code out}. */
    public static WireWriter settings(WireWriter out, Settings settings) {
        GroupOverrides overrides = settings.overrides();
        overrides.maxLeased().ifPresent(most -> Tags.put(out, MAX_LEASED.tag(), most));
        overrides.rate().ifPresent(rate -> Tags.put(out, RATE.tag(), RATE.kind(), rate));
        overrides.priority().ifPresent(priority -> Tags.put(out, PRIORITY.tag(), priority));
        if (settings.paused()) {
            Tags.put(out, PAUSED.tag(), PAUSED.kind(), true);
        }
        return Tags.end(out);
    }

    /** Reads the settings of a group in a snapshot. */
    public static Settings settings(WireReader in) {
        return settings(Tags.ofCommand(in, PAUSED.tag()));
    }

    private static Settings settings(Tags tags) {
        Optional<Boolean> paused = tags.value(PAUSED, Boolean.class);
        if (!paused.orElse(true)) {
            throw new WireException("paused is 0; leave it out");
        }
        return new Settings(overrides(tags), paused.isPresent());
    }

    /** Reads the overrides of a command. */
    public static GroupOverrides overrides(WireReader in) {
        return overrides(Tags.ofCommand(in, PRIORITY.tag()));
    }

    private static GroupOverrides overrides(Tags tags) {
        return new GroupOverrides(
                tags.smallNumber(MAX_LEASED), tags.value(RATE, Rate.class), tags.smallNumber(PRIORITY));
    }

    /** Returns the overrides in words, for a log or a message. */
    public static String text(GroupOverrides overrides) {
        List<String> parts = new ArrayList<>();
        overrides.maxLeased().ifPresent(most -> parts.add(MAX_LEASED.title() + " " + (most == 0 ? "none" : most)));
        overrides.rate().ifPresent(rate -> parts.add(RATE.title() + " " + rate));
        overrides.priority().ifPresent(priority -> parts.add(PRIORITY.title() + " " + priority));
        return String.join("; ", parts);
    }

    /** Returns the reply of {@link GroupOps#GROUP_HOLD}. */
    public static byte[] hold(Optional<GroupHold> hold) {
        WireWriter out = new WireWriter(64).flag(hold.isPresent());
        hold.ifPresent(held -> ItemCodec.id(
                        out.bytes8(held.queue().utf8()).bytes8(held.group().utf8()), held.deadLetter())
                .bytes8(held.listedIn().utf8()));
        return out.toByteArray();
    }

    /** Reads what {@link #hold} returned. */
    public static Optional<GroupHold> decodeHold(byte[] reply) {
        return new WireReader(reply)
                .whole(
                        "hold",
                        in -> in.flag("held")
                                ? Optional.of(new GroupHold(
                                        QueueFields.label(in),
                                        QueueFields.label(in),
                                        ItemCodec.id(in),
                                        QueueFields.label(in)))
                                : Optional.<GroupHold>empty());
    }

    /** Returns the reply of {@link GroupOps#LIST_GROUPS}. */
    public static byte[] page(GroupInfo.Page page) {
        WireWriter out = new WireWriter(256).flag(page.more()).u16(page.groups().size());
        for (GroupInfo group : page.groups()) {
            QueueFields.optionalLabel(out, group.group());
            out.u64(group.ready()).u64(group.leased()).u64(group.delayed()).u32(group.maxLeased());
            out.u32(group.rate().count()).u32((int) group.rate().periodMillis());
            out.u8(group.heldBy().map(GroupCodec::code).orElse(0));
            settings(out, new Settings(group.overrides(), group.paused()));
        }
        return out.toByteArray();
    }

    /** Decodes what {@link #page} returned. */
    public static GroupInfo.Page decodePage(byte[] reply) {
        return new WireReader(reply).whole("groups", in -> {
            boolean more = in.flag("more");
            return new GroupInfo.Page(in.list(in.u16("group count"), GroupCodec::group), more);
        });
    }

    private static int code(GroupInfo.Limit limit) {
        return limit.ordinal() + 1;
    }

    private static GroupInfo group(WireReader in) {
        Optional<Label> name = QueueFields.optionalLabel(in);
        long ready = in.count64("ready");
        long leased = in.count64("leased");
        long delayed = in.count64("delayed");
        int maxLeased = in.count32("max leased", QueueCommand.MAX_UNREADY);
        Rate rate = Tags.rate(in);
        int heldBy = in.u8("held by");
        Settings settings = settings(Tags.ofReply(in, PAUSED.tag()));
        return new GroupInfo(
                name,
                ready,
                leased,
                delayed,
                maxLeased,
                rate,
                settings.overrides(),
                heldBy == 0
                        ? Optional.empty()
                        : Optional.of(ReplyCodes.constant(heldBy, GroupCodec::code, GroupInfo.Limit.UNKNOWN)),
                settings.paused());
    }

    /** Returns the reply of {@link GroupOps#PURGE_GROUP} and {@link GroupOps#MOVE_GROUP}. */
    public static byte[] step(GroupStep step) {
        return new WireWriter(24)
                .u64(step.count())
                .u64(step.end())
                .flag(step.more())
                .toByteArray();
    }

    /** Decodes what {@link #step} returned. */
    public static GroupStep decodeStep(byte[] reply) {
        return new WireReader(reply)
                .whole("step", in -> new GroupStep(in.count64("count"), in.count64("end"), in.flag("more")));
    }
}
