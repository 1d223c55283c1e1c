package org.ftqueue.shell.command.cluster;

import java.io.IOException;
import java.util.Optional;
import org.ftqueue.api.NodeId;
import org.ftqueue.internal.cluster.Member;
import org.ftqueue.internal.cluster.Membership;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.environment.NodeName;
import org.ftqueue.shell.environment.Trait;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.invocation.ShellCommand;
import org.ftqueue.shell.render.Cell;
import org.ftqueue.shell.render.Field;
import org.ftqueue.shell.render.Result;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Nodes that come and go, one at a time; each command returns when the change is in force. */
final class MemberCommands {
    private MemberCommands() {}

    @Command(
            name = "add",
            description = {
                "Add a node that was started with 'ftq node start --join'.",
                "Returns when the node has caught up and votes, and prints its id.",
                "To start and add a node on this machine, use 'ftq local add'."
            },
            footer = {"", "Examples:", "  ftq cluster add 10.0.0.4:7201"})
    static final class Add extends ShellCommand {
        @Parameters(
                paramLabel = "HOST:PORT",
                description = "Binary-protocol address of the new node, which it prints while it waits to be added.")
        private String address;

        @Override
        protected ExitCode run(Invocation shell) throws InterruptedException {
            MemberChange change = MemberChange.begin(shell, "cluster add");
            Member joining = change.joining(address);
            return print(shell, joining, change.carryOut(Optional.empty(), Optional.of(joining), false));
        }
    }

    @Command(
            name = "remove",
            description = {
                "Remove a running or dead node from the cluster.",
                "A leader transfers leadership first.",
                "The removed node's process exits, and its certificates are revoked.",
                "Fails if too few of the remaining nodes store new entries for a quorum. With --force it proceeds,",
                "and the cluster is unavailable until they do."
            },
            footer = {"", "Examples:", "  ftq cluster remove 4", "  ftq cluster remove n4 --yes"})
    static final class Remove extends ShellCommand implements Trait.Removes {
        @Parameters(paramLabel = "NODE", description = NodeName.HELP)
        private NodeName node;

        @Option(names = "--force", description = "Remove the node even if the remaining nodes have no quorum.")
        private boolean force;

        @Override
        protected ExitCode run(Invocation shell) throws IOException, InterruptedException {
            MemberChange change = MemberChange.begin(shell, "cluster remove");
            Member leaving = change.named(node);
            int left = change.members().size() - 1;
            shell.confirm("remove " + leaving.id() + " from the cluster, which has " + left
                    + (left == 1 ? " node" : " nodes") + " then");
            Membership now = change.carryOut(Optional.of(leaving), Optional.empty(), force);
            forget(leaving.id(), now, shell);
            return print(shell, leaving, now);
        }
    }

    @Command(
            name = "replace",
            description = {
                "Replace a member with a node that was started with --join.",
                "Use it for a node that lost its disk or will not return. The new node may reuse the old id.",
                "The certificates of the old node are revoked, except one that the new node presents.",
                "It adds and removes in two steps. If it is interrupted, run it again with the id of the old node."
            },
            footer = {
                "",
                "Examples:",
                "  ftq cluster replace n3 10.0.0.3:7201     n3 has an empty disk, and was started with --join",
                "  ftq cluster replace n3 10.0.0.4:7201     n4 takes its place"
            })
    static final class Replace extends ShellCommand {
        @Parameters(
                index = "0",
                paramLabel = "NODE",
                description = "The node to replace: an id such as 3 or n3, or 'leader', 'follower' or 'last'.")
        private NodeName node;

        @Parameters(index = "1", paramLabel = "HOST:PORT", description = "Binary-protocol address of the new node.")
        private String address;

        @Override
        protected ExitCode run(Invocation shell) throws IOException, InterruptedException {
            MemberChange change = MemberChange.begin(shell, "cluster replace");
            Replacement rest = Replacement.remaining(change, node, address, shell);
            Membership now = change.carryOut(rest.leaving(), rest.joining(), false);
            if (rest.isDone()) {
                shell.environment()
                        .err()
                        .println("nothing was changed: " + rest.successor().id() + " is a member already");
            }
            forget(rest.old(), now, shell);
            return print(shell, rest.successor(), now);
        }
    }

    /** A cluster of this machine has a file that says which nodes it starts. */
    private static void forget(NodeId gone, Membership now, Invocation shell) throws IOException {
        if (shell.cluster().config().flatMap(config -> config.node(gone)).isPresent()
                && now.member(gone).isEmpty()) {
            shell.localCluster().forget(gone);
        }
    }

    private static ExitCode print(Invocation shell, Member member, Membership now) {
        return shell.print(Result.one(
                Field.everywhere("id", member.id().value()),
                Field.notPlain("incarnation", member.incarnation()),
                Field.notPlain(
                        "members",
                        new Cell.Names(now.members().stream()
                                .map(one -> one.id().value())
                                .toList()))));
    }
}
