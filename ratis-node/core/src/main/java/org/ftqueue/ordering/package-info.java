/** The interfaces between the servers, the protocols that order requests, and the replicated state. */
package org.ftqueue.ordering;
