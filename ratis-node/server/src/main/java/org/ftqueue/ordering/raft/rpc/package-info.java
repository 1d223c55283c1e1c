/**
 * How the nodes of a Raft group talk to each other. {@code TcpRaftRpc} sends Ratis' messages in frames over blocking
 * connections, with as few threads between two logs as Ratis' interfaces allow; the other way is Ratis' own gRPC.
 * Requests of both pass {@code RatisGuard} before they reach Ratis.
 */
package org.ftqueue.ordering.raft.rpc;
