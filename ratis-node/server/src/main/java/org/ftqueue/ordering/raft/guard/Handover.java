package org.ftqueue.ordering.raft.guard;

import java.io.IOException;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.thirdparty.com.google.protobuf.Message;
import org.ftqueue.internal.env.BufferLimit;
import org.ftqueue.ordering.raft.rpc.PeerCalls;
import org.ftqueue.ordering.raft.rpc.RequestHeader;

/**
 * Runs the requests that change a follower's log or commit index: one at a time, and each as one step under the division's monitor. Thread-safe.
 *
 * <p>One at a time, because Ratis takes a request for a duplicate if another one with the same first index is being written.
 *
 * <p>As one step, because Ratis checks the leader's term under the monitor and changes log and members after it has released the
 * monitor. A vote in that gap would be decided on a log without the entries.
 */
final class Handover {
    private static final long MAX_WAITING_BYTES = BufferLimit.UNWRITTEN_ENTRIES.bytes();

    /** Each request counts as at least this, so that at most 256 wait: each one can answer the next on the same stack. */
    private static final int MIN_REQUEST_BYTES = 128 << 10;

    private final RaftServer server;
    private final AtomicLong waitingBytes = new AtomicLong();

    /** Completed when the newest request is answered. */
    private final AtomicReference<CompletableFuture<Void>> last =
            new AtomicReference<>(CompletableFuture.completedFuture(null));

    /** The newest term in which {@link VoteFile#settle} has passed. Changed by one request at a time. */
    private volatile long settledTerm = -1;

    /** Passes one request to Ratis. */
    @FunctionalInterface
    interface Step<A> {
        /** Runs under the division's monitor, so it must not wait for a thread that takes the monitor. Returns the reply. */
        CompletableFuture<A> run(RaftServer.Division division) throws IOException;
    }

    Handover(RaftServer server) {
        this.server = server;
    }

    /**
     * Runs the step when all earlier ones are answered: on this thread, or on the thread that answers the previous one. During the
     * step this node is a follower, unless {@code leaderTerm} is older than its own. Fails at once if too many bytes are waiting
     * already, as they do while the disk hangs.
     */
    <A> CompletableFuture<A> inTurn(Message request, long leaderTerm, Step<A> step) {
        RaftRpcRequestProto header = RequestHeader.of(request).orElseThrow();
        int bytes = Math.max(request.getSerializedSize(), MIN_REQUEST_BYTES);
        if (waitingBytes.getAndAdd(bytes) >= MAX_WAITING_BYTES) {
            waitingBytes.addAndGet(-bytes);
            return CompletableFuture.failedFuture(
                    new IOException("too many requests are waiting for the disk of " + server.getId()));
        }
        CompletableFuture<Void> answered = new CompletableFuture<>();
        return last.getAndSet(answered)
                .thenCompose(previous -> asFollower(header, leaderTerm, step))
                .whenComplete((reply, failure) -> {
                    waitingBytes.addAndGet(-bytes);
                    answered.complete(null);
                });
    }

    /**
     * Passes a heartbeat at once, since a slow disk must not silence the leader. It commits only if it can take a turn without waiting:
     * during a truncation Ratis counts the new entries as flushed. Without a previous entry it never commits, because Ratis would
     * commit entry 0 unchecked.
     */
    CompletableFuture<AppendEntriesReplyProto> heartbeat(AppendEntriesRequestProto request) throws IOException {
        CompletableFuture<Void> previous = Objects.requireNonNull(last.get());
        CompletableFuture<Void> answered = new CompletableFuture<>();
        if (!request.hasPreviousLog() || !previous.isDone() || !last.compareAndSet(previous, answered)) {
            return server.appendEntriesAsync(request.toBuilder()
                    .setLeaderCommit(RaftLog.INVALID_LOG_INDEX)
                    .build());
        }
        try {
            return server.appendEntriesAsync(request).whenComplete((reply, failure) -> answered.complete(null));
        } catch (IOException | RuntimeException e) {
            answered.complete(null);
            throw e;
        }
    }

    private <A> CompletableFuture<A> asFollower(RaftRpcRequestProto header, long leaderTerm, Step<A> step) {
        try {
            RaftServer.Division division = PeerCalls.division(server, header);
            if (mustStepDown(division, leaderTerm)) {
                // Stepping down waits for threads that need the monitor, so a heartbeat causes it beforehand.
                CompletableFuture<?> unused = server.appendEntriesAsync(announcement(header, leaderTerm));
            }
            boolean newLeader =
                    leaderTerm > settledTerm && leaderTerm >= division.getInfo().getCurrentTerm();
            if (newLeader) {
                ElectionThreads.awaitAtMost(0, division);
            }
            synchronized (division) {
                if (mustStepDown(division, leaderTerm)) {
                    throw new IOException(server.getId() + " is not a follower yet");
                }
                if (newLeader) {
                    VoteFile.settle(division, null);
                    settledTerm = division.getInfo().getCurrentTerm();
                }
                return step.run(division);
            }
        } catch (IOException | RuntimeException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    private static boolean mustStepDown(RaftServer.Division division, long leaderTerm) {
        DivisionInfo info = division.getInfo();
        return !info.isFollower() && leaderTerm >= info.getCurrentTerm();
    }

    /** Returns a heartbeat in a leader's name that commits nothing, and does not end the initialization of a joining node. */
    private static AppendEntriesRequestProto announcement(RaftRpcRequestProto header, long leaderTerm) {
        return AppendEntriesRequestProto.newBuilder()
                .setServerRequest(header)
                .setLeaderTerm(leaderTerm)
                .setLeaderCommit(RaftLog.INVALID_LOG_INDEX)
                .setInitializing(true)
                .build();
    }
}
