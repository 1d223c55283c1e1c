/** Encodings that no client needs: log entries, sessions, the founding entry, and a node's answers to {@code ftq} and to other nodes. */
package org.ftqueue.wire;
