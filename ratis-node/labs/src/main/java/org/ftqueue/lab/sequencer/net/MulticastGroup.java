package org.ftqueue.lab.sequencer.net;

import java.net.InetSocketAddress;
import java.util.Optional;

/**
 * An address that reaches several sockets at once.
 *
 * @param address       address and port; the port is that of the group, not of a member
 * @param interfaceName as the system calls it; empty for the one that the bound address belongs to
 */
public record MulticastGroup(InetSocketAddress address, Optional<String> interfaceName) {}
