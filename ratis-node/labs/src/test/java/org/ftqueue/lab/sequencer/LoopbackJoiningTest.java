package org.ftqueue.lab.sequencer;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.ftqueue.FreePorts;
import org.ftqueue.harness.Waits;
import org.ftqueue.internal.wire.datagram.Header;
import org.ftqueue.internal.wire.datagram.Packet;
import org.ftqueue.internal.wire.datagram.Phase;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Who belongs to a group and who does not, on real sockets. */
@Timeout(Waits.TEST_SECONDS)
class LoopbackJoiningTest {

    @Test
    void nothingIsOrderedBeforeTheLastMemberCame() {
        try (LoopbackGroup group = new LoopbackGroup(3)) {
            group.member(2).start();
            group.member(0).start();
            LoopbackGroup.soon()
                    .untilAsserted(() ->
                            assertThat(group.member(0).lines).contains("member 0 is waiting for member 1 of 0..2"));
            assertThat(group.member(0).report().phase()).isEqualTo(Phase.JOINING);
            assertThat(group.member(0).report().hint()).isEqualTo("waiting for member 1 of 0..2");
            assertThat(group.member(0).isRunning()).isFalse();
            group.member(1).start();
            group.awaitRunning();
            LoopbackGroup.soon().until(() -> !group.member(2).delivered.isEmpty());
            group.awaitAgreement();
            assertThat(group.member(0).delivered).hasSize(1);
            assertThat(group.member(0).report().phase()).isEqualTo(Phase.RUNNING);
        }
    }

    @Test
    void datagramsOfAnotherVersionAreNamedOnce() throws Exception {
        try (LoopbackGroup group = new LoopbackGroup(2);
                RawClient other = new RawClient(group.addresses())) {
            group.member(0).start();
            byte[] newer = RawClient.encode(new Header(Header.groupOf("test"), 0, 1, 0), new Packet.ClientHello());
            newer[2] = 2;
            other.send(0, newer);
            other.send(0, newer);
            other.send(0, new Packet.ClientHello());
            other.receive();
            assertThat(group.member(0).lines)
                    .containsOnlyOnce(
                            "member 0: 127.0.0.1 sends datagrams of version 2, this member understands version" + " 1");
        }
    }

    @Test
    void aMemberThatWasStartedAgainIsRefusedByNameAndTheOthersSayWho() throws Exception {
        try (LoopbackGroup group = LoopbackGroup.running(3)) {
            LoopbackMember again = group.another(1);
            again.start();
            assertThat(again.end.get(Waits.SECONDS, TimeUnit.SECONDS))
                    .startsWith("member 1 was restarted while its group was running");
            again.close();
            assertThat(again.lines)
                    .filteredOn(said -> said.startsWith("member 1 is refused: "))
                    .hasSize(1);
            String line = "member 1 at 127.0.0.1:" + group.address(1).getPort() + " was restarted";
            group.member(0).awaitLine(line);
            group.member(2).awaitLine(line);
            assertThat(again.delivered).isEmpty();
        }
    }

    /** Another configuration, other members, another group, an id that does not exist, and one that runs already. */
    @ParameterizedTest
    @CsvSource({
        "test, 1, 3, another, was started with another configuration",
        "test, 1, 2, agreed, 'was started with 3 members, this process with 2'",
        "other, 1, 3, agreed, 'belongs to group test, this process to other'",
        "test, 3, 4, agreed, 'was started with 3 members, this process with 4'",
        "test, 1, 3, agreed, member 1"
    })
    void aStrangerIsRefusedAndTheGroupGoesOn(String name, int id, int members, String configuration, String hint)
            throws Exception {
        try (LoopbackGroup group = LoopbackGroup.running(3)) {
            List<InetSocketAddress> addresses = new ArrayList<>(group.addresses());
            // The fourth would be the stranger's own, to which it sends nothing.
            addresses.add(new InetSocketAddress("127.0.0.1", FreePorts.take()));
            LoopbackMember stranger =
                    group.stranger(LoopbackGroup.settings(name, id, addresses.subList(0, members), configuration));
            stranger.start();
            assertThat(stranger.end.get(Waits.SECONDS, TimeUnit.SECONDS)).contains(hint);
            LoopbackSession session = new LoopbackSession(group.member(0));
            session.push("the group goes on");
            session.awaitApplied();
            group.awaitAgreement();
        }
    }
}
