package org.ftqueue.client;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.ftqueue.api.QueueCommand;
import org.jspecify.annotations.Nullable;

/** What a handler has added and the cluster does not have yet, and the step that owns each command. Thread-safe, by its own monitor. */
final class PendingOutput {
    private final Scope wholeRun = new Scope(null);
    private final List<Entry> entries = new ArrayList<>();

    /** In the order in which they began. */
    private final List<Scope> openSteps = new ArrayList<>();

    /** The handler's thread, and those that have begun steps. Any other thread works for a step, if one is open. */
    private final Set<Thread> knownThreads = new HashSet<>();

    private Optional<byte[]> result = Optional.empty();
    private long added;
    private boolean closed;

    /** A running step, or the whole run. */
    static final class Scope {
        private final Thread thread = Thread.currentThread();
        private final @Nullable Scope parent;
        private volatile boolean failed;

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
    record Entry(long number, QueueCommand command, Scope owner, long serial) {}

    /** A point to which the output can be reset. */
    record Mark(long added, Optional<byte[]> result, Scope scope) {}

    /** Forgets everything. The caller's thread runs the handler. */
    synchronized void begin() {
        entries.clear();
        result = Optional.empty();
        knownThreads.add(Thread.currentThread());
    }

    /** Notes that the handler has ended. */
    synchronized void close() {
        closed = true;
    }

    synchronized boolean isClosed() {
        return closed;
    }

    synchronized void add(QueueCommand command) {
        entries.add(new Entry(added++, command, scope(), 0));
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

    synchronized void remove(Predicate<Entry> which) {
        entries.removeIf(which);
    }

    // ---- steps

    /** Returns the scope for which this thread works. Throws {@link IllegalStateException} if several are possible. */
    synchronized Scope scope() {
        if (openSteps.isEmpty() || knownThreads.contains(Thread.currentThread())) {
            return ownScope();
        }
        Scope newest = openSteps.get(openSteps.size() - 1);
        if (!openSteps.stream().allMatch(newest::isWithin)) {
            throw new IllegalStateException("several steps are running; push from the step's own thread");
        }
        return newest;
    }

    private Scope ownScope() {
        Scope innermost = wholeRun;
        for (Scope step : openSteps) {
            innermost = step.thread.equals(Thread.currentThread()) ? step : innermost;
        }
        return innermost;
    }

    synchronized Scope beginStep() {
        knownThreads.add(Thread.currentThread());
        Scope step = new Scope(ownScope());
        openSteps.add(step);
        return step;
    }

    /** Drops the commands that the step has not stored. Recorded ones belong to a committed effect, and go with any next save. */
    synchronized void endStep(Scope step, boolean stored) {
        step.failed = !stored;
        openSteps.remove(step);
        entries.removeIf(entry -> entry.owner.equals(step) && entry.serial == 0);
    }

    synchronized boolean hasStepOnAnotherThread() {
        return openSteps.stream().anyMatch(step -> !step.thread.equals(Thread.currentThread()));
    }

    // ---- recordings

    synchronized Mark mark() {
        return new Mark(added, result, scope());
    }

    synchronized List<QueueCommand> commandsSince(Mark mark) {
        return entries(entry -> entry.number >= mark.added).stream()
                .map(Entry::command)
                .toList();
    }

    /** Gives the commands since the mark one serial and one owner, so that they are stored together. */
    synchronized void bind(Mark mark, long serial) {
        entries.replaceAll(entry ->
                entry.number >= mark.added ? new Entry(entry.number, entry.command, mark.scope, serial) : entry);
    }

    synchronized void reset(Mark mark) {
        remove(entry -> entry.number >= mark.added);
        result = mark.result;
    }
}
