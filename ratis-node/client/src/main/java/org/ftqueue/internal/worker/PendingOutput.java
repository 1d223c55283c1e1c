package org.ftqueue.internal.worker;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.function.Predicate;
import org.ftqueue.api.QueueCommand;
import org.jspecify.annotations.Nullable;

/** What a handler has added and the cluster does not have yet, and the step that owns each command. Thread-safe, by its own monitor. */
public final class PendingOutput {
    private final Scope wholeRun = new Scope(null);
    private final List<Entry> entries = new ArrayList<>();

    /** In the order in which they began. */
    private final List<Scope> openSteps = new ArrayList<>();

    private final Set<Thread> pausedThreads = new HashSet<>();
    private final Set<Thread> withOwnEffects = new HashSet<>();
    private final Set<Thread> takenForHelpers = new HashSet<>();
    /** Commands that count already, and that a framework's transaction has yet to add or drop. */
    private final Set<Booking> booked = new LinkedHashSet<>();

    /** By {@link Booking#scope}. Emptied when entries change in another way than by {@link #add}. */
    private final Map<Scope, RequestSize> sizes = new HashMap<>();

    private final CountDownLatch allPaused = new CountDownLatch(1);
    private @Nullable Thread handlerThread;
    private @Nullable Mark recording;

    /** A failed step has dropped a command of another thread, which may not have been its own. */
    private boolean incomplete;

    private Optional<byte[]> result = Optional.empty();
    private long added;
    private boolean closed;

    /** A running step, or the whole run. */
    static final class Scope {
        private final Thread thread = Thread.currentThread();
        private final @Nullable Scope parent;
        private volatile boolean failed;
        private boolean ended;

        private Scope(@Nullable Scope parent) {
            this.parent = parent;
        }

        boolean hasFailed() {
            return failed;
        }

        boolean isWithin(Scope other) {
            return equals(other) || (parent != null && parent.isWithin(other));
        }
    }

    /** One command of the handler. */
    record Entry(long number, QueueCommand command, Scope owner, Thread author) {}

    /** The beginning of a recording, which leaves out the steps that run beside it. */
    record Mark(Optional<byte[]> result, Scope scope, Thread thread) {}

    /** A command that fits the request which will carry it. */
    public static final class Booking {
        private final QueueCommand command;
        private final Scope scope;

        private Booking(QueueCommand command, Scope scope) {
            this.command = command;
            this.scope = scope;
        }
    }

    /** Forgets everything. The caller's thread runs the handler. */
    synchronized void begin() {
        booked.clear();
        remove(entry -> true);
        result = Optional.empty();
        handlerThread = Thread.currentThread();
    }

    /** Notes that the handler has ended. */
    synchronized void close() {
        closed = true;
    }

    public synchronized boolean isClosed() {
        return closed;
    }

    /** Counts a command until it is added or dropped. Throws {@link IllegalArgumentException} if its request could not carry it. */
    public synchronized Booking book(QueueCommand command) {
        Scope scope = scope();
        RequestSize size = sizeOf(scope).plus(command);
        size.requireFits(
                scope.equals(wholeRun) ? result.map(bytes -> bytes.length).orElse(0) : 0);
        sizes.put(scope, size);
        Booking booking = new Booking(command, scope);
        booked.add(booking);
        return booking;
    }

    public synchronized void add(Booking booking) {
        booked.remove(booking);
        Entry entry = new Entry(added++, booking.command, scope(), Thread.currentThread());
        entries.add(entry);
        if (!entry.owner.equals(booking.scope)) {
            sizes.clear();
        }
    }

    /** Adds commands without a limit, ahead of the entries from this number on. */
    synchronized void insertBefore(long number, List<QueueCommand> commands) {
        int place =
                (int) entries.stream().takeWhile(entry -> entry.number < number).count();
        for (QueueCommand command : commands) {
            entries.add(place++, new Entry(added++, command, scope(), Thread.currentThread()));
        }
        sizes.clear();
    }

    public synchronized void drop(Booking booking) {
        if (booked.remove(booking)) {
            sizes.clear();
        }
    }

    /** Throws {@link IllegalArgumentException} if the acknowledgement could not carry a result of so many bytes. */
    public synchronized void requireSpaceForResult(int bytes) {
        sizeOf(wholeRun).requireFits(bytes);
    }

    private RequestSize sizeOf(Scope scope) {
        RequestSize size = sizes.get(scope);
        if (size != null) {
            return size;
        }
        size = RequestSize.EMPTY;
        for (QueueCommand command : commands(entry -> entry.owner.equals(scope))) {
            size = size.plus(command);
        }
        for (Booking booking : booked) {
            size = booking.scope.equals(scope) ? size.plus(booking.command) : size;
        }
        return size;
    }

    public synchronized void setResult(byte[] bytes) {
        requireNoStep();
        result = Optional.of(bytes);
    }

    public synchronized void requireNoStep() {
        if (!scope().equals(wholeRun)) {
            throw new IllegalStateException(
                    "a run that skips this step would lose the result; return the value, and set the result after the step");
        }
    }

