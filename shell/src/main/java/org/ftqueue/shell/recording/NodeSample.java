package org.ftqueue.shell.recording;

/**
 * What one node of a Raft cluster has answered at one moment.
 *
 * @param role {@link Span.Kind#LEADER}, {@link Span.Kind#FOLLOWER} or {@link Span.Kind#NO_LEADER}
 * @param lastIndex of the last entry in its log, committed or not; -1 if unknown
 * @param lastTerm of that entry; -1 if unknown
 */
public record NodeSample(String node, Span.Kind role, long term, long committedIndex, long lastIndex, long lastTerm) {}
