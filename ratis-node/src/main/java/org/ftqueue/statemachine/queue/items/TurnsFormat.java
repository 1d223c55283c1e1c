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
import org.ftqueue.statemachine.machine.SnapshotFormat;
import org.ftqueue.wire.WireException;
import org.ftqueue.wire.WireReader;
import org.ftqueue.wire.WireWriter;
import org.ftqueue.wire.queue.GroupCodec;

/**
 * A fair queue in a snapshot of level 5: its limits, which are read before its items on disk, and the turns of its groups, which are read
 * after them. All else of {@link Turns} follows from the items.
 */
public final class TurnsFormat {
    private static final int MAX_OVERRIDES_BYTES = 64;
    private static final int MAX_CONFIGURED = GroupOverrides.MAX_OVERRIDDEN + GroupCommand.MAX_PAUSED;

    private TurnsFormat() {}

    public static void writeLimits(DataOutputStream out, Fairness limits) throws IOException {
        out.writeInt(limits.groupMaxLeased());
        out.writeInt(limits.groupRate().count());
        out.writeLong(limits.groupRate().periodMillis());
        out.writeLong(limits.groupMaxItems());
    }

    public static Fairness readLimits(DataInputStream in) throws IOException {
        return new Fairness(true, in.readInt(), new Rate(in.readInt(), in.readLong()), in.readLong());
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
        out.writeInt(turns.groups().size());
        for (FairGroup group : turns.groups()) {
            SnapshotFormat.writeBytes(
                    out, group.name() == null ? new byte[0] : group.name().utf8());
            out.writeLong(group.ticket());
            out.writeLong(group.pace().evenNanos());
            out.writeBoolean(group.isPaced());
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
        for (int left = SnapshotFormat.readCount(in, "groups", Integer.MAX_VALUE); left > 0; left--) {
            byte[] name = SnapshotFormat.readBytes(in, "group", Label.MAX_BYTES);
            FairGroup group = turns.get(name.length == 0 ? null : Label.ofUtf8(name));
            turns = turns.withTurn(group, in.readLong(), Pace.of(in.readLong(), in.readBoolean()));
        }
        return turns.withLastTicket(lastTicket);
    }

    private static GroupCodec.Settings settings(byte[] bytes) throws IOException {
        try {
            return new WireReader(bytes).whole("overrides", GroupCodec::settings);
        } catch (WireException e) {
            throw new IOException("snapshot is damaged: " + e.getMessage(), e);
        }
    }
}
