/** The queues, their table, and the timers and heads that follow from them. It knows no request and no reply. */
package org.ftqueue.statemachine.queue.state;
