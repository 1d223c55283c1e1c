/** Checks of batches, unique keys, results and tenants. They replay a history against one model. Pure: a history in, verdicts out. */
package org.ftqueue.it.check.job;
