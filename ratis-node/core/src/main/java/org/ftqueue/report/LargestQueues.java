package org.ftqueue.report;

import java.util.List;

/** The few queues that hold most heap, and those that hold most disk space; each list begins with the largest. */
public record LargestQueues(List<QueueSpace> byHeap, List<QueueSpace> byDisk) {}
