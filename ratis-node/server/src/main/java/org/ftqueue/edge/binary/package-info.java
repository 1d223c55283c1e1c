/** The binary server: the project's own protocol over TCP, specified in {@code docs/reference/protocol.md}. */
package org.ftqueue.edge.binary;
