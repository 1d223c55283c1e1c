package org.ftqueue.lab.sequencer;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.zip.CRC32C;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.Machine;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.QueueLimits;
import org.ftqueue.internal.cluster.Level;
import org.ftqueue.internal.wire.LevelCodec;
import org.ftqueue.internal.wire.WireException;
import org.ftqueue.internal.wire.datagram.Packet;
import org.ftqueue.internal.wire.datagram.ReplyAddress;
import org.ftqueue.internal.wire.datagram.ReplyList;
import org.ftqueue.internal.wire.datagram.RequestList;
import org.ftqueue.internal.wire.level.CommandLevels;
import org.ftqueue.ordering.OrderedEntry;
import org.ftqueue.ordering.ReplicatedStateMachine;
import org.ftqueue.report.RejectionHints;
import org.ftqueue.wire.Founding;

/**
 * Frames that hold requests: each number becomes one entry of the replica. Answers that take a while are evaluated in
 * the background and come back to the member's thread.
 */
public final class RequestFrames implements OrderedFrames {
    private final ReplicatedStateMachine stateMachine;
    private final QueueLimits limits;
    private final OwnRequests own;
    private final Executor background;
    private final Executor memberThread;
    private final CRC32C crc = new CRC32C();

    /**
     * @param limits the first ones of the group
     * @param own    requests that this member itself submitted
     */
    public RequestFrames(
            ReplicatedStateMachine stateMachine,
            QueueLimits limits,
            OwnRequests own,
            Executor background,
            Executor memberThread) {
        this.stateMachine = stateMachine;
        this.limits = limits;
        this.own = own;
        this.background = background;
        this.memberThread = memberThread;
    }

    @Override
    public Optional<byte[]> founding(long epoch) {
        byte[] name = ByteBuffer.allocate(Long.BYTES).putLong(epoch).array();
        Founding founding = new Founding(UUID.nameUUIDFromBytes(name), limits);
        return Optional.of(RequestList.encode(
                List.of(Envelope.raiseLevel(LevelCodec.encode(Level.NEWEST)), Envelope.found(founding.encode()))));
    }

    @Override
    public Optional<String> objection(byte[] payload) {
        try {
            for (Envelope request : RequestList.decode(payload)) {
                if (request.machine() != Machine.QUEUE) {
                    return Optional.of(
                            "a sequencer group has queues only; chat and access control need a Raft cluster");
                }
                if (request.kind().isOfLeader()) {
                    return Optional.of("a group is founded by its members only");
                }
                if (CommandLevels.of(request) > Level.NEWEST.number()) {
                    return Optional.of(CommandLevels.unknown(request));
                }
            }
            return Optional.empty();
        } catch (WireException malformed) {
            return Optional.of(malformed.getMessage());
        }
    }

    @Override
    public int deliver(Packet.Order order, List<Packet.Data> frames, OwnFrames ownFrames, Optional<Replies> replies) {
        List<Envelope> requests = new ArrayList<>();
        List<Answers> answers = new ArrayList<>(frames.size());
        crc.reset();
        for (Packet.Data frame : frames) {
            List<Envelope> ofFrame = RequestList.decode(frame.payload());
            crc.update(frame.payload());
            answers.add(new Answers(requests.size(), ofFrame.size()));
            requests.addAll(ofFrame);
        }
        stateMachine.deliver(
                new OrderedEntry(order.number(), order.stampNanos(), requests, (int) crc.getValue()),
                new Spread(answers));
        for (int i = 0; i < answers.size(); i++) {
            Packet.Data frame = frames.get(i);
            if (ownFrames.contains(frame.id())) {
                handOut(answers.get(i), own.delivered());
            } else if (replies.isPresent() && !frame.replyTo().equals(ReplyAddress.NONE)) {
                // Without an address it is another member's own, which has the answer from its own delivery.
                Replies to = replies.get();
                handOut(answers.get(i), outcomes -> to.answered(frame, reply(frame, outcomes)));
            }
        }
        return requests.size();
    }

    private static byte[] reply(Packet.Data frame, List<Outcome> outcomes) {
        return ReplyList.encode(
                RequestList.wantsDetails(frame.payload())
                        ? outcomes.stream().map(RejectionHints::withDetails).toList()
                        : outcomes);
    }

    @Override
    public StateSource freeze(Runnable arrived) {
        return new StatePieces(stateMachine.freeze(), arrived);
    }

    @Override
    public void restore(List<byte[]> state) throws IOException {
        List<InputStream> pieces = new ArrayList<>(state.size());
        state.forEach(piece -> pieces.add(new ByteArrayInputStream(piece)));
        try (InputStream in = new SequenceInputStream(Collections.enumeration(pieces))) {
            stateMachine.restore(in);
        }
    }

    private void handOut(Answers answers, Consumer<List<Outcome>> receiver) {
        if (answers.evaluations.isEmpty()) {
            receiver.accept(answers.outcomes());
        } else {
            background.execute(() -> {
                answers.evaluations.forEach(Runnable::run);
                memberThread.execute(() -> receiver.accept(answers.outcomes()));
            });
        }
    }

    /** Answers of one frame. */
    private static final class Answers {
        private final int firstOrdinal;
        private final Outcome[] outcomes;
        private final List<Runnable> evaluations = new ArrayList<>(0);

        Answers(int firstOrdinal, int count) {
            this.firstOrdinal = firstOrdinal;
            this.outcomes = new Outcome[count];
        }

        boolean holds(int ordinal) {
            return ordinal < firstOrdinal + outcomes.length;
        }

        List<Outcome> outcomes() {
            return List.of(outcomes);
        }
    }

    /** Brings each answer of an entry to its frame. Answers come by ascending ordinal. */
    private static final class Spread implements ReplicatedStateMachine.Answers {
        private final List<Answers> frames;
        private int at;

        Spread(List<Answers> frames) {
            this.frames = frames;
        }

        private Answers frame(int ordinal) {
            while (!frames.get(at).holds(ordinal)) {
                at++;
            }
            return frames.get(at);
        }

        @Override
        public void now(int ordinal, Outcome outcome) {
            Answers frame = frame(ordinal);
            frame.outcomes[ordinal - frame.firstOrdinal] = outcome;
        }

        @Override
        public void later(int ordinal, Supplier<Outcome> evaluation) {
            Answers frame = frame(ordinal);
            frame.evaluations.add(() -> frame.outcomes[ordinal - frame.firstOrdinal] = evaluation.get());
        }
    }
}
