/** Datagrams of the sequencer: packets, and packets as bytes. {@code docs/labs/datagrams.md} has every byte. */
package org.ftqueue.internal.wire.datagram;
