/** Checks a node's messages against the rules of Raft while tests run. */
package org.ftqueue.ordering.raft.rules;
