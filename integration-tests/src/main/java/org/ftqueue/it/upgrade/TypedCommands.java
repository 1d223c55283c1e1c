package org.ftqueue.it.upgrade;

import java.util.List;
import org.ftqueue.api.NodeId;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.internal.cluster.Level;
import org.ftqueue.it.process.Distribution;
import org.ftqueue.it.process.TestCluster;
import org.ftqueue.it.terminal.FtqCommand;
import org.ftqueue.it.terminal.UserEnvironment;

/** What people type, in the {@code ftq} of one version, to nodes of any. Not thread-safe. */
final class TypedCommands {
    private final TestCluster cluster;
    private final String queue;
    private int users;

    /** @param queue exists, is empty, and is empty again after each run */
    TypedCommands(TestCluster cluster, String queue) {
        this.cluster = cluster;
        this.queue = queue;
    }

    /** @throws IllegalStateException if a command fails or answers something else than it should */
    void run(Distribution version) {
        String user = "typist-" + ++users;
        require(
                version,
                "first\nsecond\n0\n",
                "cluster status",
                "cluster members",
                "queue push " + queue + " first second",
                "queue pop " + queue + " --count 2",
                "queue size " + queue);
        require(
                version,
                "1\t" + user + "\thello\n",
                "chat create " + user,
                "chat send " + user + " hello --as " + user,
                "chat read --as " + user);
    }

    /** Raises the level of the cluster. */
    void upgrade(Distribution version) {
        require(version, Level.NEWEST.number() + "\n", "cluster upgrade");
    }

    /** @throws IllegalStateException if the level can be raised, or the refusal names none of the old nodes */
    void requireNoUpgrade(Distribution version, List<NodeId> old) {
        FtqCommand.Ended ended = run(version, "cluster upgrade");
        if (old.size() == cluster.nodes().size()
                && ended.code() == 0
                && Integer.parseInt(ended.out().strip()) < Level.NEWEST.number()) {
            // No upgrade has begun, and the cluster is at the highest level that its nodes know.
            return;
        }
        boolean named = old.stream()
                .anyMatch(node -> ended.err().contains(node + " runs FTQueue ")
                        || ended.err().contains(cluster.address(node) + " runs FTQueue "));
        if (ended.code() != 1 || !named) {
            throw new IllegalStateException(
                    "'cluster upgrade' answers " + ended + " while there are old nodes: " + old);
        }
    }

    /** @throws IllegalStateException unless the commands succeed, and their output ends with this answer */
    void require(Distribution version, String answer, String... commands) {
        FtqCommand.Ended ended = run(version, commands);
        if (ended.code() != 0 || !ended.out().endsWith(answer)) {
            throw new IllegalStateException(
                    "'ftq' of " + version.home() + " answers " + ended + " to " + String.join("; ", commands));
        }
    }

    private FtqCommand.Ended run(Distribution version, String... commands) {
        UserEnvironment user = UserEnvironment.at(cluster.directory().resolve("home"));
        return new FtqCommand(version, user, String.join("\n", commands) + "\n")
                .run("--connect", NodeAddress.join(cluster.addresses()), "-f", "-");
    }
}
