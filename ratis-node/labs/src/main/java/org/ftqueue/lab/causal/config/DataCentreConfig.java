package org.ftqueue.lab.causal.config;

/**
 * Where one data centre listens, and how it is reached.
 *
 * @param id   1 for the first
 * @param host the address that the other data centres and the clients connect to
 * @param bind the address that it listens on; another one than {@code host} behind a translated address, or a wildcard
 *             ({@code 0.0.0.0}, {@code ::}) for all of the machine's
 * @param port TCP
 */
public record DataCentreConfig(int id, String host, String bind, int port) {

    /** Listens where it is reached. */
    public DataCentreConfig(int id, String host, int port) {
        this(id, host, host, port);
    }

    /** {@code host:port}, an IPv6 address in brackets. */
    public String address() {
        return (host.indexOf(':') >= 0 ? "[" + host + "]" : host) + ":" + port;
    }
}
