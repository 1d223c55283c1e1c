/** Clients that use batches, unique keys, results and fair queues, and record one history for the checks of jobs. */
package org.ftqueue.it.load.job;
