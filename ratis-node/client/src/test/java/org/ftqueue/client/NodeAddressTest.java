package org.ftqueue.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.ftqueue.client.NodeAddress.Protocol;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class NodeAddressTest {

    @Test
    void nodesAndMembersOfGroupsAreToldApart() {
        assertThat(NodeAddress.parse("h:7201")).isEqualTo(new NodeAddress(Protocol.BINARY, "h", 7201));
        assertThat(NodeAddress.parse("udp://[::1]:9000")).isEqualTo(new NodeAddress(Protocol.UDP, "::1", 9000));
    }

    @Test
    void theFirstAddressOfAListSaysWhatTheOthersAre() {
        List<NodeAddress> members =
                List.of(new NodeAddress(Protocol.UDP, "h", 1), new NodeAddress(Protocol.UDP, "::1", 2));

        assertThat(NodeAddress.parseList("udp://h:1,[::1]:2")).isEqualTo(members);
        assertThat(NodeAddress.parseList("udp://h:1, udp://[::1]:2")).isEqualTo(members);
        assertThat(NodeAddress.parseList(NodeAddress.join(members))).isEqualTo(members);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "a_1:1 [fe80::1%eth0]:2",
                "a_1:1;[fe80::1%eth0]:2",
                "a_1:1 ,\u00a0fe80::1%eth0:2",
                "\uFEFFa_1:1\r\n[fe80::1%eth0]:2\r"
            })
    void aListIsReadWithAnyUsualSeparator(String text) {
        assertThat(NodeAddress.parseList(text))
                .containsExactly(new NodeAddress("a_1", 1), new NodeAddress("fe80::1%eth0", 2));
    }

    @Test
    void aListIsOfOneKind() {
        assertThatThrownBy(() -> NodeAddress.parseList("h:1,udp://h:2")).hasMessageContaining("mixes a Raft cluster");
        assertThatThrownBy(() -> ClientOptions.of(List.of(NodeAddress.parse("h:1"), NodeAddress.parse("udp://h:2"))))
                .hasMessageContaining("not to both");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "h",
                "udp://",
                "udp://h",
                "udp://h:0",
                "udp://h:x",
                "udp:h:1",
                "tcp://h:1",
                "udp://udp://h:1",
                "h/x:1",
                "a:1 b:2",
                "a:1|b:2",
                "\"h:1",
                "ann@h:1",
                "\u200bh:1"
            })
    void everythingElseIsRefusedWithAnExampleOfEach(String text) {
        assertThatThrownBy(() -> NodeAddress.parse(text))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("'" + text + "' is not an address")
                .hasMessageContaining("127.0.0.1:7201")
                .hasMessageContaining("udp://127.0.0.1:9000");
    }

    /** The method is written by hand. ChosenClustersTest of the shell varies the identity. */
    @Test
    void eachComponentCountsForEquality() {
        NodeAddress address = new NodeAddress("a", 1);
        assertThat(address).isEqualTo(NodeAddress.parse("a:1")).hasSameHashCodeAs(NodeAddress.parse("a:1"));
        assertThat(address)
                .isNotIn(
                        NodeAddress.parse("udp://a:1"),
                        new NodeAddress("b", 1),
                        new NodeAddress("a", 2),
                        address.inCluster(Optional.of(new UUID(0, 1))),
                        address.through(address, Optional.empty()));
        assertThat(NodeAddress.class.getRecordComponents()).hasSize(6);
    }
}
