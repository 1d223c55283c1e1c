package org.ftqueue.statemachine.access;

import java.io.DataInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.ftqueue.api.Identity;
import org.ftqueue.internal.cluster.Level;
import org.ftqueue.statemachine.machine.HeapSize;
import org.ftqueue.statemachine.machine.LevelRule;
import org.ftqueue.statemachine.machine.SnapshotFormat;
import org.ftqueue.statemachine.machine.StateMachine;
import org.ftqueue.statemachine.machine.TextSize;
import org.pcollections.TreePMap;

/**
 * Remembers when each client last lost a key or the right to take, so that a lease which it could not settle does not count against
 * the item. It keeps the replicated time, in nanoseconds, from which leases count again. Nothing is remembered below level 3. Pure:
 * see {@link StateMachine}.
 */
final class Lockouts {
    /** One more name counts as a lockout of every client, and empties the table. */
    static final int MAX_NAMES = 1_000;

    /** Apply checks no certificate, so requests that were in flight at a revocation are still executed after it. */
    private static final long IN_FLIGHT_NANOS = TimeUnit.SECONDS.toNanos(10);

    private static final long NEVER = 0;

    private TreePMap<String, Long> byName = TreePMap.empty();
    private long everyoneNanos = NEVER;

    /** Derived: the latest of all times. */
    private long lastNanos = NEVER;

    /** Derived from the names. */
    private long heapBytes;

    /** Just after the entry that is being applied, or {@link #NEVER} below level 3; not stored. */
    private long afterEntryNanos = NEVER;

    /** Takes the replicated time of an entry, and the level at which it begins. */
    void entryBegins(long stampNanos, Level level) {
        afterEntryNanos = LevelRule.LOCKOUT_EXCUSES_LEASE.appliesAt(level) ? stampNanos + 1 : NEVER;
    }

    /** Notes that the client with this name loses access now; the empty name stands for clients without one. */
    void add(String name) {
        if (afterEntryNanos <= everyoneNanos) {
            return;
        }
        if (byName.size() == MAX_NAMES && !byName.containsKey(name)) {
            reset(afterEntryNanos);
        } else {
            put(name, afterEntryNanos);
        }
    }

    /** Notes that a certificate is revoked now. It may be any client's. */
    void addCertificate() {
        if (afterEntryNanos != NEVER) {
            reset(afterEntryNanos + IN_FLIGHT_NANOS);
        }
    }

    private void reset(long nanos) {
        byName = TreePMap.empty();
        everyoneNanos = nanos;
        lastNanos = nanos;
        heapBytes = 0;
    }

    private void put(String name, long nanos) {
        if (!byName.containsKey(name)) {
            heapBytes += HeapSize.TREE_NODE + HeapSize.BOXED_LONG + TextSize.of(name);
        }
        byName = byName.plus(name, nanos);
        lastNanos = Math.max(lastNanos, nanos);
    }

    /** Returns the time from which the leases of this name count again; 0 if all do. A holder without a name may be any client. */
    long excusedBeforeNanos(String name) {
        return name.isEmpty() ? lastNanos : byName.getOrDefault(name, everyoneNanos);
    }

    /** Returns the bytes of heap that the names take. */
    long heapBytes() {
        return heapBytes;
    }

    /** Returns the table as it is now, in constant time. */
    StateMachine.Frozen freeze() {
        TreePMap<String, Long> names = byName;
        long everyone = everyoneNanos;
        return out -> {
            out.writeLong(everyone);
            out.writeInt(names.size());
            for (Map.Entry<String, Long> name : names.entrySet()) {
                SnapshotFormat.writeBytes(out, name.getKey().getBytes(StandardCharsets.UTF_8));
                out.writeLong(name.getValue());
            }
        };
    }

    /** Replaces the table by what {@link #freeze} wrote. */
    void restore(DataInputStream in) throws IOException {
        reset(in.readLong());
        for (int left = SnapshotFormat.readCount(in, "lockouts", MAX_NAMES); left > 0; left--) {
            byte[] name = SnapshotFormat.readBytes(in, "name", Identity.MAX_NAME_BYTES);
            put(new String(name, StandardCharsets.UTF_8), in.readLong());
        }
    }

    /** Forgets all lockouts. */
    void clear() {
        reset(NEVER);
    }
}
