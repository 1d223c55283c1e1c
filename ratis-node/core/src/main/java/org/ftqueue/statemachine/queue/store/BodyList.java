package org.ftqueue.statemachine.queue.store;

import java.io.DataOutputStream;
import java.io.IOException;
import java.util.Iterator;
import java.util.function.IntConsumer;

/**
 * Bodies in first-in, first-out order, without a record for each. Only the last two methods take linear time. One thread
 * may change it while others read its copies.
 */
public interface BodyList {

    /** Returns how many bodies it has. */
    long size();

    /** Returns the sum of their lengths. */
    long bytes();

    /** Returns the bytes of heap that they take. */
    long heldBytes();

    /** Adds the bytes of a push, which must not change afterwards. */
    void add(byte[] bytes);

    /** Adds a body of the same store. */
    void add(Body body);

    /**
     * Returns the first body. It is valid until the command ends; see {@link Body#retained}.
     *
     * @throws IllegalStateException if there is none
     */
    Body first();

    /** Removes and returns what {@link #first} returns. */
    Body removeFirst();

    /** Returns the bodies from this index on, which must be below the size. Each is valid as that of {@link #first}. */
    Iterator<Body> from(long index);

    /** Returns a list with the same bodies. Both may be removed from, but only one of them may be added to. */
    BodyList copy();

    /** Undoes what was added to a copy that is no longer used, so that this list may be added to again. */
    void forgetCopy();

    /** Passes the length of each body to {@code lengths}, in order. */
    void forEachLength(IntConsumer lengths);

    /** Writes what {@link ItemStore#readList} reads. */
    void writeTo(DataOutputStream out) throws IOException;
}
