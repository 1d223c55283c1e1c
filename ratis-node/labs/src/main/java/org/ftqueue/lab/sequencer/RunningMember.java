package org.ftqueue.lab.sequencer;

import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.ftqueue.internal.wire.datagram.Drop;
import org.ftqueue.internal.wire.datagram.FrameId;
import org.ftqueue.internal.wire.datagram.Header;
import org.ftqueue.internal.wire.datagram.JoinRefusal;
import org.ftqueue.internal.wire.datagram.Packet;
import org.ftqueue.internal.wire.datagram.RefusalReason;
import org.ftqueue.internal.wire.datagram.ReplyAddress;

/** A member once all were heard: the core, and what it wants done. Member's thread only. */
final class RunningMember {
    private final GroupSettings group;
    private final long incarnation;
    private final MemberList members;
    private final Admission admission;
    private final GroupLog log;
    private final OrderedFrames content;
    private final FrameSource source;
    private final PacketSender packetSender;
    private final ReplySender replies;
    private final Traffic traffic;
    private final OwnWindow own;
    private final SequencerCore core;

    /** Null unless the member has a listener. */
    private final MemberTrace trace;

    private boolean holdsTurn;

    /** It was asked to leave, and accepts nothing any more from clients. */
    private boolean leaving;

    private boolean leaveProposed;
    private boolean hasJoined;
    private boolean hasLeft;

    RunningMember(
            GroupSettings group,
            long incarnation,
            MemberList members,
            Admission admission,
            GroupLog log,
            SequencerCore core,
            OrderedFrames content,
            FrameSource source,
            OwnWindow own,
            PacketSender packetSender,
            ReplySender replies,
            Traffic traffic,
            Consumer<MemberEvent> listener) {
        this.group = group;
        this.incarnation = incarnation;
        this.members = members;
        this.admission = admission;
        this.log = log;
        this.core = core;
        this.content = content;
        this.source = source;
        this.own = own;
        this.packetSender = packetSender;
        this.replies = replies;
        this.traffic = traffic;
        this.trace = listener == null ? null : new MemberTrace(group.self(), core::figures, listener);
        packetSender.stand(members.epoch(), core.nextDelivered());
    }

    /** Orders what every member has in hand from the start. */
    void found(long nowNanos) {
        content.founding(members.epoch()).ifPresent(payload -> {
            Packet.Data frame = new Packet.Data(new FrameId(FrameId.GROUP, 1), 0, 0, ReplyAddress.NONE, payload);
            perform(core.submit(frame, false, nowNanos), nowNanos);
        });
    }

    /** Before this is a member: the next packet of the order, as the member tells it through which it joins. */
    void follow(int sender, Packet.Protocol packet, long nowNanos) {
        long delivered = packet instanceof Packet.Order order ? order.number() + 1 : core.nextDelivered();
        perform(core.onPacket(sender, delivered, packet, nowNanos), nowNanos);
    }

    /** A packet of this epoch, from a client or another member of the group; null, or why it is of no use. */
    Drop received(Header header, Packet.Protocol packet, InetSocketAddress from, long nowNanos) {
        Packet.Protocol arrived = packet;
        if (packet instanceof Packet.Data data) {
            if (header.sender() == Header.CLIENT) {
                // Where the client is seen now; what it says itself is not believed.
                ReplyAddress client = replies.addresses().of(from);
                data = new Packet.Data(data.id(), data.acknowledgedThrough(), data.attempt(), client, data.payload());
                arrived = data;
            }
            // Only members change who they are.
            boolean change = header.sender() != Header.CLIENT && MemberChange.isOne(data.payload());
            if (!change && refused(data)) {
                return Drop.MALFORMED;
            }
            replies.acknowledged(data.id().client(), data.acknowledgedThrough());
        }
        if (trace != null) {
            trace.received(header.sender(), arrived);
        }
        perform(core.onPacket(header.sender(), header.nextDelivered(), arrived, nowNanos), nowNanos);
        return null;
    }

    private boolean refused(Packet.Data data) {
        if (data.id().client() == FrameId.GROUP) {
            return false;
        }
        Optional<String> objection = content.objection(data.payload());
        objection.ifPresent(
                hint -> replies.refuse(data.id(), data.attempt(), data.replyTo(), RefusalReason.MALFORMED, hint));
        return objection.isPresent();
    }

    // ---- members that come and go

    /** A process asks for the state. */
    void asked(Header header, Packet.StateQuery query, InetSocketAddress from, long nowNanos) {
        admission.asked(
                header.sender(),
                header.nextDelivered(),
                query,
                from,
                () -> core.startingPoint().map(point -> new Start(point, members.epoch(), members.packed())),
                () -> content.freeze(packetSender::wake),
                nowNanos);
    }

    /** Somebody asks it to leave; why it does not, or empty if it is about to. */
    Optional<Admission.Objection> leave() {
        if (members.size() == 1 || group.self() != members.size() - 1) {
            return Optional.of(new Admission.Objection(
                    JoinRefusal.NOT_THE_LAST,
                    members.size() == 1
                            ? "member 0 is the only member: stop its process instead"
                            : "member " + group.self() + " cannot leave: only the last one can, which is member "
                                    + (members.size() - 1)));
        }
        if (!admission.hint().isEmpty()) {
            return Optional.of(new Admission.Objection(JoinRefusal.NOT_YET, admission.hint()));
        }
        stays(false);
        return Optional.empty();
    }

    private void stays(boolean stays) {
        leaving = !stays;
        core.accept(stays);
        admission.close(!stays);
    }

