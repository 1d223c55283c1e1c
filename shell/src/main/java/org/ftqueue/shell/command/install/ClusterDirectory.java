package org.ftqueue.shell.command.install;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.stream.Collectors;
import org.ftqueue.api.NodeId;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.config.ClusterConfig;
import org.ftqueue.config.NodeConfig;
import org.ftqueue.env.FileAccess;
import org.ftqueue.internal.discovery.ContextFile;
import org.ftqueue.shell.command.cert.ClusterAuthority;
import org.ftqueue.shell.command.cert.LifetimeOption;
import org.ftqueue.shell.environment.ClusterChoice;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.invocation.Invocation;

/**
 * The directory that {@code ftq init} writes. All input is checked before the first file is written. Each file follows from those
 * before it (CA, hosts, configuration, certificates, bundles), so a repeated command completes a killed one.
 */
record ClusterDirectory(Path path, String cluster) {
    /**
     * What a run has written.
     *
     * @param before  the nodes of the run before; empty for a new cluster
     * @param founder whether the bundles may found the cluster
     */
    record Written(List<NodeConfig> before, List<NodeConfig> nodes, boolean founder) {}

    Path bundle(NodeId id) {
        return path.resolve(id + Bundle.SUFFIX);
    }

    Path configuration() {
        return path.resolve(ClusterChoice.FILE);
    }

    /** Returns the context of the admin whose certificate {@link #write} has issued. */
    ContextFile adminContext(List<NodeConfig> nodes) throws IOException {
        return ContextFile.ofCertificate(
                cluster,
                ClusterChoice.USER,
                nodes.stream()
                        .map(node -> new NodeAddress(node.host(), node.binaryPort()))
                        .toList(),
                OwnFiles.read(path.resolve(ConfigurationText.CERTIFICATES).resolve(ClusterChoice.USER + ".pem")));
    }

    /** @param wanted all hosts that the cluster shall have; empty to keep them */
    Written write(List<Host> wanted, LifetimeOption lifetime, Invocation shell) throws IOException {
        Path file = configuration();
        ConfigurationText text = ConfigurationText.of(file.toString(), cluster);
        List<NodeConfig> before = List.of();
        if (Files.exists(file)) {
            text = new ConfigurationText(file.toString(), OwnFiles.read(file));
            before = nodesOf(text.parse());
        } else if (wanted.isEmpty()) {
            throw Failure.usage("there is no cluster in " + path
                    + "; name its directory with --out, or the machines of a new cluster with --hosts");
        }
        HostList hosts = new HostList(path, before);
        boolean isNew = hosts.isEmpty();
        List<NodeConfig> nodes = wanted.isEmpty() ? before : nodes(wanted, before, hosts);
        if (!Set.copyOf(nodes).equals(Set.copyOf(before))) {
            text = text.withNodes(nodes);
        }
        Written written = new Written(before, text.parse().nodes(), hosts.areFirst(ids(nodes)));

        FileAccess.createDirectory(path);
        ClusterAuthority authority =
                new ClusterAuthority(path.resolve(ConfigurationText.CERTIFICATES), cluster, isNew, lifetime, shell);
        hosts.write();
        OwnFiles.writePublic(file, text.text());
        OwnFiles.writePublic(path.resolve("authority.crt"), authority.certificate());
        authority.issueClient(ClusterChoice.USER);
        for (NodeConfig node : nodes) {
            String certificate = OwnFiles.read(authority.issueNode(node.id(), node.host()));
            OwnFiles.writeSecret(bundle(node.id()), new Bundle(node.id(), written.founder(), text, certificate).text());
        }
        deleteOtherBundles(nodes);
        return written;
    }

    private List<NodeConfig> nodesOf(ClusterConfig config) {
        if (!config.name().equals(cluster)) {
            throw Failure.configuration(path + " belongs to cluster " + config.name() + ", not " + cluster
                    + "; choose another directory with --out");
        }
        return config.nodes();
    }

    private List<NodeConfig> nodes(List<Host> wanted, List<NodeConfig> before, HostList hosts) {
        SortedMap<NodeId, Host> assigned = Invocation.checked(() -> hosts.assign(wanted, ids(before)));
        List<NodeConfig> nodes = new ArrayList<>();
        assigned.forEach((id, host) -> nodes.add(
                before.stream().filter(node -> node.id().equals(id)).findFirst().orElseGet(() -> host.node(id))));
        if (!before.isEmpty() && before.stream().noneMatch(nodes::contains)) {
            throw Failure.usage("--hosts names none of the hosts of cluster " + cluster + " ("
                    + before.stream().map(NodeConfig::raftAddress).collect(Collectors.joining(","))
                    + "), so no new node could join; list the hosts that stay too. To correct or move all hosts, edit "
                    + configuration() + ", and omit --hosts");
        }
        return nodes;
    }

    private static Set<NodeId> ids(List<NodeConfig> nodes) {
        return nodes.stream().map(NodeConfig::id).collect(Collectors.toSet());
    }

    private void deleteOtherBundles(List<NodeConfig> nodes) throws IOException {
        try (DirectoryStream<Path> bundles = Files.newDirectoryStream(path, "n[0-9]*" + Bundle.SUFFIX)) {
            for (Path found : bundles) {
                if (found.getFileName().toString().matches("n[0-9]+\\.bundle")
                        && nodes.stream().noneMatch(node -> bundle(node.id()).equals(found))) {
                    Files.delete(found);
                }
            }
        }
    }
}
