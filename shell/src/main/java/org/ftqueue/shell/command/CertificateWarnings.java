package org.ftqueue.shell.command;

import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.ftqueue.api.NodeId;
import org.ftqueue.config.ClusterConfig;
import org.ftqueue.config.NodeConfig;
import org.ftqueue.config.TlsConfig;
import org.ftqueue.tls.Tls;
import org.ftqueue.tls.TlsFiles;

/** Reads the certificates of a configuration as nodes would at their start. */
final class CertificateWarnings {

    private CertificateWarnings() {}

    /**
     * Returns a line for each certificate that no node could start with. A machine usually has only the files of its own node,
     * so missing files are a warning only if there are none at all.
     */
    static List<String> of(ClusterConfig config) {
        if (config.tls().isEmpty()) {
            return List.of();
        }
        TlsConfig tls = config.tls().get();
        Map<TlsFiles, List<NodeId>> users = new LinkedHashMap<>();
        for (NodeConfig node : config.nodes()) {
            users.computeIfAbsent(tls.filesOf(node.id()), files -> new ArrayList<>())
                    .add(node.id());
        }
        List<TlsFiles> present = users.keySet().stream()
                .filter(files -> files.certificate().path().map(Files::exists).orElse(true))
                .toList();
        List<String> warnings = new ArrayList<>();
        for (TlsFiles files :
                present.isEmpty() ? List.of(users.keySet().iterator().next()) : present) {
            warnings.addAll(examine(files, config.name(), users.getOrDefault(files, List.of())));
        }
        return warnings;
    }

    private static List<String> examine(TlsFiles files, String cluster, List<NodeId> nodes) {
        List<String> refusals = new ArrayList<>();
        for (NodeId node : nodes) {
            try {
                List<String> warnings = new ArrayList<>();
                Tls.ofNode(files, cluster, node.value(), false, line -> {}, warnings::add);
                return warnings;
            } catch (IOException refused) {
                refusals.add("node " + node + " would not start on this machine: " + refused.getMessage());
            }
        }
        return refusals.subList(0, 1);
    }
}
