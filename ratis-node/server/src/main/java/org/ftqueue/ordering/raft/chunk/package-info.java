/**
 * The chunks of one node: the files that hold them, the threads that write, read, repair and delete them. {@code ChunkStore} is the
 * way in; {@code ChunkFormat} says what a file looks like.
 */
package org.ftqueue.ordering.raft.chunk;
