package org.ftqueue.it.check.work;

import java.util.Optional;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.Lease;
import org.ftqueue.api.Rate;
import org.ftqueue.api.SeenJob;

/** The operations that only a history of jobs has: those on batches, results and tenants. */
public sealed interface JobOperation extends WorkOperation {
    /** Opens a batch whose follow-up has this value, and goes to the queue with this id and label. */
    record OpenBatch(
            String name,
            int queue,
            String label,
            int value,
            Optional<String> parent,
            Optional<String> group,
            boolean always)
            implements JobOperation {
        @Override
        public String toString() {
            return "open " + name + " " + queue + " " + label + " " + value
                    + parent.map(other -> " batch " + other).orElse("")
                    + group.map(key -> " group " + key).orElse("") + (always ? "" : " if all-done");
        }
    }

    record CloseBatchAlways(String name) implements JobOperation {
        @Override
        public String toString() {
            return "close-always " + name;
        }
    }

    record CloseBatch(String name) implements JobOperation {
        @Override
        public String toString() {
            return "close " + name;
        }
    }

    record RemoveBatch(String name) implements JobOperation {
        @Override
        public String toString() {
            return "remove " + name;
        }
    }

    /** Moves the oldest dead letters of a queue back to it, from a dead-letter queue that has no others. Answers how many. */
    record MoveBack(int deadLetters, int queue, int count) implements JobOperation {
        @Override
        public String toString() {
            return "move " + deadLetters + " " + queue + " " + count;
        }
    }

    /** Sets how long a queue keeps its done items. A history does that before the first acknowledgement. */
    record KeepDone(int queue, int millis) implements JobOperation {
        @Override
        public String toString() {
            return "keep-done " + queue + " " + millis;
        }
    }

    /** Makes a queue fair, with these limits for each tenant; 0 for none. */
    record MakeFair(int queue, int maxLeased, int maxItems) implements JobOperation {
        @Override
        public String toString() {
            return "fair " + queue + " " + maxLeased + " " + maxItems;
        }
    }

    /** Turns the fairness of an empty queue off. */
    record MakeOrdered(int queue) implements JobOperation {
        @Override
        public String toString() {
            return "ordered " + queue;
        }
    }

    /** Sets all overrides of a tenant. */
    record SetGroup(int queue, String group, int maxLeased, Rate rate, int priority) implements JobOperation {
        @Override
        public String toString() {
            return "set-group " + queue + " " + group + " " + maxLeased + " " + rate + " " + priority;
        }
    }

    record UnsetGroup(int queue, String group) implements JobOperation {
        @Override
        public String toString() {
            return "unset-group " + queue + " " + group;
        }
    }

    record SetTenantPaused(int queue, String group, boolean paused) implements JobOperation {
        @Override
        public String toString() {
            return (paused ? "pause-group " : "resume-group ") + queue + " " + group;
        }
    }

    /** Deletes the jobs of a tenant, which must fit one step. Answers how many. */
    record PurgeTenant(int queue, String group) implements JobOperation {
        @Override
        public String toString() {
            return "purge-group " + queue + " " + group;
        }
    }

    /** As {@link MoveBack}, for the dead letters of one tenant. */
    record MoveTenantBack(int deadLetters, int queue, String group, int count) implements JobOperation {
        @Override
        public String toString() {
            return "move-group " + deadLetters + " " + queue + " " + group + " " + count;
        }
    }

    /** Retries a dead letter with a new value, if it is still as it was seen. Answers 1 if it was, and otherwise 0. */
    record RepairJob(int queue, SeenJob seen, int value) implements JobOperation {
        @Override
        public String toString() {
            return "repair " + queue + " " + seen + " " + value;
        }
    }

    /**
     * Pushes a new value to the queue of a lease, as a call with this name that the job remembers. Answers {@code id}, {@code skipped} and
     * {@code remembered}.
     */
    record Call(Lease lease, String name, int value) implements JobOperation {
        @Override
        public String toString() {
            return "call " + lease + " " + name + " " + value;
        }
    }

    /** A query that answers with named fields. */
    sealed interface Show extends WorkOperation.Read {}

    /** Answers {@code state}, {@code pending}, {@code done} and {@code failed}. */
    record ShowBatch(String name) implements Show {
        @Override
        public String toString() {
            return "show-batch " + name;
        }
    }

    /** Answers {@code state}, {@code value} and any {@code result} and {@code saved}; for a dead letter also how it is {@code seen}. */
    record ShowItem(int queue, ItemId id) implements Show {
        @Override
        public String toString() {
            return "show-item " + queue + " " + id;
        }
    }

    /** Answers {@code items}, {@code maxLeased}, {@code rate} and {@code priority}; no field for a tenant that is not listed. */
    record ShowGroup(int queue, String group) implements Show {
        @Override
        public String toString() {
            return "show-group " + queue + " " + group;
        }
    }

    /** Answers the counters {@code acknowledged}, {@code cancelled} and {@code evicted}. */
    record ShowQueue(int queue) implements Show {
        @Override
        public String toString() {
            return "show-queue " + queue;
        }
    }
}
