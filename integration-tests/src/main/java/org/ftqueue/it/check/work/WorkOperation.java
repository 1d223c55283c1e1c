package org.ftqueue.it.check.work;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.ItemState;
import org.ftqueue.api.Lease;
import org.ftqueue.api.Rate;

/** What a worker, or who has work for one, asks of the queues. How each reads as text: {@link WorkHistoryText}. */
public sealed interface WorkOperation
        permits WorkOperation.Push,
                WorkOperation.Take,
                WorkOperation.Settlement,
                WorkOperation.Transaction,
                WorkOperation.Purge,
                WorkOperation.ById,
                WorkOperation.SetPaused,
                WorkOperation.SetPace,
                WorkOperation.Read,
                JobOperation {

    /** What it does, one after the other. */
    default Stream<WorkOperation> steps() {
        return Stream.of(this);
    }

    /**
     * Answers how many items are ready, or -1 if an item with this key was stored before.
     *
     * @param values each pushed once in the life of a history
     * @param key    for ever, as long as a history lasts
     * @param forIds whether it also answers the ids of the items; from level 3 on
     * @param group  from level 3 on
     * @param job    from level 4 on
     */
    record Push(
            int queue,
            List<Integer> values,
            long delayMillis,
            Optional<String> key,
            Optional<String> group,
            boolean forIds,
            JobOptions job)
            implements WorkOperation {
        /** A push without a batch and a unique key. */
        public Push(
                int queue,
                List<Integer> values,
                long delayMillis,
                Optional<String> key,
                Optional<String> group,
                boolean forIds) {
            this(queue, values, delayMillis, key, group, forIds, JobOptions.NONE);
        }

        public Push {
            values = List.copyOf(values);
            Objects.requireNonNull(key, "key");
        }

        @Override
        public String toString() {
            return "push " + queue + " " + joined(values) + (delayMillis > 0 ? " delay " + delayMillis : "")
                    + key.map(name -> " key " + name).orElse("")
                    + group.map(name -> " group " + name).orElse("") + job + (forIds ? " ids" : "");
        }
    }

    /**
     * Answers with leased items of the first of these queues that has any.
     *
     * @param leaseMillis 0 to remove them at once
     * @param forIds      whether the items come with their records; from level 3 on
     */
    record Take(List<Integer> queues, int count, long leaseMillis, boolean forIds) implements WorkOperation {
        public Take {
            queues = List.copyOf(queues);
        }

        @Override
        public String toString() {
            return "take " + joined(queues) + " " + count + " " + leaseMillis + (forIds ? " ids" : "");
        }
    }

    /** What becomes of an item that was taken. */
    sealed interface Settlement extends WorkOperation {
        Lease lease();
    }

    /**
     * Finishes an item.
     *
     * @param result from level 4 on; with one, it answers 1 if the result is kept, and so does its transaction
     * @param keeps  from level 9 on: whether it asks that the item is kept with its result
     */
    record Acknowledge(Lease lease, Optional<Integer> result, boolean keeps) implements Settlement {
        public Acknowledge(Lease lease, Optional<Integer> result) {
            this(lease, result, false);
        }

        public Acknowledge(Lease lease) {
            this(lease, Optional.empty());
        }

        @Override
        public String toString() {
            return "ack " + lease + result.map(value -> " result " + value).orElse("") + (keeps ? " keep" : "");
        }
    }

    /** Whether a release or a rejection is sent with its own opcode, or as a {@code GiveBack} of level 3. */
    enum Form {
        PLAIN(""),
        WITH_REASON(" reason"),
        /** Only of a release. */
        UNCOUNTED(" uncounted"),
        /** Only of a release, from level 9 on: the job forgets its calls. */
        FORGETTING(" forgetting");

        private final String suffix;

        Form(String suffix) {
            this.suffix = suffix;
        }
    }

    record Release(Lease lease, long delayMillis, Form form) implements Settlement {
        @Override
        public String toString() {
            return "release " + lease + " " + delayMillis + form.suffix;
        }
    }

    record Extend(Lease lease, long leaseMillis) implements Settlement {
        @Override
        public String toString() {
            return "extend " + lease + " " + leaseMillis;
        }
    }

    record Reject(Lease lease, Form form) implements Settlement {
        @Override
        public String toString() {
            return "reject " + lease + form.suffix;
        }
    }

    /** @param operations pushes and settlements; from level 4 on, also openings and closings of batches */
    record Transaction(List<WorkOperation> operations) implements WorkOperation {
        public Transaction {
            operations = List.copyOf(operations);
        }

        @Override
        public Stream<WorkOperation> steps() {
            return operations.stream();
        }

        @Override
        public String toString() {
            return operations.stream().map(Object::toString).collect(Collectors.joining(" + ", "all ", ""));
        }
    }

    /** Answers how many items it threw away, ready or not. */
    record Purge(int queue) implements WorkOperation {
        @Override
        public String toString() {
            return "purge " + queue;
        }
    }

    // ---- from level 3 on

    /** Names items by their ids, and answers the state in which it found each. */
    sealed interface ById extends WorkOperation {
        int queue();

        List<ItemId> ids();
    }

    /** Removes items of the queue, and dead letters of it. */
    record Delete(int queue, List<ItemId> ids) implements ById {
        public Delete {
            ids = List.copyOf(ids);
        }

        @Override
        public String toString() {
            return "delete " + queue + " " + joined(ids);
        }
    }

    /** Returns the items that it finds dead to their queue, and makes those ready that it finds delayed. */
    record Retry(int queue, List<ItemId> ids) implements ById {
        public Retry {
            ids = List.copyOf(ids);
        }

        @Override
        public String toString() {
            return "retry " + queue + " " + joined(ids);
        }
    }

    /** Pauses or resumes a queue. Answers 1, or 0 if that changed nothing. */
    record SetPaused(int queue, boolean paused) implements WorkOperation {
        @Override
        public String toString() {
            return (paused ? "pause " : "resume ") + queue;
        }
    }

    /**
     * Limits the deliveries of a queue. A history has none with an unknown outcome.
     *
     * @param maxLeased 0 for no limit
     */
    record SetPace(int queue, Rate rate, int maxLeased) implements WorkOperation {
        @Override
        public String toString() {
            return "pace " + queue + " " + rate + " " + maxLeased;
        }
    }

    // ---- from level 6 on, and only in a history of jobs

    /** Stores a value with a leased job. Answers 1, or 0 for a progress that was dropped. */
    record Checkpoint(Lease lease, String name, int value) implements Settlement {
        /** The name under which a history has the progress. It is sent alone. */
        public static final String PROGRESS = "progress";

        public boolean isProgress() {
            return name.equals(PROGRESS);
        }

        /** Returns the field {@code saved} of a job with these values, such as {@code a:5/b:7}; empty if there are none. */
        public static Optional<String> field(Map<String, ?> values) {
            return values.entrySet().stream()
                    .map(each -> each.getKey() + ":" + each.getValue())
                    .sorted()
                    .reduce((left, right) -> left + "/" + right);
        }

        @Override
        public String toString() {
            return "checkpoint " + lease + " " + name + " " + value;
        }
    }

    /** Ends the items that it finds ready, delayed or leased. */
    record Cancel(int queue, List<ItemId> ids) implements ById {
        public Cancel {
            ids = List.copyOf(ids);
        }

        @Override
        public String toString() {
            return "cancel " + queue + " " + joined(ids);
        }
    }

    /** As {@link Retry}, and drops the checkpoints of the items that it retries. */
    record RetryFromStart(int queue, List<ItemId> ids) implements ById {
        public RetryFromStart {
            ids = List.copyOf(ids);
        }

        @Override
        public String toString() {
            return "restart " + queue + " " + joined(ids);
        }
    }

    // ---- queries

    /** An ordered query. It changes nothing. */
    sealed interface Read extends WorkOperation permits ListItems, JobOperation.Show {}

    /**
     * Reads the first page of the items of a queue.
     *
     * @param state empty for all states
     */
    record ListItems(int queue, int count, Optional<ItemState> state) implements Read {
        @Override
        public String toString() {
            return "list " + queue + " " + count
                    + state.map(only -> " state " + only.word()).orElse("");
        }
    }

    private static String joined(List<?> elements) {
        return elements.stream().map(String::valueOf).collect(Collectors.joining(","));
    }
}
