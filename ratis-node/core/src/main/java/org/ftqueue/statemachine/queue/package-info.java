/**
 * Labelled FIFO queues as a pure state machine, and its snapshot format. The packages below build on each other: {@code store},
 * {@code items}, {@code state}, {@code command}, and then {@code sqs}, {@code view} and {@code paging}. The module's README draws
 * the life of an item.
 */
package org.ftqueue.statemachine.queue;
