package org.ftqueue.shell.command.labs.sequencer;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.ftqueue.internal.wire.datagram.Packet;
import org.ftqueue.lab.sequencer.MemberEvent;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.environment.Failure;

/** The steps of all members and of the client of one process, in the order of one clock. Bounded. Thread-safe. */
final class Recording {
    static final int MAX_ENTRIES = 10_000;

    /** What can be recorded. */
    sealed interface Step {}

    /** A member reported an event. */
    record AtMember(int member, MemberEvent event) implements Step {}

    /** An ORDER was dropped on its way from one member to another. */
    record Lost(int from, int to, Packet.Order order) implements Step {}

    /** The program hands a push of this item to its client. */
    record Pushed(String item) implements Step {}

    /** The program has the reply to its push of this item. */
    record Answered(String item) implements Step {}

    /** A step, and its time on the monotonic clock. */
    record Entry(long atNanos, Step step) {}

    private final List<Entry> entries = new ArrayList<>();

    /** Appends the step with the current time; does nothing if the recording is full. */
    synchronized void add(Step step) {
        if (entries.size() < MAX_ENTRIES) {
            entries.add(new Entry(System.nanoTime(), step));
            notifyAll();
        }
    }

    /** Returns a copy of the entries, oldest first. */
    synchronized List<Entry> entries() {
        return List.copyOf(entries);
    }

    /**
     * Blocks until a recorded step matches, and returns the first that does.
     *
     * @param what completes the sentence "the run stopped before …"
     * @throws Failure after the timeout, or if the recording is full without such a step
     */
    synchronized Step await(Predicate<Step> wanted, Duration timeout, String what) throws InterruptedException {
        long endNanos = System.nanoTime() + timeout.toNanos();
        for (int next = 0; next < MAX_ENTRIES; next++) {
            while (next == entries.size()) {
                long leftNanos = endNanos - System.nanoTime();
                if (leftNanos <= 0) {
                    throw new Failure(
                            ExitCode.UNAVAILABLE,
                            "the run timed out before " + what + "; on a busy machine, raise --deadline");
                }
                TimeUnit.NANOSECONDS.timedWait(this, leftNanos);
            }
            if (wanted.test(entries.get(next).step())) {
                return entries.get(next).step();
            }
        }
        throw new Failure(
                ExitCode.UNAVAILABLE,
                "the run reached the limit of " + MAX_ENTRIES + " events before " + what
                        + "; try again when the machine is less busy");
    }
}
