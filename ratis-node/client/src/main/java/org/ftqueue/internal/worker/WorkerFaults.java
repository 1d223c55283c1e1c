package org.ftqueue.internal.worker;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.ftqueue.api.ItemId;
import org.ftqueue.client.WorkItem;
import org.ftqueue.client.WorkerFaultException;
import org.ftqueue.internal.env.EventThread;

/**
 * Tells a broken worker from an odd item. A handler that blames the worker may be wrong: one item can need a tool that is missing. If
 * that ended the worker, the item would end every worker for ever, since it goes back uncounted. So the item is kept as a suspect
 * while others are tried. If they work, it goes back with a delay. If the worker is broken, it goes back at once, for other workers.
 *
 * <p>Confined to the client's thread.
 */
final class WorkerFaults {
    /** After so many different items in a row, the worker is broken. */
    static final int MOST_IN_A_ROW = 3;

    /** How long a suspect waits for the verdict of a handler that takes its time. */
    private static final long LONGEST_WAIT_MILLIS = 5_000;

    private final EventThread thread;
    private final List<Suspect> suspects = new ArrayList<>();
    private final Set<ItemId> inARow = new HashSet<>();
    private Optional<WorkerFaultException> last = Optional.empty();
    private EventThread.Timer verdict = () -> {};
    private boolean everWorked;

    /** An item that is kept. {@code giveBack} is called once, with whether the item gets its backoff. */
    record Suspect(WorkItem item, Consumer<Boolean> giveBack) {}

    WorkerFaults(EventThread thread) {
        this.thread = thread;
    }

    /** Keeps the item as a suspect; returns how many different items have failed so in a row. */
    int add(Suspect suspect, WorkerFaultException fault) {
        suspects.add(suspect);
        inARow.add(suspect.item().id());
        last = Optional.of(fault);
        verdict.cancel();
        verdict = thread.schedule(LONGEST_WAIT_MILLIS, this::postpone);
        return inARow.size();
    }

    /** Notes that the handler could work: an item is done, or failed for a reason of its own. */
    void worked() {
        everWorked = true;
        inARow.clear();
        if (!suspects.isEmpty()) {
            postpone();
        }
    }

    /** Returns whether {@link #worked} was ever called. */
    boolean everWorked() {
        return everWorked;
    }

    /** Returns how many items are kept. */
    int suspects() {
        return suspects.size();
    }

    /** Returns the last fault; there must have been one. */
    WorkerFaultException last() {
        return last.orElseThrow();
    }

    /** Gives the suspects back with a delay, for a worker that goes on. */
    void postpone() {
        takeSuspects().forEach(suspect -> suspect.giveBack().accept(true));
    }

    /**
     * Gives the suspects back at once, for a worker that ends. If it tried no further items because of them, and that has happened
     * to them before, they get a delay: the next worker must reach the items after them.
     */
    void release() {
        boolean inTheWay = inARow.size() >= MOST_IN_A_ROW;
        for (Suspect suspect : takeSuspects()) {
            suspect.giveBack().accept(inTheWay && suspect.item().uncountedDeliveries() > 1);
        }
    }

    private List<Suspect> takeSuspects() {
        verdict.cancel();
        List<Suspect> all = List.copyOf(suspects);
        suspects.clear();
        return all;
    }
}
