package org.ftqueue.lab.sequencer;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.Map;
import org.ftqueue.internal.wire.datagram.ReplyAddress;

/** Addresses of clients as sockets and as packets have them; remembers both, so that a packet costs no new one. */
final class ClientAddresses {
    private static final int REMEMBERED = 4096;
    private static final int IPV4_BYTES = 4;
    private static final int IPV6_BYTES = 16;
    private static final long MAPPED = 0xFFFF_0000_0000L;

    private final Map<InetSocketAddress, ReplyAddress> packed = new LinkedHashMap<>(16, 0.75f, true);
    private final Map<ReplyAddress, InetSocketAddress> unpacked = new LinkedHashMap<>(16, 0.75f, true);

    ReplyAddress of(InetSocketAddress address) {
        ReplyAddress known = packed.get(address);
        if (known == null) {
            known = pack(address);
            remember(packed, address, known);
        }
        return known;
    }

    InetSocketAddress of(ReplyAddress address) {
        InetSocketAddress known = unpacked.get(address);
        if (known == null) {
            known = unpack(address);
            remember(unpacked, address, known);
        }
        return known;
    }

    private static <K, V> void remember(Map<K, V> addresses, K key, V value) {
        addresses.put(key, value);
        if (addresses.size() > REMEMBERED) {
            addresses.remove(addresses.keySet().iterator().next());
        }
    }

    static ReplyAddress pack(InetSocketAddress address) {
        byte[] bytes = address.getAddress().getAddress();
        ByteBuffer in = ByteBuffer.wrap(bytes);
        return bytes.length == IPV4_BYTES
                ? new ReplyAddress(0, MAPPED | in.getInt() & 0xFFFF_FFFFL, address.getPort())
                : new ReplyAddress(in.getLong(), in.getLong(), address.getPort());
    }

    static InetSocketAddress unpack(ReplyAddress address) {
        byte[] bytes = ByteBuffer.allocate(IPV6_BYTES)
                .putLong(address.high())
                .putLong(address.low())
                .array();
        try {
            // A mapped address becomes an IPv4 one here.
            return new InetSocketAddress(InetAddress.getByAddress(bytes), address.port());
        } catch (UnknownHostException e) {
            throw new IllegalStateException("sixteen bytes are an address", e);
        }
    }
}
