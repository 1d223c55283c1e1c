package org.ftqueue.statemachine;

import org.ftqueue.api.Outcome;
import org.ftqueue.statemachine.machine.HeapSize;
import org.ftqueue.statemachine.machine.TextSize;

/**
 * The answers to consecutive request numbers, from the first that may be asked for again to the last that was executed.
 * A ring of arrays: every request of every session adds one and forgets one, and neither looks at an object from before.
 */
final class ReplyWindow {
    private static final int FIRST_CAPACITY = 4;

    /** This object and the headers of its arrays. */
    private static final int EMPTY_HEAP_BYTES = 128;

    /** One element of each array. */
    private static final int SLOT_HEAP_BYTES = 24;

    /** An outcome and its position, without the reply. */
    private static final int APPLIED_HEAP_BYTES = 48;

    /** An outcome and its optional position, without the hint. */
    private static final int REJECTED_HEAP_BYTES = 72;

    /** What belongs to a number stands at the number modulo the length, which is a power of two. */
    private Outcome[] outcomes;

    private long[] fingerprints;

    /** Bytes of this answer and of all that were ever remembered before it. */
    private long[] bytesThrough;

    /** Bytes of heap that each answer takes. */
    private int[] heapSizes;

    private long answerHeapBytes;
    private long forgottenThrough;
    private long next;
    private long bytesForgotten;
    private long bytesRemembered;

    /** An empty window: the next answer is that to the number behind {@code forgottenThrough}. */
    ReplyWindow(long forgottenThrough) {
        this(FIRST_CAPACITY);
        this.forgottenThrough = forgottenThrough;
        this.next = forgottenThrough + 1;
    }

    private ReplyWindow(int capacity) {
        outcomes = new Outcome[capacity];
        fingerprints = new long[capacity];
        bytesThrough = new long[capacity];
        heapSizes = new int[capacity];
    }

    ReplyWindow copy() {
        return withCapacity(outcomes.length);
    }

    private ReplyWindow withCapacity(int capacity) {
        ReplyWindow copy = new ReplyWindow(capacity);
        copy.forgottenThrough = forgottenThrough;
        copy.next = next;
        copy.answerHeapBytes = answerHeapBytes;
        copy.bytesForgotten = bytesForgotten;
        copy.bytesRemembered = bytesRemembered;
        for (long number = forgottenThrough + 1; number < next; number++) {
            copy.outcomes[copy.at(number)] = outcomes[at(number)];
            copy.fingerprints[copy.at(number)] = fingerprints[at(number)];
            copy.bytesThrough[copy.at(number)] = bytesThrough[at(number)];
            copy.heapSizes[copy.at(number)] = heapSizes[at(number)];
        }
        return copy;
    }

    /** The number whose answer is remembered next. */
    long next() {
        return next;
    }

    /** Every answer up to this number is forgotten. */
    long forgottenThrough() {
        return forgottenThrough;
    }

    int size() {
        return (int) (next - 1 - forgottenThrough);
    }

    /** Of all answers that it holds. */
    long bytes() {
        return bytesRemembered - bytesForgotten;
    }

    /** Returns the bytes of the answers that {@link #forget} would drop for this number. */
    long bytesThrough(long number) {
        long last = Math.min(number, next - 1);
        return last <= forgottenThrough ? 0 : bytesThrough[at(last)] - bytesForgotten;
    }

    /** Returns the bytes of heap that this window and its answers take. Differs between replicas, since arrays never shrink. */
    long heapBytes() {
        return EMPTY_HEAP_BYTES + (long) SLOT_HEAP_BYTES * outcomes.length + answerHeapBytes;
    }

    boolean holds(long number) {
        return number > forgottenThrough && number < next;
    }

    /** Of a number that it holds. */
    Outcome outcome(long number) {
        return outcomes[at(number)];
    }

    /** Of a number that it holds. */
    long fingerprint(long number) {
        return fingerprints[at(number)];
    }

    /** Remembers the answer to the next number. */
    void remember(long fingerprint, Outcome outcome) {
        if (size() == outcomes.length) {
            ReplyWindow larger = withCapacity(2 * outcomes.length);
            outcomes = larger.outcomes;
            fingerprints = larger.fingerprints;
            bytesThrough = larger.bytesThrough;
            heapSizes = larger.heapSizes;
        }
        int at = at(next);
        bytesRemembered += bytes(outcome);
        outcomes[at] = outcome;
        fingerprints[at] = fingerprint;
        bytesThrough[at] = bytesRemembered;
        heapSizes[at] = (int) heapBytes(outcome);
        answerHeapBytes += heapSizes[at];
        next++;
    }

    /** Forgets up to this number, but nothing that was not remembered yet. */
    void forget(long through) {
        long last = Math.min(through, next - 1);
        bytesForgotten += bytesThrough(last);
        while (forgottenThrough < last) {
            forgottenThrough++;
            outcomes[at(forgottenThrough)] = null;
            answerHeapBytes -= heapSizes[at(forgottenThrough)];
        }
    }

    private int at(long number) {
        return (int) number & outcomes.length - 1;
    }

    private static long heapBytes(Outcome outcome) {
        if (outcome instanceof Outcome.Applied applied) {
            // Empty replies share one array.
            return APPLIED_HEAP_BYTES + (applied.reply().length == 0 ? 0 : HeapSize.bytes(applied.reply().length));
        }
        return outcome instanceof Outcome.Rejected rejected ? REJECTED_HEAP_BYTES + TextSize.of(rejected.hint()) : 0;
    }

    private static int bytes(Outcome outcome) {
        if (outcome instanceof Outcome.Applied applied) {
            return applied.reply().length;
        }
        return outcome instanceof Outcome.Rejected rejected ? rejected.hint().length() : 0;
    }
}
