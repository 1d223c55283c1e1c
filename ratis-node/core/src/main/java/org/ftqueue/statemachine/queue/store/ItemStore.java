package org.ftqueue.statemachine.queue.store;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import org.ftqueue.internal.wire.queue.QueueReplies;

/**
 * Holds the bodies of the items that a replica has in its heap; it knows no {@link ColdBody}. Commands of clients add, move and drop
 * bodies; they read only checkpoints, and attributes for a fair queue. Bytes come out into a reply after its command has run, into a
 * search of a frozen state, into a chunk, and into a snapshot.
 *
 * <p>The same calls must give the same snapshot on every node. The methods that take a body may be called by any thread; the
 * others by the thread that applies entries.
 */
public interface ItemStore extends QueueReplies.Bodies<Body> {

    /** Returns a retained body with the bytes of a push, which must not change afterwards. */
    Body add(byte[] bytes);

    /** Returns a body that is part of an array which never changes. It is not {@link Body#retained}. */
    Body view(byte[] array, int offset, int length);

    /** Returns where a body that {@link #view} returned begins in its array. */
    int offsetOf(Body body);

    /** Returns the bytes of a body, which nobody may change. A large or retained body is not copied. */
    byte[] bytesOf(Body body);

    /** Returns an empty list. */
    BodyList newList();

    /** Writes a body into a snapshot. */
    void write(DataOutputStream out, Body body) throws IOException;

    /**
     * Returns a retained body from what {@link #write} wrote.
     *
     * @throws IOException also if the snapshot is damaged
     */
    Body read(DataInputStream in) throws IOException;

    /**
     * Returns a list from what {@link BodyList#writeTo} wrote.
     *
     * @throws IOException also if the snapshot is damaged
     */
    BodyList readList(DataInputStream in) throws IOException;
}
