package org.ftqueue.internal.worker;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Predicate;
import org.ftqueue.api.Checkpoints;
import org.ftqueue.api.JobCommand.Checkpoint;
import org.ftqueue.api.Progress;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.client.JobInterruptedError;
import org.ftqueue.client.PermanentFailureException;
import org.ftqueue.client.WorkItem;
import org.ftqueue.internal.wire.queue.QueueOps;
import org.ftqueue.internal.worker.PendingOutput.Entry;
import org.ftqueue.internal.worker.PendingOutput.Scope;
import org.jspecify.annotations.Nullable;

/** The checkpoints and steps of one run, on the threads of its handler. Thread-safe. */
public final class JobSteps {
    /** The worker's side. Its methods are for any thread and do not block; its futures complete also if the run has {@link JobRun#end ended}. */
    public interface Holder {
        /** Sends a checkpoint until it is stored or the run ends. One at a time. */
        CompletableFuture<Void> save(Save save);

        /** Ends the run as if the handler had thrown this. */
        CompletableFuture<Void> fail(Throwable why);

        /** Ends the run, for another worker to continue it. */
        CompletableFuture<Void> handOver();

        /** Gives the handler its whole time again, unless that has passed. */
        CompletableFuture<Void> restartTimeout();

        boolean isStopping();

        void report(Progress progress);
    }

    /** The request that stores the checkpoint with this name. */
    record Save(String name, QueueCommand request) {}

    /** Bounds the wait of a stop for the steps of other threads, since one of them may wait for this thread. */
    private static final long LONGEST_PAUSE_SECONDS = 10;

    private final WorkItem item;
    private final PendingOutput output;

    /** With the reserved names. Guarded by itself. */
    private final Map<String, String> stored;

    private final Set<String> stepNames = ConcurrentHashMap.newKeySet();
    private final Set<String> checkpointNames = ConcurrentHashMap.newKeySet();
    private final ReentrantLock saving = new ReentrantLock();

    private volatile @Nullable Holder holder;

    JobSteps(WorkItem item, PendingOutput output, Checkpoints delivered) {
        this.item = item;
        this.output = output;
        this.stored = new LinkedHashMap<>(delivered.all());
    }

    /** To be called before the handler starts. */
    void heldBy(Holder worker) {
        holder = worker;
    }

    public Holder holder() {
        return Objects.requireNonNull(holder);
    }

    /** Lets a further call of the handler use the same names. */
    void forgetNames() {
        stepNames.clear();
        checkpointNames.clear();
    }

    public Checkpoints stored() {
        synchronized (stored) {
            return new Checkpoints(stored);
        }
    }

    @Nullable
    String storedValue(String name) {
        synchronized (stored) {
            return stored.get(name);
        }
    }

    public void checkpoint(String name, @Nullable String json) {
        checkpoint(Map.of(name, Objects.requireNonNullElse(json, "null")));
    }

    void checkpoint(Map<String, String> jsonByName) {
        Scope scope = output.scope();
        List<Checkpoint> values = new ArrayList<>();
        jsonByName.forEach((name, json) -> {
            requireAllowed(name, scope);
            if (stepNames.contains(name)) {
                throw usedTwice(name);
            }
            values.add(checked(name, json));
        });
        save(values, scope::isWithin);
        checkpointNames.addAll(jsonByName.keySet());
        stopIf(jsonByName.keySet().stream().anyMatch(item.run().policy()::stopsAfter));
    }

    public String step(String name, Callable<@Nullable String> work) throws Exception {
        requireAllowed(name, output.ownScope());
        if (checkpointNames.contains(name) || !stepNames.add(name)) {
            throw usedTwice(name);
        }
        String value = storedValue(name);
        if (value != null) {
            return value;
        }
        stopIf(false);
        failIfInterrupted();
        Scope step = output.beginStep();
        try {
            String json = work.call();
            requireAllowed(name, step);
            Checkpoint checkpoint = checkedStep(name, json);
            save(List.of(checkpoint), step::equals);
            value = checkpoint.json();
        } finally {
            output.endStep(step, value != null);
            if (value == null) {
                stepNames.remove(name);
            }
        }
        stopIf(item.run().policy().stopsAfter(name));
        return value;
    }

    /** Throws {@link IllegalStateException} if an acknowledgement would overtake a step or a checkpoint. On the handler's thread. */
    void requireFinished() {
        output.requireComplete();
        if (item.run().hasEffectRunning()) {
            throw new IllegalStateException(
                    "the handler returned before its call of once had ended; a handler must wait for its tasks");
        }
        if (saving.isLocked() || output.hasStepOnAnotherThread()) {
            throw new IllegalStateException(
                    "the handler returned before its steps and checkpoints; a handler must wait for its tasks");
        }
    }

