package org.ftqueue.lab.sequencer;

import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import org.ftqueue.internal.env.Randomness;
import org.ftqueue.internal.wire.datagram.Datagram;
import org.ftqueue.internal.wire.datagram.Decoded;
import org.ftqueue.internal.wire.datagram.Drop;
import org.ftqueue.internal.wire.datagram.Epoch;
import org.ftqueue.internal.wire.datagram.FrameParts;
import org.ftqueue.internal.wire.datagram.Header;
import org.ftqueue.internal.wire.datagram.MemberReport;
import org.ftqueue.internal.wire.datagram.Packet;
import org.ftqueue.internal.wire.datagram.PacketCodec;
import org.ftqueue.internal.wire.datagram.Phase;
import org.ftqueue.internal.wire.datagram.RefusalReason;
import org.ftqueue.internal.wire.datagram.ReplyAddress;
import org.ftqueue.lab.sequencer.net.Datagrams;

/**
 * The rim of one member: brings datagrams to whom they concern, and time to the core. Everything happens on the one
 * thread of the socket; other threads leave their tasks there.
 */
public final class SequencerMember implements AutoCloseable {
    private static final long HOUSEKEEPING_NANOS = 100_000_000L;

    private final GroupSettings group;
    private final int groupCode;
    private final Datagrams socket;
    private final OrderedFrames content;
    private final FrameSource source;
    private final MemberContext context;
    private final GroupLog log;
    private final GroupIdentity identity;
    private final Traffic traffic = new Traffic();
    private final FrameParts frameParts = new FrameParts();
    private final MemberList members;
    private final Admission admission;
    private final MembershipHandler membership;
    private final PacketSender packetSender;
    private final ReplySender replies;
    private final ClientHandler clients;

    /** Null if this member joins a group that runs. */
    private final GroupFormation formation;

    private final JoinHandler joinHandler;

    /** Null if this member founds its group with the others. */
    private final Newcomer newcomer;

    private final FailureSuspector suspector;
    private final MemberReports reports;
    private final AtomicBoolean pumpWanted = new AtomicBoolean();
    private long nextHousekeepingNanos;
    private final CompletableFuture<Void> allHeard = new CompletableFuture<>();
    private volatile boolean isRunning;

    /** Null until all were heard, or this member has joined. */
    private RunningMember running;

    /**
     * Puts the member together; {@link #start} starts it.
     *
     * @param socket bound already, not started
     */
    public SequencerMember(
            GroupSettings group,
            Datagrams socket,
            OrderedFrames content,
            FrameSource source,
            StateView state,
            MemberContext context) {
        long nowNanos = context.clock().monotonicNanos();
        this.group = group;
        this.groupCode = Header.groupOf(group.name());
        this.socket = socket;
        this.content = content;
        this.source = source;
        this.context = context;
        this.log = context.log();
        this.identity = GroupIdentity.of(group, context.randomness());
        this.members = new MemberList(group);
        this.packetSender = new PacketSender(socket, group, members, traffic);
        this.admission = new Admission(group, members, packetSender, log);
        this.membership = new MembershipHandler(group, members, admission, packetSender, log);
        this.replies = new ReplySender(packetSender, group, group.core().maxClients());
        this.clients = new ClientHandler(group, members, state, packetSender, context.background(), socket);
        boolean joins = group.growth() instanceof Growth.Joins;
        this.formation = joins ? null : new GroupFormation(identity);
        this.joinHandler = joins ? null : new JoinHandler(formation, group.grows(), packetSender, log, nowNanos);
        this.newcomer = group.growth() instanceof Growth.Joins way
                ? new Newcomer(
                        group.self(),
                        way,
                        identity.incarnation(),
                        members,
                        new StateLoader(content, context.background(), socket),
                        packetSender,
                        start -> member(start, context.clock().monotonicNanos()),
                        this::end,
                        nowNanos)
                : null;
        this.suspector = new FailureSuspector(members.size(), group.self(), nowNanos);
        this.reports = new MemberReports(
                group, members, identity, context.version(), state, socket.receiveBufferBytes(), nowNanos);
        this.nextHousekeepingNanos = nowNanos;
    }

    /** An address as packets have it. */
    public static ReplyAddress packed(InetSocketAddress address) {
        return ClientAddresses.pack(address);
    }

    /** Looks for the others. To be called once. */
    public void start() {
        log.started(
                group.name(),
                newcomer == null ? group.addresses().get(group.self()) : MemberList.text(socket.localAddress()),
                socket.receiveBufferBytes(),
                Datagrams.BUFFER_BYTES);
        socket.start(new Receiver());
    }

    /** Whether all members were heard. Any thread. */
    public boolean isRunning() {
        return isRunning;
    }

