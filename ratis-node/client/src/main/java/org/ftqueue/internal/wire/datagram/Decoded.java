package org.ftqueue.internal.wire.datagram;

/** What became of received bytes. */
public sealed interface Decoded permits Datagram, Drop {}
