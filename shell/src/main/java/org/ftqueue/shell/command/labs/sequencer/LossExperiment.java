package org.ftqueue.shell.command.labs.sequencer;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;
import org.ftqueue.api.Label;
import org.ftqueue.api.QueueLimits;
import org.ftqueue.api.QueueRef;
import org.ftqueue.client.ClientOptions;
import org.ftqueue.client.FtqClient;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.internal.wire.datagram.Datagram;
import org.ftqueue.internal.wire.datagram.Packet;
import org.ftqueue.lab.sequencer.Instruments;
import org.ftqueue.lab.sequencer.MemberEvent;
import org.ftqueue.lab.sequencer.SequencerTimers;
import org.ftqueue.lab.sequencer.config.GroupConfig;
import org.ftqueue.lab.sequencer.config.MemberConfig;
import org.ftqueue.lab.sequencer.net.DatagramFaults;
import org.ftqueue.lab.sequencer.node.SequencerNode;
import org.ftqueue.shell.local.FreePorts;

/**
 * Runs three members and a client in this process, over loopback UDP sockets, and records three pushes. The only
 * interference is that member 0 loses the ORDER of the first push. The protocol does the rest.
 */
final class LossExperiment {
    static final int MEMBERS = 3;
    static final int LOSER = 0;
    static final List<String> ITEMS = List.of("A", "B", "C");
    static final long NACK_MILLIS = 10;

    private static final long MILLI = 1_000_000;
    private static final long QUIET_NANOS = 250 * MILLI;

    /** With the shipped timers, a JVM that has just started is so slow that members repeat each question many times. */
    private static final SequencerTimers TIMERS = new SequencerTimers(
            NACK_MILLIS * MILLI,
            QUIET_NANOS,
            QUIET_NANOS,
            QUIET_NANOS,
            QUIET_NANOS,
            QUIET_NANOS,
            SequencerTimers.SHIPPED.repairSpacing());

    private static final Label QUEUE = Label.of("jobs");

    /**
     * The three pushes.
     *
     * @param before  the last number before them; repeated packets about it and lower ones may be among the entries
     * @param entries from the first push on, oldest first
     */
    record Run(Packet.Order before, List<Recording.Entry> entries) {}

    private final Recording recording = new Recording();
    private final Duration timeout;

    /** The number whose ORDER does not reach {@link #LOSER} until a NACK for it is answered; 0 at first. */
    private volatile long lostNumber;

    private volatile long askedNumber;
    private volatile long repairedNumber;

    private LossExperiment(Duration timeout) {
        this.timeout = timeout;
    }

    /**
     * Blocks until all members have delivered all pushes, then stops them.
     *
     * @param timeout for each step of the run
     */
    static Run run(Duration timeout) throws InterruptedException {
        return new LossExperiment(timeout).inNewGroup();
    }

    private Run inNewGroup() throws InterruptedException {
        List<MemberConfig> members = new ArrayList<>();
        for (int port : FreePorts.findUdp(MEMBERS, RandomGenerator.getDefault())) {
            members.add(new MemberConfig(members.size(), "127.0.0.1", port));
        }
        GroupConfig config = new GroupConfig(
                "diagram", members, GroupConfig.USUAL_DATAGRAM_BYTES, true, Optional.empty(), QueueLimits.DEFAULT);
        List<SequencerNode> nodes = new ArrayList<>();
        try {
            for (MemberConfig member : members) {
                nodes.add(SequencerNode.start(config, member.id(), DatagramFaults.NONE, instruments(member.id())));
            }
            try (FtqClient client = FtqClient.connect(
                    ClientOptions.of(NodeAddress.parseList(config.address())).withDeadline(timeout))) {
                return pushes(client);
            }
        } finally {
            nodes.forEach(SequencerNode::close);
        }
    }

    private Instruments instruments(int member) {
        return new Instruments(event -> record(member, event), member == LOSER ? this::loses : null, TIMERS);
    }

    private void record(int member, MemberEvent event) {
        recording.add(new Recording.AtMember(member, event));
        if (event instanceof MemberEvent.Received received
                && received.from() == LOSER
                && received.packet() instanceof Packet.Nack nack
                && nack.orders().stream().anyMatch(range -> range.from() == lostNumber)) {
            askedNumber = nack.orders().get(0).from();
        } else if (event instanceof MemberEvent.Sent sent
                && sent.to() == LOSER
                && sent.packet() instanceof Packet.Order order
                && order.number() == askedNumber) {
            repairedNumber = order.number();
        }
    }

    /** On a slow machine a probe can bring a second copy before any NACK. That copy is lost too. */
    private boolean loses(Datagram datagram) {
        if (datagram.packet() instanceof Packet.Order order
                && order.number() == lostNumber
                && order.number() != repairedNumber) {
            recording.add(new Recording.Lost(datagram.header().sender(), LOSER, order));
            return true;
        }
        return false;
    }

    private Run pushes(FtqClient client) throws InterruptedException {
        client.create(QUEUE).join();
        // Member 1 must be next: then member 2 reveals the gap before the loser has the turn.
        for (long number = lastNumber(); number % MEMBERS != LOSER; number++) {
            push(client, "filler");
        }
        // The first round loads the classes, which would otherwise take most of the time in the picture.
        round(client);
        return round(client);
    }

    private Run round(FtqClient client) throws InterruptedException {
        Packet.Order before = awaitEverywhere(lastNumber());
        int start = recording.entries().size();
        lostNumber = before.number() + 1;
        for (String item : ITEMS) {
            push(client, item);
        }
        awaitEverywhere(before.number() + ITEMS.size());
        List<Recording.Entry> all = recording.entries();
        return new Run(before, all.subList(start, all.size()));
    }

    private void push(FtqClient client, String item) {
        recording.add(new Recording.Pushed(item));
        client.push(new QueueRef.ByLabel(QUEUE), List.of(item.getBytes(StandardCharsets.UTF_8)))
                .join();
        recording.add(new Recording.Answered(item));
    }

    /** A member records a delivery before it replies, so this covers every answered request. */
    private long lastNumber() {
        long last = 0;
        for (Recording.Entry entry : recording.entries()) {
            if (entry.step() instanceof Recording.AtMember at && at.event() instanceof MemberEvent.Delivered done) {
                last = Math.max(last, done.order().number());
            }
        }
        return last;
    }

    private Packet.Order awaitEverywhere(long number) throws InterruptedException {
        for (int member = 1; member < MEMBERS; member++) {
            awaitDelivered(member, number);
        }
        return awaitDelivered(0, number);
    }

    private Packet.Order awaitDelivered(int member, long number) throws InterruptedException {
        Recording.Step step = recording.await(
                any -> any instanceof Recording.AtMember at
                        && at.member() == member
                        && at.event() instanceof MemberEvent.Delivered done
                        && done.order().number() == number,
                timeout,
                "member " + member + " delivered #" + number);
        return ((MemberEvent.Delivered) ((Recording.AtMember) step).event()).order();
    }
}
