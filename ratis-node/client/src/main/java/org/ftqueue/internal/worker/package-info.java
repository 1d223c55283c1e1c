/**
 * The worker: takes jobs, runs their handlers, extends leases and settles results. Begin at {@link org.ftqueue.internal.worker.WorkLoop}.
 */
package org.ftqueue.internal.worker;
