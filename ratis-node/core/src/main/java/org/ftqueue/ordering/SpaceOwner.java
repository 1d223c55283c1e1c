package org.ftqueue.ordering;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.ftqueue.api.Label;
import org.ftqueue.report.LargestQueues;
import org.ftqueue.report.RejectionHints;

/**
 * A holder of heap and disk. Every byte of the state has exactly one.
 *
 * @param queue empty for a part of the state that serves no single queue. A destroyed queue still owns its batches and schedules
 * @param parts not empty
 * @param groups of a fair queue, those that hold most of its heap and of its disk
 */
public record SpaceOwner(Optional<Label> queue, List<Part> parts, List<GroupShare> groups) {
    /** An owner without groups. */
    public SpaceOwner(Optional<Label> queue, List<Part> parts) {
        this(queue, parts, List.of());
    }

    /** What one group holds of the items of a fair queue; the name is empty for the items without a group. */
    public record GroupShare(Optional<Label> name, long items, Part space) {
        private String describe() {
            return RejectionHints.LARGEST_GROUP
                    + name.map(label -> "'" + label + "'").orElse("the unnamed one") + ", with " + items
                    + (items == 1 ? " item" : " items");
        }
    }

    /** What takes the space, with the remedy that frees it. */
    public enum Kind {
        /** Also the queue itself, its unique keys and its ledger. */
        ITEMS("items", "consume or purge them"),
        DONE_ITEMS("done items", "'ftq queue set LABEL --keep-done 0' deletes them"),
        PUSH_KEYS("push keys", "wait until they expire, or destroy the queue"),
        BATCHES("batches", "'ftq batch remove --then LABEL' removes them"),
        SCHEDULES("schedules", "'ftq schedule remove' removes them"),
        TIMERS("the timers of queues", "destroy unused queues"),
        TOKENS("remembered SQS requests", "wait until they expire"),
        SERIALS("the serials of once", "they take at most 3 MiB"),
        SESSIONS("sessions", "'ftq session list' shows them"),
        CHAT("chat accounts and messages", "receive the messages, or delete accounts"),
        ACCESS("grants and access keys", "revoke unused ones");

        private final String words;
        private final String remedy;

        Kind(String words, String remedy) {
            this.words = words;
            this.remedy = remedy;
        }
    }

    /** The bytes of one kind. Those on disk are its chunks, and at most its heap in a snapshot. */
    public record Part(Kind kind, long heapBytes, long diskBytes) {
        /** Returns a part without chunks. */
        public static Part inHeap(Kind kind, long bytes) {
            return new Part(kind, bytes, bytes);
        }

        long bytes(boolean heap) {
            return heap ? heapBytes : diskBytes;
        }
    }

    /** The queues that each hold less than a hundredth of the state's heap, or of its disk, with their bytes together. */
    public record SmallQueues(int count, long bytes) {
        public static final SmallQueues NONE = new SmallQueues(0, 0);

        /** Returns the words that name them, and the remedy. */
        public String describe(boolean heap) {
            return count + " small queues hold " + size(bytes, heap)
                    + " together; consume their items, destroy unused queues, or use one fair queue";
        }
    }

    /** The owners that hold most heap and most disk, the small queues by heap and by disk, and the largest among the queues. */
    public record Largest(
            SpaceOwner ofHeap,
            SpaceOwner ofDisk,
            SmallQueues smallInHeap,
            SmallQueues smallOnDisk,
            LargestQueues queues) {}

    /** Returns the owner of a part that serves no single queue. */
    public static SpaceOwner shared(Kind kind, long bytes) {
        return new SpaceOwner(Optional.empty(), List.of(Part.inHeap(kind, bytes)));
    }

    /** Returns its bytes of heap, or else of disk. */
    public long bytes(boolean heap) {
        long bytes = 0;
        for (Part part : parts) {
            bytes += part.bytes(heap);
        }
        return bytes;
    }

    /** Returns the words that name it as the largest holder of heap, or else of disk, and the remedy for its largest part. */
    public String describe(boolean heap) {
        Part most = parts.get(0);
        for (Part part : parts) {
            most = part.bytes(heap) > most.bytes(heap) ? part : most;
        }
        String size = size(bytes(heap), heap);
        String holder = queue.isPresent()
                ? "queue '" + queue.get() + "' holds most, " + size + ", mainly in " + most.kind().words
                : most.kind().words + " hold most, " + size;
        Optional<GroupShare> largest = most.kind() == Kind.ITEMS
                ? groups.stream()
                        .max(Comparator.comparingLong(group -> group.space().bytes(heap)))
                : Optional.empty();
        return holder + "; " + most.kind().remedy
                + largest.map(GroupShare::describe).orElse("");
    }

    private static String size(long bytes, boolean heap) {
        return (bytes < 1 << 20 ? (bytes >> 10) + " KiB" : (bytes >> 20) + " MiB") + (heap ? " of heap" : " of disk");
    }
}
