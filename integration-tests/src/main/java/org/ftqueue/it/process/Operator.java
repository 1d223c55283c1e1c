package org.ftqueue.it.process;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.stream.Collectors;
import org.awaitility.Awaitility;
import org.ftqueue.admin.ClusterAdmin;
import org.ftqueue.admin.NodeProbe;
import org.ftqueue.api.NodeId;
import org.ftqueue.api.OutcomeUnknownException;
import org.ftqueue.api.RejectedException;
import org.ftqueue.api.UnavailableException;
import org.ftqueue.internal.cluster.Member;
import org.ftqueue.internal.cluster.Membership;

/** Somebody who changes the members of a cluster, or repairs a node; each verb returns when the change is in force. */
public final class Operator {
    /** Until a node that was started waits to be added, and has caught up. */
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    private final TestCluster cluster;

    public Operator(TestCluster cluster) {
        this.cluster = cluster;
    }

    /** For one task. */
    public ClusterAdmin admin() {
        return new ClusterAdmin(cluster.addresses(), PATIENCE);
    }

    public Membership members() throws InterruptedException {
        return admin().members();
    }

    /** Returns when a node that was started for it waits to be added. */
    public void awaitWaiting(NodeId id) throws InterruptedException {
        admin().waitingAt(cluster.address(id), members());
    }

    /** Adds a node that was started for it. */
    public Membership add(NodeId id) throws InterruptedException {
        return change(members(), Optional.empty(), Optional.of(id));
    }

    /** Removes a node; returns when its process has ended, too. */
    public Membership remove(NodeId id) throws InterruptedException {
        Membership now = change(members(), Optional.of(id), Optional.empty());
        cluster.forget(id);
        return now;
    }

    /** Puts one node in the place of another, which may have the same id. */
    public Membership replace(NodeId leaving, NodeId joining) throws InterruptedException {
        return change(members(), Optional.of(leaving), Optional.of(joining));
    }

    /**
     * Tries once to make a node that has lost its disk a member again, from whatever state an earlier attempt has left.
     *
     * @return whether it is a member now
     */
    public boolean tryReadmit(NodeId id) throws InterruptedException {
        try {
            Optional<Member> itself =
                    NodeProbe.membership(cluster.home(id), PATIENCE).join().member(id);
            if (itself.isEmpty() || !itself.equals(members().member(id))) {
                replace(id, id);
                return true;
            }
            return cluster.status(id)
                    .filter(status -> status.state().equals("running"))
                    .isPresent();
        } catch (CompletionException | RejectedException | UnavailableException | OutcomeUnknownException notYet) {
            return false;
        }
    }

    /**
     * Starts nodes that are down. If a start is refused and names {@code ftq log repair}, runs that and starts the node again.
     *
     * @return the nodes that were repaired
     * @throws IllegalStateException if a node exits for another reason
     */
    public List<NodeId> restartAndRepair(List<NodeId> ids) {
        Map<NodeId, Integer> logged = ids.stream()
                .collect(Collectors.toMap(id -> id, id -> cluster.log(id).length()));
        ids.forEach(cluster::restart);
        List<NodeId> repaired = new ArrayList<>();
        for (NodeId id : ids) {
            Awaitility.await(id + " to open its log or to exit")
                    .atMost(PATIENCE)
                    .until(() -> cluster.hasExited(id)
                            || cluster.log(id).substring(logged.get(id)).contains(NodeStart.STARTED));
            if (cluster.hasExited(id)
                    && cluster.log(id).substring(logged.get(id)).contains("ftq log repair")) {
                cluster.awaitEnded(id);
                String ftq = cluster.distribution().home().resolve("bin/ftq").toString();
                Program.run(ftq, "log", "repair", cluster.dataOf(id).toString(), "--yes");
                cluster.restart(id);
                repaired.add(id);
            }
        }
        cluster.assertNoneDied();
        return repaired;
    }

    /** Makes a node that is down the only member of a new cluster, with {@code ftq recover}. */
    public void recover(NodeId id) {
        String ftq = cluster.distribution().home().resolve("bin/ftq").toString();
        Program.run(ftq, "recover", cluster.dataOf(id).toString(), "--apply", "--yes", "--no-paused");
    }

    /** Returns when the node serves nobody. */
    public void drain(NodeId id) throws InterruptedException {
        ClusterAdmin admin = admin();
        admin.drain(admin.members().member(id).orElseThrow(), true);
    }

    /** As if {@code before} were the members. */
    public Membership change(Membership before, Optional<NodeId> leaving, Optional<NodeId> joining)
            throws InterruptedException {
        ClusterAdmin admin = admin();
        Optional<Member> newcomer = Optional.empty();
        if (joining.isPresent()) {
            newcomer = Optional.of(admin.waitingAt(cluster.address(joining.get()), before));
        }
        return admin.change(before, leaving.flatMap(before::member), newcomer, false);
    }
}
