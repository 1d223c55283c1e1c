/**
 * The default transport between nodes. It sends Ratis' messages in frames over blocking connections, with as few threads between two logs
 * as Ratis' interfaces allow.
 */
package org.ftqueue.ordering.raft.tcp;
