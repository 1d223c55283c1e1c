package org.ftqueue.internal.wire;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/**
 * Arrays for messages that come and go, so that a connection holds none while nothing is on its way. Each thread has a few, which
 * stay in its processor's cache however many connections take turns. The array of a long message doubles as that arrives; all
 * lengths are powers of two, so that the next one grows through the same arrays.
 */
final class SpareArrays {
    static final byte[] NONE = new byte[0];

    /** Of the shortest. */
    static final int LENGTH = 1 << 16;

    private static final int LONGEST = 1 << 21;

    /** That a thread keeps, of all lengths. */
    private static final int MOST_BYTES = 1 << 22;

    private static final ThreadLocal<SpareArrays> OF_THREAD = ThreadLocal.withInitial(SpareArrays::new);

    /** By length. */
    private final List<Deque<byte[]>> arrays = new ArrayList<>();

    private int bytes;

    private SpareArrays() {
        for (int length = LENGTH; length <= LONGEST; length *= 2) {
            arrays.add(new ArrayDeque<>());
        }
    }

    /** One that nobody else uses, with room for at least so many bytes. */
    static byte[] take(int bytes) {
        if (bytes > LONGEST) {
            return new byte[bytes];
        }
        int length = Math.max(LENGTH, Integer.highestOneBit(2 * bytes - 1));
        SpareArrays own = OF_THREAD.get();
        byte[] array = own.ofLength(length).poll();
        if (array == null) {
            return new byte[length];
        }
        own.bytes -= length;
        return array;
    }

    /** To be called when nothing reads it any more. An array that {@link #take} did not make is left to the garbage collector. */
    static void giveBack(byte[] array) {
        if (array.length >= LENGTH && array.length <= LONGEST && Integer.bitCount(array.length) == 1) {
            SpareArrays own = OF_THREAD.get();
            if (own.bytes + array.length > MOST_BYTES
                    && own.ofLength(array.length).isEmpty()) {
                own.keepOneOfEachLength();
            }
            if (own.bytes + array.length <= MOST_BYTES) {
                own.ofLength(array.length).push(array);
                own.bytes += array.length;
            }
        }
    }

    /** One of each length always fits. Otherwise, after a burst of one length, each message of another would need a new array. */
    private void keepOneOfEachLength() {
        for (Deque<byte[]> ofLength : arrays) {
            while (ofLength.size() > 1) {
                bytes -= ofLength.removeLast().length;
            }
        }
    }

    private Deque<byte[]> ofLength(int length) {
        return arrays.get(Integer.numberOfTrailingZeros(length / LENGTH));
    }
}
