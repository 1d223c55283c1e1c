package org.ftqueue.ordering.space;

import org.ftqueue.ordering.Claim;

/**
 * The space beyond the limit for pushes, of a heap or a disk that has reached that limit. The more of it is used, the fewer purposes
 * it serves, so that its end is left to small queues and to consumers. {@code docs/full-cluster.md} shows these rules as a table.
 *
 * @param usedBytes   may exceed the size
 * @param description says what is short, as the start of a sentence
 */
public record Reserve(Resource resource, long usedBytes, long sizeBytes, String description) {
    private static final int WHOLE = 8;

    // In eighths of the reserve.
    private static final int LEASES_ARE_PACED = 2;
    private static final int REWRITES_END = 4;
    private static final int SMALL_QUEUES_END = 6;

    /** A queue is small while the rest of the reserve is so many times its size. The more queues grow, the less each gets. */
    private static final int REST_FOR_A_SMALL_QUEUE = 4;

    /** What is short. */
    public enum Resource {
        HEAP,
        DISK
    }

    /** Returns whether the reserve serves this claim. */
    public boolean allows(Claim claim) {
        boolean disk = resource == Resource.DISK;
        return switch (claim.purpose()) {
            case DATA -> allowsUntil(0, claim);
            case TEXT -> allowsUntil(1, claim);
            case NEW_QUEUE -> allowsUntil(2, claim);
            case REWRITE -> allowsUntil(REWRITES_END, claim);
            case RESULT_RECORDS -> disk || allowsUntil(REWRITES_END, claim);
            case GAPS -> disk || allowsUntil(WHOLE - 1, claim);
            case FIRST_LEASES -> disk || !isExhausted();
            case FURTHER_LEASES, INDEXED_LEASES, ANSWER, LOST_LEASE -> true;
        };
    }

    /** Returns whether this claim is for leases that must keep pace with acknowledgements. A failed delivery takes space. */
    public boolean paces(Claim claim) {
        boolean grows = claim.purpose() == Claim.Purpose.FIRST_LEASES
                || claim.purpose() == Claim.Purpose.INDEXED_LEASES
                || (claim.purpose() == Claim.Purpose.FURTHER_LEASES && resource == Resource.DISK);
        return grows && pacesLeases() && !isSmall(bytesOf(claim), WHOLE);
    }

    /** Returns whether it {@link #paces} the leases of large queues. */
    public boolean pacesLeases() {
        return bytesUntil(LEASES_ARE_PACED) <= 0;
    }

    /** Returns whether all items of the claim's queue would easily fit into the rest of the reserve. */
    public boolean fitsWholeQueue(Claim claim) {
        return isSmall(claim.diskBytes(), WHOLE);
    }

    /** Returns whether the items of a large queue may be written again. */
    public boolean allowsRewrites() {
        return bytesUntil(REWRITES_END) > 0;
    }

    /** Returns whether all of it is used. */
    public boolean isExhausted() {
        return usedBytes >= sizeBytes;
    }

    private boolean allowsUntil(int eighths, Claim claim) {
        return bytesUntil(eighths) > 0 || isSmall(bytesOf(claim), SMALL_QUEUES_END);
    }

    private boolean isSmall(long bytes, int endEighths) {
        return bytes <= bytesUntil(endEighths) / REST_FOR_A_SMALL_QUEUE;
    }

    private long bytesOf(Claim claim) {
        return resource == Resource.HEAP ? claim.heapBytes() : claim.diskBytes();
    }

    private long bytesUntil(int eighths) {
        return sizeBytes / WHOLE * eighths - usedBytes;
    }
}
