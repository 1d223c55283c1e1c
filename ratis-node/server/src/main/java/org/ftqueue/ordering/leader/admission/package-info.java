/** Decides which requests go into the log. Begin at {@link org.ftqueue.ordering.leader.admission.AdmissionControl}. */
package org.ftqueue.ordering.leader.admission;
