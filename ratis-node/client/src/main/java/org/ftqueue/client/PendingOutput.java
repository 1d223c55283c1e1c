package org.ftqueue.client;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ftqueue.api.QueueCommand;
import org.jspecify.annotations.Nullable;

/** What a handler has added and the cluster does not have yet, and the step that owns each command. Thread-safe, by its own monitor. */
final class PendingOutput {
    private final Scope wholeRun = new Scope(null);
    private final List<Entry> entries = new ArrayList<>();

    /** In the order in which they began. */
    private final List<Scope> openSteps = new ArrayList<>();

    private final Set<Thread> pausedThreads = new HashSet<>();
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

    /** @param serial of the {@link JobRun.Output} that has recorded it; 0 if none has */
    record Entry(long number, QueueCommand command, Scope owner, Thread author, long serial) {}

    /** The beginning of a recording, which leaves out the steps that run beside it. */
    record Mark(long added, Optional<byte[]> result, Scope scope, Thread thread) {
        boolean covers(Entry entry) {
            return entry.number >= added && entry.owner.equals(scope);
        }
    }

    /** Forgets everything. The caller's thread runs the handler. */
    synchronized void begin() {
        entries.clear();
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

    synchronized void add(QueueCommand command) {
        entries.add(new Entry(added++, command, scope(), Thread.currentThread(), 0));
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
        return entries.stream().map(Entry::command).toList();
    }

    /** Returns the commands of each committed effect that are left, also of a failed save. */
    synchronized Collection<List<QueueCommand>> committed(List<Entry> notSaved) {
        return Stream.concat(notSaved.stream(), entries.stream())
                .filter(entry -> entry.serial != 0)
                .collect(Collectors.groupingBy(
                        Entry::serial, LinkedHashMap::new, Collectors.mapping(Entry::command, Collectors.toList())))
                .values();
    }

    synchronized void remove(Predicate<Entry> which) {
        entries.removeIf(which);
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
            Predicate<Entry> dropped = entry -> entry.owner.equals(step) && entry.serial == 0 && !isUncommitted(entry);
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

    /** Returns whether a save for these owners takes the entry. Any save takes what a step has left behind. */
    synchronized boolean goesWith(Predicate<Scope> owners, Entry entry) {
        return (entry.owner.ended || owners.test(entry.owner)) && !isUncommitted(entry);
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

    /** Returns whether this thread, which works for that scope, is inside a recording. */
    synchronized boolean isRecording(Scope scope) {
        return recording != null && (recording.scope.equals(scope) || recording.thread.equals(Thread.currentThread()));
    }

    private boolean isUncommitted(Entry entry) {
        return recording != null && recording.covers(entry);
    }

    synchronized List<QueueCommand> commandsSince(Mark mark) {
        return entries(mark::covers).stream().map(Entry::command).toList();
    }

    /** Gives the recorded commands their serial. */
    synchronized void bind(Mark mark, long serial) {
        entries.replaceAll(entry ->
                mark.covers(entry) ? new Entry(entry.number, entry.command, entry.owner, entry.author, serial) : entry);
        recording = null;
    }

    /** Returns the result that the recording has set. Inside a step it can set none. */
    synchronized Optional<byte[]> resultSince(Mark mark) {
        return mark.scope.equals(wholeRun) && !result.equals(mark.result) ? result : Optional.empty();
    }

    synchronized void reset(Mark mark) {
        remove(mark::covers);
        result = resultSince(mark).isPresent() ? mark.result : result;
        recording = null;
    }
}
