package org.ftqueue.report;

/**
 * Describes the heap and the sessions of one replica at one moment, for metrics.
 *
 * @param heldBytes         estimated bytes of heap that the whole state takes
 * @param sessionBytes      the part of it that sessions and their remembered answers take
 * @param mostOfOneIdentity open sessions of the identity that has the most; 0 if no session has an owner
 * @param evictedSessions   sessions that this process has seen end early, for a new session or for heap
 */
public record MemoryFigures(long heldBytes, long sessionBytes, int mostOfOneIdentity, long evictedSessions) {}
