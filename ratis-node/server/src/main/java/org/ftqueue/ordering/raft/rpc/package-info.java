/** The parts that both transports and the guards share: request headers, addresses, and the checks of callers. */
package org.ftqueue.ordering.raft.rpc;
