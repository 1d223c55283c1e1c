package org.ftqueue.internal.cluster;

import org.ftqueue.api.Reason;
import org.ftqueue.api.RejectionDetail;

/**
 * How much of the backlog a node has that is being added. It travels as the detail of a {@link Reason#BUSY}. The copy goes in rounds,
 * and each round counts from 0.
 *
 * @param doneBytes  bytes that the node has of this round
 * @param totalBytes bytes of this round; 0 before the first
 */
public record CopyProgress(long doneBytes, long totalBytes) implements RejectionDetail {}
