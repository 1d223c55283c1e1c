package org.ftqueue.config;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import org.ftqueue.api.NodeId;
import org.ftqueue.api.QueueLimits;
import org.ftqueue.tls.PemSource;
import org.ftqueue.tls.TlsFiles;

/** Makes records of settings, and finds what is wrong between them. */
public final class ConfigRecords {
    private final Settings settings;
    private final Map<String, NodeId> taken = new HashMap<>();

    ConfigRecords(Settings settings) {
        this.settings = settings;
    }

    /**
     * @param directory of the file
     * @throws ConfigException with every mistake, those found before included
     */
    EffectiveConfig make(Path directory) {
        Optional<String> name = settings.read(ConfigKeys.CLUSTER, "");
        Path data = path(ConfigKeys.DATA, settings.read(ConfigKeys.DATA), directory);
        AllowedUsers users = settings.read(ConfigKeys.ALLOW_USERS, "").orElse(AllowedUsers.NONE);
        List<NodeConfig> nodes = new ArrayList<>();
        settings.entries().forEach(node -> node(node).ifPresent(nodes::add));
        int count = settings.entries().size();
        if (count > ClusterConfig.MAX_NODES) {
            settings.errors()
                    .add(
                            settings.entry(ClusterConfig.MAX_NODES),
                            "a cluster has at most " + ClusterConfig.MAX_NODES + " nodes, not " + count);
        }
        nodes.sort(Comparator.comparing(NodeConfig::id));
        Optional<TlsConfig> tls = tls(directory);
        SqsConfig sqs = new SqsConfig(settings.read(ConfigKeys.SQS_REGION), settings.read(ConfigKeys.SQS_URL, ""));
        RaftConfig raft = raft();
        QueueLimits limits = limits(settings, ConfigKeys.MAX_ITEMS, ConfigKeys.MAX_BYTES);
        settings.errors().throwIfAny();

        ClusterConfig config = new ClusterConfig(name.orElseThrow(), data, nodes, tls, sqs, raft, limits, users);
        List<Setting> effective = settings.effective().stream()
                .map(setting -> setting.path().equals(ConfigKeys.DATA.path())
                        ? new Setting(setting.path(), data.toString(), setting.origin())
                        : setting)
                .toList();
        return new EffectiveConfig(config, effective);
    }

    public static QueueLimits limits(Settings settings, ConfigKey<QueueLimit> items, ConfigKey<QueueLimit> bytes) {
        return new QueueLimits(
                settings.read(ConfigKeys.MAX_QUEUES),
                settings.read(items).value(),
                settings.read(bytes).value());
    }

    private Optional<TlsConfig> tls(Path directory) {
        Optional<PemSource> certificate = pem(ConfigKeys.CERTIFICATE, directory);
        if (certificate.isEmpty()) {
            for (ConfigKey<?> key : List.of(ConfigKeys.PRIVATE_KEY, ConfigKeys.AUTHORITY, ConfigKeys.TLS_MODE)) {
                settings.reject(key.path(), "has no effect without " + ConfigKeys.CERTIFICATE.path());
            }
            return Optional.empty();
        }
        return Optional.of(new TlsConfig(
                new TlsFiles(
                        certificate.get(),
                        pem(ConfigKeys.PRIVATE_KEY, directory),
                        pem(ConfigKeys.AUTHORITY, directory)),
                settings.read(ConfigKeys.TLS_MODE, "", TlsConfig.Mode.REQUIRED)));
    }

    /** Only a variable may hold the text itself: files and command lines are shown to others. */
    private Optional<PemSource> pem(ConfigKey<String> key, Path directory) {
        return settings.read(key, "").map(value -> {
            String variable = Overrides.variable(key.path());
            Optional<String> secret = settings.secret(key.path());
            boolean ofVariable = settings.given(key.path()).orElseThrow().origin() instanceof Origin.Variable;
            if (ofVariable && secret.filter(PemSource::isText).isPresent()) {
                return PemSource.text(variable, secret.get());
            }
            if (secret.isPresent()) {
                settings.reject(key.path(), "must be a path, not " + value + "; " + variable + " takes PEM text");
            }
            return PemSource.file(path(key, value, directory));
        });
    }

