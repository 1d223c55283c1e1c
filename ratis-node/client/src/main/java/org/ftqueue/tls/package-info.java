/** Certificates and access keys, with which clients and nodes identify each other. Start with {@link org.ftqueue.tls.Tls}. */
package org.ftqueue.tls;
