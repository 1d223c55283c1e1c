package org.ftqueue.config;

import static org.ftqueue.config.ConfigText.host;
import static org.ftqueue.config.ConfigText.limits;
import static org.ftqueue.config.ConfigText.line;
import static org.ftqueue.config.ConfigText.quoted;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** Reads and writes the YAML file of a cluster. */
public final class ClusterConfigFile {

    private ClusterConfigFile() {}

    /**
     * Reads a cluster's file and nothing else.
     *
     * @throws ConfigException with every mistake in it
     */
    public static ClusterConfig read(Path file) {
        return read(file, Overrides.NONE).config();
    }

    /**
     * Reads a cluster's file and what is said instead of it.
     *
     * @throws ConfigException with every mistake in all of them
     */
    public static EffectiveConfig read(Path file, Overrides overrides) {
        return parse(
                file.toString(), ConfigText.read(file), file.toAbsolutePath().getParent(), overrides);
    }

    /**
     * Whether the file means to describe a cluster, however badly.
     *
     * @throws ConfigException if it cannot be read or is no YAML
     */
    public static boolean describesCluster(Path file) {
        return ConfigKeys.FILE.isOf(file.toString(), ConfigText.read(file));
    }

    /**
     * Returns the configuration with other values. Relative paths stay relative.
     *
     * @param flags each {@code path=value}
     * @throws ConfigException with every mistake in them
     */
    public static ClusterConfig changed(ClusterConfig config, List<String> flags) {
        // The text has every value, so it would pin a maximum that only follows the minimum.
        RaftConfig raft = config.raft();
        boolean follows = raft.electionTimeoutMaxMillis()
                == ConfigRecords.defaultElectionMaxMillis(raft.electionTimeoutMinMillis());
        return parse("cluster.yaml", write(config, !follows), Path.of(""), new Overrides(flags, Map.of()))
                .config();
    }

    /**
     * Reads the text of a cluster's file. Relative paths stay relative.
     *
     * @param source what messages call the text
     * @throws ConfigException with every mistake in it
     */
    public static ClusterConfig parse(String source, String yaml) {
        return parse(source, yaml, Path.of(""), Overrides.NONE).config();
    }

    public static EffectiveConfig parse(String file, String yaml, Path directory, Overrides overrides) {
        return new ConfigRecords(Settings.parse(ConfigKeys.FILE, file, yaml, overrides)).make(directory);
    }

    /** Returns whether an environment variable overrides a key of such a file, or is a misspelling of one. */
    public static boolean isVariable(String name) {
        return Overrides.isVariable(ConfigKeys.FILE, name);
    }

    /** The file's text; reading it gives the same configuration again. */
    public static String write(ClusterConfig config) {
        return write(config, true);
    }

    /** Returns the section {@code nodes} of a file. */
    public static String write(List<NodeConfig> nodes) {
        StringBuilder out = new StringBuilder();
        out.append("nodes:\n");
        for (NodeConfig node : nodes) {
            out.append("  - {id: ").append(node.id());
            out.append(host(node.host(), node.bind()));
            out.append(", raft: ").append(node.raftPort());
            out.append(", binary: ").append(node.binaryPort());
            node.grpcPort().ifPresent(port -> out.append(", grpc: ").append(port));
            node.linePort().ifPresent(port -> out.append(", line: ").append(port));
            node.httpPort().ifPresent(port -> out.append(", http: ").append(port));
            node.sqsPort().ifPresent(port -> out.append(", sqs: ").append(port));
            out.append("}\n");
        }
        return out.toString();
    }

    private static String write(ClusterConfig config, boolean withElectionMax) {
        StringBuilder out = new StringBuilder();
        line(out, "", ConfigKeys.CLUSTER, config.name());
        line(out, "", ConfigKeys.DATA, quoted(config.data().toString()));
        if (!config.users().names().isEmpty()) {
            line(out, "", ConfigKeys.ALLOW_USERS, quoted(config.users().toString()));
        }
        out.append(write(config.nodes()));
        config.tls().ifPresent(tls -> {
            out.append("tls:\n");
            line(
                    out,
                    "  ",
                    ConfigKeys.CERTIFICATE,
                    quoted(tls.files().certificate().toString()));
            tls.files().key().ifPresent(key -> line(out, "  ", ConfigKeys.PRIVATE_KEY, quoted(key.toString())));
            tls.files().authority().ifPresent(ca -> line(out, "  ", ConfigKeys.AUTHORITY, quoted(ca.toString())));
            line(out, "  ", ConfigKeys.TLS_MODE, tls.mode());
        });
        if (!config.sqs().equals(SqsConfig.DEFAULT)) {
            out.append("sqs:\n");
            line(out, "  ", ConfigKeys.SQS_REGION, config.sqs().region());
            config.sqs().url().ifPresent(url -> line(out, "  ", ConfigKeys.SQS_URL, quoted(url)));
        }
        RaftConfig raft = config.raft();
        out.append("raft:\n");
        line(out, "  ", ConfigKeys.ELECTION_MIN, raft.electionTimeoutMinMillis());
        if (withElectionMax) {
            line(out, "  ", ConfigKeys.ELECTION_MAX, raft.electionTimeoutMaxMillis());
        }
        line(out, "  ", ConfigKeys.IN_FLIGHT, raft.entriesInFlight());
        line(out, "  ", ConfigKeys.SNAPSHOT_ENTRIES, raft.snapshotEveryEntries());
        line(out, "  ", ConfigKeys.SNAPSHOT_MEBIBYTES, raft.snapshotEveryMebibytes());
        line(out, "  ", ConfigKeys.SNAPSHOT_SECONDS, raft.snapshotEverySeconds());
        line(out, "  ", ConfigKeys.KEEP_FREE, raft.keepFreeMebibytes());
        line(out, "  ", ConfigKeys.THROUGH_GRPC, raft.throughGrpc());
        line(out, "  ", ConfigKeys.ITEM_MEMORY, raft.itemMemoryKibibytes());
        limits(out, config.limits());
        return out.toString();
    }
}