    /** Calls the listener once all members were heard, on any thread; at once if they were. */
    public void onRunning(Runnable listener) {
        allHeard.thenRun(listener);
    }

    /** The source has something. Any thread; does not block. */
    public void pump() {
        if (pumpWanted.compareAndSet(false, true)) {
            socket.execute(() -> pumpWanted.set(false));
        }
    }

    /** How the member stands. Any thread; completes on the member's, never if that has ended. */
    public CompletableFuture<MemberReport> report() {
        CompletableFuture<MemberReport> result = new CompletableFuture<>();
        socket.execute(() -> result.complete(reportAt(context.clock().monotonicNanos())));
        return result;
    }

    /** Leaves without a word: to the others this member is silent. */
    @Override
    public void close() {
        socket.close();
    }

    private MemberReport reportAt(long nowNanos) {
        traffic.lost = socket.lost();
        return running == null
                ? reports.joining(formation == null ? List.of() : formation.unheard(), waitingFor(), traffic, nowNanos)
                : reports.running(
                        running.figures(),
                        running.hint(),
                        suspector.silent(nowNanos),
                        traffic,
                        replies.bytes(),
                        nowNanos);
    }

    /** One line for a person; empty once it runs. */
    private String waitingFor() {
        return running != null ? "" : newcomer != null ? newcomer.waitingFor() : joinHandler.waitingFor();
    }

    // ---- the socket

    private final class Receiver implements Datagrams.Handler {
        private final Predicate<Datagram> loses = context.instruments().loses();

        @Override
        public void received(byte[] bytes, int count, InetSocketAddress from, long nowNanos) {
            traffic.received++;
            Decoded decoded = PacketCodec.decode(bytes, 0, count, groupCode);
            if (decoded instanceof Datagram datagram) {
                if (loses != null && loses.test(datagram)) {
                    return;
                }
                Drop drop = dispatch(datagram.header(), datagram.packet(), from, nowNanos);
                if (drop != null) {
                    traffic.dropped(drop);
                }
                return;
            }
            traffic.dropped((Drop) decoded);
            if (decoded == Drop.WRONG_VERSION) {
                log.turnedAway(from.getAddress().getHostAddress() + " sends datagrams of version "
                        + Byte.toUnsignedInt(bytes[PacketCodec.VERSION_AT]) + ", this member understands version "
                        + PacketCodec.VERSION);
            }
            if (decoded == Drop.WRONG_GROUP
                    && PacketCodec.decode(bytes, 0, count, Header.ANY_GROUP) instanceof Datagram foreign) {
                heardOfOtherGroup(foreign.header(), foreign.packet(), from, nowNanos);
            }
        }

        @Override
        public void settled(long nowNanos) {
            if (nextHousekeepingNanos - nowNanos <= 0) {
                nextHousekeepingNanos = nowNanos + HOUSEKEEPING_NANOS;
                housekeeping(nowNanos);
            }
            if (running != null) {
                running.settle(nowNanos);
            } else if (newcomer != null) {
                newcomer.settle(nowNanos);
                newcomer.member().ifPresent(member -> runs(member, nowNanos));
            }
        }

        @Override
        public long wakeAtNanos() {
            long nanos = nextHousekeepingNanos;
            if (running == null) {
                return newcomer != null && newcomer.wakeAtNanos() - nanos < 0 ? newcomer.wakeAtNanos() : nanos;
            }
            return running.wakeAtNanos() - nanos < 0 ? running.wakeAtNanos() : nanos;
        }

        @Override
        public void failed(Throwable cause) {
            isRunning = false;
            context.end().halted(cause);
        }
    }

    /** Null, or why the packet is of no use here. */
    private Drop dispatch(Header header, Packet packet, InetSocketAddress from, long nowNanos) {
        if (header.sender() == group.self() && group.multicast().isPresent()) {
            // The group's address brings everything back to the sender.
            return null;
        }
        if (packet instanceof Packet.Protocol protocol) {
            return protocol(header, protocol, from, nowNanos);
        } else if (packet instanceof Packet.DataPart part) {
            return frameParts
                    .add(part)
                    .map(frame -> protocol(header, frame, from, nowNanos))
                    .orElse(null);
        } else if (packet instanceof Packet.Hello hello) {
            hello(header, hello, from, nowNanos);
        } else if (packet instanceof Packet.Refused refused) {
            return refused(refused);
        } else if (packet instanceof Packet.ClientHello) {
            clients.welcome(from, running == null ? Phase.JOINING : Phase.RUNNING, waitingFor());
        } else if (packet instanceof Packet.StatusQuery query) {
            packetSender.to(from, new Packet.StatusReport(query.correlation(), reportAt(nowNanos)));
        } else if (packet instanceof Packet.DigestQuery query) {
            clients.digest(from, query);
        } else if (packet instanceof Packet.StatePart part && running == null && newcomer != null) {
            newcomer.received(part);
        } else if (packet instanceof Packet.LocalRead read && running != null && clients.read(from, read)) {
            return null;
        } else {
            return membership.received(header, packet, from, running, () -> reportAt(nowNanos), nowNanos);
        }
        return null;
    }

