/** Plans from frozen queues which items the leader moves to disk and back. It reads chunks, and changes no queue. */
package org.ftqueue.statemachine.queue.paging;
