package org.ftqueue.ordering.raft.rpc;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.com.google.protobuf.Empty;
import org.apache.ratis.thirdparty.com.google.protobuf.UnknownFieldSet;
import org.ftqueue.FreePorts;
import org.ftqueue.internal.env.DaemonThreads;

/** A second address of a follower, at which each answer takes 10 ms. It can hold back answers, and counts the appends in flight. */
public final class DistantLink implements AutoCloseable {
    private final ServerSocket listening = new ServerSocket(FreePorts.take(), 50, InetAddress.getLoopbackAddress());
    private final int target;
    private final List<Socket> connections = new CopyOnWriteArrayList<>();
    private final AtomicInteger mostInFlight = new AtomicInteger();
    private final AtomicInteger appendsWithEntries = new AtomicInteger();
    private volatile CompletableFuture<Void> gate = CompletableFuture.completedFuture(null);
    private volatile boolean oldFollower;

    public DistantLink(int target) throws IOException {
        this.target = target;
        DaemonThreads.start("distant-link", this::accept);
    }

    public int port() {
        return listening.getLocalPort();
    }

    /** Breaks all connections. From now on the replies look like those of 0.2.0, and the counts start again. */
    public void rollBackFollower() throws IOException {
        oldFollower = true;
        breakConnections();
        mostInFlight.set(0);
    }

    public void holdAnswers() {
        gate = new CompletableFuture<>();
    }

    public void passAnswers() {
        gate.complete(null);
    }

    public void breakConnections() throws IOException {
        for (Socket connection : connections) {
            connection.close();
        }
    }

    /** Returns the most calls that one connection had without their answers. */
    public int mostInFlight() {
        return mostInFlight.get();
    }

    public int appendsWithEntries() {
        return appendsWithEntries.get();
    }

    private void accept() {
        while (!listening.isClosed()) {
            try {
                Socket leader = listening.accept();
                connections.add(leader);
                DaemonThreads.start("distant-link", () -> passCalls(leader));
            } catch (IOException closed) {
                // The loop ends.
            }
        }
    }

    private void passCalls(Socket leader) {
        try (leader;
                Socket follower = new Socket(InetAddress.getLoopbackAddress(), target)) {
            leader.setTcpNoDelay(true);
            follower.setTcpNoDelay(true);
            Frames ofLeader = new Frames(leader);
            Frames ofFollower = new Frames(follower);
            AtomicInteger inFlight = new AtomicInteger();
            DaemonThreads.start("distant-link", () -> passAnswers(ofFollower, ofLeader, inFlight));
            while (true) {
                Frames.Frame call = ofLeader.read();
                mostInFlight.accumulateAndGet(inFlight.incrementAndGet(), Math::max);
                ByteString content = ByteString.copyFrom(call.content());
                if (call.kind() == Frames.APPEND
                        && AppendEntriesRequestProto.parseFrom(content).getEntriesCount() > 0) {
                    appendsWithEntries.incrementAndGet();
                }
                ofFollower.write(call.kind(), Empty.parseFrom(content));
            }
        } catch (IOException gone) {
            // Both are closed.
        }
    }

    private void passAnswers(Frames ofFollower, Frames ofLeader, AtomicInteger inFlight) {
        try {
            while (true) {
                Frames.Frame answer = ofFollower.read();
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(10));
                gate.join();
                inFlight.decrementAndGet();
                if (answer.kind() == Frames.REFUSAL) {
                    ofLeader.refuse(answer.text());
                } else if (answer.kind() == Frames.APPEND && oldFollower) {
                    ofLeader.write(
                            Frames.APPEND,
                            AppendEntriesReplyProto.parseFrom(answer.content()).toBuilder()
                                    .setUnknownFields(UnknownFieldSet.getDefaultInstance())
                                    .build());
                } else {
                    ofLeader.write(answer.kind(), Empty.parseFrom(answer.content()));
                }
            }
        } catch (IOException gone) {
            // The thread that passes the calls closes both.
        }
    }

    @Override
    public void close() throws IOException {
        passAnswers();
        listening.close();
        breakConnections();
    }
}
