package org.ftqueue.lab.sequencer.config;

/**
 * Where one member of a sequencer group listens, and how it is reached.
 *
 * @param id   0 for the first
 * @param host the address that the other members and the clients send to
 * @param bind the address that the member listens on; another one than {@code host} behind a translated address, or a
 *             wildcard ({@code 0.0.0.0}, {@code ::}) for all of the machine's
 * @param port UDP
 */
public record MemberConfig(int id, String host, String bind, int port) {

    /** Listens where it is reached. */
    public MemberConfig(int id, String host, int port) {
        this(id, host, host, port);
    }

    /** {@code host:port}, an IPv6 address in brackets. */
    public String address() {
        return (host.indexOf(':') >= 0 ? "[" + host + "]" : host) + ":" + port;
    }
}
