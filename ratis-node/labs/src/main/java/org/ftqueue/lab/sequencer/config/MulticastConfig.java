package org.ftqueue.lab.sequencer.config;

import java.util.Optional;

/**
 * One address that reaches all members at once.
 *
 * @param address       from 224.0.0.0 to 239.255.255.255, or one that begins with ff
 * @param port          UDP, another one than those of the members
 * @param interfaceName as the system calls it; empty for the one that the system chooses
 */
public record MulticastConfig(String address, int port, Optional<String> interfaceName) {}
