package org.ftqueue.ordering.raft.rpc;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.ftqueue.FreePorts;
import org.ftqueue.internal.env.DaemonThreads;

/** Reads one request on each connection and hangs up. Counts what a leader sends. */
public final class BrokenFollower implements AutoCloseable {
    private final ServerSocket listening = new ServerSocket(FreePorts.take(), 50, InetAddress.getByName("127.0.0.1"));
    private final AtomicInteger requests = new AtomicInteger();
    private final AtomicInteger snapshotParts = new AtomicInteger();
    private volatile boolean answersHeartbeats;

    /** Listens on a free port. */
    public BrokenFollower() throws IOException {
        DaemonThreads.start("broken-follower", this::serve);
    }

    public int port() {
        return listening.getLocalPort();
    }

    public int requests() {
        return requests.get();
    }

    public int snapshotParts() {
        return snapshotParts.get();
    }

    /** From now on it answers a heartbeat before it hangs up. */
    public void answerHeartbeats() {
        answersHeartbeats = true;
    }

    private void serve() {
        while (!listening.isClosed()) {
            try (Socket connection = listening.accept()) {
                Frames frames = new Frames(connection);
                int kind = frames.read().kind();
                if (kind == Frames.INSTALL) {
                    snapshotParts.incrementAndGet();
                } else if (kind == Frames.APPEND && answersHeartbeats) {
                    frames.write(Frames.APPEND, AppendEntriesReplyProto.getDefaultInstance());
                }
                requests.incrementAndGet();
            } catch (IOException closed) {
                // Either side may close at any time.
            }
        }
    }

    @Override
    public void close() throws IOException {
        listening.close();
    }
}
