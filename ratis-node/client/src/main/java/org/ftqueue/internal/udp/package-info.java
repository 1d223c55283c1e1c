/**
 * How a client gets its requests ordered by a sequencer group: pure classes, into which packets and time go and from
 * which packets and answers come. {@code docs/labs/sequencer.md} has the rules.
 */
package org.ftqueue.internal.udp;
