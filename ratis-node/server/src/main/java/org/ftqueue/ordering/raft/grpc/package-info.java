/** The transport between nodes on Ratis' own gRPC. */
package org.ftqueue.ordering.raft.grpc;
