package org.ftqueue.shell.invocation;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.ftqueue.api.NodeId;
import org.ftqueue.api.RequestId;
import org.ftqueue.internal.text.Durations;
import org.ftqueue.shell.environment.ClusterOptions;
import org.ftqueue.shell.environment.ClusterReference;
import org.ftqueue.shell.environment.Credentials;
import org.ftqueue.shell.environment.Environment;
import org.ftqueue.shell.environment.KnownContexts;
import org.ftqueue.shell.environment.NodeName;
import org.ftqueue.shell.environment.Terminal;
import org.ftqueue.shell.render.Format;
import org.ftqueue.shell.render.Suggestions;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;
import picocli.CommandLine.TypeConversionException;

/** Options that may stand anywhere on the command line, with every command. */
public final class GlobalOptions {
    /** How long a command tries before it says that nobody answers. */
    static final Duration DEFAULT_DEADLINE = Duration.ofSeconds(10);

    /** The same where one node alone is asked. It is sooner known that this one can do nothing. */
    private static final Duration DEADLINE_OF_ONE_NODE = Duration.ofSeconds(3);

    @Option(
            names = "--connect",
            paramLabel = "HOST:PORT,…",
            scope = ScopeType.INHERIT,
            description = "Binary-protocol addresses of one or more nodes; udp://HOST:PORT,… for a sequencer group.")
    private String connect;

    @Option(
            names = "--context",
            paramLabel = "NAME|FILE",
            scope = ScopeType.INHERIT,
            description =
                    "The cluster and your identity there: a name that 'ftq use' lists, or a file from 'ftq invite'"
                            + " (environment: FTQ_CONTEXT).")
    private String context;

    @Option(
            names = "--certificate",
            paramLabel = "FILE",
            scope = ScopeType.INHERIT,
            description = "Your client certificate, for a cluster with TLS (environment: FTQ_CERTIFICATE).")
    private Path certificate;

    @Option(
            names = "--access-key",
            paramLabel = "FILE",
            scope = ScopeType.INHERIT,
            description = "Your access key, if you have no certificate (environment: FTQ_ACCESS_KEY).")
    private Path key;

    @Option(
            names = "--private-key",
            paramLabel = "FILE",
            scope = ScopeType.INHERIT,
            description = "The certificate's private key, if it is in a separate file (environment: FTQ_PRIVATE_KEY).")
    private Path privateKey;

    @Option(
            names = "--authority",
            paramLabel = "FILE",
            scope = ScopeType.INHERIT,
            description = "The CA certificates to trust (environment: FTQ_AUTHORITY).")
    private Path authority;

    @Option(
            names = "--cluster-name",
            paramLabel = "NAME",
            scope = ScopeType.INHERIT,
            description = "With TLS, reject nodes of other clusters (environment: FTQ_CLUSTER_NAME).")
    private String clusterName;

    @Option(
            names = "--dir",
            paramLabel = "DIR",
            scope = ScopeType.INHERIT,
            description = "The cluster that 'ftq local start --dir DIR' started.")
    private Path directory;

    @Option(
            names = "--only",
            paramLabel = "NODE",
            scope = ScopeType.INHERIT,
            description = "For queues and chat: connect only to this node: an id such as n1, or 'leader', 'follower' or"
                    + " 'last'. It forwards requests to the leader.")
    private NodeName only;

    @Option(
            names = {"-o", "--output"},
            paramLabel = "FORMAT",
            scope = ScopeType.INHERIT,
            description = "Output format: table, plain, json or csv (default: table on a terminal, otherwise plain). In"
                    + " csv, text that a spreadsheet would run as a formula begins with an apostrophe.")
    private Format format;

    @Option(
            names = "--deadline",
            paramLabel = "DURATION",
            converter = Positive.class,
            scope = ScopeType.INHERIT,
            description =
                    "Limit for a request, including retries, such as 500ms or 2m (default: 10s, or 3s with --only).")
    private Duration deadline;

    @Option(
            names = {"-y", "--yes"},
            scope = ScopeType.INHERIT,
            description = "Answer yes to all confirmation prompts.")
    private boolean yes;

    @Option(
            names = "--request-id",
            paramLabel = "SESSION.NUMBER",
            scope = ScopeType.INHERIT,
            description = "Retry a request idempotently: get its result, or run it now if it never arrived. A command "
                    + "that exits with code 6 prints the id.")
    private RequestId requestId;

    @Option(names = "--debug", scope = ScopeType.INHERIT, description = "Show the stack trace of a failure.")
    private boolean debug;

    private Optional<GlobalOptions> inherited = Optional.empty();

    /** A duration in which something can be done. */
    public static final class Positive implements ITypeConverter<Duration> {
        @Override
        public Duration convert(String text) {
            try {
                return Durations.parsePositive(text);
            } catch (IllegalArgumentException e) {
                throw new TypeConversionException(e.getMessage());
            }
        }
    }

    /** Takes over what was not said here: lines of a script inherit from the command line that runs the script. */
    public void inherit(GlobalOptions outer) {
        inherited = Optional.of(outer);
        if (!namesCluster()) {
            context = outer.context;
            connect = outer.connect;
            directory = outer.directory;
            if (certificate == null && key == null) {
                certificate = outer.certificate;
                key = outer.key;
                privateKey = privateKey == null ? outer.privateKey : privateKey;
            }
            authority = authority == null ? outer.authority : authority;
            clusterName = clusterName == null ? outer.clusterName : clusterName;
            only = only == null ? outer.only : only;
        }
        format = format == null ? outer.format : format;
        deadline = deadline == null ? outer.deadline : deadline;
        yes |= outer.yes;
        debug |= outer.debug;
    }

