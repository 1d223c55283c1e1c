package org.ftqueue.lab.sequencer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.awaitility.core.ConditionFactory;
import org.ftqueue.internal.env.Clock;
import org.ftqueue.internal.env.Randomness;
import org.ftqueue.internal.wire.datagram.MemberReport;
import org.ftqueue.lab.sequencer.net.DatagramFaults;
import org.ftqueue.lab.sequencer.net.Datagrams;
import org.ftqueue.lab.sequencer.net.MulticastGroup;

/** A group of members in this JVM, each on a socket of its own on loopback. */
final class LoopbackGroup implements AutoCloseable {
    private static final int DATAGRAM_BYTES = 1_400;
    /** Where patience ends: a machine can be very busy. */
    static final Duration LONGEST = Duration.ofSeconds(120);

    private final DatagramFaults faults;
    private final Optional<InetSocketAddress> multicast;
    private final List<InetSocketAddress> addresses = new ArrayList<>();
    private final List<LoopbackMember> members = new ArrayList<>();
    private final List<AutoCloseable> everything = new ArrayList<>();

    /** Binds all addresses and starts nobody. */
    LoopbackGroup(int size) {
        this(size, DatagramFaults.NONE, Optional.empty());
    }

    private LoopbackGroup(int size, DatagramFaults faults, Optional<InetSocketAddress> multicast) {
        this.faults = faults;
        this.multicast = multicast;
        List<Datagrams> datagramss = IntStream.range(0, size)
                .mapToObj(id -> open(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), id))
                .toList();
        datagramss.forEach(datagrams -> addresses.add(datagrams.localAddress()));
        for (int id = 0; id < size; id++) {
            members.add(member(settings(id), datagramss.get(id)));
        }
    }

    static LoopbackGroup running(int size) {
        return running(size, DatagramFaults.NONE);
    }

    static LoopbackGroup running(int size, DatagramFaults faults) {
        return run(new LoopbackGroup(size, faults, Optional.empty()));
    }

    /** Members speak to each other through one multicast address. */
    static LoopbackGroup multicasting(int size, InetSocketAddress address) {
        return run(new LoopbackGroup(size, DatagramFaults.NONE, Optional.of(address)));
    }

    private static LoopbackGroup run(LoopbackGroup group) {
        group.members.forEach(LoopbackMember::start);
        group.awaitRunning();
        return group;
    }

    private Datagrams open(InetSocketAddress address, int id) {
        try {
            DatagramFaults own = new DatagramFaults(
                    faults.loss(),
                    faults.duplication(),
                    faults.reordering(),
                    faults.minDelayMillis(),
                    faults.maxDelayMillis(),
                    faults.direction(),
                    faults.seed() + id);
            Optional<MulticastGroup> group = multicast.map(shared -> new MulticastGroup(shared, Optional.empty()));
            return Datagrams.open(address, group, own, Clock.system(), "member-" + id);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private GroupSettings settings(int id) {
        return settings("test", id, addresses, multicast, "agreed");
    }

    static GroupSettings settings(String name, int id, List<InetSocketAddress> addresses, String configuration) {
        return settings(name, id, addresses, Optional.empty(), configuration);
    }

    private static GroupSettings settings(
            String name,
            int id,
            List<InetSocketAddress> addresses,
            Optional<InetSocketAddress> multicast,
            String configuration) {
        List<String> texts = addresses.stream()
                .map(address -> address.getHostString() + ":" + address.getPort())
                .toList();
        return new GroupSettings(name, id, addresses, texts, multicast, DATAGRAM_BYTES, false, configuration);
    }

    private LoopbackMember member(GroupSettings settings, Datagrams datagrams) {
        LoopbackMember member = new LoopbackMember(settings, datagrams, Randomness.system());
        everything.add(member);
        return member;
    }

    /** Another process in the place of a member, which is ended. */
    LoopbackMember another(int id) {
        InetSocketAddress address = addresses.get(id);
        members.get(id).close();
        return member(settings(id), open(address, id));
    }

    /** A process on an address that is nobody's. */
    LoopbackMember stranger(GroupSettings settings) {
        return member(settings, open(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), settings.self()));
    }

    LoopbackMember member(int id) {
        return members.get(id);
    }

    List<LoopbackMember> members() {
        return members;
    }

    InetSocketAddress address(int id) {
        return addresses.get(id);
    }

    List<InetSocketAddress> addresses() {
        return addresses;
    }

    /** Long enough for a machine that is busy; a condition that holds ends the wait at once. */
    static ConditionFactory soon() {
        return await().atMost(LONGEST).pollInterval(Duration.ofMillis(5));
    }

    void awaitRunning() {
        soon().until(() -> members.stream().allMatch(LoopbackMember::isRunning));
    }

    /** All members have delivered what any of them has, and the same. */
    void awaitAgreement() {
        soon().until(() -> members.stream()
                        .map(member -> member.report().protocol())
                        .map(figures -> List.of(figures.nextDelivered(), figures.highest(), (long) figures.waiting()))
                        .distinct()
                        .count()
                == 1);
        List<String> first = members.get(0).delivered;
        assertThat(members).allSatisfy(member -> {
            MemberReport.ProtocolFigures figures = member.report().protocol();
            assertThat(figures.nextDelivered()).isEqualTo(figures.highest());
            assertThat(member.delivered).isEqualTo(first);
            assertThat(member.end).isNotDone();
        });
    }

    @Override
    public void close() {
        for (AutoCloseable one : everything) {
            try {
                one.close();
            } catch (Exception e) {
                throw new IllegalStateException(e);
            }
        }
    }
}
