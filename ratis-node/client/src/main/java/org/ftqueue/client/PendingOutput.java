package org.ftqueue.client;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.ftqueue.api.JobCommand.SendOnce;
import org.ftqueue.api.QueueCommand;
import org.jspecify.annotations.Nullable;

/** What a handler has added and the cluster does not have yet, and the step that owns each command. Thread-safe, by its own monitor. */
final class PendingOutput {
    private final Scope wholeRun = new Scope(null);
    private final List<Entry> entries = new ArrayList<>();

    /** In the order in which they began. */
    private final List<Scope> openSteps = new ArrayList<>();

    private final Set<Thread> pausedThreads = new HashSet<>();
    private final Set<Thread> withOwnEffects = new HashSet<>();
    private final Set<Thread> takenForHelpers = new HashSet<>();
    /** Commands that count already, and that a framework's transaction has yet to add or drop. */
    private final Set<Booking> booked = new LinkedHashSet<>();

    /** By {@link Booking#request}. Emptied when entries change in another way than by {@link #add}. */
    private final Map<Object, RequestSize> sizes = new HashMap<>();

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

    /**
     * One command of the handler, or all commands of a committed effect.
     *
     * @param serial that the item's {@link SentSerials} must get with these commands; 0 if none
     */
    record Entry(long number, List<QueueCommand> commands, Scope owner, Thread author, long serial) {
        /** Returns whether the database has the commands too, and the cluster runs them once however often they are sent. */
        boolean isOwed() {
            return commands.get(0) instanceof SendOnce;
        }

        boolean isCommitted() {
            return serial != 0 || isOwed();
        }

        static List<QueueCommand> commandsOf(List<Entry> entries) {
            return entries.stream().flatMap(entry -> entry.commands.stream()).toList();
        }
    }

    /** The beginning of a recording, which leaves out the steps that run beside it. */
    record Mark(long added, Optional<byte[]> result, Scope scope, Thread thread) {}

    /** A command that fits the request which will carry it. */
    static final class Booking {
        private final QueueCommand command;

        /** Its {@link Scope}, or the {@link Mark} of its recording. */
        private final Object request;

        private Booking(QueueCommand command, Object request) {
            this.command = command;
            this.request = request;
        }
    }

    /** Forgets everything that is not owed. The caller's thread runs the handler. */
    synchronized void begin() {
        booked.clear();
        remove(entry -> !entry.isOwed());
        result = Optional.empty();
        handlerThread = Thread.currentThread();
    }

    /** Notes that the handler has ended. */
    synchronized void close() {
        closed = true;
    }

    synchronized boolean isClosed() {
        return closed;
    }

    /** Counts a command until it is added or dropped. Throws {@link IllegalArgumentException} if its request could not carry it. */
    synchronized Booking book(QueueCommand command) {
        Scope scope = scope();
        Object request = recording != null && isRecording(scope) ? recording : scope;
        RequestSize size = sizeOf(request).plus(command);
        int resultBytes =
                request.equals(wholeRun) ? result.map(bytes -> bytes.length).orElse(0) : 0;
        size.requireFits(resultBytes, request instanceof Mark);
        sizes.put(request, size);
        Booking booking = new Booking(command, request);
        booked.add(booking);
        return booking;
    }

    synchronized void add(Booking booking) {
        booked.remove(booking);
        Entry entry = new Entry(added++, List.of(booking.command), scope(), Thread.currentThread(), 0);
        entries.add(entry);
        if (!requestOf(entry).equals(booking.request)) {
            sizes.clear();
        }
    }

    synchronized void drop(Booking booking) {
        if (booked.remove(booking)) {
            sizes.clear();
        }
    }

    /** Throws {@link IllegalArgumentException} if the acknowledgement could not carry a result of so many bytes. */
    synchronized void requireSpaceForResult(int bytes) {
        sizeOf(wholeRun).requireFits(bytes, false);
    }

    private Object requestOf(Entry entry) {
        return recording != null && isUncommitted(entry) ? recording : entry.owner;
    }

    private RequestSize sizeOf(Object request) {
        RequestSize size = sizes.get(request);
        if (size != null) {
            return size;
        }
        size = RequestSize.EMPTY;
        for (QueueCommand command : Entry.commandsOf(
                entries(entry -> !entry.isOwed() && requestOf(entry).equals(request)))) {
            size = size.plus(command);
        }
        for (Booking booking : booked) {
            size = booking.request.equals(request) ? size.plus(booking.command) : size;
        }
        return size;
    }

    synchronized void setResult(byte[] bytes) {
        requireNoStep();
        result = Optional.of(bytes);
    }

    synchronized void requireNoStep() {
        if (!scope().equals(wholeRun)) {
            throw new IllegalStateException(
                    "a run that skips this step would lose the result; return the value, and set the result after the step");
        }
    }

    synchronized Optional<byte[]> result() {
        return result;
    }

    synchronized List<Entry> entries(Predicate<Entry> which) {
        return entries.stream().filter(which).toList();
    }

    synchronized List<QueueCommand> commands() {
        return Entry.commandsOf(entries);
    }

    /** Adds what an earlier run owes, before the plain commands of this one. */
    synchronized void adopt(List<QueueCommand> guarded) {
        addIfAbsent((int) entries.stream().takeWhile(Entry::isOwed).count(), guarded, wholeRun);
    }

