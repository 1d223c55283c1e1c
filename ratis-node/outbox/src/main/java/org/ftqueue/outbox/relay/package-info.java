/** The tables of the outbox, their owner, and the relay that moves their rows. Not for applications. */
package org.ftqueue.outbox.relay;