    public synchronized Optional<byte[]> result() {
        return result;
    }

    synchronized List<Entry> entries(Predicate<Entry> which) {
        return entries.stream().filter(which).toList();
    }

    synchronized List<QueueCommand> commands(Predicate<Entry> which) {
        return entries.stream().filter(which).map(Entry::command).toList();
    }

    public List<QueueCommand> commands() {
        return commands(entry -> true);
    }

    synchronized void remove(Predicate<Entry> which) {
        entries.removeIf(which);
        sizes.clear();
    }

    // ---- steps

    /**
     * Returns the scope for which this thread works. Another thread than the handler's, without a step of its own, is taken for a helper of
     * the running step. Throws {@link IllegalStateException} if several are possible.
     */
    synchronized Scope scope() {
        Thread current = Thread.currentThread();
        if (recording != null && recording.thread.equals(current)) {
            return recording.scope;
        } else if (openSteps.isEmpty()
                || current.equals(handlerThread)
                || !ownScope().equals(wholeRun)) {
            return ownScope();
        }
        Scope newest = openSteps.get(openSteps.size() - 1);
        if (!openSteps.stream().allMatch(newest::isWithin)) {
            throw new IllegalStateException("several steps are running; push from the step's own thread");
        }
        return newest;
    }

    /** Returns the innermost step that this thread has begun, or the whole run. */
    synchronized Scope ownScope() {
        Scope innermost = wholeRun;
        for (Scope step : openSteps) {
            innermost = step.thread.equals(Thread.currentThread()) ? step : innermost;
        }
        return innermost;
    }

    synchronized Scope beginStep() {
        Scope step = new Scope(ownScope());
        openSteps.add(step);
        return step;
    }

    /** Drops the commands of a step that has failed. */
    synchronized void endStep(Scope step, boolean stored) {
        step.ended = true;
        step.failed = !stored;
        openSteps.remove(step);
        if (!stored) {
            Predicate<Entry> dropped = entry -> entry.owner.equals(step);
            incomplete |= entries.stream().filter(dropped).anyMatch(entry -> !entry.author.equals(step.thread));
            remove(dropped);
        }
        releaseIfAllPaused();
    }

    synchronized void requireComplete() {
        if (incomplete) {
            throw new IllegalStateException(
                    "another thread has pushed during a step that has failed, so the job must run again;"
                            + " to catch the failure of a step, push only from its own thread");
        }
    }

    /** Returns which entries a save for these owners takes. Any save takes what a step has left behind. Test it with this monitor. */
    Predicate<Entry> goingWith(Predicate<Scope> owners) {
        return entry -> entry.owner.ended || owners.test(entry.owner);
    }

    /** Notes that this thread is ready for the run to stop. The latch opens when all threads with running steps are. */
    synchronized CountDownLatch pause() {
        pausedThreads.add(Thread.currentThread());
        releaseIfAllPaused();
        return allPaused;
    }

    private void releaseIfAllPaused() {
        if (!pausedThreads.isEmpty() && openSteps.stream().allMatch(step -> pausedThreads.contains(step.thread))) {
            allPaused.countDown();
        }
    }

    synchronized boolean hasStepOnAnotherThread() {
        return openSteps.stream().anyMatch(step -> !step.thread.equals(Thread.currentThread()));
    }

    // ---- recordings

    /** Begins a recording, which ends with {@link #endRecording}. One at a time. */
    synchronized Mark mark() {
        recording = new Mark(result, scope(), Thread.currentThread());
        return recording;
    }

    /** Notes that this thread calls once itself, so it is no helper of another's effect. Returns false if it was taken for one. */
    synchronized boolean noteOwnEffects() {
        withOwnEffects.add(Thread.currentThread());
        return !takenForHelpers.remove(Thread.currentThread());
    }

    /** Returns whether this thread, which works for that scope, is inside a recording. */
    synchronized boolean isRecording(Scope scope) {
        Thread thread = Thread.currentThread();
        return recording != null
                && (recording.thread.equals(thread)
                        || (recording.scope.equals(scope)
                                && !thread.equals(handlerThread)
                                && !withOwnEffects.contains(thread)));
    }

    /** Notes that a push of this thread has become a part of the recording. */
    synchronized void noteRecorded() {
        if (!withOwnEffects.contains(Thread.currentThread())) {
            takenForHelpers.add(Thread.currentThread());
        }
    }

    /** Ends the recording, and drops its result unless it has committed. */
    synchronized void endRecording(Mark mark, boolean committed) {
        result = !committed && resultSince(mark).isPresent() ? mark.result : result;
        recording = null;
    }

    /** Returns the result that the recording has set. Inside a step it can set none. */
    synchronized Optional<byte[]> resultSince(Mark mark) {
        return mark.scope.equals(wholeRun) && !result.equals(mark.result) ? result : Optional.empty();
    }

    /** Returns the number of the next entry. */
    synchronized long nextNumber() {
        return added;
    }
}
