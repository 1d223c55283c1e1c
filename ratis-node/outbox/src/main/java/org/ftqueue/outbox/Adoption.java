package org.ftqueue.outbox;

import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.ReentrantLock;
import javax.sql.DataSource;
import org.ftqueue.client.JobRun;
import org.ftqueue.client.WorkItem;

/**
 * Adds to one run the pushes that its job owes and that only a database has: those of earlier runs, and those of its own commits that have
 * seemed to fail. Each effect catches up first, so that it overtakes none of them. Thread-safe.
 */
final class Adoption {
    private final WorkItem item;
    private final JobRun run;

    /** Is held while a table is read. No monitor, since a virtual thread waits for a connection with it. */
    private final ReentrantLock lock = new ReentrantLock();

    // These need no lock: a call changes them while it has a connection, for which the holder of the lock may wait.
    /** For each effect whose commit has seemed to fail, the name of its row of pushes. */
    private final Map<OnceTable.Id, String> inDoubt = new ConcurrentHashMap<>();

    private final Map<List<Object>, Progress> tables = new ConcurrentHashMap<>();

    /** What the run has read of one table. */
    private static final class Progress {
        /** The last row of an earlier run; empty before the first reading. */
        String through = "";

        /** The rows in doubt that were looked for. */
        final Set<String> sought = ConcurrentHashMap.newKeySet();

        final AtomicBoolean mayHaveNewer = new AtomicBoolean();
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
        inDoubt.put(effect, pushes.toString());
    }

    /** Notes that a call has found this job's effect. Its commit may have ended only while that call waited. */
    void foundCommitted(OnceTable.Id effect, DataSource database, TablePlace place) {
        Progress table = progressOf(database, place);
        table.sought.remove(inDoubt.getOrDefault(effect, ""));
        table.mayHaveNewer.set(true);
    }

    /** Returns whether {@link #catchUp} can find anything even in the first run of a job. */
    boolean hasOpenQuestions() {
        return !inDoubt.isEmpty() || !tables.isEmpty();
    }

    /** Reads what the run may lack of this table, if anything. Blocks and throws as {@link OwedPushes}. */
    void catchUp(DataSource database, TablePlace place, OnceTransactions reading, boolean mayBeRepeat)
            throws Exception {
        Progress table = progressOf(database, place);
        OwedPushes rows = new OwedPushes(reading, place.schema(), run.states());
        boolean late = false;
        lock.lock();
        try {
            late = table.mayHaveNewer.getAndSet(false);
            for (String name : new TreeSet<>(inDoubt.values())) {
                if (table.sought.add(name)) {
                    adopt(rows, OwedName.Range.only(name), true);
                }
            }
            if (table.through.isEmpty() && (late || mayBeRepeat)) {
                reading.commit(connection -> showReplayable(new OnceTable(connection, place.schema())));
                table.through = adopt(rows, OwedName.Range.ALL, late);
            } else if (late) {
                String own = new OwedName(run.takenMillis(), item.lease().delivery(), 0, 0).toString();
                table.through = adopt(rows, new OwedName.Range(table.through, own), true);
            }
        } catch (Exception | Error e) {
            table.sought.clear();
            table.mayHaveNewer.compareAndSet(false, late);
            throw e;
        } finally {
            lock.unlock();
        }
    }

    private String adopt(OwedPushes rows, OwedName.Range names, boolean late) throws Exception {
        return rows.forEach(Once.keyOf(item), names, false, late ? run::adoptLate : run::adopt);
    }

    /** A proxy of a DataSource may have no hash code. */
    private Progress progressOf(DataSource database, TablePlace place) {
        return tables.computeIfAbsent(List.of(System.identityHashCode(database), place), absent -> new Progress());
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
