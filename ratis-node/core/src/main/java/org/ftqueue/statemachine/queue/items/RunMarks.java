package org.ftqueue.statemachine.queue.items;

import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.ftqueue.internal.wire.WireReader;
import org.ftqueue.statemachine.machine.HeapSize;

/**
 * Marks every {@value #RUNS_PER_MARK}th run of {@link MovedIds}, so that a search for one id decodes few. The jobs of a fair queue end out
 * of the order of their ids: each chunk of its done items has thousands of runs, and most chunks span any given id. Derived and immutable.
 */
final class RunMarks {

    static final RunMarks NONE = new RunMarks(new int[0], new long[0]);

    private static final int RUNS_PER_MARK = 128;

    /** Where each marked run begins in the packed bytes, ascending. */
    private final int[] offsets;

    /** The number after the run that precedes it. */
    private final long[] ends;

    /** The runs of one origin: a range of the packed bytes, and the number from which the first counts. */
    record Range(int from, int to, long lowest) {}

    private RunMarks(int[] offsets, long[] ends) {
        this.offsets = offsets;
        this.ends = ends;
    }

    static RunMarks of(byte[] packed, List<Range> origins) {
        IntStream.Builder offsets = IntStream.builder();
        LongStream.Builder ends = LongStream.builder();
        for (Range origin : origins) {
            WireReader runs = new WireReader(packed, origin.from(), origin.to() - origin.from());
            long end = origin.lowest();
            for (int run = 1; runs.remaining() > 0; run++) {
                if (run % RUNS_PER_MARK == 0) {
                    offsets.add(origin.to() - runs.remaining());
                    ends.add(end);
                }
                end += runs.varint("distance") + runs.varint("length");
            }
        }
        int[] marked = offsets.build().toArray();
        return marked.length == 0 ? NONE : new RunMarks(marked, ends.build().toArray());
    }

    /** Returns whether a run has this number, which must be within the lowest and the highest of the origin. */
    boolean has(byte[] packed, Range origin, long number) {
        int from = origin.from();
        long end = origin.lowest();
        for (int mark = 0; mark < offsets.length && offsets[mark] < origin.to(); mark++) {
            if (offsets[mark] > from && ends[mark] <= number) {
                from = offsets[mark];
                end = ends[mark];
            }
        }
        WireReader runs = new WireReader(packed, from, origin.to() - from);
        long first = end;
        while (end <= number) {
            first = end + runs.varint("distance");
            end = first + runs.varint("length");
        }
        return number >= first;
    }

    long heldBytes() {
        return offsets.length == 0
                ? 0
                : 24 + HeapSize.bytes(Integer.BYTES * offsets.length) + HeapSize.bytes(Long.BYTES * ends.length);
    }
}
