package org.ftqueue.shell.command.work;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.shell.environment.ClusterChoice;
import org.ftqueue.shell.environment.StateDirectory;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.local.LocalDirectory;

/**
 * Sends a program to the shell's temporary cluster. An {@code ftq} or a client library in it would find the user's current one.
 *
 * @param nodes at least one
 */
record TemporaryCluster(Path directory, List<NodeAddress> nodes) {
    private static final List<String> OF_ANOTHER_CLUSTER = List.of(
            ClusterChoice.CERTIFICATE_VARIABLE,
            ClusterChoice.PRIVATE_KEY_VARIABLE,
            ClusterChoice.AUTHORITY_VARIABLE,
            ClusterChoice.CLUSTER_NAME_VARIABLE,
            ClusterChoice.KEY_VARIABLE);

    /** Returns the cluster of this command, if that is a temporary one. Reads files. */
    static Optional<TemporaryCluster> of(Invocation shell) {
        return shell.environment().state().temporary().flatMap(directory -> {
            ClusterChoice cluster = shell.cluster();
            return cluster.source() == ClusterChoice.Source.CURRENT
                    ? Optional.of(new TemporaryCluster(directory, cluster.nodes()))
                    : Optional.empty();
        });
    }

    /** Changes the variables of a program that is about to start. */
    void nameIn(Map<String, String> variables) {
        variables.keySet().removeAll(OF_ANOTHER_CLUSTER);
        variables.put(StateDirectory.TEMPORARY_VARIABLE, directory.toString());
        variables.put(ClusterChoice.VARIABLE, NodeAddress.join(nodes));
        if (nodes.get(0).tls().isPresent()) {
            Path certificate = new LocalDirectory(directory).certificates().resolve(ClusterChoice.USER + ".pem");
            variables.put(ClusterChoice.CERTIFICATE_VARIABLE, certificate.toString());
        }
    }
}
