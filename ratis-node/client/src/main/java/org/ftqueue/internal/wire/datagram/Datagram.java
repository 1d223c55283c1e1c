package org.ftqueue.internal.wire.datagram;

/** Received bytes that are a packet. */
public record Datagram(Header header, Packet packet) implements Decoded {}
