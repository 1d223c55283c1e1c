/** The handlers of commands: the rights that each needs, its effect on the queues, and its result. */
package org.ftqueue.statemachine.queue.command;
