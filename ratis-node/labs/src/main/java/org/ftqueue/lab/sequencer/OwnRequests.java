package org.ftqueue.lab.sequencer;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Reason;
import org.ftqueue.internal.wire.datagram.FrameLimit;
import org.ftqueue.internal.wire.datagram.RequestList;

/** Requests of this process: packed into frames as there is room, answered when these are delivered here. Thread-safe. */
public final class OwnRequests implements FrameSource {
    private static final int MAX_WAITING = 10_000;
    private static final Outcome BUSY = Outcome.rejected(Reason.BUSY, "too many requests wait for their turn");
    private static final Outcome STOPPING = Outcome.rejected(Reason.STOPPING, "the member is stopping");

    private final RequestList.Builder builder;
    private final int maxRequests;

    /** Guarded by this. */
    private final ArrayDeque<Request> waiting = new ArrayDeque<>();

    private boolean closed;

    /** The frame that takes requests now; its bytes are in the builder. Member's thread only. */
    private List<Request> building = new ArrayList<>();

    /** By frame, in their order. Member's thread only. */
    private final ArrayDeque<List<Request>> sent = new ArrayDeque<>();

    private record Request(Envelope envelope, Consumer<Outcome> answer) {}

    public OwnRequests(GroupSettings group) {
        this.builder = new RequestList.Builder(group.maxPayloadBytes());
        this.maxRequests = group.strict() ? 1 : RequestList.MAX_REQUESTS;
    }

    /** To be followed by {@link SequencerMember#pump}. */
    void add(Envelope envelope, Consumer<Outcome> answer) {
        Outcome refusal = null;
        synchronized (this) {
            if (closed) {
                refusal = STOPPING;
            } else if (waiting.size() >= MAX_WAITING) {
                refusal = BUSY;
            } else {
                waiting.add(new Request(envelope, answer));
            }
        }
        if (refusal != null) {
            answer.accept(refusal);
        }
    }

    synchronized int waiting() {
        return waiting.size();
    }

    @Override
    public Optional<byte[]> next(boolean evenIfNotFull) {
        List<Request> tooLong = new ArrayList<>(0);
        boolean full;
        synchronized (this) {
            full = fill(tooLong);
        }
        tooLong.forEach(request ->
                request.answer().accept(FrameLimit.refusal(request.envelope().command().length)));
        if (building.isEmpty() || !full && !evenIfNotFull) {
            return Optional.empty();
        }
        sent.add(building);
        building = new ArrayList<>();
        return Optional.of(builder.finish());
    }

    /** Whether the frame has no room for what comes next. */
    private boolean fill(List<Request> tooLong) {
        while (!waiting.isEmpty()) {
            if (building.size() < maxRequests && builder.add(waiting.peek().envelope())) {
                building.add(waiting.remove());
            } else if (building.isEmpty()) {
                tooLong.add(waiting.remove());
            } else {
                return true;
            }
        }
        return false;
    }

    /** The oldest frame that was sent was delivered; the result takes its outcomes. Member's thread only. */
    Consumer<List<Outcome>> delivered() {
        List<Request> frame = sent.remove();
        return outcomes -> {
            for (int i = 0; i < frame.size(); i++) {
                frame.get(i).answer().accept(outcomes.get(i));
            }
        };
    }

    /** Answers everything that waits. Member's thread, or after it has ended. */
    void close() {
        List<Request> refused;
        synchronized (this) {
            closed = true;
            refused = new ArrayList<>(waiting);
            waiting.clear();
        }
        refused.addAll(building);
        building.clear();
        refused.forEach(request -> request.answer().accept(STOPPING));
        Outcome unknown = new Outcome.Unknown("the member stopped while the request was in flight");
        sent.forEach(frame -> frame.forEach(request -> request.answer().accept(unknown)));
        sent.clear();
    }
}
