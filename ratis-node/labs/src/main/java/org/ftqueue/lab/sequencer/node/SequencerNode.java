package org.ftqueue.lab.sequencer.node;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.ftqueue.api.Machine;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.QueueLimits;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.internal.cluster.Digest;
import org.ftqueue.internal.cluster.Level;
import org.ftqueue.internal.env.Clock;
import org.ftqueue.internal.env.DaemonThreads;
import org.ftqueue.internal.env.NameResolver;
import org.ftqueue.internal.env.Randomness;
import org.ftqueue.internal.wire.datagram.MemberReport;
import org.ftqueue.internal.wire.datagram.Packet;
import org.ftqueue.lab.sequencer.GroupLog;
import org.ftqueue.lab.sequencer.GroupSettings;
import org.ftqueue.lab.sequencer.Growth;
import org.ftqueue.lab.sequencer.Instruments;
import org.ftqueue.lab.sequencer.MemberContext;
import org.ftqueue.lab.sequencer.MemberEnd;
import org.ftqueue.lab.sequencer.OwnRequests;
import org.ftqueue.lab.sequencer.RequestFrames;
import org.ftqueue.lab.sequencer.SequencerEngine;
import org.ftqueue.lab.sequencer.SequencerMember;
import org.ftqueue.lab.sequencer.StateView;
import org.ftqueue.lab.sequencer.config.GroupConfig;
import org.ftqueue.lab.sequencer.config.MemberConfig;
import org.ftqueue.lab.sequencer.net.DatagramFaults;
import org.ftqueue.lab.sequencer.net.Datagrams;
import org.ftqueue.lab.sequencer.net.MulticastGroup;
import org.ftqueue.node.FtqNode;
import org.ftqueue.node.NodeStartException;
import org.ftqueue.observe.BugLog;
import org.ftqueue.ordering.BugGuard;
import org.ftqueue.ordering.OrderingEngine;
import org.ftqueue.statemachine.Replica;

/**
 * One member of a sequencer group, in this process: the replica, the member that delivers to it, and the UDP socket before
 * both. Nothing is on a disk: what a member knows ends with its process.
 */
public final class SequencerNode implements AutoCloseable {
    private final GroupLog log;
    private final CompletableFuture<Integer> stopped = new CompletableFuture<>();
    private final ExecutorService background = Executors.newSingleThreadExecutor(DaemonThreads.named("background"));
    private final Datagrams socket;
    private final SequencerMember member;
    private final SequencerEngine engine;

    /**
     * Starts a member; returns when it listens, whether or not the others are there yet.
     *
     * @param faults what befalls its datagrams; {@link DatagramFaults#NONE} but for tests
     * @param instruments watch the member; {@link Instruments#NONE} if nothing does
     * @throws NodeStartException with one line for the operator
     */
    public static SequencerNode start(GroupConfig config, int id, DatagramFaults faults, Instruments instruments) {
        if (id < 0 || id >= config.members().size()) {
            throw new NodeStartException("there is no member " + id + "; the ids of "
                    + config.members().size() + " members are 0 to "
                    + (config.members().size() - 1));
        }
        return start(id, () -> new SequencerNode(config, id, new Growth.None(), faults, instruments));
    }

    /** As {@link #start}, for the first member of a group that others join: the only one of the configuration. */
    public static SequencerNode found(GroupConfig config, DatagramFaults faults, Instruments instruments) {
        return start(0, () -> new SequencerNode(config, 0, new Growth.Founds(), faults, instruments));
    }

    /**
     * Starts a process that joins a group that runs; returns when it listens and a member has said that it can.
     *
     * @param self     the id that it wants, and where others will reach it
     * @param contact  any member of the group
     * @param patience how long to wait for an answer of that member
     * @throws NodeStartException with one line for the operator
     */
    public static SequencerNode join(
            MemberConfig self, NodeAddress contact, Duration patience, DatagramFaults faults, Instruments instruments) {
        return start(self.id(), () -> {
            InetSocketAddress address = resolve(self.host(), self.port());
            Growth.Joins way = new Growth.Joins(resolve(contact.host(), contact.port()), address);
            // First of all, for what a group says to a process that runs already would be misleading.
            Datagrams socket = open(self, Optional.empty(), faults);
            try {
                Packet.JoinOffer offer = GroupContact.offer(contact, self.id(), address, patience);
                GroupSettings group = new GroupSettings(
                        offer.group(),
                        self.id(),
                        List.of(),
                        List.of(),
                        Optional.empty(),
                        offer.datagramBytes(),
                        offer.strict(),
                        "",
                        way);
                return new SequencerNode(group, socket, QueueLimits.DEFAULT, instruments);
            } catch (NodeStartException refused) {
                socket.close();
                throw refused;
            }
        });
    }

