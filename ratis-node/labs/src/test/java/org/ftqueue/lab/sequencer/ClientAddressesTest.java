package org.ftqueue.lab.sequencer;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetSocketAddress;
import org.ftqueue.internal.wire.datagram.ReplyAddress;
import org.junit.jupiter.api.Test;

class ClientAddressesTest {
    private final ClientAddresses addresses = new ClientAddresses();

    @Test
    void anAddressComesBackAsItWas() {
        for (String host : new String[] {"127.0.0.1", "192.168.255.254", "::1", "2001:db8::ff00:1"}) {
            InetSocketAddress address = new InetSocketAddress(host, 65_535);
            assertThat(new ClientAddresses().of(addresses.of(address))).isEqualTo(address);
        }
    }

    @Test
    void anIpv4AddressIsAMappedOne() {
        assertThat(addresses.of(new InetSocketAddress("127.0.0.1", 7)))
                .isEqualTo(new ReplyAddress(0, 0xFFFF_7F00_0001L, 7));
    }

    @Test
    void aKnownOneIsNotMadeAgain() {
        ReplyAddress first = addresses.of(new InetSocketAddress("127.0.0.1", 7));
        assertThat(addresses.of(new InetSocketAddress("127.0.0.1", 7))).isSameAs(first);
        for (int port = 10; port < 10_000; port++) {
            addresses.of(new InetSocketAddress("127.0.0.1", port));
        }
        assertThat(addresses.of(new InetSocketAddress("127.0.0.1", 7))).isNotSameAs(first);
    }
}
