package org.ftqueue.shell.command.cluster;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import org.ftqueue.admin.ClusterAdmin;
import org.ftqueue.api.NodeId;
import org.ftqueue.internal.cluster.Member;
import org.ftqueue.internal.cluster.NodeStatus;
import org.ftqueue.shell.environment.ClusterView;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.environment.NodeName;
import org.ftqueue.shell.invocation.Fault;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.invocation.ShellCommand;
import org.ftqueue.shell.render.Field;
import org.ftqueue.shell.render.Result;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Who leads, and who serves. */
final class LeaderCommands {
    private LeaderCommands() {}

    @Command(
            name = "transfer",
            description = "Transfer leadership to a node. Returns when it leads; requests in flight wait until then.",
            footer = {"", "Examples:", "  ftq cluster transfer 2"})
    static final class Transfer extends ShellCommand {
        @Parameters(
                paramLabel = "NODE",
                description = "The new leader: an id such as 2 or n2, or 'follower' or 'last'.")
        private NodeName node;

        @Override
        protected ExitCode run(Invocation shell) throws InterruptedException {
            return handOver(
                    shell,
                    Optional.of(MemberChange.begin(shell, "cluster transfer")
                            .named(node)
                            .id()));
        }
    }

    @Command(
            name = "step-down",
            description = "Transfer leadership to a follower that has applied the log, and print the new leader.",
            footer = {"", "Examples:", "  ftq cluster step-down"})
    static final class StepDown extends ShellCommand {
        @Override
        protected ExitCode run(Invocation shell) throws InterruptedException {
            return handOver(shell, Optional.empty());
        }
    }

    private static ExitCode handOver(Invocation shell, Optional<NodeId> to) throws InterruptedException {
        var cluster = shell.clusterFor(to.isPresent() ? "'cluster transfer'" : "'cluster step-down'");
        shell.state()
                .beforeFault(to.map(id -> Fault.of(Fault.Kind.HANDOVER, "transfer", id.value()))
                        .orElseGet(() -> new Fault(Fault.Kind.HANDOVER, List.of(), "step-down")));
        NodeId leader = new ClusterAdmin(cluster.nodes(), shell.deadline()).handOver(to);
        return shell.print(Result.one(Field.everywhere("leader", leader.value())));
    }

    @Command(
            name = "drain",
            description = {
                "Prepare a node for shutdown: transfer leadership if it leads, and move its clients to other nodes.",
                "Returns when the node can be stopped without disruption. Fails if the other nodes would have no",
                "quorum. The node serves clients again after a restart or --undo. Clients of its gRPC and line ports",
                "stay connected until it stops."
            },
            footer = {"", "Examples:", "  ftq cluster drain 2 && ftq local restart 2", "  ftq cluster drain 2 --undo"})
    static final class Drain extends ShellCommand {
        private static final long BETWEEN_LOOKS_MILLIS = 50;

        @Parameters(paramLabel = "NODE", description = NodeName.HELP)
        private NodeName node;

        @Option(names = "--undo", description = "Let the node serve clients again.")
        private boolean undo;

        @Override
        protected ExitCode run(Invocation shell) throws InterruptedException {
            Member member = MemberChange.begin(shell, "cluster drain").named(node);
            if (!undo) {
                awaitOthers(member.id(), shell);
                shell.state()
                        .beforeFault(Fault.of(
                                Fault.Kind.HANDOVER, "drain", member.id().value()));
            }
            new ClusterAdmin(shell.cluster().nodes(), shell.deadline()).drain(member, !undo);
            return shell.print(
                    Result.one(Field.everywhere("id", member.id().value()), Field.notPlain("drained", !undo)));
        }

        /** Returns when the cluster can do without the node. */
        private static void awaitOthers(NodeId leaving, Invocation shell) throws InterruptedException {
            long deadlineNanos = System.nanoTime() + shell.deadline().toNanos();
            OptionalLong known = OptionalLong.empty();
            // Under load somebody is always a little behind, which is nothing to tell.
            long tellNanos = System.nanoTime() + Invocation.NODE_PATIENCE.toNanos();
            boolean told = false;
            while (true) {
                ClusterView view = shell.view();
                // Of the first look: under load nobody ever has what the leader has now.
                known = known.isPresent()
                        ? known
                        : view.leader().stream()
                                .mapToLong(NodeStatus::appliedIndex)
                                .findFirst();
                long goal = known.orElse(Long.MAX_VALUE);
                long ready = view.answering().stream()
                        .filter(status -> !status.id().equals(leaving))
                        .filter(status -> status.state().equals("running"))
                        .filter(status -> status.appliedIndex() >= goal)
                        .count();
                int nodes = view.members().size();
                if (2 * ready > nodes) {
                    return;
                }
                if (System.nanoTime() > deadlineNanos) {
                    throw new Failure(
                            ExitCode.REJECTED,
                            "without " + leaving + " only " + ready + " of " + nodes
                                    + " nodes would be running and up to date: no quorum");
                }
                if (!told && System.nanoTime() > tellNanos && shell.output().forPeople()) {
                    told = true;
                    shell.output()
                            .remark("waiting: without " + leaving + " only " + ready + " of " + nodes
                                    + " nodes are up to date");
                }
                TimeUnit.MILLISECONDS.sleep(BETWEEN_LOOKS_MILLIS);
            }
        }
    }
}
