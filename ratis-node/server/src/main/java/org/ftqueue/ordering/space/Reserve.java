package org.ftqueue.ordering.space;

import org.ftqueue.ordering.Claim;
import org.ftqueue.ordering.SpaceOwner;

/**
 * The space beyond the limit for pushes, of a heap or a disk that has reached that limit. The more of it is used, the fewer purposes
 * it serves, so that its end is left to small queues and to consumers.
 *
 * @param usedBytes   may exceed the size
 * @param description says what is short, as the start of a sentence
 */
public record Reserve(Resource resource, long usedBytes, long sizeBytes, String description) {
    /** What is short. */
    public enum Resource {
        HEAP,
        DISK
    }

    /** Returns whether the reserve serves this claim. */
    public boolean allows(Claim claim) {
        boolean disk = resource == Resource.DISK;
        return switch (claim.purpose()) {
            case DATA -> allowsUntil(Threshold.PUSHES, claim) || hasSmallGroups(claim);
            case TEXT -> allowsUntil(Threshold.TEXTS, claim);
            case NEW_QUEUE -> allowsUntil(Threshold.NEW_QUEUES, claim);
            case REWRITE -> allowsUntil(Threshold.REWRITES, claim);
            case RESULT_RECORDS -> disk || allowsUntil(Threshold.REWRITES, claim);
            case GAPS -> disk || allowsUntil(Threshold.GAPS, claim);
            case FINISHING ->
                !hasReached(Threshold.CHECKPOINTS)
                        || (bytesOf(claim) <= Threshold.SMALL_CHECKPOINTS_SIZE.of(sizeBytes) && allowsAnyCheckpoint());
            case FIRST_LEASES -> disk || !hasReached(Threshold.FIRST_LEASES);
            case FURTHER_LEASES, INDEXED_LEASES, CONVERSION, ANSWER, LOST_LEASE -> true;
        };
    }

    /** Returns whether at least some checkpoints may grow. */
    public boolean allowsAnyCheckpoint() {
        return resource == Resource.DISK || !hasReached(Threshold.SMALL_CHECKPOINTS);
    }

    /** Returns whether this claim is for leases that must keep pace with acknowledgements. A failed delivery takes space. */
    public boolean paces(Claim claim) {
        boolean grows = claim.purpose() == Claim.Purpose.FIRST_LEASES
                || claim.purpose() == Claim.Purpose.INDEXED_LEASES
                || (claim.purpose() == Claim.Purpose.FURTHER_LEASES && resource == Resource.DISK);
        return grows && hasReached(Threshold.UNPACED_LEASES) && !isSmall(bytesOf(claim), Threshold.FIRST_LEASES);
    }

    /** Returns whether all items of the claim's queue would easily fit into the rest of the reserve. */
    public boolean fitsWholeQueue(Claim claim) {
        return isSmall(claim.diskBytes(), Threshold.FIRST_LEASES);
    }

    /** Returns whether at least this part is used. */
    public boolean hasReached(Threshold part) {
        return usedBytes >= part.of(sizeBytes);
    }

    private boolean allowsUntil(Threshold part, Claim claim) {
        return !hasReached(part) || isSmall(bytesOf(claim), Threshold.SMALL_QUEUES);
    }

    private boolean hasSmallGroups(Claim claim) {
        SpaceOwner.Part groups = claim.groups();
        return groups != null
                && isSmall(resource == Resource.HEAP ? groups.heapBytes() : groups.diskBytes(), Threshold.SMALL_GROUPS);
    }

    private boolean isSmall(long bytes, Threshold end) {
        return bytes <= Threshold.SMALL_QUEUE_SIZE.of(end.of(sizeBytes) - usedBytes);
    }

    private long bytesOf(Claim claim) {
        return resource == Resource.HEAP ? claim.heapBytes() : claim.diskBytes();
    }
}
