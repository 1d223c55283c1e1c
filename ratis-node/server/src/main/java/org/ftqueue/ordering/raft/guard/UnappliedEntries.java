package org.ftqueue.ordering.raft.guard;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.RaftServer;
import org.ftqueue.ordering.raft.rpc.LogSpace;
import org.ftqueue.ordering.space.LogBudget;

/**
 * Slows a leader down to the speed at which this follower applies entries. Ratis keeps each received entry in the heap until it is
 * applied, whatever the limit of its cache, and a follower that replays its log or writes chunks can receive much faster. Thread-safe.
 */
final class UnappliedEntries {
    private static final long POLL_MILLIS = 5;
    private static final Executor NEXT_POLL = CompletableFuture.delayedExecutor(POLL_MILLIS, TimeUnit.MILLISECONDS);

    private final long limitBytes;

    /** Oldest first. */
    private final Deque<Received> requests = new ArrayDeque<>();

    private long heldBytes;

    private record Received(long lastIndex, long heapBytes) {}

    UnappliedEntries(long limitBytes) {
        this.limitBytes = limitBytes;
    }

    /** Counts at least one entry. The entries replace whatever the log has from their first index on. */
    synchronized void add(List<LogEntryProto> entries) {
        long first = entries.get(0).getIndex();
        while (!requests.isEmpty() && requests.getLast().lastIndex() >= first) {
            heldBytes -= requests.removeLast().heapBytes();
        }
        long bytes = 0;
        for (LogEntryProto entry : entries) {
            bytes += entry.getSerializedSize() + LogBudget.UNAPPLIED_ENTRY_BYTES;
        }
        requests.addLast(new Received(first + entries.size() - 1, bytes));
        heldBytes += bytes;
    }

    /** Returns whether further entries must wait. They never do once all committed ones are applied: the next commit may need them. */
    synchronized boolean isFull(RaftServer.Division division) {
        long applied = division.getInfo().getLastAppliedIndex();
        while (!requests.isEmpty() && requests.getFirst().lastIndex() <= applied) {
            heldBytes -= requests.removeFirst().heapBytes();
        }
        return heldBytes > limitBytes && applied < division.getRaftLog().getLastCommittedIndex();
    }

    /** Returns a rejection at once. Returns a success as soon as further entries fit, and at the latest after the delay of a refusal. Does not block. */
    CompletableFuture<AppendEntriesReplyProto> delay(RaftServer.Division division, AppendEntriesReplyProto reply) {
        return delay(division, reply, LogSpace.REFUSAL_DELAY_MILLIS);
    }

    private CompletableFuture<AppendEntriesReplyProto> delay(
            RaftServer.Division division, AppendEntriesReplyProto reply, long leftMillis) {
        CompletableFuture<AppendEntriesReplyProto> now = CompletableFuture.completedFuture(reply);
        return reply.getResult() == AppendResult.SUCCESS && leftMillis > 0 && isFull(division)
                ? now.thenComposeAsync(same -> delay(division, same, leftMillis - POLL_MILLIS), NEXT_POLL)
                : now;
    }
}
