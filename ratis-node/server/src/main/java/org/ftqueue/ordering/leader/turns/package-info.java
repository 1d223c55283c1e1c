/** Shares the leader among its clients: who goes into the next entry, and whose read is evaluated next. */
package org.ftqueue.ordering.leader.turns;
