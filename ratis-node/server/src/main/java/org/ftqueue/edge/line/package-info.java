/** The line server: chat that a person can type into {@code nc}. {@code docs/labs/line-protocol.md} is the specification. */
package org.ftqueue.edge.line;