    /** Adds what has committed during this run, right after its other owed commands. It goes with this thread's step. */
    synchronized void adoptLate(List<QueueCommand> guarded) {
        int place = entries.size();
        while (place > 0 && !entries.get(place - 1).isOwed()) {
            place--;
        }
        addIfAbsent(place, guarded, scope());
    }

    private void addIfAbsent(int place, List<QueueCommand> guarded, Scope owner) {
        long serial = ((SendOnce) guarded.get(0)).serial();
        if (entries.stream()
                .noneMatch(entry -> entry.commands.get(0) instanceof SendOnce guard && guard.serial() == serial)) {
            entries.add(place, new Entry(added++, guarded, owner, Thread.currentThread(), 0));
        }
    }

    synchronized void remove(Predicate<Entry> which) {
        entries.removeIf(which);
        sizes.clear();
    }

    /** Returns an action that drops what this thread adds from now on. */
    synchronized Runnable savepoint() {
        long since = added;
        Thread thread = Thread.currentThread();
        return () -> remove(entry -> entry.number >= since && entry.author.equals(thread) && !entry.isCommitted());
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

    /** Drops the commands of a step that has failed. Recorded ones belong to a committed effect, and stay. */
    synchronized void endStep(Scope step, boolean stored) {
        step.ended = true;
        step.failed = !stored;
        openSteps.remove(step);
        if (!stored) {
            Predicate<Entry> dropped =
                    entry -> entry.owner.equals(step) && !entry.isCommitted() && !isUncommitted(entry);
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

    /**
     * Returns which entries a save for these owners takes. Any save takes what a step has left behind, and owed entries that overtake
     * nothing. Owed entries never overtake each other.
     */
    synchronized Predicate<Entry> goingWith(Predicate<Scope> owners) {
        Set<Long> taken = new HashSet<>();
        List<Long> owedBefore = new ArrayList<>();
        boolean overtakes = false;
        for (Entry entry : entries) {
            boolean own = (entry.owner.ended || owners.test(entry.owner)) && !isUncommitted(entry);
            if (entry.isOwed()) {
                owedBefore.add(entry.number);
                if (own || !overtakes) {
                    taken.addAll(owedBefore);
                    owedBefore.clear();
                }
            } else if (own) {
                taken.add(entry.number);
            } else {
                overtakes = true;
            }
        }
        return entry -> taken.contains(entry.number);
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

    /** Begins a recording, which ends with {@link #bind} or {@link #reset}. One at a time. */
    synchronized Mark mark() {
        recording = new Mark(added, result, scope(), Thread.currentThread());
        return recording;
    }

    /** Notes that this thread calls once itself, so it is no helper of another's effect. Returns false if it was taken for one. */
    synchronized boolean noteOwnEffects() {
        withOwnEffects.add(Thread.currentThread());
        return !takenForHelpers.remove(Thread.currentThread());
    }

    /** Returns whether this thread, which works for that scope, is inside a recording. */
    synchronized boolean isRecording(Scope scope) {
        return isRecording(scope, Thread.currentThread());
    }

    private boolean isRecording(Scope scope, Thread thread) {
        return recording != null
                && (recording.thread.equals(thread)
                        || (recording.scope.equals(scope)
                                && !thread.equals(handlerThread)
                                && !withOwnEffects.contains(thread)));
    }

    private boolean isUncommitted(Entry entry) {
        return recording != null
                && entry.number >= recording.added
                && !entry.isCommitted()
                && isRecording(entry.owner, entry.author);
    }

    /** Returns the commands outside the recording that only this run has. */
    synchronized List<QueueCommand> commandsBesideRecording() {
        return Entry.commandsOf(entries(entry -> !entry.isOwed() && !isUncommitted(entry)));
    }

    /** Removes and returns the recorded commands. */
    synchronized List<QueueCommand> takeRecorded() {
        List<Entry> recorded = entries(this::isUncommitted);
        recorded.stream()
                .map(Entry::author)
                .filter(thread -> !withOwnEffects.contains(thread))
                .forEach(takenForHelpers::add);
        remove(this::isUncommitted);
        return Entry.commandsOf(recorded);
    }

    /** Ends the recording, and adds the commands of its committed effect. */
    synchronized void bind(Mark mark, List<JobRun.Output> committed) {
        recording = null;
        sizes.clear();
        for (JobRun.Output part : committed) {
            if (!part.commands().isEmpty()) {
                entries.add(new Entry(added++, part.commands(), mark.scope, mark.thread, part.serial()));
            }
        }
    }

    /** Returns the result that the recording has set. Inside a step it can set none. */
    synchronized Optional<byte[]> resultSince(Mark mark) {
        return mark.scope.equals(wholeRun) && !result.equals(mark.result) ? result : Optional.empty();
    }

    /** Returns the number of the next entry. */
    synchronized long nextNumber() {
        return added;
    }

    /** Gives a serial to each plain entry that this thread has added from that number on, so that it counts as committed. */
    synchronized void commitSince(long number, LongSupplier serials) {
        if (added > number) {
            Thread thread = Thread.currentThread();
            entries.replaceAll(entry -> entry.number >= number && entry.author.equals(thread) && !entry.isCommitted()
                    ? new Entry(entry.number, entry.commands, entry.owner, thread, serials.getAsLong())
                    : entry);
        }
    }

    /** Ends the recording, and drops its output. Returns whether it had commands. */
    synchronized boolean reset(Mark mark) {
        boolean hadCommands = !takeRecorded().isEmpty();
        result = resultSince(mark).isPresent() ? mark.result : result;
        recording = null;
        return hadCommands;
    }
}