    /** What may have become possible since the last look. */
    private void changeMembers(long nowNanos) {
        MemberChange change = admission.settle(core.view(), nowNanos);
        if (leaving && !leaveProposed && core.isIdle() && own.isEmpty()) {
            leaveProposed = true;
            change = new MemberChange(core.view() + 1, members.size() - 1, incarnation, ReplyAddress.NONE);
        }
        if (change != null) {
            perform(core.submit(own.add(change.encode()), true, nowNanos), nowNanos);
        }
        if (admission.holdsTurn() != holdsTurn) {
            holdsTurn = admission.holdsTurn();
            perform(core.hold(holdsTurn, nowNanos), nowNanos);
        }
    }

    private void changed(MemberChange change, boolean holds) {
        if (holds) {
            log.changed(change.members() > members.size(), Math.max(change.members(), members.size()) - 1);
            members.change(change);
            hasJoined |= change.incarnation() == incarnation;
            packetSender.stand(members.epoch(), core.nextDelivered());
            own.limit(packetSender.shareOfBuffer());
        } else if (change.incarnation() == incarnation) {
            leaveProposed = false;
            stays(group.self() != members.size() - 1);
        }
        admission.changed(change, holds);
    }

    /** Whether a change has made this process a member, and not an earlier one at its address. */
    boolean hasJoined() {
        return hasJoined;
    }

    /** Whether it has left, and nobody needs it any more. */
    boolean hasLeft() {
        return hasLeft;
    }

    /** What goes on with the members, for a person; empty if nothing. */
    String hint() {
        return leaving ? "member " + group.self() + " is leaving" : admission.hint();
    }

    /** Where it stands, for a process that was a member before. */
    Packet.Status status() {
        return core.status();
    }

    // ---- time

    /** What had arrived was handed over; sends what waits here, and does what time demands. */
    void settle(long nowNanos) {
        if (group.grows()) {
            changeMembers(nowNanos);
        }
        for (Packet.Data again : own.due(nowNanos)) {
            perform(core.submit(again, true, nowNanos), nowNanos);
        }
        while (own.hasRoom() && !leaving) {
            Optional<byte[]> payload = source.next(own.isNearlyIdle());
            if (payload.isEmpty()) {
                break;
            }
            perform(core.submit(own.add(payload.get()), true, nowNanos), nowNanos);
        }
        if (core.wakeAtNanos() - nowNanos <= 0) {
            perform(core.onTick(nowNanos), nowNanos);
        }
    }

    long wakeAtNanos() {
        long coreNanos = core.wakeAtNanos();
        long retryNanos = own.retryNanos();
        return retryNanos - coreNanos < 0 ? retryNanos : coreNanos;
    }

    SequencerCore.Figures figures() {
        return core.figures();
    }

    private void perform(List<Action> actions, long nowNanos) {
        packetSender.stand(members.epoch(), core.nextDelivered());
        // By index, because an iterator for each packet is garbage.
        for (int i = 0; i < actions.size(); i++) {
            if (trace != null) {
                trace.performing(actions.get(i));
            }
            perform(actions.get(i), nowNanos);
        }
        if (trace != null) {
            trace.performed();
        }
    }

    private void perform(Action action, long nowNanos) {
        if (action instanceof Action.Multicast multicast) {
            packetSender.toMembers(multicast.packet());
        } else if (action instanceof Action.Deliver deliver) {
            deliver(deliver);
        } else if (action instanceof Action.Send send) {
            packetSender.toMember(send.member(), send.packet());
        } else if (action instanceof Action.RepeatReply repeat) {
            replies.repeat(repeat.frame(), repeat.to(), repeat.elseGone());
        } else if (action instanceof Action.Refuse refuse) {
            refuse(refuse, nowNanos);
        } else if (action instanceof Action.Change change) {
            changed(change.change(), change.holds());
        } else if (action instanceof Action.Leave) {
            hasLeft = true;
        }
    }

    private void deliver(Action.Deliver deliver) {
        long number = deliver.order().number();
        Optional<OrderedFrames.Replies> here =
                deliver.mine() ? Optional.of((frame, reply) -> reply(frame, number, reply)) : Optional.empty();
        List<Packet.Data> frames = requests(deliver.frames());
        traffic.framesDelivered += frames.size();
        if (!frames.isEmpty()) {
            traffic.requestsDelivered += content.deliver(deliver.order(), frames, own::contains, here);
        }
        admission.delivered(deliver.order(), deliver.frames());
        for (Packet.Data frame : deliver.frames()) {
            if (own.contains(frame.id())) {
                own.delivered(frame.id());
            }
        }
    }

    private void reply(Packet.Data frame, long number, byte[] reply) {
        if (trace != null) {
            trace.replying(frame.id());
        }
        replies.answered(frame, number, reply);
    }

    /** Without the frames that change the members. */
    private static List<Packet.Data> requests(List<Packet.Data> frames) {
        for (Packet.Data frame : frames) {
            if (MemberChange.isOne(frame.payload())) {
                return frames.stream()
                        .filter(other -> !MemberChange.isOne(other.payload()))
                        .toList();
            }
        }
        return frames;
    }

    private void refuse(Action.Refuse refuse, long nowNanos) {
        if (own.contains(refuse.frame())) {
            own.refused(refuse.why(), nowNanos);
            return;
        }
        switch (refuse.why()) {
            case BUSY ->
                replies.refuse(
                        refuse.frame(),
                        refuse.attempt(),
                        refuse.to(),
                        RefusalReason.BUSY,
                        "too many requests are already waiting for their turn");
            case UNKNOWN_CLIENT ->
                replies.refuse(
                        refuse.frame(),
                        refuse.attempt(),
                        refuse.to(),
                        RefusalReason.UNKNOWN_CLIENT,
                        "the group no longer knows this client: connect again with another client id");
        }
    }
}
