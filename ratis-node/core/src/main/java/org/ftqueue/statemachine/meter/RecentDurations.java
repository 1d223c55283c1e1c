package org.ftqueue.statemachine.meter;

import org.ftqueue.api.RecentJobs.Percentiles;
import org.ftqueue.statemachine.machine.HeapSize;

/**
 * A histogram of the durations in this period and the one before. Each power of two has eight buckets, so the middle of a bucket is
 * within 1/16 of its values. Only the buckets from the shortest to the longest duration take memory.
 */
final class RecentDurations {
    /** Longer durations, of more than 24 days, count as this. */
    private static final long LONGEST_MILLIS = Integer.MAX_VALUE;

    private static final int PRECISION_BITS = 3;
    private static final int OBJECT_BYTES = 24;
    private static final int PERIOD_BYTES = 40;

    private Period current = new Period();
    private Period previous = new Period();

    private static final class Period {
        int[] counts = new int[0];
        int firstBucket;
        long count;
        long maxMillis;

        int countOf(int bucket) {
            return covers(bucket) ? counts[bucket - firstBucket] : 0;
        }

        boolean covers(int bucket) {
            return bucket >= firstBucket && bucket < firstBucket + counts.length;
        }

        void extendTo(int bucket) {
            int oldFirst = count == 0 ? bucket : firstBucket;
            firstBucket = Math.min(oldFirst, bucket);
            int[] wider = new int[Math.max(oldFirst + counts.length, bucket + 1) - firstBucket];
            System.arraycopy(counts, 0, wider, oldFirst - firstBucket, counts.length);
            counts = wider;
        }

        long heldBytes() {
            return PERIOD_BYTES + HeapSize.bytes(counts.length * Integer.BYTES);
        }
    }

    /** Adds a duration that is not negative. */
    void add(long millis) {
        int bucket = bucketOf(Math.min(millis, LONGEST_MILLIS));
        if (!current.covers(bucket)) {
            current.extendTo(bucket);
        }
        current.counts[bucket - current.firstBucket]++;
        current.count++;
        current.maxMillis = Math.max(current.maxMillis, millis);
    }

    private static int bucketOf(long millis) {
        int shift = Math.max(0, Long.SIZE - 1 - Long.numberOfLeadingZeros(millis) - PRECISION_BITS);
        return (shift << PRECISION_BITS) + (int) (millis >> shift);
    }

    private static long middleOf(int bucket) {
        int shift = Math.max(0, (bucket >> PRECISION_BITS) - 1);
        long lowest = (long) (bucket - (shift << PRECISION_BITS)) << shift;
        return lowest + (1L << shift) / 2;
    }

    /** Begins a period, and forgets the one before the last. */
    void rotate() {
        previous = current;
        current = new Period();
    }

    long count() {
        return current.count + previous.count;
    }

    Percentiles percentiles() {
        return count() == 0
                ? Percentiles.NONE
                : new Percentiles(count(), percentile(50), percentile(95), percentile(99), maxMillis());
    }

    private long maxMillis() {
        return Math.max(current.maxMillis, previous.maxMillis);
    }

    /** Uses the nearest rank. */
    private long percentile(int percent) {
        long rank = (count() * percent + 99) / 100;
        int bucket = -1;
        long seen = 0;
        while (seen < rank) {
            bucket++;
            seen += (long) current.countOf(bucket) + previous.countOf(bucket);
        }
        return rank == count() ? maxMillis() : Math.min(middleOf(bucket), maxMillis());
    }

    long heldBytes() {
        return OBJECT_BYTES + current.heldBytes() + previous.heldBytes();
    }
}
