/**
 * What a node does while it leads: it admits requests, batches them into entries, moves items to disk and back, and runs schedules.
 * Clock, log and threads are passed in, so a simulation runs these classes without Ratis. Begin at {@link
 * org.ftqueue.ordering.leader.LeaderServices}.
 */
package org.ftqueue.ordering.leader;
