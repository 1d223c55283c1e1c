package org.ftqueue.lab.sequencer;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import org.ftqueue.internal.wire.WireException;
import org.ftqueue.internal.wire.datagram.Datagram;
import org.ftqueue.internal.wire.datagram.Header;
import org.ftqueue.internal.wire.datagram.JoinRefusal;
import org.ftqueue.internal.wire.datagram.Packet;
import org.ftqueue.internal.wire.datagram.PacketCodec;
import org.ftqueue.lab.sequencer.transfer.PartReceiver;
import org.ftqueue.lab.sequencer.transfer.StreamRecord;

/**
 * Joins a group that runs: asks a member for its state, follows what is ordered after it, and is a member from the number on
 * that says so. Member's thread only.
 */
final class Newcomer {
    private final int self;
    private final Growth.Joins way;
    private final MemberList members;
    private final PacketSender packetSender;
    private final StateLoader loader;
    private final Function<StartingPoint, RunningMember> beginner;
    private final Consumer<String> refusal;
    private final PartReceiver parts;
    private final StreamRecord.Reader records = new StreamRecord.Reader();
    private final List<byte[]> state = new ArrayList<>();
    private String waitingFor;
    private StartingPoint start;
    private boolean restoring;

    /** Null until the state is here. */
    private RunningMember following;

    private boolean isMember;

    /**
     * @param beginner makes the member that begins at a number
     * @param refusal  told why this process cannot join
     */
    Newcomer(
            int self,
            Growth.Joins way,
            long incarnation,
            MemberList members,
            StateLoader loader,
            PacketSender packetSender,
            Function<StartingPoint, RunningMember> beginner,
            Consumer<String> refusal,
            long nowNanos) {
        this.self = self;
        this.way = way;
        this.members = members;
        this.loader = loader;
        this.packetSender = packetSender;
        this.beginner = beginner;
        this.refusal = refusal;
        this.parts = new PartReceiver(incarnation, ClientAddresses.pack(way.self()), nowNanos);
        this.waitingFor = "joining through " + MemberList.text(way.contact());
    }

    void received(Packet.StatePart part) {
        parts.received(part);
    }

    /** Another member does not let it in, or not yet. */
    void refused(Packet.Refused refused) {
        if (refused.why() == JoinRefusal.NOT_YET) {
            waitingFor = "waiting: " + refused.hint();
        } else {
            refusal.accept(refused.hint());
        }
    }

    /** Takes what has arrived, and asks for more. */
    void settle(long nowNanos) {
        try {
            while (!restoring && !isMember && takeRecord(nowNanos)) {
                // One after the other.
            }
        } catch (WireException broken) {
            refusal.accept(
                    "the state from " + MemberList.text(way.contact()) + " is not valid: " + broken.getMessage());
            return;
        }
        if (!isMember) {
            parts.ask(nowNanos).ifPresent(query -> packetSender.to(way.contact(), query));
        }
    }

    private boolean takeRecord(long nowNanos) {
        Optional<StreamRecord> next = records.next();
        if (next.isPresent()) {
            take(next.get(), nowNanos);
            return true;
        }
        Optional<byte[]> part = parts.take();
        part.ifPresent(records::add);
        return part.isPresent();
    }

    private void take(StreamRecord made, long nowNanos) {
        switch (made.kind()) {
            case START -> {
                Start begins = Start.decode(made.bytes());
                start = begins.point();
                members.begin(begins.epoch(), begins.members());
                waitingFor = "joining through " + MemberList.text(way.contact()) + ": it receives the state";
            }
            case STATE -> state.add(made.bytes());
            case STATE_ENDS -> {
                restoring = true;
                loader.load(List.copyOf(state), this::restored, refusal);
                state.clear();
            }
            case DATAGRAM -> follow(made.bytes(), nowNanos);
        }
    }

    private void restored() {
        restoring = false;
        following = beginner.apply(start);
        parts.hurry();
    }

    private void follow(byte[] bytes, long nowNanos) {
        if (PacketCodec.decode(bytes, 0, bytes.length, Header.ANY_GROUP) instanceof Datagram datagram
                && datagram.packet() instanceof Packet.Protocol packet) {
            following.follow(datagram.header().sender(), packet, nowNanos);
        } else {
            throw new WireException("it contains an unexpected datagram");
        }
        if (members.size() > self) {
            isMember = following.hasJoined();
            if (!isMember) {
                refusal.accept("member " + self + " has joined meanwhile, at "
                        + members.texts().get(self) + ": the next id is " + members.size());
            }
        }
    }

    long wakeAtNanos() {
        return parts.wakeAtNanos();
    }

    /** The member, once it is one. */
    Optional<RunningMember> member() {
        return isMember ? Optional.of(following) : Optional.empty();
    }

    /** One line for a person: what is yet to come. */
    String waitingFor() {
        return waitingFor;
    }
}