    private Drop protocol(Header header, Packet.Protocol packet, InetSocketAddress from, long nowNanos) {
        boolean client = header.sender() == Header.CLIENT;
        if (!client && (header.sender() == group.self() || !group.grows() && header.sender() >= members.size())) {
            return Drop.WRONG_SENDER;
        }
        if (running == null || !Epoch.isSameLife(header.epoch(), members.epoch()) || client && isOld(header)) {
            if (client && packet instanceof Packet.Data data) {
                turnBack(data, from);
            } else if (!client) {
                membership.ofAnotherLife(header.sender(), from, running != null).ifPresent(this::end);
            }
            return Drop.WRONG_EPOCH;
        }
        if (!client && !members.isMember(header.sender(), header.epoch())) {
            // It has left, and waits until it hears that everything is here that was its to give.
            packetSender.to(from, running.status());
            return Drop.WRONG_SENDER;
        }
        if (!client) {
            suspector.heard(header.sender(), nowNanos);
            admission.heard(header.sender());
        }
        return running.received(header, packet, from, nowNanos);
    }

    /** Whether a client speaks to another process that was this member before: what that one refused is not known here. */
    private boolean isOld(Header client) {
        return Epoch.isNewer(members.since(group.self()), client.epoch());
    }

    private void turnBack(Packet.Data data, InetSocketAddress client) {
        replies.refuse(
                data.id(),
                data.attempt(),
                replies.addresses().of(client),
                running == null ? RefusalReason.JOINING : RefusalReason.OTHER_EPOCH,
                running == null
                        ? "the group is " + waitingFor()
                        : "the group was restarted: the outcome of earlier requests is unknown");
    }

    // ---- founding

    private void hello(Header header, Packet.Hello hello, InetSocketAddress from, long nowNanos) {
        if (group.grows()) {
            membership.hello(hello, from);
        } else if (joinHandler.heard(header.sender(), header.epoch(), hello, from, nowNanos)) {
            suspector.heard(header.sender(), nowNanos);
            run(nowNanos);
        }
    }

    private void heardOfOtherGroup(Header header, Packet packet, InetSocketAddress from, long nowNanos) {
        if (packet instanceof Packet.Hello hello && joinHandler != null) {
            joinHandler.heard(header.sender(), header.epoch(), hello, from, nowNanos);
        } else if (packet instanceof Packet.Refused refused) {
            refused(refused);
        }
    }

    /** Who runs was accepted by all, whatever somebody says later. */
    private Drop refused(Packet.Refused refused) {
        if (running != null || refused.incarnation() != identity.incarnation()) {
            return Drop.UNEXPECTED;
        }
        if (newcomer != null) {
            newcomer.refused(refused);
        } else {
            end(refused.hint());
        }
        return null;
    }

    private void end(String hint) {
        log.refused(hint);
        socket.close();
        context.end().refused(hint);
    }

    private void run(long nowNanos) {
        if (running != null || !joinHandler.isOver(nowNanos)) {
            return;
        }
        log.running(formation.epoch(), group.members().size());
        members.begin(formation.epoch());
        RunningMember first = member(StartingPoint.founding(members.size()), nowNanos);
        first.found(nowNanos);
        runs(first, nowNanos);
    }

    private RunningMember member(StartingPoint start, long nowNanos) {
        Randomness randomness = context.randomness();
        return new RunningMember(
                group,
                identity.incarnation(),
                members,
                admission,
                log,
                new SequencerCore(group.core(context.instruments().timers()), start, randomness, nowNanos),
                content,
                source,
                new OwnWindow(randomness, packetSender.shareOfBuffer()),
                packetSender,
                replies,
                traffic,
                context.instruments().listener());
    }

    private void runs(RunningMember member, long nowNanos) {
        running = member;
        suspector.watch(members.size(), nowNanos);
        isRunning = true;
        allHeard.complete(null);
    }

    // ---- time

    private void housekeeping(long nowNanos) {
        if (running == null && newcomer != null) {
            log.waitingFor(newcomer.waitingFor());
            return;
        }
        if (running == null) {
            joinHandler.tick(nowNanos);
            // A group of one has nobody to hear.
            run(nowNanos);
            return;
        }
        if (running.hasLeft()) {
            log.left();
            isRunning = false;
            socket.close();
            context.end().left();
            return;
        }
        suspector.watch(members.size(), nowNanos);
        suspector
                .look(nowNanos)
                .forEach(change -> change.tell(log, running.figures().turn()));
    }
}
