package org.ftqueue.internal.discovery;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Pattern;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.internal.text.ShellWord;

/**
 * The addresses and paths of a cluster that ftq knows by its directory. The client's jar has no YAML parser, so ftq writes them into its
 * file {@code resolved}. If that is missing or outdated, {@link PlainYaml} reads the cluster's file. Immutable.
 */
final class ClusterDirectory {
    private static final int LONGEST_FILE = 1 << 20;
    private static final Pattern CLUSTER_ID = Pattern.compile("\"clusterId\"\\s*:\\s*\"([0-9a-f-]{36})\"");

    private final Path directory;
    private final Map<String, String> values;

    /**
     * Reads files.
     *
     * @param resolved the file that 'ftq use' writes
     * @throws IOException if the addresses are not certain
     */
    ClusterDirectory(Path directory, Path resolved) throws IOException {
        this.directory = directory;
        Path group = directory.resolve("group.yaml");
        Path file = Files.exists(group) ? group : directory.resolve("cluster.yaml");
        String yaml = read(file);
        if (yaml.isEmpty()) {
            throw new IOException("the current cluster of ftq has no nodes in " + file + "; set FTQ_CONNECT");
        }
        Map<String, String> written = new HashMap<>();
        read(resolved)
                .lines()
                .map(line -> line.split("\t", 2))
                .filter(row -> row.length == 2)
                .forEach(row -> written.put(row[0], row[1]));
        boolean current =
                file.toString().equals(written.get("file")) && sha256(file).equals(written.get("sha256"));
        this.values = current
                ? written
                : PlainYaml.read(yaml)
                        .orElseThrow(() ->
                                new IOException("ftq has not resolved the addresses in " + file + "; run 'ftq use "
                                        + ShellWord.of(directory) + "' with ftq 0.5.0 or later, or set FTQ_CONNECT"));
    }

    /** Returns at least one address. They have the cluster's id, since another cluster may use the ports while this one is stopped. */
    List<NodeAddress> nodes() throws IOException {
        Optional<UUID> id = clusterId();
        return NodeAddress.parseList(values.getOrDefault("addresses", "")).stream()
                .map(address -> address.inCluster(id))
                .toList();
    }

    /** Returns the path that a key names; empty if the key is missing. */
    Optional<Path> path(String key) {
        return Optional.ofNullable(values.get(key)).map(directory::resolve);
    }

    private Optional<UUID> clusterId() throws IOException {
        Path data = path("data").orElse(directory);
        Set<UUID> ids = new HashSet<>();
        if (Files.isDirectory(data) && Files.isReadable(data)) {
            try (DirectoryStream<Path> nodes = Files.newDirectoryStream(data)) {
                for (Path node : nodes) {
                    CLUSTER_ID
                            .matcher(read(node.resolve("node.json")))
                            .results()
                            .forEach(id -> ids.add(UUID.fromString(id.group(1))));
                }
            }
        }
        return ids.size() == 1 ? ids.stream().findAny() : Optional.empty();
    }

    private static String sha256(Path file) throws IOException {
        try {
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(Files.readAllBytes(file)));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JDK has SHA-256", e);
        }
    }

    /** Returns a small file as UTF-8 with line feeds; nothing if the file is missing or may not be read. Other bytes become U+FFFD. */
    static String read(Path file) throws IOException {
        if (!Files.isReadable(file)) {
            return "";
        }
        try (InputStream in = Files.newInputStream(file)) {
            byte[] bytes = in.readNBytes(LONGEST_FILE + 1);
            if (bytes.length > LONGEST_FILE) {
                throw new IOException(file + " is longer than " + LONGEST_FILE + " bytes");
            }
            return new String(bytes, StandardCharsets.UTF_8)
                    .replace("\uFEFF", "")
                    .replaceAll("\r\n?", "\n");
        }
    }
}
