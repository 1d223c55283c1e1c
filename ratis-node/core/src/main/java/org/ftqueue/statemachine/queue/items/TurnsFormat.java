package org.ftqueue.statemachine.queue.items;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.List;
import org.ftqueue.api.Fairness;
import org.ftqueue.api.GroupCommand;
import org.ftqueue.api.GroupOverrides;
import org.ftqueue.api.Label;
import org.ftqueue.api.Rate;
import org.ftqueue.internal.wire.WireException;
import org.ftqueue.internal.wire.WireReader;
import org.ftqueue.internal.wire.WireWriter;
import org.ftqueue.internal.wire.queue.GroupCodec;
import org.ftqueue.statemachine.machine.SnapshotFormat;

/**
 * A fair queue in a snapshot: its limits, which are read before its items on disk, and the turns of its groups, which are read
 * after them. All else of {@link Turns} follows from the items.
 */
public final class TurnsFormat {
    private static final int MAX_OVERRIDES_BYTES = 64;
    private static final int MAX_CONFIGURED = GroupOverrides.MAX_OVERRIDDEN + GroupCommand.MAX_PAUSED;

    /** From level 6 on, this bit of a limit or a count says that an optional field follows. */
    private static final int MORE = 1 << 30;

    // The bits that say what a group waits for. Level 5 has only the first.
    private static final int PACED = 1;
    private static final int EXPIRED = 2;
    private static final int MISSING = 4;

    /** What is read before the items on disk. */
    public record Head(Fairness limits, Unconverted unconverted) {}

    private TurnsFormat() {}

    public static void writeHead(DataOutputStream out, Fairness limits, Unconverted unconverted) throws IOException {
        out.writeInt(limits.groupMaxLeased() | (unconverted.isEmpty() ? 0 : MORE));
        out.writeInt(limits.groupRate().count());
        out.writeLong(limits.groupRate().periodMillis());
        out.writeLong(limits.groupMaxItems());
        if (!unconverted.isEmpty()) {
            out.writeLong(unconverted.first());
            out.writeLong(unconverted.end());
        }
    }

    public static Head readHead(DataInputStream in) throws IOException {
        int maxLeased = in.readInt();
        Fairness limits = new Fairness(true, maxLeased & ~MORE, new Rate(in.readInt(), in.readLong()), in.readLong());
        return new Head(
                limits, (maxLeased & MORE) == 0 ? Unconverted.NONE : new Unconverted(in.readLong(), in.readLong()));
    }

    public static void writeGroups(DataOutputStream out, Turns turns) throws IOException {
        List<Label> configured = turns.configured();
        out.writeInt(configured.size());
        for (Label name : configured) {
            var settings = new GroupCodec.Settings(
                    turns.overrides().getOrDefault(name, GroupOverrides.NONE),
                    turns.paused().contains(name));
            SnapshotFormat.writeBytes(out, name.utf8());
            SnapshotFormat.writeBytes(
                    out, GroupCodec.settings(new WireWriter(), settings).toByteArray());
        }
        out.writeLong(turns.lastTicket());
        byte[] oldRateFrom = turns.oldRateFrom();
        out.writeInt(turns.groups().size() | (oldRateFrom == null ? 0 : MORE));
        if (oldRateFrom != null) {
            SnapshotFormat.writeBytes(out, oldRateFrom);
        }
        for (FairGroup group : turns.groups()) {
            SnapshotFormat.writeBytes(
                    out, group.name() == null ? new byte[0] : group.name().utf8());
            out.writeLong(group.ticket());
            out.writeLong(group.pace().evenNanos());
            int blocked = switch (group.blockage()) {
                case NONE -> 0;
                case EXPIRED -> EXPIRED;
                case MISSING -> MISSING;
            };
            out.writeByte(blocked | (group.isPaced() ? PACED : 0));
        }
    }

    /** Returns the turns of a queue whose items were all read, with the stored overrides, tickets and paces. */
    public static Turns readGroups(DataInputStream in, Turns ofItems) throws IOException {
        Turns turns = ofItems;
        for (int left = SnapshotFormat.readCount(in, "overrides", MAX_CONFIGURED); left > 0; left--) {
            Label name = Label.ofUtf8(SnapshotFormat.readBytes(in, "group", Label.MAX_BYTES));
            GroupCodec.Settings settings = settings(SnapshotFormat.readBytes(in, "overrides", MAX_OVERRIDES_BYTES));
            // No group has a pace yet, so the time has no effect.
            turns = turns.withOverrides(name, settings.overrides(), 0).withPaused(name, settings.paused());
        }
        long lastTicket = in.readLong();
        int count = SnapshotFormat.readCount(in, "groups", Integer.MAX_VALUE);
        byte[] oldRateFrom = (count & MORE) == 0 ? null : SnapshotFormat.readBytes(in, "group", Label.MAX_BYTES);
        for (int left = count & ~MORE; left > 0; left--) {
            byte[] name = SnapshotFormat.readBytes(in, "group", Label.MAX_BYTES);
            FairGroup group = turns.get(name.length == 0 ? null : Label.ofUtf8(name));
            long ticket = in.readLong();
            long evenNanos = in.readLong();
            int waits = in.readUnsignedByte();
            turns = turns.withTurn(group, ticket, Pace.of(evenNanos, (waits & PACED) != 0));
            if ((waits & (EXPIRED | MISSING)) != 0) {
                turns = turns.with(
                        turns.get(group.name()),
                        (waits & EXPIRED) != 0 ? FairGroup.Blockage.EXPIRED : FairGroup.Blockage.MISSING);
            }
        }
        return turns.restored(lastTicket, oldRateFrom);
    }

    private static GroupCodec.Settings settings(byte[] bytes) throws IOException {
        try {
            return new WireReader(bytes).whole("overrides", GroupCodec::settings);
        } catch (WireException e) {
            throw new IOException("snapshot is damaged: " + e.getMessage(), e);
        }
    }
}
