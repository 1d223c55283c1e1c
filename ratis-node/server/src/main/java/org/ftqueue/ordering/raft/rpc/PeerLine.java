package org.ftqueue.ordering.raft.rpc;

import java.io.IOException;
import java.io.InterruptedIOException;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.thirdparty.com.google.protobuf.BytesValue;

/** A connection to one node for messages that are not Raft's. It carries one call at a time. */
public interface PeerLine {
    /** Waits for the answer. A timeout is an {@link InterruptedIOException}. */
    BytesValue call(RaftRpcRequestProto request, int timeoutMillis) throws IOException;

    /** Closes it. Any thread, also while a call waits. */
    void close();
}
