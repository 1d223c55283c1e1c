package org.ftqueue.shell.command.cluster;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.ftqueue.admin.NodeProbe;
import org.ftqueue.api.Position;
import org.ftqueue.internal.cluster.Digest;
import org.ftqueue.lab.sequencer.node.MemberProbe;
import org.ftqueue.shell.command.labs.sequencer.GroupView;
import org.ftqueue.shell.environment.ClusterView;
import org.ftqueue.shell.invocation.Invocation;

/** Fetches the digests of one position from every node of a Raft cluster, or every member of a sequencer group. */
final class ReplicaDigests {
    private static final Duration BETWEEN_QUESTIONS = Duration.ofMillis(50);

    /**
     * The answer of one node or member.
     *
     * @param id empty if only the address is known
     * @param reachable whether the replica answered a question for its status
     * @param digest empty if the replica is unreachable, or had no digests at the deadline
     */
    record Replica(Optional<String> id, boolean reachable, Optional<Digest> digest) {}

    private ReplicaDigests() {}

    /** Returns the replicas in the order of their ids. Blocks until the deadline while a reachable replica is behind. */
    static List<Replica> fetch(Invocation shell, Position position) throws InterruptedException {
        return shell.cluster().isGroup() ? ofGroup(shell, position) : ofCluster(shell, position);
    }

    private static List<Replica> ofCluster(Invocation shell, Position position) throws InterruptedException {
        ClusterView view = shell.view();
        long deadlineNanos = System.nanoTime() + shell.deadline().toNanos();
        List<Replica> replicas = new ArrayList<>();
        for (ClusterView.Member node : view.members()) {
            replicas.add(ask(
                    node.id().map(Object::toString),
                    node.status().isPresent(),
                    () -> NodeProbe.digest(node.address(), position.index(), Invocation.NODE_PATIENCE)
                            .thenApply(Optional::of),
                    deadlineNanos));
        }
        return replicas;
    }

    private static List<Replica> ofGroup(Invocation shell, Position position) throws InterruptedException {
        GroupView view = shell.groupView();
        int known = view.members().size();
        if (view.answering().stream().anyMatch(report -> report.members() != known)) {
            // Members have joined or left since the configuration was written.
            view = GroupView.of(shell.cluster().nodes(), shell.patience());
        }
        long deadlineNanos = System.nanoTime() + shell.deadline().toNanos();
        List<Replica> replicas = new ArrayList<>();
        for (GroupView.Member member : view.members()) {
            replicas.add(ask(
                    member.id().stream().mapToObj(Integer::toString).findFirst(),
                    member.report().isPresent(),
                    () -> MemberProbe.digest(member.address(), position.index(), Invocation.NODE_PATIENCE),
                    deadlineNanos));
        }
        return replicas;
    }

    private static Replica ask(
            Optional<String> id,
            boolean reachable,
            Supplier<CompletableFuture<Optional<Digest>>> question,
            long deadlineNanos)
            throws InterruptedException {
        if (!reachable) {
            return new Replica(id, false, Optional.empty());
        }
        while (true) {
            Optional<Digest> digest =
                    question.get().exceptionally(refusal -> Optional.empty()).join();
            if (digest.isPresent() || System.nanoTime() - deadlineNanos > 0) {
                return new Replica(id, true, digest);
            }
            TimeUnit.NANOSECONDS.sleep(BETWEEN_QUESTIONS.toNanos());
        }
    }
}
