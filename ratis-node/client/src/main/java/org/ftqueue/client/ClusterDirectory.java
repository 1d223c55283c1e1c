package org.ftqueue.client;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.ftqueue.text.TextLines;

/** Reads the few keys that a client needs from the directory of a local cluster. The client's jar has no YAML parser. Immutable. */
final class ClusterDirectory {
    private static final String FILE = "cluster.yaml";
    private static final int LONGEST_FILE = 1 << 20;
    private static final Pattern COMMENT = Pattern.compile("(?m)(^|\\s)#[^'\"\n]*$|^ *#.*");
    private static final Pattern NODE_START = Pattern.compile("(?m)^ *-\\s|\\{");
    private static final Pattern CLUSTER_ID = Pattern.compile("\"clusterId\"\\s*:\\s*\"([0-9a-f-]{36})\"");

    private final Path directory;
    private final String yaml;

    ClusterDirectory(Path directory) throws IOException {
        this.directory = directory;
        this.yaml = COMMENT.matcher(read(directory.resolve(FILE))).replaceAll("");
    }

    /** Returns at least one address. They have the cluster's id, since another cluster may use the ports while this one is stopped. */
    List<NodeAddress> nodes() throws IOException {
        Optional<UUID> id = clusterId();
        List<NodeAddress> nodes = NODE_START
                .splitAsStream(yaml)
                .flatMap(node -> address(node).stream())
                .map(address -> address.inCluster(id))
                .toList();
        if (nodes.isEmpty()) {
            throw new IOException(
                    "the current cluster of ftq has no nodes in " + directory.resolve(FILE) + "; set FTQ_CONNECT");
        }
        return nodes;
    }

    private static Optional<NodeAddress> address(String node) {
        return value(node, "binary")
                .map(port -> new NodeAddress(value(node, "host").orElse("127.0.0.1"), Integer.parseInt(port)));
    }

    /** Returns the path that a key names; empty if the key is missing. */
    Optional<Path> path(String key) {
        return value(yaml, key).map(directory::resolve);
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

    private static Optional<String> value(String yaml, String key) {
        Matcher value = Pattern.compile(
                        "(?:^|[\\s,{])" + key + ": *(?:'((?:[^']|'')*+)'|\"((?:[^\"\\\\]|\\\\.)*+)\"|([^,}\n]+))")
                .matcher(yaml);
        if (!value.find()) {
            return Optional.empty();
        }
        if (value.group(1) != null) {
            return Optional.of(value.group(1).replace("''", "'"));
        }
        return Optional.of(
                value.group(2) != null
                        ? value.group(2).translateEscapes()
                        : value.group(3).strip());
    }

    /** Returns the text of a small file; nothing if the file is missing or may not be read. */
    static String read(Path file) throws IOException {
        if (!Files.isReadable(file)) {
            return "";
        }
        StringBuilder text = new StringBuilder();
        try (TextLines lines =
                new TextLines(file.toString(), Files.newInputStream(file), TextLines.End.ANY, LONGEST_FILE)) {
            for (String line = lines.next(); line != null; line = lines.next()) {
                if (text.append(line).append('\n').length() > LONGEST_FILE) {
                    throw new IOException(file + " is longer than " + LONGEST_FILE + " characters");
                }
            }
        }
        return text.toString();
    }
}
