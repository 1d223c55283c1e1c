package org.ftqueue.shell.invocation;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.internal.discovery.ContextFile;
import org.ftqueue.shell.environment.ClusterChoice;
import org.ftqueue.shell.environment.ClusterChoice.Source;
import org.ftqueue.shell.environment.StateDirectory;
import org.ftqueue.tls.PemSource;
import org.ftqueue.tls.Tls;

/**
 * Names a command's cluster to its programs. Otherwise an {@code ftq} or a client library in them would find the current context, which
 * may be another cluster, and may change while the command runs.
 *
 * @param removed variables that are about another cluster
 */
public record ProgramCluster(List<String> removed, Map<String, String> added) {
    /** Leaves the variables as they are. */
    public static final ProgramCluster INHERITED = new ProgramCluster(List.of(), Map.of());

    private static final List<String> CLUSTER = List.of(ClusterChoice.VARIABLE, ClusterChoice.CONTEXT_VARIABLE);
    private static final List<String> CLUSTER_AND_IDENTITY = List.of(
            ClusterChoice.VARIABLE,
            ClusterChoice.CONTEXT_VARIABLE,
            ClusterChoice.CERTIFICATE_VARIABLE,
            ClusterChoice.PRIVATE_KEY_VARIABLE,
            ClusterChoice.AUTHORITY_VARIABLE,
            ClusterChoice.CLUSTER_NAME_VARIABLE,
            ClusterChoice.KEY_VARIABLE);

    /** Returns the variables for the cluster of this command. They hold a secret only if that is allowed. Reads files. */
    public static ProgramCluster of(Invocation shell, boolean passSecrets) {
        ClusterChoice cluster = shell.cluster();
        if (cluster.source() == Source.CONNECT_VARIABLE) {
            return INHERITED;
        }
        Optional<String> context = cluster.context()
                .filter(any -> shell.options().credentials().isEmpty())
                .flatMap(own -> valueOf(own, passSecrets));
        if (context.isPresent()) {
            return new ProgramCluster(CLUSTER, Map.of(ClusterChoice.CONTEXT_VARIABLE, context.get()));
        }
        Map<String, String> added = new HashMap<>();
        added.put(
                ClusterChoice.VARIABLE,
                NodeAddress.join(cluster.nodes().stream()
                        .filter(node ->
                                node.clusterId().equals(cluster.nodes().get(0).clusterId()))
                        .toList()));
        cluster.nodes().get(0).tls().ifPresent(tls -> nameFiles(tls, added));
        shell.options()
                .credentials()
                .clusterName()
                .ifPresent(name -> added.put(ClusterChoice.CLUSTER_NAME_VARIABLE, name));
        if (cluster.source() == Source.CURRENT) {
            shell.environment()
                    .state()
                    .temporary()
                    .ifPresent(directory -> added.put(StateDirectory.TEMPORARY_VARIABLE, directory.toString()));
        }
        return new ProgramCluster(cluster.source() == Source.CONNECT_OPTION ? CLUSTER : CLUSTER_AND_IDENTITY, added);
    }

    /** Returns whether clients read this variable to choose their cluster or identity. */
    public static boolean namesClusterOrIdentity(String variable) {
        return CLUSTER_AND_IDENTITY.contains(variable);
    }

    private static Optional<String> valueOf(ContextFile context, boolean passSecrets) {
        return context.name()
                .or(() -> context.file().map(Path::toString))
                .or(() -> Optional.of(context.text()).filter(any -> passSecrets));
    }

    private static void nameFiles(Tls tls, Map<String, String> variables) {
        Optional<PemSource> certificate = Optional.of(tls.files().certificate());
        Optional<PemSource> authority = tls.files().authority();
        if (tls.key().isPresent()) {
            nameFile(ClusterChoice.AUTHORITY_VARIABLE, authority.or(() -> certificate), variables);
        } else {
            nameFile(ClusterChoice.CERTIFICATE_VARIABLE, certificate, variables);
            nameFile(ClusterChoice.PRIVATE_KEY_VARIABLE, tls.files().key(), variables);
            nameFile(ClusterChoice.AUTHORITY_VARIABLE, authority, variables);
        }
    }

    private static void nameFile(String variable, Optional<PemSource> source, Map<String, String> variables) {
        source.flatMap(PemSource::path)
                .ifPresent(path -> variables.put(variable, path.toAbsolutePath().toString()));
    }

    /** Changes the variables of a program that is about to start. */
    public void nameIn(Map<String, String> variables) {
        variables.keySet().removeAll(removed);
        variables.putAll(added);
    }
}
