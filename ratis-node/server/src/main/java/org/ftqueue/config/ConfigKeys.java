package org.ftqueue.config;

import static org.ftqueue.config.ConfigKey.follows;
import static org.ftqueue.config.ConfigKey.otherwise;
import static org.ftqueue.config.ConfigKey.required;

import java.util.List;
import org.ftqueue.api.NodeId;
import org.ftqueue.api.QueueLimits;
import org.ftqueue.config.ConfigKey.Section;

/**
 * The declaration of all keys of a cluster's file, the only one: the reader, its messages, the example and the page in the documentation
 * come from here.
 */
public final class ConfigKeys {
    private static final RaftConfig RAFT = RaftConfig.DEFAULT;
    private static final QueueLimits LIMITS = QueueLimits.OF_NEW_CLUSTER;

    static final ConfigKey<String> CLUSTER = required(
            Section.TOP,
            "cluster",
            ValueType.clusterName(),
            "The name of the cluster. Nodes remember it and refuse to start under another one.");
    static final ConfigKey<String> DATA = otherwise(
            Section.TOP,
            "data",
            ValueType.directory(),
            "data",
            "Node n1 keeps its state in the directory n1 below this one. A relative path starts at the"
                    + " file, and `~/` in the home directory of the user who runs the node.");

    static final ConfigKey<AllowedUsers> ALLOW_USERS = follows(
            Section.TOP,
            "allowUsers",
            ValueType.parsedBy(AllowedUsers.FORM, AllowedUsers::parse),
            "none",
            "Without TLS, a node serves its own user, root, and these users of its machine.");

    static final ConfigKey<NodeId> ID =
            required(Section.NODES, "id", ValueType.nodeId(), "Which node this entry is: n1, n2, … or 1, 2, …");
    static final ConfigKey<String> HOST = otherwise(
            Section.NODES,
            "host",
            ValueType.host(),
            "127.0.0.1",
            "The address that the other nodes and the clients connect to.");
    static final ConfigKey<String> BIND = follows(
            Section.NODES,
            "bind",
            ValueType.bind(),
            "host",
            "The address that the node listens on, if that is not host; 0.0.0.0 or :: means all of the machine's.");
    static final ConfigKey<Integer> RAFT_PORT =
            required(Section.NODES, "raft", ValueType.port(), "The port for the other nodes.");
    static final ConfigKey<Integer> BINARY_PORT = required(
            Section.NODES,
            "binary",
            ValueType.port(),
            "The port for clients, and for nodes that forward clients' requests.");
    static final ConfigKey<Integer> GRPC_PORT =
            follows(Section.NODES, "grpc", ValueType.port(), "closed", "The port for clients that speak gRPC.");
    static final ConfigKey<Integer> LINE_PORT = follows(
            Section.NODES,
            "line",
            ValueType.port(),
            "closed",
            "The port for chat in lines of text, which a person can type into nc.");
    static final ConfigKey<Integer> HTTP_PORT = follows(
            Section.NODES, "http", ValueType.port(), "closed", "The port for health checks and metrics over HTTP.");
    static final ConfigKey<Integer> SQS_PORT =
            follows(Section.NODES, "sqs", ValueType.port(), "closed", "The port for programs written for Amazon SQS.");

    static final ConfigKey<String> SQS_REGION = otherwise(
            Section.SQS, "region", ValueType.region(), SqsConfig.DEFAULT.region(), "The region in the ARNs of queues.");
    static final ConfigKey<String> SQS_URL = follows(
            Section.SQS,
            "url",
            ValueType.baseUrl(),
            "that of the request",
            "The prefix of queue URLs. Set it behind a proxy that terminates TLS or changes the Host header.");

    static final ConfigKey<String> CERTIFICATE = follows(
            Section.TLS,
            "certificate",
            ValueType.path(),
            "no TLS",
            "The file with the node's certificate and its intermediate CAs, or a directory with n1.pem for n1, or with"
                    + " tls.crt, tls.key and ca.crt. With it every port speaks TLS. A file that changes is read again.");
    static final ConfigKey<String> PRIVATE_KEY = follows(
            Section.TLS, "key", ValueType.path(), "in the certificate's file", "The file with the node's private key.");
    static final ConfigKey<String> AUTHORITY = follows(
            Section.TLS,
            "authority",
            ValueType.path(),
            "the self-signed ones in the certificate's file",
            "The file with the CAs that are trusted, roots or intermediates. No other CA is.");
    static final ConfigKey<TlsConfig.Mode> TLS_MODE = follows(
            Section.TLS,
            "mode",
            ValueType.tlsMode(),
            "required",
            "optional lets others connect without TLS as well, while a running cluster changes to TLS node by node.");

