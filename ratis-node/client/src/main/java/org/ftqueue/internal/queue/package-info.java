/** Replies to queue commands that only FTQueue's own workers, relays and listeners read. */
package org.ftqueue.internal.queue;
