package org.ftqueue.internal.wire.datagram;

/**
 * An IPv6 address (IPv4 ones mapped into it) and a port: where a member saw a client.
 *
 * @param port 0 for {@link #NONE}
 */
public record ReplyAddress(long high, long low, int port) {
    /** Not known, or the sender's own. */
    public static final ReplyAddress NONE = new ReplyAddress(0, 0, 0);

    public ReplyAddress {
        if (port < 0 || port > 0xFFFF) {
            throw new IllegalArgumentException("there is no port " + port);
        }
    }
}
