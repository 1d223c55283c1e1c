package org.ftqueue.shell.environment;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.config.ClusterConfig;
import org.ftqueue.config.ClusterConfigFile;
import org.ftqueue.config.ConfigException;
import org.ftqueue.config.Overrides;
import org.ftqueue.tls.PemSource;

/**
 * Tells the Java and Python clients, which have no YAML parser, what the file of the current cluster says. Each line is a name, a tab
 * and a value. Clients use the lines only while {@code file} has the checksum {@code sha256}, so outdated ones do no harm.
 */
final class ResolvedCluster {
    private ResolvedCluster() {}

    /** Replaces the target with the values of the cluster or group in the directory, or deletes it if there are none. Blocks. */
    static void write(Path target, Optional<Path> directory) {
        List<String> lines = directory.map(ResolvedCluster::lines).orElse(List.of());
        try {
            if (lines.isEmpty()) {
                Files.deleteIfExists(target);
                return;
            }
            Path draft = target.resolveSibling(
                    target.getFileName() + "." + ProcessHandle.current().pid());
            Files.move(Files.write(draft, lines), target, StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            throw Failure.notKept(target, e);
        }
    }

    private static List<String> lines(Path directory) {
        TargetKind kind = TargetKind.GROUP.isIn(directory) ? TargetKind.GROUP : TargetKind.CLUSTER;
        Path file = kind.fileIn(directory);
        try {
            // The checksum comes first: an edit during the read then makes it outdated.
            List<String> lines = new ArrayList<>(List.of("file\t" + file, "sha256\t" + sha256(file)));
            lines.addAll(
                    kind == TargetKind.CLUSTER
                            ? lines(ClusterConfigFile.read(file))
                            : List.of("addresses\t"
                                    + kind.lab(Lab.class)
                                            .read(file, Overrides.NONE)
                                            .address()));
            return lines.stream().anyMatch(line -> line.contains("\n") || line.contains("\r")) ? List.of() : lines;
        } catch (IOException | ConfigException unreadable) {
            // The next command that uses the cluster reports it.
            return List.of();
        }
    }

    private static List<String> lines(ClusterConfig config) {
        List<NodeAddress> nodes = config.nodes().stream()
                .map(node -> new NodeAddress(node.host(), node.binaryPort()))
                .toList();
        List<String> lines =
                new ArrayList<>(List.of("addresses\t" + NodeAddress.join(nodes), "data\t" + config.data()));
        config.tls().ifPresent(tls -> {
            tls.files().certificate().path().ifPresent(path -> lines.add("certificate\t" + path));
            tls.files().authority().flatMap(PemSource::path).ifPresent(path -> lines.add("authority\t" + path));
        });
        return lines;
    }

    private static String sha256(Path file) throws IOException {
        try {
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(Files.readAllBytes(file)));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JDK has SHA-256", e);
        }
    }
}
