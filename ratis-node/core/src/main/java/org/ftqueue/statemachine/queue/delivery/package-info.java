/** The order of delivery: which item of a queue comes next, or why none does, wherever the items are stored. */
package org.ftqueue.statemachine.queue.delivery;
