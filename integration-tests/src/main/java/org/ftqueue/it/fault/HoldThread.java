package org.ftqueue.it.fault;

import com.sun.jdi.Location;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.ftqueue.admin.NodeProbe;
import org.ftqueue.api.NodeId;
import org.ftqueue.internal.cluster.NodeStatus;
import org.ftqueue.it.link.Condition;
import org.ftqueue.it.link.Link;
import org.ftqueue.it.link.Links;
import org.ftqueue.it.load.Recorder;
import org.ftqueue.it.process.Debugger;
import org.ftqueue.it.process.TestCluster;

/**
 * Holds one thread of a node for about an election timeout, as a busy scheduler can, several times at random places. The places are
 * chosen among those that the node is seen to execute. In two of three rounds the leader is cut off meanwhile, and its last messages
 * reach just enough followers for a majority, this node among them: so an entry and an election meet there.
 */
final class HoldThread implements Fault {
    private static final int ROUNDS = 6;
    private static final int ANSWERS_BETWEEN_ROUNDS = 50;

    /** Long enough for a busy leader to send its next entry. */
    private static final int IN_FLIGHT_MILLIS = 30;

    private static final int STATUS_MILLIS = 20;

    private final TestCluster cluster;
    private final Recorder recorder;
    private final NodeId node;
    private final SplittableRandom random;
    private final int electionTimeoutMillis;
    private final List<String> held = new ArrayList<>();

    HoldThread(TestCluster cluster, Recorder recorder, NodeId node, SplittableRandom random) {
        this.cluster = cluster;
        this.recorder = recorder;
        this.node = node;
        this.random = random;
        this.electionTimeoutMillis = cluster.spec().raft().electionTimeoutMaxMillis();
    }

    @Override
    public void inject() {
        try (Debugger debugger = Debugger.attach(cluster, node)) {
            CodeLocations places = CodeLocations.of(debugger, random);
            places.afterLocks().forEach(debugger::watch);
            places.lines().forEach(debugger::watch);
            for (int round = 0; round < ROUNDS; round++) {
                recorder.awaitFurtherAnswers(ANSWERS_BETWEEN_ROUNDS);
                List<Location> reached = debugger.reached(IN_FLIGHT_MILLIS);
                List<Location> afterLocks =
                        reached.stream().filter(places.afterLocks()::contains).toList();
                List<Location> choice = round % 2 == 0 && !afterLocks.isEmpty() ? afterLocks : reached;
                round(debugger, FaultKind.any(choice.isEmpty() ? places.lines() : choice, random));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while holding a thread of " + node, e);
        }
    }

    private void round(Debugger debugger, Location place) throws InterruptedException {
        boolean election = random.nextInt(3) > 0;
        int holdMillis = random.nextInt(electionTimeoutMillis, 2 * electionTimeoutMillis);
        NodeId leader = cluster.awaitLeader();
        long term = cluster.status(leader).map(NodeStatus::term).orElse(Long.MAX_VALUE);
        Set<Link> ofLeader = FaultKind.between(List.of(leader), cluster);
        try {
            if (election) {
                cutOff(leader, () -> debugger.holdAt(place));
            } else {
                debugger.holdAt(place);
            }
            if (debugger.awaitHeld(electionTimeoutMillis)) {
                held.add(place + (election ? " in an election" : ""));
                awaitTermAfter(term, holdMillis);
            }
            debugger.release();
            // The old leader acts on what the thread does next, before it hears of the election.
            debugger.awaitHeld(election ? electionTimeoutMillis / 4 : IN_FLIGHT_MILLIS);
        } finally {
            cluster.links().set(ofLeader, Condition.GOOD);
        }
    }

    /** Afterwards nobody hears the leader, and the leader hears only the followers that got its last messages. */
    private void cutOff(NodeId leader, Runnable beforeLastMessages) throws InterruptedException {
        List<NodeId> followers = new ArrayList<>(cluster.nodes());
        followers.remove(leader);
        Collections.rotate(followers, -Math.max(0, followers.indexOf(node)));
        Set<Link> toSome = followers.stream()
                .limit(cluster.nodes().size() / 2)
                .map(follower -> new Link(leader.number(), follower.number()))
                .collect(Collectors.toSet());
        Set<Link> cut = FaultKind.between(List.of(leader), cluster);
        cut.removeIf(link -> toSome.contains(link.reversed()));
        Links links = cluster.links();
        links.set(cut, Condition.CUT);
        TimeUnit.MILLISECONDS.sleep(IN_FLIGHT_MILLIS);
        beforeLastMessages.run();
        links.set(toSome, Condition.GOOD);
        links.set(toSome, Condition.CUT);
    }

    /** Returns early when the node is in a later term: a thread that goes on just then meets the largest change. */
    private void awaitTermAfter(long term, int millis) throws InterruptedException {
        long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millis);
        while (System.nanoTime() - end < 0
                && !NodeProbe.status(cluster.home(node), Duration.ofMillis(5 * STATUS_MILLIS))
                        .thenApply(status -> status.term() > term)
                        .exceptionally(blocked -> false)
                        .join()) {
            TimeUnit.MILLISECONDS.sleep(STATUS_MILLIS);
        }
    }

    @Override
    public void heal() {
        // Every thread runs again, and every link is good.
    }

    /** After {@link #inject}, names the places at which a thread was held. */
    @Override
    public String toString() {
        return "a thread of " + node + " is held" + (held.isEmpty() ? "" : " at " + String.join(", ", held));
    }
}
