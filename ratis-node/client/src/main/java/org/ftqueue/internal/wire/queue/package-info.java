/** The table of queue operations, and their commands, queries and replies as bytes. */
package org.ftqueue.internal.wire.queue;
