package org.ftqueue.ordering.raft.tcp;

import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.util.Timestamp;
import org.ftqueue.ordering.raft.rpc.Frames;
import org.jspecify.annotations.Nullable;

/**
 * Writes a follower's replies to the appends of one connection. A leader may send several without waiting, and tells their replies
 * apart by their order. Only the thread that reads the connection calls it.
 */
final class AppendReplies {
    private final Frames frames;

    /** Completed when all replies so far are written. */
    private CompletableFuture<?> written = CompletableFuture.completedFuture(null);

    AppendReplies(Frames frames) {
        this.frames = frames;
    }

    /**
     * Writes the reply, or a refusal if it fails, on the thread that completes it or the previous one.
     *
     * @param read when the append was read
     * @param heartbeat whether it has no entries, and so waits for no earlier reply: a slow disk must not silence a follower
     */
    void add(CompletableFuture<AppendEntriesReplyProto> reply, Timestamp read, boolean heartbeat) {
        CompletableFuture<AppendEntriesReplyProto> inTurn =
                heartbeat || written.isDone() ? reply : written.thenCompose(earlier -> reply);
        CompletableFuture<?> own = inTurn.handle((answer, failure) -> {
            write(answer, failure, read);
            return null;
        });
        written = heartbeat && !written.isDone() ? CompletableFuture.allOf(written, own) : own;
    }

    private synchronized void write(AppendEntriesReplyProto reply, @Nullable Throwable failure, Timestamp read) {
        try {
            if (failure == null) {
                frames.write(
                        Frames.APPEND,
                        HandlingTime.addTo(reply, read.elapsedTime().toLong(TimeUnit.NANOSECONDS)));
            } else {
                frames.refuse(failure.toString());
            }
        } catch (IOException gone) {
            // The leader sends the entries again.
        }
    }
}
