package org.ftqueue.shell.command.install;

import java.util.Locale;
import java.util.OptionalInt;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.ftqueue.api.HostAndPort;
import org.ftqueue.api.NodeId;
import org.ftqueue.certificate.HostName;
import org.ftqueue.config.NodeConfig;

/**
 * A machine as {@code --hosts} names it. No name is looked up, since it may mean another address on each machine.
 *
 * @param name a host name or an IP address, in lower case
 * @param port the first of its ports; empty if none was given
 */
record Host(String name, OptionalInt port) {
    private static final int FIRST_PORT = 7101;
    private static final int STEP = 100;
    private static final int LAST_FIRST_PORT = 65_535 - 5 * STEP;

    /** An address in brackets or a name, with an optional port; or a bare IPv6 address. */
    private static final Pattern FORM = Pattern.compile(
            "(?:\\[([0-9a-f:.]+)]|([a-z0-9][a-z0-9._-]*))(?::([0-9]{1,5}))?|([0-9a-f.]*:[0-9a-f.]*:[0-9a-f:.]*)");

    private static final Pattern LOOPBACK = Pattern.compile("localhost|127(\\.[0-9]+){3}|[0:]*:0*1");
    private static final Pattern WILDCARD = Pattern.compile("[0:.]+");

    /** @throws IllegalArgumentException with the cause and the remedy */
    static Host parse(String text) {
        Matcher parts = FORM.matcher(text.toLowerCase(Locale.ROOT));
        if (!parts.matches()) {
            throw new IllegalArgumentException("'" + text
                    + "' is no host; write a name or an address, as in a.example, 10.0.0.1:7101 or [fd00::1]:7101");
        }
        String name = parts.group(1) != null ? parts.group(1) : parts.group(parts.group(2) != null ? 2 : 4);
        if (WILDCARD.matcher(name).matches()) {
            throw new IllegalArgumentException("'" + text + "' is no host; write the address that others connect to");
        }
        OptionalInt port =
                parts.group(3) == null ? OptionalInt.empty() : OptionalInt.of(Integer.parseInt(parts.group(3)));
        if (port.stream().anyMatch(first -> first < 1 || first > LAST_FIRST_PORT)) {
            throw new IllegalArgumentException(
                    "the first port of " + name + " must be 1 to " + LAST_FIRST_PORT + ", not " + port.getAsInt());
        }
        return new Host(new HostName(name).text(), port);
    }

    /** Returns the host with its first port, which is the Raft port. */
    HostAndPort address() {
        return new HostAndPort(name, port.orElse(FIRST_PORT));
    }

    boolean isLoopback() {
        return LOOPBACK.matcher(name).matches();
    }

    /**
     * Returns the node for this host, without the chat's port. It listens on all addresses, because the machine may resolve its own name
     * to loopback, or may not have its public address.
     */
    NodeConfig node(NodeId id) {
        int first = address().port();
        String bind = isLoopback() ? name : name.contains(":") ? "::" : "0.0.0.0";
        return new NodeConfig(
                id,
                name,
                bind,
                first,
                first + STEP,
                OptionalInt.of(first + 3 * STEP),
                OptionalInt.empty(),
                OptionalInt.of(first + 2 * STEP),
                OptionalInt.of(first + 5 * STEP));
    }
}
