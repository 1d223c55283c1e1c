package org.ftqueue.lab.sequencer.sim;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Supplier;
import java.util.zip.CRC32C;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.Outcome;
import org.ftqueue.internal.wire.datagram.Packet;
import org.ftqueue.internal.wire.datagram.ReplyList;
import org.ftqueue.internal.wire.datagram.RequestList;
import org.ftqueue.lab.sequencer.Action;
import org.ftqueue.lab.sequencer.MemberChange;
import org.ftqueue.ordering.OrderedEntry;
import org.ftqueue.ordering.ReplicatedStateMachine;
import org.ftqueue.statemachine.StateMachineHost;
import org.ftqueue.statemachine.chat.ChatStateMachine;
import org.ftqueue.statemachine.chat.Unheard;
import org.ftqueue.statemachine.queue.Ignored;
import org.ftqueue.statemachine.queue.QueueStateMachine;

/** What one member has made of the order so far: the replicated state, and a running hash of all that went in and out. */
final class MemberState {
    private static final long PRIME = 0x100000001B3L;

    private final StateMachineHost host = new StateMachineHost(
            new QueueStateMachine(Ignored.CHANGES), new ChatStateMachine(Unheard.CHANGES), taken -> {});
    private long delivered;
    private long chain;

    /** The highest number delivered. */
    long delivered() {
        return delivered;
    }

    /** Equal at two members that delivered the same and answered the same. */
    long chain() {
        return chain;
    }

    /** Applies one number; the replies of its frames, in their order. */
    List<Packet.Reply> apply(Action.Deliver delivery) {
        delivered = delivery.order().number();
        List<Envelope> envelopes = new ArrayList<>();
        CRC32C crc = new CRC32C();
        List<Integer> counts = new ArrayList<>();
        for (Packet.Data frame : delivery.frames()) {
            List<Envelope> requests =
                    MemberChange.isOne(frame.payload()) ? List.of() : RequestList.decode(frame.payload());
            envelopes.addAll(requests);
            counts.add(requests.size());
            crc.update(frame.payload(), 0, frame.payload().length);
        }
        Outcome[] outcomes = new Outcome[envelopes.size()];
        host.deliver(
                new OrderedEntry(delivered, delivery.order().stampNanos(), envelopes, (int) crc.getValue()),
                new ReplicatedStateMachine.Answers() {
                    @Override
                    public void now(int ordinal, Outcome outcome) {
                        outcomes[ordinal] = outcome;
                    }

                    @Override
                    public void later(int ordinal, Supplier<Outcome> evaluation) {
                        outcomes[ordinal] = evaluation.get();
                    }
                });
        link(delivery.order().stampNanos());
        link(crc.getValue());
        return replies(delivery, counts, List.of(outcomes));
    }

    private List<Packet.Reply> replies(Action.Deliver delivery, List<Integer> counts, List<Outcome> outcomes) {
        List<Packet.Reply> replies = new ArrayList<>();
        int from = 0;
        for (int i = 0; i < counts.size(); i++) {
            int to = from + counts.get(i);
            byte[] bytes = ReplyList.encode(outcomes.subList(from, to));
            link(Arrays.hashCode(bytes));
            replies.add(new Packet.Reply(delivery.order().frames().get(i), delivered, 0, 1, bytes));
            from = to;
        }
        return replies;
    }

    private void link(long value) {
        chain = (chain ^ value) * PRIME;
    }

    /** The same state once more, as another member gets it that begins here. */
    MemberState copy() {
        MemberState copy = new MemberState();
        try {
            copy.host.restore(new ByteArrayInputStream(snapshot()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        copy.delivered = delivered;
        copy.chain = chain;
        return copy;
    }

    /** The whole replicated state. */
    byte[] snapshot() {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        try {
            host.freeze().writeTo(out);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return out.toByteArray();
    }
}
