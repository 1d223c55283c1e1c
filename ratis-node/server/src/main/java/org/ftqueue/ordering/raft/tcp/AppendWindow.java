package org.ftqueue.ordering.raft.tcp;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.util.Timestamp;
import org.jspecify.annotations.Nullable;

/**
 * The appends that were sent to one follower without waiting for their replies, oldest first. Only the appender's thread uses it,
 * except for {@link #nextIndex}.
 *
 * <p>Nothing here counts as replicated. The follower's match index and next index move only with a reply, so after {@link #clear} the
 * appender continues from what was acknowledged.
 */
final class AppendWindow {
    private final Deque<Append> appends = new ArrayDeque<>();
    private long bytes;
    private volatile long nextIndex;

    /** An append in flight. */
    record Append(AppendEntriesRequestProto request, Timestamp sent, CompletableFuture<AppendEntriesReplyProto> reply) {
        /**
         * Returns the reply, which has arrived.
         *
         * @throws IOException if the follower refused, the connection failed, or this is the reply to another append
         */
        AppendEntriesReplyProto answer() throws IOException {
            AppendEntriesReplyProto answer;
            try {
                answer = reply.join();
            } catch (CompletionException failed) {
                throw new IOException(failed);
            }
            if (answer.getServerReply().getCallId()
                    != request.getServerRequest().getCallId()) {
                throw new IOException("the follower replies out of order");
            }
            return answer;
        }
    }

    void add(Append append) {
        AppendEntriesRequestProto request = append.request();
        appends.add(append);
        bytes += request.getSerializedSize();
        if (request.getEntriesCount() > 0) {
            nextIndex = request.getEntries(request.getEntriesCount() - 1).getIndex() + 1;
        }
    }

    /** Removes and returns the oldest append if it has its reply or has failed; otherwise returns null. */
    @Nullable
    Append pollAnswered() {
        Append oldest = appends.peek();
        if (oldest == null || !oldest.reply().isDone()) {
            return null;
        }
        appends.remove();
        bytes -= oldest.request().getSerializedSize();
        if (appends.isEmpty()) {
            nextIndex = 0;
        }
        return oldest;
    }

    /** Forgets all appends; their replies will be ignored. */
    void clear() {
        appends.clear();
        bytes = 0;
        nextIndex = 0;
    }

    int size() {
        return appends.size();
    }

    long bytes() {
        return bytes;
    }

    /** Returns the index after the last entry in flight; 0 if no entry is in flight. Any thread. */
    long nextIndex() {
        return nextIndex;
    }
}
