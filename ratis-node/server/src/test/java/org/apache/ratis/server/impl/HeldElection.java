package org.apache.ratis.server.impl;

import java.io.IOException;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.impl.LeaderElection.ServerInterface;

/** An election of Ratis whose thread stops before one of its steps, as if the scheduler did not run it. */
public final class HeldElection implements AutoCloseable {
    private final CompletableFuture<Thread> held = new CompletableFuture<>();
    private final CompletableFuture<Void> released = new CompletableFuture<>();

    /** The step before which the thread stops. */
    public enum Step {
        PRE_VOTE,
        RAISE_TERM,
        LEAD
    }

    /** Makes a follower a candidate, as its timeout would, and returns when the thread has stopped. */
    public HeldElection(RaftServer.Division follower, Step step) throws Exception {
        RaftServerImpl server = (RaftServerImpl) follower;
        ServerInterface real = ServerInterface.get(server);
        ServerInterface holding = (ServerInterface) Proxy.newProxyInstance(
                ServerInterface.class.getClassLoader(),
                new Class<?>[] {ServerInterface.class},
                (proxy, method, arguments) -> {
                    boolean reached = switch (step) {
                        case PRE_VOTE -> arguments != null && arguments[0] == LeaderElection.Phase.PRE_VOTE;
                        case RAISE_TERM -> arguments != null && arguments[0] == LeaderElection.Phase.ELECTION;
                        case LEAD -> method.getName().equals("changeToLeader");
                    };
                    if (reached) {
                        held.complete(Thread.currentThread());
                        released.join();
                    }
                    try {
                        return method.invoke(real, arguments);
                    } catch (InvocationTargetException e) {
                        throw e.getCause();
                    }
                });
        LeaderElection election = LeaderElection.newInstance(holding, false);
        Field field = RoleInfo.class.getDeclaredField("leaderElection");
        field.setAccessible(true);
        synchronized (server) {
            CompletableFuture<Void> unused = server.getRole().shutdownFollowerState();
            server.getRole().transitionRole(RaftPeerRole.CANDIDATE);
            AtomicReference.class.getMethod("set", Object.class).invoke(field.get(server.getRole()), election);
            election.start();
        }
        held.get();
    }

    /** Makes the node a follower, as the heartbeat of a leader of that term would. Does not wait for the election's thread. */
    public static void hearOfTerm(RaftServer.Division node, long term) throws IOException {
        CompletableFuture<Void> unused =
                ((RaftServerImpl) node).changeToFollowerAndPersistMetadata(term, false, "test");
    }

    /** Starts an election that nothing holds. */
    public static void timeOut(RaftServer.Division follower) {
        ((RaftServerImpl) follower).changeToCandidate(false);
    }

    /** Lets the thread go on, and waits for its end. */
    public void finish() throws InterruptedException {
        close();
        held.join().join();
    }

    @Override
    public void close() {
        released.complete(null);
    }
}
