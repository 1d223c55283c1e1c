/** Reads keys and certificates, and checks those of peers. */
package org.ftqueue.internal.tls;
