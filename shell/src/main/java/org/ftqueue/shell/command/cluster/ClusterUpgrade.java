package org.ftqueue.shell.command.cluster;

import java.util.Optional;
import org.ftqueue.admin.ClusterAdmin;
import org.ftqueue.api.QueueCommand.Query;
import org.ftqueue.api.QueueLimits;
import org.ftqueue.internal.chat.Replies;
import org.ftqueue.internal.cluster.Level;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.invocation.AccessState;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.invocation.Operations;
import org.ftqueue.shell.invocation.ShellCommand;
import org.ftqueue.shell.render.Field;
import org.ftqueue.shell.render.Result;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
        name = "upgrade",
        description = {
            "Finalize an upgrade: enable the features of the version that all nodes now run.",
            "Prints the cluster's level. Nodes can roll back to the previous version before this command, but",
            "not after it.",
            "Fails while a node runs an earlier version or is unreachable, or if the cluster has TLS and no",
            "access control. Running it again changes nothing."
        },
        footer = {"", "Examples:", "  ftq cluster upgrade", "  ftq cluster status      show the level and the versions"
        })
final class ClusterUpgrade extends ShellCommand {
    @Option(names = "--insecure", description = "Also upgrade a cluster that has TLS and no access control.")
    private boolean insecure;

    @Override
    protected ExitCode run(Invocation shell) throws InterruptedException {
        var cluster = shell.clusterFor("'cluster upgrade'");
        if (!insecure && cluster.nodes().get(0).tls().isPresent() && !AccessState.isOn(shell)) {
            throw new Failure(
                    ExitCode.REJECTED,
                    "this cluster has TLS but no access control, so every client with a certificate or key may do"
                            + " everything; grant each client its rights and run 'ftq access enable' first, or add"
                            + " --insecure to leave it off");
        }
        Level level = new ClusterAdmin(cluster.nodes(), shell.deadline()).upgrade();
        if (Level.NEWEST.isAbove(level)) {
            UnfinishedUpgrade.refuse(level, shell.view());
        }
        ExitCode printed = shell.print(
                Result.one(Field.everywhere("level", level.number()), Field.notPlain("since", level.since())));
        keptLimits(shell).ifPresent(shell.output()::remark);
        return printed;
    }

    /** Returns a line about the cluster's limit in bytes; empty if it has none. */
    private static Optional<String> keptLimits(Invocation shell) {
        QueueLimits limits;
        try {
            limits = Replies.limits(
                    new Operations(shell).readNow(new Query.Limits()).applied());
        } catch (Failure unanswered) {
            // The upgrade has succeeded all the same.
            return Optional.of("the cluster keeps its limits; 'ftq queue limits' shows and changes them");
        }
        if (limits.maxBytesPerQueue() >= QueueLimits.NONE) {
            return Optional.empty();
        }
        String items = limits.maxItemsPerQueue() == QueueLimits.DEFAULT.maxItemsPerQueue()
                ? " --max-items " + QueueLimits.OF_NEW_CLUSTER.maxItemsPerQueue()
                : "";
        return Optional.of("a backlog can grow on disk, but the cluster keeps its limit of "
                + limits.maxBytesPerQueue() + " bytes for each queue; to lift it: ftq queue limits --max-bytes none"
                + items);
    }
}
