package org.ftqueue.shell.command.cluster;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.ftqueue.admin.ClusterAdmin;
import org.ftqueue.api.NodeId;
import org.ftqueue.api.OutcomeUnknownException;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.internal.cluster.Member;
import org.ftqueue.internal.cluster.Membership;
import org.ftqueue.shell.environment.ClusterChoice;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.environment.NodeName;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.invocation.NodeRoles;
import org.ftqueue.shell.invocation.PartialWork;
import org.ftqueue.tls.Tls;

/** One change of the members of a cluster, from what they are now to when the new ones are in force. */
public final class MemberChange {
    /** Counts from the last progress of copying the backlog. A new node that falls silent is given up much earlier. */
    private static final Duration LONGEST = Duration.ofHours(1);

    private final Invocation shell;
    private final ClusterChoice cluster;
    private final Membership before;

    private MemberChange(Invocation shell, ClusterChoice cluster, Membership before) {
        this.shell = shell;
        this.cluster = cluster;
        this.before = before;
    }

    /** Looks who belongs to the cluster: what is changed then is what the person saw. */
    public static MemberChange begin(Invocation shell, String command) throws InterruptedException {
        ClusterChoice cluster = shell.clusterFor("'" + command + "'");
        return new MemberChange(shell, cluster, new ClusterAdmin(cluster.nodes(), shell.deadline()).members());
    }

    public List<Member> members() {
        return before.members();
    }

    /** Returns the member with this id or role. */
    Member named(NodeName node) {
        NodeId id = NodeRoles.of(shell).find(node);
        return before.member(id)
                .orElseThrow(() -> Failure.usage(id + " does not belong to the cluster; its members are "
                        + before.members().stream().map(Member::name).collect(Collectors.joining(", "))));
    }

    /** Who waits at this address to be added; on a local cluster its id is enough. */
    public Member joining(String node) throws InterruptedException {
        return new ClusterAdmin(cluster.nodes(), shell.deadline()).waitingAt(address(node), before);
    }

    /** As {@link #joining}, but the node may have been added already. */
    Member joiningOrJoined(String node) throws InterruptedException {
        return new ClusterAdmin(cluster.nodes(), shell.deadline()).waitingOrAddedAt(address(node), before);
    }

    private NodeAddress address(String node) {
        NodeAddress contact = cluster.nodes().get(0);
        return cluster.config().stream()
                .flatMap(config -> config.nodes().stream())
                .filter(known -> known.id().value().equals(node)
                        || Integer.toString(known.id().number()).equals(node))
                .map(known -> contact.another(known.binaryAddress()))
                .findFirst()
                .orElseGet(() -> Invocation.checked(() -> contact.another(node)));
    }

    /** Returns when the one has gone and the other votes. */
    public Membership carryOut(Optional<Member> leaving, Optional<Member> joining, boolean force) {
        Optional<Tls> tls = cluster.nodes().get(0).tls();
        leaving.map(Member::id)
                .filter(id -> !joining.map(Member::id).equals(Optional.of(id)))
                .ifPresent(id -> LeavingCertificates.requireOtherIdentity(tls, id));
        Membership now = new PartialWork(shell)
                .run(failure -> position(failure, leaving, joining), () -> change(leaving, joining, force));
        if (tls.isPresent()) {
            leaving.ifPresent(left -> LeavingCertificates.report(left, shell));
        }
        return now;
    }

    /** The leader goes on with a step that it has begun, so only the cluster knows the position. */
    private static Failure position(Failure failure, Optional<Member> leaving, Optional<Member> joining) {
        if (failure.code() != ExitCode.INTERRUPTED
                && (failure.isDefinite() || leaving.isEmpty() || joining.isEmpty())) {
            return failure;
        }
        return failure.at(
                "the change may still go on; if 'ftq cluster members' does not show it complete, run the command again"
                        + leaving.map(old -> " for " + old.id()).orElse(""));
    }

    private Membership change(Optional<Member> leaving, Optional<Member> joining, boolean force)
            throws InterruptedException {
        ClusterAdmin admin = new ClusterAdmin(cluster.nodes(), joining.isPresent() ? LONGEST : shell.deadline());
        try (CatchingUp watched = CatchingUp.watch(joining, shell)) {
            return admin.change(before, leaving, joining, force, watched::copied);
        } catch (OutcomeUnknownException e) {
            throw new Failure(
                    ExitCode.UNKNOWN,
                    "it may have happened or not, check 'ftq cluster members': " + e.getMessage(),
                    Optional.empty(),
                    e);
        }
    }
}
