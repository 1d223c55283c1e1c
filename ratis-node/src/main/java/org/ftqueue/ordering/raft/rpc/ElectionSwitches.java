package org.ftqueue.ordering.raft.rpc;

import java.lang.reflect.Method;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.server.RaftServer;

/**
 * Calls three internal methods of Ratis 3.3.0 by reflection. Ratis has no public call that ends the initialization of a division, and its
 * public call that pauses elections is refused until then. The caller holds the division's monitor.
 */
final class ElectionSwitches {
    private ElectionSwitches() {}

    /** Makes an initializing division a follower that votes and has an election timer. */
    static void startAsFollower(RaftServer.Division division) {
        try {
            method(division, "startAsPeer", RaftPeerRole.class).invoke(division, RaftPeerRole.FOLLOWER);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("Ratis did not start this node as a follower", e);
        }
    }

    /** While paused, a division whose election timer expires becomes a candidate that asks for no vote. It still grants votes. */
    static void pauseElections(RaftServer.Division division, boolean paused) {
        try {
            Object role = method(division, "getRole").invoke(division);
            method(role, "setLeaderElectionPause", boolean.class).invoke(role, paused);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("Ratis did not pause or resume the elections of this node", e);
        }
    }

    private static Method method(Object target, String name, Class<?>... parameters) throws NoSuchMethodException {
        Method method = target.getClass().getDeclaredMethod(name, parameters);
        method.setAccessible(true);
        return method;
    }
}
