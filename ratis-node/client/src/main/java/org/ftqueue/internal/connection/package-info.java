/**
 * Sends requests exactly once and within a deadline: sessions, retries, and the routes to a leader or a sequencer group. Begin at {@link
 * org.ftqueue.internal.connection.Dispatcher}.
 */
package org.ftqueue.internal.connection;
