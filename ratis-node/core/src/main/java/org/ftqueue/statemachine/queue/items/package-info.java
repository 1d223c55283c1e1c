/** The collections that hold the items of one queue, in the heap and on disk, and their bytes. They know no queue. */
package org.ftqueue.statemachine.queue.items;
