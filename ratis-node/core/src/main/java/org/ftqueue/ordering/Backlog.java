package org.ftqueue.ordering;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntPredicate;
import java.util.function.IntToLongFunction;
import java.util.function.Supplier;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Reason;
import org.jspecify.annotations.Nullable;

/**
 * Lets a leader move items between the heap and {@link Chunks}. It writes the commands that do so, for envelopes of the kind BACKLOG;
 * they take effect on all replicas when they are applied, and do nothing if the state has changed in their way. No method changes the
 * state. Callable from any thread where the state is shared.
 */
public interface Backlog {

    /** The answer to a request that needs items which are on disk. It has changed nothing, and its number is still free. */
    Outcome NOT_LOADED = Outcome.rejected(Reason.BUSY, "its items are being read from disk; send this request again");

    /** The value of {@link View#spills}' {@code keptBytes} for a queue that keeps all that was loaded. */
    long KEEP_ALL = Long.MAX_VALUE;

    /** More than any heap holds, and small enough to be added up. */
    long UNBOUNDED_BYTES = 1L << 40;

    /** The number of neighbouring queues in a {@linkplain View#window window}. */
    int WINDOW_QUEUES = 2_048;

    /** The id at which a pass over all queues begins. */
    int FIRST_WINDOW = Integer.MIN_VALUE;

    /**
     * Describes the heap after one entry.
     *
     * @param movableBytes of heap that spills could free
     * @param anyChunk     whether the state has ever made a chunk
     * @param anyWant      whether {@link #takeWants} has something
     * @param manyWait     whether so many items wait behind their groups that they must go to disk, however little heap they take
     * @param anyFair      whether a queue may be fair, so that a push may take a record for each of its items
     */
    record Memory(long movableBytes, boolean anyChunk, boolean anyWant, boolean manyWait, boolean anyFair) {}

    /**
     * Says that a request has used a queue with items on disk.
     *
     * @param count how many of the first ready items it waits for; 0 if it does not
     * @param ids   of the items that it waits for; with a count, it waits for the bodies of these leased items instead
     * @param place the number of the item that it waits for, in a queue with groups or a missing chunk; or -1. A transaction that was
     *              undone may have freed that item's group itself, or passed that chunk
     */
    record Want(int queueId, int count, List<ItemId> ids, long place) {
        /** In place of a count: a task waits for the first item, and must not fill the heap. */
        public static final int OF_TASK = -1;

        /** A want that concerns no group. */
        public Want(int queueId, int count, List<ItemId> ids) {
            this(queueId, count, ids, -1);
        }

        /** Returns whether a request or a task waits. */
        public boolean isUrgent() {
            return count != 0 || !ids.isEmpty();
        }
    }

    /**
     * Brings items back into the heap. Holds no part of the state.
     *
     * @param bytes by which the heap grows, about
     * @param read  starts to read chunks; the future fails only for a fault in the program
     * @param searches whether a request among groups waits only for the queue's list, and for no item that was held back
     */
    record Load(long bytes, Supplier<CompletableFuture<Loaded>> read, boolean searches) {}

    /**
     * The end of a {@link Load}.
     *
     * @param commands to be ordered one after the other
     * @param whole    false if a chunk was not to be had
     */
    record Loaded(List<byte[]> commands, boolean whole) {}

    /**
     * Describes what is on disk.
     *
     * @param items   whose bodies are in chunks
     * @param bytes   of these bodies
     * @param stalled one line for each of the first queues whose next chunk no node has
     * @param stalledQueues how many such queues there are
     * @param stoppedSearches how many queues have reached their {@linkplain View#searchLimits limit}
     */
    record Figures(long items, long bytes, List<String> stalled, int stalledQueues, int stoppedSearches) {}

    /**
     * Names the chunk whose items {@code skip-lost} would delete.
     *
     * @param stalled whether its queue is stalled there now; otherwise time alone may stall it there before the command is applied
     */
    record Skip(ChunkName chunk, boolean stalled) {}

    /** Returns the figures of the heap, in constant time. */
    Memory memory();

    /**
     * Returns the most bytes of chunks that applying this command may write, or {@link #UNBOUNDED_BYTES}. Reads no state, and takes no
     * lock.
     */
    long mostSpilledBytes(byte[] command);

    /** Returns what was wanted since the last call. Their number is bounded: a request that is left out is submitted again anyway. */
    List<Want> takeWants();

    /** Returns the queues as they are now, in constant time. A view keeps items in the heap, so it must be dropped soon. */
    View view();

    /**
     * A bounded part of the queues.
     *
     * @param view   passes over that part only
     * @param nextId where the next window begins; {@link #FIRST_WINDOW} after the last
     * @param count  of the windows in one pass over all queues
     */
    record Window(View view, int nextId, int count) {}

    /** The sizes of the done items and finished batches, which the state keeps only to show them. Holds no part of the state. */
    interface History {
        /** Returns whether all queues are counted. */
        boolean isComplete();

        long heapBytes();

        long diskBytes();

        /** Returns commands that evict the oldest of it, from the largest queues, until about so much heap is left. */
        List<byte[]> shrinkHeap(long mostBytes);

        /** The same for the disk. */
        List<byte[]> shrinkDisk(long mostBytes);
    }

    /** Frozen queues. No method blocks; all but the first two and {@link #load} pass over all its queues. */
    interface View {

        /** Returns at most {@link #WINDOW_QUEUES} queues from this id on, and a few hundred large ones that were written lately. */
        Window window(int fromId);

        /**
         * Counts the next window of the queues that keep done items.
         *
         * @param begun the incomplete result of the last call, which must not be used again; null begins a pass
         */
        History history(@Nullable History begun);

        /**
         * Returns commands that move items to disk: first the ends of queues that have chunks already, then the largest.
         *
         * @param freedBytes how much heap is to be freed at least
         * @param mostBytes  how much the commands move at most, about
         * @param chunkBytes the length of a full chunk
         * @param keptBytes  by queue id, how much of the first ready items stays in the heap
         * @param keepsList  by queue id, whether all that was loaded of its list stays, also beyond {@code keptBytes}
         */
        List<byte[]> spills(
                long freedBytes, long mostBytes, int chunkBytes, IntToLongFunction keptBytes, IntPredicate keepsList);

        /**
         * Returns what a request waits for, and what lets the queue have about so many bytes of ready items in the heap. The list is
         * empty if nothing is needed, and otherwise has one element.
         */
        List<Load> load(Want want, long aheadBytes);

        /**
         * Returns loads that nobody waits for: of the next chunks of stalled queues, of what keeps a mostly dead chunk on disk, of
         * items that have failed on disk, and of small chunks that become one.
         *
         * @param mostBytes of all but the first kind together
         * @param mostParts up to so many references to chunks, small ones stay as they are
         * @param busy      by queue id, whether work can be put off because consumers may make it needless
         * @param mayGrow whether the texts of failures may go from the heap to the disk
         */
        List<Load> tidy(long mostBytes, int chunkBytes, long mostParts, IntPredicate busy, boolean mayGrow);

        /**
         * Returns the commands that stop long searches among groups where they are, or that let them go on.
         *
         * @param leastHeldBack a search stops if it holds so many items back; {@link Long#MAX_VALUE} unless the heap is short
         * @param mostHeapBytes a search also stops if the tracked items of its queue take more, which a full disk cannot take over
         */
        List<byte[]> searchLimits(long leastHeldBack, long mostHeapBytes);

        /** Returns what is on disk. */
        Figures figures();

        /** Returns how many items on disk have an index entry. */
        long indexEntries();
    }
}
