/** The real state machine and real clients on one thread, with virtual time. */
package org.ftqueue.it.load.memory;
