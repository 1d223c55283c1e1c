package org.ftqueue.statemachine.machine;

/**
 * Sizes of objects in bytes, on a 64-bit JVM with compressed references (a heap below 32 GiB). The state machines add these up to
 * say how much heap they hold; {@code HeldBytesTest} compares the sums with a walk of the real objects.
 */
public final class HeapSize {
    /** One node of a tree map or tree set, of the JDK or of PCollections. */
    public static final long TREE_NODE = 40;

    /** A boxed {@code long}. */
    public static final long BOXED_LONG = 24;

    /** An object with one field: a boxed {@code int}, an {@code Optional}, a {@code Label} without its bytes. */
    public static final long WRAPPER = 16;

    private static final int ARRAY_HEADER = 16;
    private static final int ALIGNMENT = 8;

    private HeapSize() {}

    /** Returns the size of a byte array of this length. */
    public static long bytes(int length) {
        return (ARRAY_HEADER + length + ALIGNMENT - 1L) & -ALIGNMENT;
    }
}
