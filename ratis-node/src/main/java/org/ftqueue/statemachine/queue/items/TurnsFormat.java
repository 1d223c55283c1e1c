package org.ftqueue.statemachine.queue.items;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.Map;
import org.ftqueue.api.Fairness;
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
        out.writeInt(turns.overrides().size());
        for (Map.Entry<Label, GroupOverrides> each : turns.overrides().entrySet()) {
            SnapshotFormat.writeBytes(out, each.getKey().utf8());
            SnapshotFormat.writeBytes(
                    out, GroupCodec.overrides(new WireWriter(), each.getValue()).toByteArray());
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
        for (int left = SnapshotFormat.readCount(in, "overrides", GroupOverrides.MAX_OVERRIDDEN); left > 0; left--) {
            Label name = Label.ofUtf8(SnapshotFormat.readBytes(in, "group", Label.MAX_BYTES));
            // No group has a pace yet, so the time has no effect.
            turns = turns.withOverrides(
                    name, overrides(SnapshotFormat.readBytes(in, "overrides", MAX_OVERRIDES_BYTES)), 0);
        }
        long lastTicket = in.readLong();
        for (int left = SnapshotFormat.readCount(in, "groups", Integer.MAX_VALUE); left > 0; left--) {
            byte[] name = SnapshotFormat.readBytes(in, "group", Label.MAX_BYTES);
            FairGroup group = turns.get(name.length == 0 ? null : Label.ofUtf8(name));
            turns = turns.withTurn(group, in.readLong(), Pace.of(in.readLong(), in.readBoolean()));
        }
        return turns.withLastTicket(lastTicket);
    }

    private static GroupOverrides overrides(byte[] bytes) throws IOException {
        try {
            return new WireReader(bytes).whole("overrides", GroupCodec::overrides);
        } catch (WireException e) {
            throw new IOException("snapshot is damaged: " + e.getMessage(), e);
        }
    }
}