    private interface Maker {
        SequencerNode make() throws IOException;
    }

    private static SequencerNode start(int id, Maker maker) {
        try {
            SequencerNode node = maker.make();
            node.member.start();
            return node;
        } catch (IOException e) {
            throw new NodeStartException("member " + id + " cannot start: " + e.getMessage(), e);
        }
    }

    private SequencerNode(GroupConfig config, int id, Growth growth, DatagramFaults faults, Instruments instruments)
            throws IOException {
        this(settings(config, id, growth), open(config, id, faults), config.limits(), instruments);
    }

    private SequencerNode(GroupSettings group, Datagrams socket, QueueLimits limits, Instruments instruments) {
        this.log = new GroupLog(group.self());
        this.socket = socket;
        Replica replica = new Replica(background);
        replica.confineBugs(new BugGuard(new BugLog()::report));
        replica.omitDiagnoses();
        OwnRequests requests = new OwnRequests(group);
        this.member = new SequencerMember(
                group,
                socket,
                new RequestFrames(replica, limits, requests, background, socket),
                requests,
                new View(replica),
                new MemberContext(
                        Clock.system(),
                        Randomness.system(),
                        background,
                        log,
                        new End(),
                        FtqNode.version(),
                        instruments));
        this.engine = new SequencerEngine(member, requests);
    }

    private static Datagrams open(GroupConfig config, int id, DatagramFaults faults) throws IOException {
        Optional<MulticastGroup> multicast = config.multicast()
                .map(group -> new MulticastGroup(
                        new InetSocketAddress(group.address(), group.port()), group.interfaceName()));
        return open(config.members().get(id), multicast, faults);
    }

    private static Datagrams open(MemberConfig self, Optional<MulticastGroup> multicast, DatagramFaults faults)
            throws IOException {
        InetSocketAddress bind = new InetSocketAddress(self.bind(), self.port());
        return Datagrams.open(bind, multicast, faults, Clock.system(), "member-" + self.id());
    }

    /** One address for each: a member knows the others by it. */
    private static InetSocketAddress resolve(String host, int port) throws IOException {
        return new InetSocketAddress(NameResolver.system().await(host).get(0), port);
    }

    private static GroupSettings settings(GroupConfig config, int id, Growth growth) throws IOException {
        List<MemberConfig> members = config.members();
        List<InetSocketAddress> reached = new ArrayList<>();
        for (MemberConfig member : members) {
            reached.add(resolve(member.host(), member.port()));
        }
        return new GroupSettings(
                config.name(),
                id,
                reached,
                members.stream().map(MemberConfig::address).toList(),
                config.multicast().map(group -> new InetSocketAddress(group.address(), group.port())),
                config.datagramBytes(),
                config.strict(),
                // Members keep their state in memory only, so a group is always of one level.
                config.agreed() + "level: " + Level.NEWEST.number(),
                growth);
    }

    /** What others may see of the replica beside the order. */
    private record View(Replica replica) implements StateView {
        @Override
        public Outcome read(Machine machine, byte[] query) {
            return replica.staleRead(machine, query);
        }

        @Override
        public Optional<Digest> digestAt(long number) {
            return replica.digestAt(number);
        }

        @Override
        public Size size() {
            Replica.Figures figures = replica.figures();
            return new Size(figures.sessions(), figures.queues(), figures.items());
        }
    }

    private final class End implements MemberEnd {
        @Override
        public void refused(String hint) {
            stopped.completeExceptionally(new NodeStartException(hint));
        }

        @Override
        public void left() {
            stopped.complete(0);
        }

        @Override
        public void halted(Throwable cause) {
            log.halting("it can no longer follow the order", cause);
            // What it has is not what the others have: nothing may be answered any more.
            Runtime.getRuntime().halt(FtqNode.EXIT_HALTED);
        }
    }

    /** Orders requests of this process. */
    public OrderingEngine engine() {
        return engine;
    }

    /** Replaces the faults of its datagrams. Any thread; the future completes when they are in force. */
    public CompletableFuture<Void> change(DatagramFaults faults) {
        return socket.change(faults);
    }

    /** How this member stands. Any thread. */
    public CompletableFuture<MemberReport> report() {
        return member.report();
    }

    /**
     * Blocks until the member has stopped; returns the exit code of the process.
     *
     * @throws NodeStartException if the others did not accept this process
     */
    public int awaitStopped() throws InterruptedException {
        try {
            return stopped.get();
        } catch (ExecutionException e) {
            if (e.getCause() instanceof NodeStartException refused) {
                throw refused;
            }
            throw new IllegalStateException(e);
        }
    }

    /** Leaves the group, which then waits at this member's turn. Idempotent. */
    @Override
    public void close() {
        engine.close();
        background.shutdownNow();
        if (stopped.complete(0)) {
            log.stopped();
        }
    }
}
