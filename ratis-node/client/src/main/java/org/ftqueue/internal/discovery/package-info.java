/** Finds the cluster and the credentials of a program, from its environment, contexts and cluster files. */
package org.ftqueue.internal.discovery;
