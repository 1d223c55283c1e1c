/**
 * Keeps the rules of Raft where Ratis breaks them; {@code upstream} has the bug reports. Both transports pass all requests through {@link
 * org.ftqueue.ordering.raft.guard.RatisBorder}.
 */
package org.ftqueue.ordering.raft.guard;
