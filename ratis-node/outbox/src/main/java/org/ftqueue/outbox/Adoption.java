package org.ftqueue.outbox;

import java.sql.SQLException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.locks.ReentrantLock;
import javax.sql.DataSource;
import org.ftqueue.client.JobRun;
import org.ftqueue.client.WorkItem;
import org.jspecify.annotations.Nullable;

/**
 * Adds to one run the pushes that its job owes and that only a database has: those of earlier runs, and those of its own commits that have
 * seemed to fail. Each effect catches up first, so that it overtakes none of them. Thread-safe.
 */
final class Adoption {
    private final WorkItem item;
    private final JobRun run;
    /** Needs no lock: a call adds to it while it has a connection, for which the holder of the lock may wait. */
    private final Queue<Found> found = new ConcurrentLinkedQueue<>();
    /** Guards all below. No monitor, since a virtual thread waits for a connection with it. */
    private final ReentrantLock lock = new ReentrantLock();
    /** For each effect whose commit has seemed to fail, the name of its row of pushes; the oldest first. */
    private final Map<OnceTable.Id, String> inDoubt = new LinkedHashMap<>();

    private final IdentityHashMap<DataSource, Map<TablePlace, Progress>> databases = new IdentityHashMap<>();

    private record Found(OnceTable.Id effect, DataSource database, TablePlace place) {}

    /** What the run has read of one table. */
    private static final class Progress {
        /** The last row of an earlier run; null before the first reading. */
        @Nullable
        String through;

        boolean mayHaveNewer;
        /** The rows in doubt that were looked for. */
        final Set<String> sought = new HashSet<>();
    }

    private Adoption(WorkItem item) {
        this.item = item;
        this.run = JobRun.of(item);
    }

    static Adoption of(WorkItem item) {
        return JobRun.of(item).attachment(Adoption.class, () -> new Adoption(item));
    }

    /** Notes that the commit of an effect with this row of pushes has seemed to fail. */
    void doubt(OnceTable.Id effect, OwedName pushes) {
        lock.lock();
        try {
            inDoubt.remove(effect);
            inDoubt.put(effect, pushes.toString());
        } finally {
            lock.unlock();
        }
    }

    /** Notes that a call has found this job's effect. Its commit may have ended only while that call waited. */
    void foundCommitted(OnceTable.Id effect, DataSource database, TablePlace place) {
        found.add(new Found(effect, database, place));
    }

    /** Returns whether {@link #catchUp} can find anything even in the first run of a job. */
    boolean hasOpenQuestions() {
        lock.lock();
        try {
            return !inDoubt.isEmpty() || !found.isEmpty() || !databases.isEmpty();
        } finally {
            lock.unlock();
        }
    }

    /** Reads what the run may lack of this table, if anything. Blocks and throws as {@link OwedPushes}. */
    void catchUp(DataSource database, TablePlace place, OnceTransactions reading, boolean mayBeRepeat)
            throws Exception {
        lock.lock();
        try {
            for (Found each = found.poll(); each != null; each = found.poll()) {
                progressOf(each.database, each.place).mayHaveNewer = true;
                progressOf(each.database, each.place).sought.remove(inDoubt.get(each.effect));
            }
            Progress progress = progressOf(database, place);
            for (String name : inDoubt.values()) {
                if (!progress.sought.contains(name)) {
                    new OwedPushes(reading, place.schema(), run.states())
                            .forEach(
                                    Once.keyOf(item), name.substring(0, name.length() - 1), name + "!", run::adoptLate);
                    progress.sought.add(name);
                }
            }
            if (progress.mayHaveNewer || (mayBeRepeat && progress.through == null)) {
                readEarlierRuns(progress, place, reading);
            }
        } finally {
            lock.unlock();
        }
    }

    private Progress progressOf(DataSource database, TablePlace place) {
        return databases
                .computeIfAbsent(database, absent -> new HashMap<>())
                .computeIfAbsent(place, absent -> new Progress());
    }

    private void readEarlierRuns(Progress progress, TablePlace place, OnceTransactions reading) throws Exception {
        String after = progress.through;
        String before = new OwedName(run.takenMillis(), item.lease().delivery(), 0, 0).toString();
        if (after == null) {
            reading.commit(connection -> showReplayable(new OnceTable(connection, place.schema())));
            after = OwedName.FIRST;
            before = OwedName.LAST;
        }
        progress.through = new OwedPushes(reading, place.schema(), run.states())
                .forEach(Once.keyOf(item), after, before, progress.mayHaveNewer ? run::adoptLate : run::adopt);
        progress.mayHaveNewer = false;
    }

    private void showReplayable(OnceTable table) throws SQLException {
        try {
            new ReplayableRows(table).showTo(item);
        } catch (SQLException e) {
            table.throwIfMissing(e);
            throw e;
        }
    }
}
