package org.ftqueue.lab.sequencer;

import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.ftqueue.internal.wire.datagram.FrameId;

/**
 * Replies to frames that this member numbered, until the client says that it has them. Over the budget the oldest
 * reply becomes a mark: the client is told that it is gone, and asks the operation again under its request id. Not safe
 * for use by two threads.
 */
final class ReplyCache {
    private final long maxBytes;
    private final int maxClients;
    private final int maxMarks;

    /** Oldest first. */
    private final LinkedHashMap<FrameId, Reply> replies = new LinkedHashMap<>();

    /** What was a reply once, oldest first. */
    private final LinkedHashMap<FrameId, Reply> gone = new LinkedHashMap<>();

    /** By client, the one that was heard of longest ago first. */
    private final LinkedHashMap<Long, ArrayDeque<FrameId>> clients = new LinkedHashMap<>(16, 0.75f, true);

    private long bytes;

    /**
     * What a frame was answered.
     *
     * @param number under which it was ordered
     * @param answer empty if it is gone
     */
    record Reply(long number, Optional<byte[]> answer) {}

    /**
     * @param maxBytes   of answers
     * @param maxClients whose replies are kept
     * @param maxMarks   of answers that are gone; beyond, the oldest frames are not known any more
     */
    ReplyCache(long maxBytes, int maxClients, int maxMarks) {
        this.maxBytes = maxBytes;
        this.maxClients = maxClients;
        this.maxMarks = maxMarks;
    }

    /** Frames of one client are put in their sequence. */
    void put(FrameId frame, long number, byte[] answer) {
        replies.put(frame, new Reply(number, Optional.of(answer)));
        bytes += answer.length;
        clients.computeIfAbsent(frame.client(), client -> new ArrayDeque<>(4)).add(frame);
        if (clients.size() > maxClients) {
            forget(clients.keySet().iterator().next());
        }
        while (bytes > maxBytes) {
            loseOldest();
        }
    }

    /** Empty if this member never answered the frame, or has forgotten it. */
    Optional<Reply> get(FrameId frame) {
        Reply reply = replies.get(frame);
        return Optional.ofNullable(reply != null ? reply : gone.get(frame));
    }

    /** The client has the replies to its frames up to this one. */
    void acknowledged(long client, long through) {
        ArrayDeque<FrameId> frames = clients.get(client);
        if (frames == null) {
            return;
        }
        while (!frames.isEmpty() && frames.peek().sequence() <= through) {
            remove(frames.poll());
        }
        if (frames.isEmpty()) {
            clients.remove(client);
        }
    }

    private void forget(long client) {
        clients.remove(client).forEach(this::remove);
    }

    private void remove(FrameId frame) {
        Reply reply = replies.remove(frame);
        if (reply == null) {
            gone.remove(frame);
        } else {
            bytes -= reply.answer().orElseThrow().length;
        }
    }

    private void loseOldest() {
        Map.Entry<FrameId, Reply> oldest = replies.entrySet().iterator().next();
        FrameId frame = oldest.getKey();
        Reply reply = oldest.getValue();
        remove(frame);
        gone.put(frame, new Reply(reply.number(), Optional.empty()));
        if (gone.size() > maxMarks) {
            FrameId unknown = gone.keySet().iterator().next();
            gone.remove(unknown);
            // Its client's oldest, because a client's replies come and go in sequence.
            acknowledged(unknown.client(), unknown.sequence());
        }
    }

    /** Of answers that are kept. */
    long bytes() {
        return bytes;
    }

    /** Frames of which anything is known. */
    int size() {
        return replies.size() + gone.size();
    }
}
