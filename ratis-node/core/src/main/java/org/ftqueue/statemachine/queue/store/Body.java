package org.ftqueue.statemachine.queue.store;

/**
 * Refers to the bytes of an item, and knows what a command may decide by. It does not give the bytes: only its {@link ItemStore} does,
 * after the command has run. Immutable.
 */
public interface Body {

    /** Returns how many bytes the item has. */
    int length();

    /** Returns whether the bytes are the canonical decimal text of an int. */
    boolean isInt();

    /** Returns a view without the first so many bytes; this body itself for 0. */
    Body after(int bytes);

    /** Returns a view of the first so many bytes. */
    Body before(int bytes);

    /** Returns the same body in a form that a record may keep after this command, since it holds no memory of other items. */
    Body retained();

    /** Returns the bytes of heap that a {@link #retained} body takes. */
    long heldBytes();
}
