package org.ftqueue.config;

import org.ftqueue.report.RaftTransport;

/**
 * How Raft is driven.
 *
 * @param electionTimeoutMinMillis a follower that hears no leader for a random time between this …
 * @param electionTimeoutMaxMillis … and this starts an election; heartbeats go out at half the minimum
 * @param entriesInFlight          log entries that the leader has on the way at once; one gives the largest batches
 * @param snapshotEveryEntries     write a snapshot after this many log entries …
 * @param snapshotEveryMebibytes   … or this many MiB of log …
 * @param snapshotEverySeconds     … or after this long, if something was applied since; whichever comes first
 * @param keepFreeMebibytes        with less free on the disk of the log, the node orders nothing that adds to the state
 * @param throughGrpc              whether nodes talk to each other through Ratis' gRPC; the same on every node
 * @param itemMemoryKibibytes      a leader moves items to disk when they take more heap than this; never if it is 0
 */
public record RaftConfig(
        int electionTimeoutMinMillis,
        int electionTimeoutMaxMillis,
        int entriesInFlight,
        int snapshotEveryEntries,
        int snapshotEveryMebibytes,
        int snapshotEverySeconds,
        int keepFreeMebibytes,
        boolean throughGrpc,
        int itemMemoryKibibytes) {

    public static final int MOST_ENTRIES_IN_FLIGHT = 64;

    private static final int ITEM_MEMORY_KIBIBYTES = 32_768;

    public static final RaftConfig DEFAULT = new RaftConfig(300, 600, 1, 100_000, 1_024, 3_600, 64, false);

    /** For many nodes on one small machine: they miss heartbeats, so they get more time before they elect. */
    public static final RaftConfig PATIENT = new RaftConfig(
            1_000,
            2_000,
            DEFAULT.entriesInFlight,
            DEFAULT.snapshotEveryEntries,
            DEFAULT.snapshotEveryMebibytes,
            DEFAULT.snapshotEverySeconds,
            DEFAULT.keepFreeMebibytes,
            DEFAULT.throughGrpc);

    /** With the default memory for items. */
    public RaftConfig(
            int electionTimeoutMinMillis,
            int electionTimeoutMaxMillis,
            int entriesInFlight,
            int snapshotEveryEntries,
            int snapshotEveryMebibytes,
            int snapshotEverySeconds,
            int keepFreeMebibytes,
            boolean throughGrpc) {
        this(
                electionTimeoutMinMillis,
                electionTimeoutMaxMillis,
                entriesInFlight,
                snapshotEveryEntries,
                snapshotEveryMebibytes,
                snapshotEverySeconds,
                keepFreeMebibytes,
                throughGrpc,
                ITEM_MEMORY_KIBIBYTES);
    }

    /** Returns these settings with another memory for items. */
    public RaftConfig withItemMemory(int kibibytes) {
        return new RaftConfig(
                electionTimeoutMinMillis,
                electionTimeoutMaxMillis,
                entriesInFlight,
                snapshotEveryEntries,
                snapshotEveryMebibytes,
                snapshotEverySeconds,
                keepFreeMebibytes,
                throughGrpc,
                kibibytes);
    }

    /** Returns the transport that {@code throughGrpc} selects. */
    public RaftTransport transport() {
        return RaftTransport.of(throughGrpc);
    }
}
