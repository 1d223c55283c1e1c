package org.ftqueue.it.bench;

import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

/** Connections to a system that is measured. */
public interface Target extends AutoCloseable {

    /** Pushes one small item; the slot chooses connection and queue. Completes when it is acknowledged. */
    CompletableFuture<?> push(int slot);

    /** A system whose items can have any size. */
    interface OfItems extends Target {
        byte[] SMALL = {0, 0, 4, 2};

        /** Pushes this item. */
        CompletableFuture<?> push(int slot, byte[] item);

        @Override
        default CompletableFuture<?> push(int slot) {
            return push(slot, SMALL);
        }

        /** Pushes so many of them as fast as it goes. Completes when all are acknowledged. */
        default CompletableFuture<?> push(int slot, byte[] item, int count) {
            return CompletableFuture.allOf(IntStream.range(0, count)
                    .mapToObj(pushed -> push(slot, item))
                    .toArray(CompletableFuture<?>[]::new));
        }
    }

    /** A system from which items are taken one by one. */
    interface Queues extends Target {
        /** Takes the item that this slot pushed last, or the first of its queue where that is the same work. */
        CompletableFuture<?> pop(int slot);
    }

    /** A system that gives items out until their work is done. */
    interface Workers extends Target {
        /** Acknowledges the item that this slot has, if it has one, and takes the next. */
        CompletableFuture<?> work(int slot);
    }

    /** A system that can be asked. */
    interface Readable extends Target {
        /** Asks how large the slot's queue is, or as little; the answer knows everything that was acknowledged before. */
        CompletableFuture<?> read(int slot);
    }

    /** A system whose queues can be emptied. */
    interface Purgeable extends Target {
        /** Deletes the items of all queues, except those that workers hold. Blocks. */
        void purge() throws Exception;
    }

    @Override
    void close();
}
