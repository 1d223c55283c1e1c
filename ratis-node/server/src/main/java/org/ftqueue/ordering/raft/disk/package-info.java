/**
 * The files of a stopped node's Raft directory, read byte by byte without Ratis: the records of the log, snapshots, term
 * and vote, members. {@code LogReader} reads the log, {@code StorageVerifier} judges all of it before Ratis opens it.
 */
package org.ftqueue.ordering.raft.disk;
