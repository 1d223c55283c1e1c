package org.ftqueue.ordering.raft.rpc;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;

/**
 * Decides whether a follower's disk has space for what its leader sends. Called for one request at a time, under the division's
 * monitor, so no method may wait for another thread.
 */
public interface LogSpace {

    /** A refusal is sent this long after its request came. Otherwise the leader would repeat several MiB at full speed. */
    long REFUSAL_DELAY_MILLIS = 500;

    /** For a server whose disk nobody watches. */
    LogSpace UNLIMITED = new LogSpace() {
        @Override
        public Optional<String> refuseEntries(List<LogEntryProto> entries, long leaderCommit) {
            return Optional.empty();
        }

        @Override
        public Optional<String> refuseSnapshot(long bytes) {
            return Optional.empty();
        }
    };

    /**
     * Returns one line if the entries must not be appended. If it returns none, they count as appended.
     *
     * @param entries      at least one; they replace whatever the log has from their first index on
     * @param leaderCommit the index through which the leader has committed
     */
    Optional<String> refuseEntries(List<LogEntryProto> entries, long leaderCommit);

    /** Returns one line if so many further bytes of a snapshot must not be stored. */
    Optional<String> refuseSnapshot(long bytes);

    /**
     * Returns a reply that fails with an {@link IOException} after the delay.
     *
     * @param waitedMillis since the request came
     */
    static <A> CompletableFuture<A> refusal(String why, long waitedMillis) {
        return CompletableFuture.supplyAsync(
                () -> {
                    throw new CompletionException(new IOException(why));
                },
                CompletableFuture.delayedExecutor(REFUSAL_DELAY_MILLIS - waitedMillis, TimeUnit.MILLISECONDS));
    }
}