    private void requireAllowed(String name, Scope scope) {
        if (output.isClosed()) {
            throw new IllegalStateException("checkpoint '" + name
                    + "' is not stored, since its handler has ended; a handler must wait for its tasks");
        }
        item.run().throwIfEnded();
        Checkpoints.requireUserName(name);
        output.requireComplete();
        if (output.isRecording(scope) || item.run().isInTransaction()) {
            throw new IllegalStateException(
                    "checkpoint or step '" + name + "' is inside a database transaction or a once, which could"
                            + " still roll back; put the transaction inside the step, or before the checkpoint");
        }
    }

    private static IllegalStateException usedTwice(String name) {
        return new IllegalStateException("the name of step '" + name
                + "' is used twice in one run; give each step its own name, such as one with the number of its page");
    }

    /** Returns when the values are stored with the commands of these owners. */
    private void save(List<Checkpoint> checkpoints, Predicate<Scope> owners) {
        saving.lock();
        try {
            item.run().calls().forgetWith(() -> store(takeRequest(checkpoints, owners)));
        } finally {
            saving.unlock();
        }
    }

    /** Stores a reserved checkpoint with these commands, and none of the output. */
    void saveReserved(String name, String json, List<QueueCommand> commands) {
        saving.lock();
        try {
            store(request(List.of(new Checkpoint(item.lease(), name, json)), commands));
        } finally {
            saving.unlock();
        }
    }

    private void store(Save save) {
        await(holder().save(save));
        synchronized (stored) {
            for (QueueCommand step : QueueOps.steps(save.request())) {
                if (step instanceof Checkpoint value) {
                    stored.put(value.name(), value.json());
                }
            }
        }
    }

    /** Removes the commands of these owners from the output, unless they do not fit. */
    private Save takeRequest(List<Checkpoint> checkpoints, Predicate<Scope> owners) {
        synchronized (output) {
            Predicate<Entry> which = output.goingWith(owners);
            List<QueueCommand> commands = output.commands(which);
            BatchOrder.require(commands, output.commands(which.negate()));
            Save save = request(checkpoints, commands);
            output.remove(which);
            return save;
        }
    }

    private Save request(List<Checkpoint> checkpoints, List<QueueCommand> commands) {
        Checkpoint first = checkpoints.get(0);
        if (commands.isEmpty() && checkpoints.size() == 1) {
            return new Save(first.name(), first);
        }
        List<QueueCommand> operations = new ArrayList<>(checkpoints);
        operations.addAll(MergedPushes.of(commands));
        QueueCommand request = TraceContext.passOn(item.attributes(), new QueueCommand.Transaction(operations));
        MergedPushes.requireSendable(request);
        return new Save(first.name(), request);
    }

    /** Each retry would repeat the step's work, and fail in the same way. */
    private Checkpoint checkedStep(String name, @Nullable String json) {
        try {
            return checked(name, json);
        } catch (IllegalArgumentException notJson) {
            throw new PermanentFailureException("step '" + name + "' has run, but " + notJson.getMessage(), notJson);
        }
    }

    private Checkpoint checked(String name, @Nullable String json) {
        // The work before it may have been cut short.
        failIfInterrupted();
        try {
            return Checkpoint.of(item.lease(), name, Objects.requireNonNullElse(json, "null"));
        } catch (Checkpoints.TooLargeException tooLarge) {
            await(holder().fail(new PermanentFailureException(String.valueOf(tooLarge.getMessage()))));
            throw tooLarge;
        }
    }

    /** Ends the run, and throws, if the worker has interrupted the handler. */
    void failIfInterrupted() {
        if (item.wasInterrupted()) {
            await(holder().fail(new JobInterruptedError("the handler was interrupted")));
        }
    }

    /** Nothing is stored after a stop, so it waits until the steps of other threads have come to this point too. */
    private void stopIf(boolean atOnce) {
        if (atOnce || holder().isStopping()) {
            try {
                output.pause().await(atOnce ? 0 : LONGEST_PAUSE_SECONDS, TimeUnit.SECONDS);
            } catch (InterruptedException hurried) {
                Thread.currentThread().interrupt();
            }
            await(holder().handOver());
        }
    }

    /** Ignores interrupts: whenever the worker interrupts a handler that waits here, it also ends the run. */
    private void await(CompletableFuture<Void> answer) {
        answer.join();
        item.run().throwIfEnded();
    }
}
