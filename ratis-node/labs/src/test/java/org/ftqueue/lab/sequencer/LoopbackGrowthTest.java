package org.ftqueue.lab.sequencer;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.ftqueue.Slow;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.Outcome;
import org.ftqueue.harness.Waits;
import org.ftqueue.internal.env.Clock;
import org.ftqueue.internal.env.Randomness;
import org.ftqueue.internal.wire.datagram.JoinRefusal;
import org.ftqueue.internal.wire.datagram.Packet;
import org.ftqueue.lab.sequencer.net.DatagramFaults;
import org.ftqueue.lab.sequencer.net.Datagrams;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A group begins with one member on a real socket; others come, and go again. */
@Timeout(Waits.TEST_SECONDS)
@Slow
class LoopbackGrowthTest {
    /** Small, so that a state has many parts. */
    private static final int DATAGRAM_BYTES = 600;

    private static final InetSocketAddress ANY_PORT = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);

    /** Those that take part, by id. */
    private final List<LoopbackMember> members = new ArrayList<>();

    private final List<LoopbackMember> everybody = new ArrayList<>();

    @AfterEach
    void stop() {
        everybody.forEach(LoopbackMember::close);
    }

    private LoopbackMember start(
            int id, InetSocketAddress bind, Optional<LoopbackMember> contact, DatagramFaults faults)
            throws IOException {
        Datagrams datagrams = Datagrams.open(bind, Optional.empty(), faults, Clock.system(), "member-" + id);
        InetSocketAddress self = datagrams.localAddress();
        GroupSettings group = new GroupSettings(
                "test",
                id,
                contact.isPresent() ? List.of() : List.of(self),
                contact.isPresent() ? List.of() : List.of(MemberList.text(self)),
                Optional.empty(),
                DATAGRAM_BYTES,
                false,
                "agreed",
                contact.<Growth>map(member -> new Growth.Joins(member.datagrams.localAddress(), self))
                        .orElse(new Growth.Founds()));
        LoopbackMember member = new LoopbackMember(group, datagrams, Randomness.system());
        everybody.add(member);
        member.start();
        return member;
    }

    /** Starts the next member, and waits until it is one. */
    private void join(DatagramFaults faults) throws IOException {
        int id = members.size();
        Optional<LoopbackMember> contact = id == 0 ? Optional.empty() : Optional.of(members.get(id / 2));
        LoopbackMember member = start(id, ANY_PORT, contact, faults);
        LoopbackGroup.soon().until(() -> member.isRunning() || member.end.isDone());
        assertThat(member.isRunning()).as("%s", member.lines).isTrue();
        members.add(member);
    }

    /** Whether all have delivered the same and hold the same, what came before a member included. */
    private void awaitAgreement() {
        Outcome.Applied asked =
                (Outcome.Applied) members.get(0).submit(Envelope.digest()).join();
        long number = asked.position().index();
        LoopbackGroup.soon()
                .until(() -> members.stream()
                        .allMatch(member -> member.digestAt(number).isPresent()));
        assertThat(members)
                .extracting(member -> member.digestAt(number))
                .containsOnly(members.get(0).digestAt(number));
    }

    private Packet ask(int member, Packet question) throws IOException {
        try (RawClient client = new RawClient(
                members.stream().map(one -> one.datagrams.localAddress()).toList())) {
            client.send(member, question);
            return client.receive().packet();
        }
    }

    private Packet askToLeave(int member) throws IOException {
        return ask(member, new Packet.LeaveQuery(5));
    }

    @Test
    void membersComeOneAfterTheOtherAndGoAgain() throws IOException {
        join(DatagramFaults.NONE);
        LoopbackSession session = new LoopbackSession(members.get(0));
        for (int i = 0; i < 200; i++) {
            session.push("x".repeat(300));
        }
        session.awaitApplied();
        for (int id = 1; id < 4; id++) {
            join(DatagramFaults.NONE);
            session.push("after member " + id);
            session.awaitApplied();
        }
        awaitAgreement();
        assertThat(members).allSatisfy(member -> {
            assertThat(member.report().members()).isEqualTo(4);
            assertThat(member.report().process().items()).isEqualTo(203);
        });

        assertThat(((Packet.Refused) askToLeave(1)).why()).isEqualTo(JoinRefusal.NOT_THE_LAST);
        for (int id = 3; id > 0; id--) {
            assertThat(askToLeave(id)).isInstanceOf(Packet.StatusReport.class);
            assertThat(members.remove(id).end)
                    .succeedsWithin(LoopbackGroup.LONGEST)
                    .isEqualTo("left");
            session.push("without member " + id);
            session.awaitApplied();
        }
        assertThat(members.get(0).report().process().items()).isEqualTo(206);
    }

    @Test
    void membersComeWhileDatagramsAreLostAndMoreIsOrdered() throws IOException {
        DatagramFaults faults = new DatagramFaults(0.2, 0.1, 0.1, 0, 2, DatagramFaults.Direction.IN, 7);
        join(faults);
        LoopbackSession session = new LoopbackSession(members.get(0));
        for (int id = 1; id < 4; id++) {
            for (int i = 0; i < 100; i++) {
                session.push("x".repeat(300));
            }
            join(faults);
        }
        session.awaitApplied();
        awaitAgreement();
    }

    @Test
    void aGroupOfAFixedListTakesNobodyIn() throws IOException {
        try (LoopbackGroup group = LoopbackGroup.running(2);
                RawClient client = new RawClient(group.addresses())) {
            client.send(0, new Packet.JoinQuery(5, 2, ClientAddresses.pack(group.address(0))));
            assertThat(client.receive(Packet.Refused.class).why()).isEqualTo(JoinRefusal.FIXED_GROUP);
            client.send(1, new Packet.LeaveQuery(6));
            assertThat(client.receive(Packet.Refused.class).why()).isEqualTo(JoinRefusal.FIXED_GROUP);
        }
    }

    /** The others could not reach it, and would wait for its turn for ever. */
    @Test
    void aMemberOnAnotherMachineThanLoopbackIsRefused() throws IOException {
        join(DatagramFaults.NONE);
        InetSocketAddress elsewhere = new InetSocketAddress(InetAddress.getByAddress(new byte[] {10, 0, 0, 1}), 9000);

        Packet answer = ask(0, new Packet.JoinQuery(5, 1, ClientAddresses.pack(elsewhere)));

        assertThat(((Packet.Refused) answer).hint())
                .startsWith("member 0 is at 127.0.0.1:")
                .endsWith("this process would be at 10.0.0.1:9000: give all members --host, or none");
    }

    /** It has forgotten what the others rely on, and would be another group beside theirs. */
    @Test
    void aFirstMemberThatIsStartedAgainBeginsNoOtherGroup() throws IOException {
        join(DatagramFaults.NONE);
        join(DatagramFaults.NONE);
        InetSocketAddress address = members.get(0).datagrams.localAddress();
        members.get(0).close();

        LoopbackMember again = start(0, address, Optional.empty(), DatagramFaults.NONE);

        assertThat(again.end)
                .succeedsWithin(LoopbackGroup.LONGEST)
                .asString()
                .startsWith("member 0 was restarted while its group was running");
        assertThat(again.isRunning()).isFalse();
    }
}
