package org.ftqueue.client;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.env.Randomness;
import org.jspecify.annotations.Nullable;

/**
 * One run of a handler, for code that stores a part of its output and replays it in a later run. For FTQueue's own libraries, not for
 * applications. Thread-safe.
 */
public final class JobRun {
    /** Serials stay exact in the JSON of every language. */
    private static final int SERIAL_BITS = 52;

    private final WorkItem item;
    private final JobStates states;
    private final Map<Object, PendingOutput.Scope> keptParts = new HashMap<>();
    private volatile Optional<String> testKit = Optional.empty();
    private volatile @Nullable Part open;
    private volatile BooleanSupplier inFrameworkTransaction = () -> false;

    /** 0 until the run needs one. */
    private long lastSerial;

    /**
     * What a handler adds to its acknowledgement: pushes and the commands of batches, in their order, and a result.
     *
     * @param serial by which the item remembers that a checkpoint has stored these commands; 0 without commands
     */
    public record Output(List<QueueCommand> commands, Optional<byte[]> result, long serial) {}

    JobRun(WorkItem item, Requests client) {
        this.item = item;
        this.states = new JobStates(client);
    }

    /** Returns the run that has this item. */
    public static JobRun of(WorkItem item) {
        return item.run();
    }

    /** Returns a reader that outlasts this run. */
    public JobStates states() {
        return states;
    }

    /** Returns false below level 3, where a move changes the idempotency key, and in a sequencer group, where keys repeat. */
    public boolean hasReliableKey() {
        return item.takenAt().isPresent();
    }

    /** Returns a random name of the test kit that runs the job; empty on a real cluster. */
    public Optional<String> testKit() {
        return testKit;
    }

    /** Forgets all output, so that a test kit can call the handler again. */
    synchronized void beginIn(String kit, Predicate<String> interruptsAfter) {
        testKit = Optional.of(kit);
        keptParts.clear();
        item.output().begin();
        item.steps().beginInKit(interruptsAfter);
    }

    /** Makes checkpoints and steps throw while this test finds a database transaction on the caller's thread. */
    public void refuseCheckpointsWhile(BooleanSupplier inTransaction) {
        inFrameworkTransaction = inTransaction;
    }

    boolean isInTransaction() {
        return inFrameworkTransaction.getAsBoolean();
    }

    /** Runs may overlap, and jobs may share an output, so each run begins at a random number. */
    private synchronized long nextSerial() {
        if (lastSerial == 0) {
            lastSerial = Randomness.system().bits64() >>> (Long.SIZE - SERIAL_BITS);
        }
        return ++lastSerial;
    }

    /**
     * Begins to record what any thread adds to the item, except in other steps. Returns empty if another part is open.
     *
     * @param identity equal for parts that do the same work
     * @param gated whether the gate of {@link WorkItem#passResultsThrough} still applies
     */
    public synchronized Optional<Part> record(Object identity, boolean gated) {
        if (open != null) {
            return Optional.empty();
        }
        Part part =
                new Part(identity, gated, keptParts.get(identity), item.output().mark());
        open = part;
        return Optional.of(part);
    }

    boolean bypassesGate() {
        Part part = open;
        return part != null
                && !part.gated
                && item.output().isRecording(item.output().scope());
    }

    /** A recording. Closing it drops its output, unless {@link #keep} was called. */
    public final class Part implements AutoCloseable {
        private final Object identity;
        private final boolean gated;
        private final PendingOutput.@Nullable Scope keptIn;
        private final PendingOutput.Mark before;
        private volatile long serial;
        private boolean ended;

        private Part(Object identity, boolean gated, PendingOutput.@Nullable Scope keptIn, PendingOutput.Mark before) {
            this.identity = identity;
            this.gated = gated;
            this.keptIn = keptIn;
            this.before = before;
        }

        /** Returns whether this run has kept a part with the same identity before. */
        public boolean isRepeated() {
            return keptIn != null;
        }

        /** Returns whether that part was in a step that has thrown, and may therefore run again. */
        public boolean isRetried() {
            return keptIn != null && keptIn.hasFailed();
        }

        /** Returns what was added so far. Throws {@link IllegalArgumentException} if no acknowledgement can carry it. */
        public Output output() {
            MergedPushes.forCheckpoint(item.output().commands());
            MergedPushes.requireSendable(item.acknowledgement());
            List<QueueCommand> commands = MergedPushes.of(item.output().commandsSince(before));
            serial = commands.isEmpty() ? 0 : nextSerial();
            return new Output(commands, item.output().resultSince(before), serial);
        }

        /** Adds the output of an earlier run, without the commands if a checkpoint has stored them. */
        public void replay(Output stored) {
            serial = stored.serial();
            item.addOutput(
                    item.steps().sentSerials().contains(serial) ? List.of() : stored.commands(), stored.result());
        }

        /** Ends the recording, and leaves its output with the item. */
        public void keep() {
            synchronized (JobRun.this) {
                keptParts.put(identity, before.scope());
                item.output().bind(before, serial);
                end();
            }
        }

        @Override
        public void close() {
            synchronized (JobRun.this) {
                if (!ended) {
                    item.output().reset(before);
                    end();
                }
            }
        }

        private void end() {
            ended = true;
            open = null;
        }
    }
}
