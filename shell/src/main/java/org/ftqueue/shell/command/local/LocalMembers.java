package org.ftqueue.shell.command.local;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.ftqueue.api.NodeId;
import org.ftqueue.internal.cluster.Member;
import org.ftqueue.shell.command.cert.LocalCertificates;
import org.ftqueue.shell.command.cluster.MemberChange;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.environment.Trait;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.invocation.ShellCommand;
import org.ftqueue.shell.local.LocalCluster;
import org.ftqueue.shell.render.Field;
import org.ftqueue.shell.render.Result;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Nodes that a cluster on this machine gets and loses: process, data and membership at once. */
final class LocalMembers {
    private LocalMembers() {}

    @Command(
            name = "add",
            description = "Start another node and add it to the cluster. Returns when it has caught up and votes.",
            footer = {"", "Examples:", "  ftq local add"})
    static final class Add extends ShellCommand {
        @Override
        protected ExitCode run(Invocation shell) throws IOException, InterruptedException {
            LocalCluster before = shell.localCluster();
            Invocation there = shell.forDirectory(before.root());
            MemberChange change = MemberChange.begin(there, "local add");
            LocalCluster after = before.withOneMore();
            NodeId id = after.ids().get(after.ids().size() - 1);
            LocalCertificates.complete(after);
            try {
                after.startJoining(id, shell.environment());
                Member joining = change.joining(after.address(id).toString());
                change.carryOut(Optional.empty(), Optional.of(joining), false);
            } catch (RuntimeException failure) {
                if (!(failure instanceof Failure known) || known.code() != ExitCode.UNKNOWN) {
                    discard(after, id);
                }
                throw failure;
            }
            return shell.print(Result.one(
                    Field.everywhere("id", id.value()),
                    Field.notPlain("pid", after.process(id).pid()),
                    Field.notPlain("nodes", after.ids().size())));
        }
    }

    @Command(
            name = "remove",
            description = {
                "Remove a node from the cluster, stop its process and delete its data.",
                "The other nodes keep complete copies of the data."
            },
            footer = {"", "Examples:", "  ftq local remove 4", "  ftq local remove leader --yes"})
    static final class Remove extends ShellCommand implements Trait.Removes {
        @Mixin
        private LocalCommands.NodeArgument node;

        @Override
        protected ExitCode run(Invocation shell) throws IOException, InterruptedException {
            LocalCluster cluster = shell.localCluster();
            NodeId id = new ClusterTarget(cluster).member(node.word(), shell);
            MemberChange change = MemberChange.begin(shell.forDirectory(cluster.root()), "local remove");
            Optional<Member> leaving = change.members().stream()
                    .filter(member -> member.id().equals(id))
                    .findFirst();
            shell.forDirectory(cluster.root()).confirm("remove " + id + " from the cluster and delete its data");
            if (leaving.isPresent()) {
                change.carryOut(leaving, Optional.empty(), false);
            }
            discard(cluster, id);
            return shell.print(Result.one(Field.everywhere("id", id.value())));
        }
    }

    /** Leaves nothing of the node. */
    private static void discard(LocalCluster cluster, NodeId id) throws IOException, InterruptedException {
        cluster.stop(List.of(id));
        cluster.forget(id);
        cluster.directory().delete(id);
        LocalCertificates.discard(cluster, id);
    }
}
