/** Answers queries, mostly from frozen queues on another thread. It may read chunks, and changes no queue. */
package org.ftqueue.statemachine.queue.view;