    /** Commands that inherit these options go to the current cluster. */
    public void forgetCluster() {
        inherited.ifPresent(GlobalOptions::forgetCluster);
        connect = null;
        context = null;
        directory = null;
        certificate = null;
        key = null;
        privateKey = null;
        authority = null;
        clusterName = null;
    }

    /** The same, and to any of its nodes. */
    public void forgetClusterAndNode() {
        inherited.ifPresent(GlobalOptions::forgetClusterAndNode);
        forgetCluster();
        only = null;
    }

    /** Returns a copy with this format, for an inner command. A change of cluster there also reaches the outer command line. */
    GlobalOptions forInner(Format innerFormat) {
        GlobalOptions copy = forPerson();
        copy.format = innerFormat;
        copy.inherited = inherited;
        return copy;
    }

    /** Returns a copy for a shell of its own, which has plain output. */
    public GlobalOptions forNewShell() {
        GlobalOptions copy = forPerson();
        copy.format = null;
        return copy;
    }

    GlobalOptions forDirectory(Path other) {
        return forCluster(KnownContexts.canonical(other), null);
    }

    private GlobalOptions forCluster(@Nullable Path otherDirectory, @Nullable String otherContext) {
        GlobalOptions changed = forPerson();
        changed.directory = otherDirectory;
        changed.connect = null;
        changed.context = otherContext;
        changed.format = format;
        return changed;
    }

    /**
     * With these a command line means the same cluster in another shell, and after another cluster was started. A request
     * that is asked for again elsewhere would be carried out there.
     */
    public GlobalOptions anywhere(Environment environment) {
        if (namesCluster() || ClusterReference.variableDecides(environment)) {
            return this;
        }
        return ClusterReference.find(ClusterOptions.NONE, environment)
                .map(current -> current.directory(environment)
                        .map(this::forDirectory)
                        .orElseGet(() -> forCluster(null, current.text())))
                .orElse(this);
    }

    /** With tables, unless another format was chosen. */
    GlobalOptions forPerson() {
        GlobalOptions changed = new GlobalOptions();
        changed.connect = connect;
        changed.context = context;
        changed.directory = directory;
        changed.certificate = certificate;
        changed.key = key;
        changed.privateKey = privateKey;
        changed.authority = authority;
        changed.clusterName = clusterName;
        changed.only = only;
        changed.format = format == null ? Format.TABLE : format;
        changed.deadline = deadline;
        changed.yes = yes;
        changed.debug = debug;
        return changed;
    }

    public Optional<String> connect() {
        return Optional.ofNullable(connect);
    }

    public Optional<Path> directory() {
        return Optional.ofNullable(directory);
    }

    public Optional<String> context() {
        return Optional.ofNullable(context);
    }

    /** Returns the options that name a cluster. */
    public ClusterOptions cluster() {
        return new ClusterOptions(connect(), directory(), context());
    }

    /** Returns whether {@code --connect}, {@code --dir} or {@code --context} is given. */
    public boolean namesCluster() {
        return !cluster().isEmpty();
    }

    /** What the options say about TLS. */
    public Credentials credentials() {
        return new Credentials(
                Optional.ofNullable(certificate),
                Optional.ofNullable(key),
                Optional.ofNullable(privateKey),
                Optional.ofNullable(authority),
                Optional.ofNullable(clusterName));
    }

    /** The node that is asked and no other; empty for whichever serves. */
    public Optional<NodeName> only() {
        return Optional.ofNullable(only);
    }

    /** Replaces a role by its node, so that all requests of the command go to the same one. */
    void only(NodeId id) {
        only = new NodeName.Id(id);
    }

    /** Returns the value of {@code --deadline}, for a command with a default of its own. */
    public Optional<Duration> chosenDeadline() {
        return Optional.ofNullable(deadline);
    }

    /** What {@code -o} said. */
    public Optional<Format> chosenFormat() {
        return Optional.ofNullable(format);
    }

    Format format(Terminal terminal) {
        return format != null ? format : terminal.output() ? Format.TABLE : Format.PLAIN;
    }

    Duration deadline() {
        if (deadline != null) {
            return deadline;
        }
        return only == null ? DEFAULT_DEADLINE : DEADLINE_OF_ONE_NODE;
    }

    public Optional<RequestId> requestId() {
        return Optional.ofNullable(requestId);
    }

    boolean yes() {
        return yes;
    }

    boolean debug() {
        return debug;
    }

    /** Makes suggested commands go to the cluster that these options name. */
    Suggestions suggestions() {
        return new Suggestions(clusterWords());
    }

    /** Names the same cluster in another command line. */
    List<String> clusterWords() {
        List<String> words = new ArrayList<>();
        connect().ifPresent(value -> words.addAll(List.of("--connect", value)));
        directory().ifPresent(value -> words.addAll(List.of("--dir", value.toString())));
        context().ifPresent(value -> words.addAll(List.of("--context", value)));
        credentials().certificate().ifPresent(value -> words.addAll(List.of("--certificate", value.toString())));
        credentials().key().ifPresent(value -> words.addAll(List.of("--access-key", value.toString())));
        credentials().privateKey().ifPresent(value -> words.addAll(List.of("--private-key", value.toString())));
        credentials().authority().ifPresent(value -> words.addAll(List.of("--authority", value.toString())));
        credentials().clusterName().ifPresent(value -> words.addAll(List.of("--cluster-name", value)));
        return words;
    }
}
