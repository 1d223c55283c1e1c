/** Measures the wait and run time of jobs on one node, by queue, task and worker. Nothing here is part of the replicated state. */
package org.ftqueue.statemachine.meter;
