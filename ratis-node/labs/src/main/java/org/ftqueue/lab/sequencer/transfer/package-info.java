/** A stream of bytes from one member to a process that joins, over datagrams that get lost. Pure. */
package org.ftqueue.lab.sequencer.transfer;
