package org.ftqueue.lab.sequencer;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.Machine;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Position;
import org.ftqueue.api.Reason;
import org.ftqueue.internal.env.Randomness;
import org.ftqueue.internal.udp.FrameSender;
import org.ftqueue.internal.udp.SenderAction;
import org.ftqueue.internal.wire.datagram.FrameId;
import org.ftqueue.internal.wire.datagram.Header;
import org.ftqueue.internal.wire.datagram.Packet;
import org.ftqueue.internal.wire.datagram.ReplyList;

/**
 * One client that waits for each answer, and members that lose a share of what they send and of what they receive. Virtual
 * time, a datagram takes 0.1 ms.
 */
final class LossyGroup {
    private static final long HOP_NANOS = 100_000;
    private static final int PAYLOAD_BYTES = 1_000;
    private static final byte[] ANSWER =
            ReplyList.encode(List.of(Outcome.rejected(new Position(1, 0), Reason.QUEUE_EMPTY, "")));

    private final Random random;
    private final int lossPercent;
    private final FrameSender sender;
    private final Group group;
    private final Map<FrameId, Long> numbers = new HashMap<>();
    private int answered;

    LossyGroup(int members, int lossPercent, long seed) {
        this.random = new Random(seed);
        this.lossPercent = lossPercent;
        this.sender = new FrameSender(members, PAYLOAD_BYTES, Randomness.seeded(seed));
        List<SequencerSettings> settings = IntStream.range(0, members)
                .mapToObj(self -> SequencerSettings.of(members, self))
                .toList();
        this.group = new Group(settings, seed, this::delays, (now, member, action) -> did(member, action));
    }

    private List<Long> delays(int from, int to, Packet.Protocol packet) {
        boolean lostAtSender = from != Header.CLIENT && isLost();
        return isLost() || lostAtSender ? List.of() : List.of(HOP_NANOS);
    }

    private boolean isLost() {
        return random.nextInt(100) < lossPercent;
    }

    private void did(int member, Action action) {
        if (action instanceof Action.Deliver deliver && deliver.mine()) {
            for (FrameId frame : deliver.order().frames()) {
                numbers.put(frame, deliver.order().number());
                reply(member, frame);
            }
        } else if (action instanceof Action.RepeatReply repeat && mine(member, repeat.frame())) {
            reply(member, repeat.frame());
        }
    }

    private boolean mine(int member, FrameId frame) {
        return numbers.containsKey(frame) && numbers.get(frame) % group.members() == member;
    }

    private void reply(int member, FrameId frame) {
        if (!isLost()) {
            Packet.Reply reply = new Packet.Reply(frame, numbers.get(frame), 0, 1, ANSWER);
            group.after(HOP_NANOS, () -> perform(sender.onReply(member, reply, group.nowNanos())));
        }
    }

    private void perform(List<SenderAction> actions) {
        for (SenderAction action : actions) {
            if (action instanceof SenderAction.SendToAll all) {
                for (int member = 0; member < group.members(); member++) {
                    group.send(Header.CLIENT, member, all.frame());
                }
            } else if (action instanceof SenderAction.Answer) {
                answered++;
            }
        }
    }

    /** Has so many operations done, one after the other; how many there were in a second. */
    double operationsPerSecond(int operations) {
        for (int operation = 1; operation <= operations; operation++) {
            sender.add(operation, Envelope.read(Machine.QUEUE, new byte[] {1}));
            perform(sender.flush(group.nowNanos()));
            while (answered < operation) {
                group.run(HOP_NANOS);
                perform(sender.onTick(group.nowNanos()));
            }
        }
        return operations * 1e9 / group.nowNanos();
    }
}
