/** The order alone, without queues: processes that send to each other as fast as they can, and what each was delivered. */
package org.ftqueue.shell.command.labs.sequencer.multicast;
