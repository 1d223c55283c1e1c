package org.ftqueue.report;

import org.ftqueue.api.Label;

/**
 * The space that one queue takes, without its dead-letter queue.
 *
 * @param heapBytes includes what time alone can add
 * @param diskBytes its items in chunks, and its share of a snapshot
 */
public record QueueSpace(Label label, long heapBytes, long diskBytes) {}
