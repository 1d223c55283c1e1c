package org.ftqueue.client;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.ftqueue.tls.AccessKey;
import org.ftqueue.tls.KeyFile;
import org.ftqueue.tls.PemSource;
import org.ftqueue.tls.Secrets;
import org.ftqueue.tls.Tls;
import org.ftqueue.tls.TlsFiles;

/** Finds a cluster and credentials in the environment and in the state of ftq, by the rules of the Python client. For one use. */
final class ClusterDiscovery {
    private static final String CERTIFICATE = "FTQ_CERTIFICATE";
    private static final String ACCESS_KEY = "FTQ_ACCESS_KEY";
    private static final String PRIVATE_KEY = "FTQ_PRIVATE_KEY";
    private static final String AUTHORITY = "FTQ_AUTHORITY";
    private static final String CLUSTER_NAME = "FTQ_CLUSTER_NAME";

    /** In the order of the columns of ftq's file {@code certificates}, after the addresses. */
    private static final List<String> CREDENTIALS =
            List.of(CERTIFICATE, ACCESS_KEY, PRIVATE_KEY, AUTHORITY, CLUSTER_NAME);

    private final Map<String, String> variables;
    private final Map<String, String> credentials = new HashMap<>();

    private ClusterDiscovery(Map<String, String> variables) {
        this.variables = variables;
    }

    /**
     * Returns the addresses, with their credentials. Reads files.
     *
     * @throws IllegalStateException if no cluster is chosen, or a variable or file cannot be used
     */
    static List<NodeAddress> find(Map<String, String> variables) {
        try {
            return new ClusterDiscovery(variables).find();
        } catch (IOException | IllegalArgumentException wrong) {
            // No cause: its message may quote a secret that is in the wrong variable.
            throw new IllegalStateException(
                    "cannot connect to a cluster: " + Secrets.hide(String.valueOf(wrong.getMessage())));
        }
    }

    private List<NodeAddress> find() throws IOException {
        Optional<String> named = variable("FTQ_CONNECT");
        List<NodeAddress> nodes = named.isPresent() ? NodeAddress.parseList(named.get()) : current();
        // The files of a local cluster decide alone.
        if (nodes.stream().allMatch(node -> node.clusterId().isEmpty())) {
            if (variable(CERTIFICATE).isPresent()) {
                credentials.remove(PRIVATE_KEY);
                credentials.remove(ACCESS_KEY);
            }
            CREDENTIALS.forEach(name -> variable(name).ifPresent(value -> credentials.put(name, value)));
        }
        Optional<Tls> identity = identity();
        return nodes.stream().map(node -> node.as(identity)).toList();
    }

    private List<NodeAddress> current() throws IOException {
        Path state = path(variable("XDG_STATE_HOME").orElse("~/.local/state")).resolve("ftqueue");
        String current = ClusterDirectory.read(state.resolve("current")).strip();
        if (current.isEmpty()) {
            throw new IOException("none is chosen; set FTQ_CONNECT to HOST:PORT, or start one with 'ftq local start'");
        }
        if (current.startsWith("/")) {
            ClusterDirectory cluster = new ClusterDirectory(Path.of(current), state.resolve("resolved"));
            cluster.path("certificate")
                    .ifPresent(all -> credentials.put(
                            CERTIFICATE, all.resolve("admin.pem").toString()));
            cluster.path("authority").ifPresent(file -> credentials.put(AUTHORITY, file.toString()));
            return cluster.nodes();
        }
        for (String line :
                ClusterDirectory.read(state.resolve("certificates")).lines().toList()) {
            String[] row = line.split("\t", -1);
            for (int i = 1; row[0].equals(current) && i < row.length && i <= CREDENTIALS.size(); i++) {
                credentials.put(CREDENTIALS.get(i - 1), row[i]);
            }
        }
        return NodeAddress.parseList(current);
    }

    private Optional<Tls> identity() throws IOException {
        Optional<String> key = credential(ACCESS_KEY);
        Optional<PemSource> authority = source(AUTHORITY);
        Optional<PemSource> first = source(CERTIFICATE).or(() -> key.isPresent() ? authority : Optional.empty());
        if (first.isEmpty()) {
            if (key.isPresent()
                    || authority.isPresent()
                    || credential(PRIVATE_KEY).isPresent()) {
                throw new IOException("TLS needs " + CERTIFICATE + ", or both " + ACCESS_KEY + " and " + AUTHORITY);
            }
            return Optional.empty();
        }
        TlsFiles files = new TlsFiles(first.get(), source(PRIVATE_KEY), authority);
        Tls tls = key.isPresent() ? withKey(files, key.get()) : Tls.ofClient(files);
        Optional<String> name = credential(CLUSTER_NAME);
        return Optional.of(name.isPresent() ? tls.inCluster(name.get()) : tls);
    }

    private Tls withKey(TlsFiles files, String keyOrFile) throws IOException {
        return Files.exists(path(keyOrFile))
                ? Tls.ofKeyFile(files, KeyFile.read(path(keyOrFile)))
                : Tls.ofClient(files, AccessKey.parse(keyOrFile));
    }

    private Optional<PemSource> source(String name) {
        return credential(name)
                .map(value -> PemSource.isText(value) ? PemSource.text(name, value) : PemSource.file(path(value)));
    }

    private Path path(String text) {
        return text.startsWith("~/")
                ? Path.of(variable("HOME").orElse(System.getProperty("user.home")), text.substring(2))
                : Path.of(text);
    }

    private Optional<String> credential(String name) {
        return Optional.ofNullable(credentials.get(name)).filter(value -> !value.isEmpty());
    }

    private Optional<String> variable(String name) {
        return Optional.ofNullable(variables.get(name)).map(String::strip).filter(value -> !value.isEmpty());
    }
}