    /** Where a relative path starts: at the file that says it, and otherwise where the command runs. */
    private Path path(ConfigKey<String> key, String text, Path directory) {
        boolean elsewhere = settings.given(key.path())
                .filter(setting -> !(setting.origin() instanceof Origin.File))
                .isPresent();
        return (elsewhere ? Path.of("").toAbsolutePath() : directory)
                .resolve(HomePath.of(text, System.getenv()))
                .normalize();
    }

    private Optional<NodeConfig> node(String path) {
        Optional<NodeId> id = settings.read(ConfigKeys.ID, path);
        String host = settings.read(ConfigKeys.HOST, path).orElseThrow();
        String bind = settings.read(ConfigKeys.BIND, path, host);
        Optional<Integer> raft = settings.read(ConfigKeys.RAFT_PORT, path);
        Optional<Integer> binary = settings.read(ConfigKeys.BINARY_PORT, path);
        Optional<Integer> grpc = settings.read(ConfigKeys.GRPC_PORT, path);
        Optional<Integer> line = settings.read(ConfigKeys.LINE_PORT, path);
        Optional<Integer> http = settings.read(ConfigKeys.HTTP_PORT, path);
        Optional<Integer> sqs = settings.read(ConfigKeys.SQS_PORT, path);
        if (id.isEmpty() || raft.isEmpty() || binary.isEmpty()) {
            return Optional.empty();
        }
        NodeConfig node = new NodeConfig(
                id.get(),
                host,
                bind,
                raft.get(),
                binary.get(),
                optional(grpc),
                optional(line),
                optional(http),
                optional(sqs));
        unique(node, ConfigKeys.RAFT_PORT.path(path), node.raftAddress());
        unique(node, ConfigKeys.BINARY_PORT.path(path), node.binaryAddress());
        node.grpcAddress().ifPresent(address -> unique(node, ConfigKeys.GRPC_PORT.path(path), address));
        node.lineAddress().ifPresent(address -> unique(node, ConfigKeys.LINE_PORT.path(path), address));
        node.httpAddress().ifPresent(address -> unique(node, ConfigKeys.HTTP_PORT.path(path), address));
        node.sqsAddress().ifPresent(address -> unique(node, ConfigKeys.SQS_PORT.path(path), address));
        return Optional.of(node);
    }

    private static OptionalInt optional(Optional<Integer> port) {
        return port.map(OptionalInt::of).orElse(OptionalInt.empty());
    }

    private void unique(NodeConfig node, String path, String address) {
        NodeId other = taken.putIfAbsent(address, node.id());
        if (other != null) {
            settings.reject(path, "gives " + address + ", which is already used by " + other);
        }
    }

    static int defaultElectionMaxMillis(int minMillis) {
        return Math.max(RaftConfig.DEFAULT.electionTimeoutMaxMillis(), 2 * minMillis);
    }

    private RaftConfig raft() {
        int min = settings.read(ConfigKeys.ELECTION_MIN);
        int max = settings.read(ConfigKeys.ELECTION_MAX, "", defaultElectionMaxMillis(min));
        if (max <= min) {
            settings.reject(
                    ConfigKeys.ELECTION_MAX.path(),
                    "must be larger than " + ConfigKeys.ELECTION_MIN.name() + " (" + min + "), not '" + max + "'");
        }
        return new RaftConfig(
                min,
                max,
                settings.read(ConfigKeys.IN_FLIGHT),
                settings.read(ConfigKeys.SNAPSHOT_ENTRIES),
                settings.read(ConfigKeys.SNAPSHOT_MEBIBYTES),
                settings.read(ConfigKeys.SNAPSHOT_SECONDS),
                settings.read(ConfigKeys.KEEP_FREE),
                settings.read(ConfigKeys.THROUGH_GRPC),
                settings.read(ConfigKeys.ITEM_MEMORY));
    }
}
