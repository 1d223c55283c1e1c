package org.ftqueue.client;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.wire.queue.QueueOps;
import org.jspecify.annotations.Nullable;

/**
 * One run of a handler, for code that stores a part of its output and replays it in a later run. For FTQueue's own libraries, not for
 * applications. Thread-safe.
 */
public final class JobRun {
    private final WorkItem item;
    private final JobStates states;
    private final Set<Object> keptParts = new HashSet<>();
    private volatile Optional<String> testKit = Optional.empty();
    private volatile @Nullable Part open;

    /** What a handler adds to its acknowledgement: pushes and the commands of batches, in their order, and a result. */
    public record Output(List<QueueCommand> commands, Optional<byte[]> result) {
        static final Output NONE = new Output(List.of(), Optional.empty());
    }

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
    synchronized void beginIn(String kit) {
        testKit = Optional.of(kit);
        keptParts.clear();
        item.setOutput(Output.NONE);
    }

    /**
     * Begins to record what any thread adds to the item. Returns empty if another part is open.
     *
     * @param identity equal for parts that do the same work
     * @param gated whether the gate of {@link WorkItem#passResultsThrough} still applies
     */
    public synchronized Optional<Part> record(Object identity, boolean gated) {
        if (open != null) {
            return Optional.empty();
        }
        Part part = new Part(identity, gated, keptParts.contains(identity), item.output());
        open = part;
        return Optional.of(part);
    }

    boolean bypassesGate() {
        Part part = open;
        return part != null && !part.gated;
    }

    /** A recording. Closing it drops its output, unless {@link #keep} was called. */
    public final class Part implements AutoCloseable {
        private final Object identity;
        private final boolean gated;
        private final boolean repeated;
        private final Output before;
        private boolean ended;

        private Part(Object identity, boolean gated, boolean repeated, Output before) {
            this.identity = identity;
            this.gated = gated;
            this.repeated = repeated;
            this.before = before;
        }

        /** Returns whether this run has kept a part with the same identity before. */
        public boolean isRepeated() {
            return repeated;
        }

        /** Returns what was added so far. Throws {@link IllegalArgumentException} if no acknowledgement can carry it. */
        public Output output() {
            int bytes = QueueOps.encode(item.acknowledgement()).length;
            if (bytes > Envelope.MAX_COMMAND_BYTES) {
                throw new IllegalArgumentException("the pushes of one job have at most 1 MiB, not " + bytes + " bytes");
            }
            Output all = item.output();
            return new Output(
                    all.commands()
                            .subList(before.commands().size(), all.commands().size()),
                    all.result().equals(before.result()) ? Optional.empty() : all.result());
        }

        /** Adds the output of an earlier run. */
        public void replay(Output stored) {
            item.addOutput(stored);
        }

        /** Ends the recording, and leaves its output with the item. */
        public void keep() {
            synchronized (JobRun.this) {
                keptParts.add(identity);
                end();
            }
        }

        @Override
        public void close() {
            synchronized (JobRun.this) {
                if (!ended) {
                    item.setOutput(before);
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
