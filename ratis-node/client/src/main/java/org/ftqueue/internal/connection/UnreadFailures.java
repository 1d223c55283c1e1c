package org.ftqueue.internal.connection;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.ftqueue.internal.env.EventThread;

/** Logs the failures of commands whose futures have not been read after a second or two, in at most one line a second. Thread-safe. */
final class UnreadFailures {
    private static final long WAIT_MILLIS = 1_000;

    private record Failure(String text, BooleanSupplier isRead) {}

    private final EventThread thread;

    /** Oldest first. */
    private final List<Failure> failures = new ArrayList<>();

    /** How many of them the timer will report. */
    private int due;

    private EventThread.Timer timer = () -> {};

    UnreadFailures(EventThread thread) {
        this.thread = thread;
    }

    synchronized void add(String text, BooleanSupplier isRead) {
        failures.add(new Failure(text, isRead));
        if (due == 0) {
            reportLater();
        }
    }

    private void reportLater() {
        due = failures.size();
        if (due > 0) {
            timer = thread.schedule(WAIT_MILLIS, this::reportDue);
        }
    }

    private synchronized void reportDue() {
        List<Failure> reported = failures.subList(0, due);
        List<Failure> unread =
                reported.stream().filter(each -> !each.isRead().getAsBoolean()).toList();
        reported.clear();
        if (!unread.isEmpty()) {
            ClientLog.warn("failed commands whose futures were not read: " + unread.size() + "; the first: "
                    + unread.get(0).text());
        }
        reportLater();
    }

    /** Logs without further waiting, since the process may be about to exit. */
    synchronized void reportNow() {
        timer.cancel();
        due = failures.size();
        reportDue();
    }

    /** Forgets the failures so far. */
    synchronized void discard() {
        failures.clear();
        reportNow();
    }
}
