package org.ftqueue.it.fault;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;
import java.util.function.Function;
import org.ftqueue.api.NodeId;
import org.ftqueue.it.process.TestCluster;

/** Whom a disk fault hits. Each victim picks its nodes, brings them into their role, and injects the fault at that moment. */
public enum Victim {
    /** A random follower. */
    FOLLOWER,
    /** The leader. */
    LEADER,
    /** The follower that is about to win an election. */
    CANDIDATE,
    /** All followers, while they elect a new leader. */
    CANDIDATES,
    /** A node with an empty disk, while it copies the state to replace a follower. */
    JOINING;

    /** Returns the fault for the cluster as it is now. {@code faultOf} makes the disk fault for the nodes that were picked. */
    Fault hit(TestCluster cluster, SplittableRandom random, Function<List<NodeId>, Fault> faultOf) {
        NodeId leader = cluster.awaitLeader();
        List<NodeId> followers = new ArrayList<>(cluster.nodes());
        followers.remove(leader);
        Collections.rotate(followers, random.nextInt(followers.size()));
        List<NodeId> first = List.of(followers.get(0));
        return switch (this) {
            case FOLLOWER -> faultOf.apply(first);
            case LEADER -> faultOf.apply(List.of(leader));
            case CANDIDATE -> new DuringElection(cluster, leader, followers, faultOf.apply(first), true);
            case CANDIDATES -> new DuringElection(cluster, leader, followers, faultOf.apply(followers), false);
            case JOINING -> new DuringJoin(cluster, first.get(0), faultOf.apply(first));
        };
    }

    /** Returns the victim with this name, or throws {@link IllegalArgumentException}. */
    public static Victim parse(String name) {
        return Arrays.stream(values())
                .filter(victim -> victim.toString().equals(name))
                .findFirst()
                .orElseThrow(() ->
                        new IllegalArgumentException("'" + name + "' is no victim; use one of " + List.of(values())));
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
