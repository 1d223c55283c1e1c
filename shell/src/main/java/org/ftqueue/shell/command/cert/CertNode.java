package org.ftqueue.shell.command.cert;

import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.ftqueue.api.NodeId;
import org.ftqueue.certificate.Profile;
import org.ftqueue.config.ClusterConfig;
import org.ftqueue.config.NodeConfig;
import org.ftqueue.internal.text.AddressList;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.invocation.ShellCommand;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "node",
        description = {
            "Create the certificate of a node, or of every node in a configuration file.",
            "Nodes and ftq verify the cluster name and node id, at any address. Other programs verify the host",
            "name, which comes from --host or from the node's host in the configuration file.",
            CertificateTable.PLAIN
        },
        footer = {
            "",
            "Examples:",
            "  ftq cert node --config cluster.yaml",
            "  ftq cert node n4 --host d.example,10.0.0.4"
        })
final class CertNode extends ShellCommand {
    @Parameters(
            paramLabel = "NODE",
            arity = "0..*",
            description = "Node ids, such as n1 or 1 (default: all nodes in --config).")
    private List<String> nodes = List.of();

    @Option(
            names = "--host",
            paramLabel = "NAME,…",
            split = AddressList.SEPARATOR,
            hideParamSyntax = true,
            description = "Host names and IP addresses at which the node is reached.")
    private List<String> hosts;

    @Mixin
    private Issuing issuing;

    @Override
    protected ExitCode run(Invocation shell) throws IOException {
        List<NodeId> ids = nodes.isEmpty()
                ? issuing.cluster().config().map(CertNode::all).orElse(List.of())
                : nodes.stream()
                        .map(text -> Invocation.checked(() -> NodeId.parse(text)))
                        .toList();
        if (ids.isEmpty()) {
            throw Failure.usage("which node? n1 for example, or all of --config FILE");
        }
        if (hosts != null && ids.size() > 1) {
            throw Failure.usage("--host is for one node, and these are " + ids.size());
        }
        return issuing.run(shell, cluster -> {
            Map<String, Profile> profiles = new LinkedHashMap<>();
            for (NodeId id : ids) {
                profiles.put(id.value(), Invocation.checked(() -> Identities.node(cluster, id, hostsOf(id))));
            }
            return profiles;
        });
    }

    private static List<NodeId> all(ClusterConfig config) {
        return config.nodes().stream().map(NodeConfig::id).toList();
    }

    private List<String> hostsOf(NodeId id) {
        return hosts != null
                ? hosts
                : issuing.cluster()
                        .config()
                        .flatMap(config -> config.node(id))
                        // An address of the link has the name of a network card behind it, which is not the same
                        // elsewhere.
                        .map(node -> List.of(node.host().replaceFirst("%.*", "")))
                        .orElse(List.of());
    }
}
