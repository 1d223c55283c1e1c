package org.ftqueue.internal.connection;

import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Reason;
import org.ftqueue.client.Answer;

/**
 * Limits the reads that the {@link EndWait}s of one client have in flight. The leader paces searches on disk and refuses the excess, and
 * each refused read would be in the log again and again. Confined to the client's thread.
 */
final class EndReads {
    /** Half of the searches that a leader queues. */
    static final int MAX_IN_FLIGHT = 16;

    /** These go first: their item has probably ended, and is found without a search. */
    private final Set<EndWait> woken = new LinkedHashSet<>();

    /** The earliest timeout first, so that a short wait does not queue behind many long ones. */
    private final Set<EndWait> others =
            new TreeSet<>(Comparator.comparingLong(EndWait::untilNanos).thenComparingLong(EndWait::serial));

    private int inFlight;
    private long progress;

    /** Calls {@link EndWait#read} once, now or when it is that wait's turn. */
    void add(EndWait wait, boolean wasWoken) {
        if (wasWoken) {
            others.remove(wait);
            woken.add(wait);
        } else if (!woken.contains(wait)) {
            others.add(wait);
        }
        startNext();
    }

    void remove(EndWait wait) {
        woken.remove(wait);
        others.remove(wait);
    }

    /** Returns how many reads have ended with anything but {@link Reason#BUSY}. */
    long progress() {
        return progress;
    }

    /** Must be called when a read has ended. */
    void ended(Outcome outcome) {
        progress += Answers.isRefused(outcome, Reason.BUSY) ? 0 : 1;
        inFlight--;
        startNext();
    }

    /** Tells the queued waits that the cluster does not answer, so that they do not find it out one after the other. */
    void unavailable(Answer answer) {
        List.copyOf(woken).forEach(wait -> wait.unavailable(answer));
        List.copyOf(others).forEach(wait -> wait.unavailable(answer));
    }

    private void startNext() {
        while (inFlight < MAX_IN_FLIGHT && !(woken.isEmpty() && others.isEmpty())) {
            EndWait next = (woken.isEmpty() ? others : woken).iterator().next();
            remove(next);
            inFlight++;
            next.read();
        }
    }
}
