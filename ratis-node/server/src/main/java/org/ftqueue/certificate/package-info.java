/**
 * Makes keys and X.509 certificates: an authority of a cluster's own, its nodes and clients. Reading them, and judging those of
 * others, is not done here.
 */
package org.ftqueue.certificate;