    static final ConfigKey<Integer> ELECTION_MIN = otherwise(
            Section.RAFT,
            "electionTimeoutMinMillis",
            ValueType.whole(50, 60_000, "ms"),
            RAFT.electionTimeoutMinMillis(),
            "A follower that hears no leader for a random time from this one to electionTimeoutMaxMillis starts an"
                    + " election. Heartbeats go out at half of it.");
    static final ConfigKey<Integer> ELECTION_MAX = follows(
            Section.RAFT,
            "electionTimeoutMaxMillis",
            ValueType.whole(50, 120_000, "ms"),
            RAFT.electionTimeoutMaxMillis() + ", or twice electionTimeoutMinMillis if that is more",
            "The longest of those random times. It must be larger than electionTimeoutMinMillis.");
    static final ConfigKey<Integer> IN_FLIGHT = otherwise(
            Section.RAFT,
            "entriesInFlight",
            ValueType.whole(1, RaftConfig.MOST_ENTRIES_IN_FLIGHT, "entries"),
            RAFT.entriesInFlight(),
            "Log entries that the leader may always have in flight; 1 gives the largest batches. With distant followers it sends more by itself.");
    static final ConfigKey<Integer> SNAPSHOT_ENTRIES = otherwise(
            Section.RAFT,
            "snapshotEveryEntries",
            ValueType.whole(10, Integer.MAX_VALUE, "entries"),
            RAFT.snapshotEveryEntries(),
            "A snapshot is written after this many log entries, at most 128 for each MiB of heap …");
    static final ConfigKey<Integer> SNAPSHOT_MEBIBYTES = otherwise(
            Section.RAFT,
            "snapshotEveryMebibytes",
            ValueType.whole(1, 1 << 20, "MiB"),
            RAFT.snapshotEveryMebibytes(),
            "… or after this much log; after more while a backlog grows, after less where the disk is small"
                    + " or the backlog is in chunks …");
    static final ConfigKey<Integer> SNAPSHOT_SECONDS = otherwise(
            Section.RAFT,
            "snapshotEverySeconds",
            ValueType.whole(1, Integer.MAX_VALUE, "s"),
            RAFT.snapshotEverySeconds(),
            "… or after this time, if anything was applied since. Whichever comes first; the nodes take turns.");
    static final ConfigKey<Integer> KEEP_FREE = otherwise(
            Section.RAFT,
            "keepFreeMebibytes",
            ValueType.whole(1, 1 << 20, "MiB"),
            RAFT.keepFreeMebibytes(),
            "Free disk space that pushes to large queues must leave, beside the space for a snapshot and for draining."
                    + " An eighth of the disk is enough where that is less.");
    static final ConfigKey<Integer> ITEM_MEMORY = otherwise(
            Section.RAFT,
            "itemMemoryKibibytes",
            ValueType.whole(0, 1 << 30, "KiB"),
            RAFT.itemMemoryKibibytes(),
            "When the items of all queues take more heap than this, the leader has them moved to disk; sooner in a small"
                    + " heap. With 0, a cluster that never had items there keeps all in the heap.");
    static final ConfigKey<Boolean> THROUGH_GRPC = otherwise(
            Section.RAFT,
            "throughGrpc",
            ValueType.truth(),
            RAFT.throughGrpc(),
            "Nodes talk to each other through gRPC, as Ratis ships it, and not in frames of their own, which take less time."
                    + " The same on every node: stop them all to change it.");

    public static final ConfigKey<Integer> MAX_QUEUES = otherwise(
            Section.LIMITS,
            "maxQueues",
            ValueType.whole(1, Integer.MAX_VALUE, "queues"),
            LIMITS.maxQueues(),
            "How many queues may exist.");
    public static final ConfigKey<QueueLimit> MAX_ITEMS = otherwise(
            Section.LIMITS,
            "maxItemsPerQueue",
            QueueLimit.type("items"),
            new QueueLimit(LIMITS.maxItemsPerQueue()),
            "How many items one queue may hold.");
    public static final ConfigKey<QueueLimit> MAX_BYTES = otherwise(
            Section.LIMITS,
            "maxBytesPerQueue",
            QueueLimit.type("bytes"),
            new QueueLimit(LIMITS.maxBytesPerQueue()),
            "How many bytes of items one queue may hold.");

    /** In the order of the file. */
    public static final ConfigSchema FILE = new ConfigSchema(
            List.of(
                    CLUSTER,
                    DATA,
                    ALLOW_USERS,
                    ID,
                    HOST,
                    BIND,
                    RAFT_PORT,
                    BINARY_PORT,
                    GRPC_PORT,
                    LINE_PORT,
                    HTTP_PORT,
                    SQS_PORT,
                    CERTIFICATE,
                    PRIVATE_KEY,
                    AUTHORITY,
                    TLS_MODE,
                    SQS_REGION,
                    SQS_URL,
                    ELECTION_MIN,
                    ELECTION_MAX,
                    IN_FLIGHT,
                    SNAPSHOT_ENTRIES,
                    SNAPSHOT_MEBIBYTES,
                    SNAPSHOT_SECONDS,
                    KEEP_FREE,
                    THROUGH_GRPC,
                    ITEM_MEMORY,
                    MAX_QUEUES,
                    MAX_ITEMS,
                    MAX_BYTES),
            Section.NODES,
            ID,
            "node");

    private ConfigKeys() {}
}
