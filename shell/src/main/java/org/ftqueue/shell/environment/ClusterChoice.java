package org.ftqueue.shell.environment;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.config.ClusterConfig;
import org.ftqueue.config.ClusterConfigFile;
import org.ftqueue.config.HomePath;
import org.ftqueue.config.NodeConfig;
import org.ftqueue.config.Overrides;
import org.ftqueue.config.TlsConfig;
import org.ftqueue.internal.discovery.ClusterDiscovery;
import org.ftqueue.internal.discovery.ContextFile;
import org.ftqueue.internal.env.UserSecret;
import org.ftqueue.internal.text.ShellWord;
import org.ftqueue.node.NodeIdentity;
import org.ftqueue.offline.StoredClusterId;
import org.ftqueue.tls.AccessKey;
import org.ftqueue.tls.KeyFile;
import org.ftqueue.tls.PemSource;
import org.ftqueue.tls.Tls;
import org.ftqueue.tls.TlsFiles;

/**
 * The cluster that a command talks to, and who said so.
 *
 * @param nodes  binary addresses of its nodes, or members of a sequencer group, at least one
 * @param config what the file says, when the choice was the directory of a cluster
 * @param allMembers whether {@code nodes} are all members of a sequencer group, in the order of their ids
 * @param title  what people call it, if that is known before it answers
 * @param context what gave the addresses and the identity, when the choice was a context without a directory
 */
public record ClusterChoice(
        Source source,
        List<NodeAddress> nodes,
        Optional<ClusterConfig> config,
        boolean allMembers,
        Optional<String> title,
        Optional<ContextFile> context) {

    /** In the order in which they are asked. */
    public enum Source {
        CONNECT_OPTION("--connect"),
        DIR_OPTION("--dir"),
        CONTEXT_OPTION("--context"),
        CONNECT_VARIABLE(VARIABLE),
        CONTEXT_VARIABLE(ClusterChoice.CONTEXT_VARIABLE),
        CURRENT("the current cluster");

        private final String words;

        Source(String words) {
            this.words = words;
        }

        /** Returns what a message calls it. */
        public String words() {
            return words;
        }
    }

    /** Holds a cluster's configuration in its directory. */
    public static final String FILE = "cluster.yaml";

    /** Is in the directory of a cluster that {@code ftq local start} made, once a leader has served, and in that of a local group. */
    public static final String FOUNDED_FILE = "founded";

    public static final String VARIABLE = ClusterDiscovery.CONNECT;

    /** Holds the name of a remembered context, the path of a context file, or its text. */
    public static final String CONTEXT_VARIABLE = ClusterDiscovery.CONTEXT;

    /** Names the file with the user's certificate, or holds its PEM text; so do the next two. */
    public static final String CERTIFICATE_VARIABLE = "FTQ_CERTIFICATE";

    public static final String PRIVATE_KEY_VARIABLE = "FTQ_PRIVATE_KEY";
    public static final String AUTHORITY_VARIABLE = "FTQ_AUTHORITY";

    /** Holds the name that nodes must have in their certificates. */
    public static final String CLUSTER_NAME_VARIABLE = "FTQ_CLUSTER_NAME";

    /** Holds the user's access key, or names a file with it. */
    public static final String KEY_VARIABLE = "FTQ_ACCESS_KEY";

    /** The client that {@code ftq local start --tls} makes for the user, beside the files of its nodes. */
    public static final String USER = "admin";

    /** What {@code ftq local start} and its like call every cluster, so that it tells none from another. */
    private static final String USUAL_NAME = "local";

    public ClusterChoice {
        nodes = List.copyOf(nodes);
    }

    /** Of a Raft cluster, or of addresses alone. */
    public ClusterChoice(Source source, List<NodeAddress> nodes, Optional<ClusterConfig> config) {
        this(source, nodes, config, false, Optional.empty(), Optional.empty());
    }

    /** Returns the kind of target at these addresses: a Raft cluster or a sequencer group. */
    public TargetKind kind() {
        return nodes.get(0).protocol() == NodeAddress.Protocol.UDP ? TargetKind.GROUP : TargetKind.CLUSTER;
    }

    /** Returns whether the target has a cluster id and knows its users. A sequencer group has neither. */
    public boolean hasIdentities() {
        return kind() == TargetKind.CLUSTER;
    }

    /** Returns the cluster of a command with these options, or throws a {@link Failure}. Reads files. */
    public static ClusterChoice choose(ClusterOptions options, Environment environment) {
        return of(ClusterReference.of(options, environment), environment, new FileVersions());
    }

    /** @param files gets each file on which the result depends */
    static ClusterChoice of(ClusterReference reference, Environment environment, FileVersions files) {
        Source source = reference.source();
        if (source == Source.CONNECT_OPTION || source == Source.CONNECT_VARIABLE) {
            return ofAddresses(source, source.words(), reference.text());
        }
        KnownContexts known = environment.state().contexts();
        Optional<Path> directory = reference.directory(environment);
        if (directory.isEmpty()) {
            files.add(known.folder());
            ContextFile context = reference.context(environment);
            context.file().ifPresent(files::add);
            return of(source, context);
        }
        ClusterChoice choice = ofDirectory(source, directory.get(), source.words(), files);
        // Two clusters may have the same name, and two directories too, so that of the context counts.
        Optional<String> name = known.refresh(directory.get(), () -> choice);
        files.add(name.map(known::fileOf).orElse(known.folder()));
        return name.map(choice::called).orElse(choice);
    }

    /** Returns the cluster of a remembered context, or throws a {@link Failure}. Reads files. */
    public static ClusterChoice of(String name, Environment environment) {
        return of(new ClusterReference(Source.CONTEXT_OPTION, name), environment, new FileVersions());
    }

    /** Returns the cluster of a context, reached as its identity. Reads files. */
    public static ClusterChoice of(Source source, ContextFile context) {
        Optional<String> title = context.name().or(() -> context.get(ContextFile.Key.CLUSTER));
        try {
            return new ClusterChoice(source, context.nodes(), Optional.empty(), false, title, Optional.of(context));
        } catch (IOException e) {
            throw Failure.configuration(String.valueOf(e.getMessage()));
        }
    }

    /** Returns the context by which libraries reach this cluster, which was read from the directory. */
    ContextFile contextOf(Path directory) {
        NodeAddress first = nodes.get(0);
        ContextFile reached = located(ContextFile.of(nodes), directory)
                .with(
                        ContextFile.Key.CLUSTER_ID,
                        first.clusterId().map(UUID::toString).orElse(""));
        return first.tls()
                .map(Tls::files)
                .map(own -> new Credentials(
                                own.certificate().path(),
                                Optional.empty(),
                                own.key().flatMap(PemSource::path),
                                own.authority().flatMap(PemSource::path),
                                Optional.empty())
                        .namedIn(reached))
                .orElse(reached);
    }

    static ContextFile located(ContextFile context, Path directory) {
        return context.with(
                        ContextFile.Key.DIRECTORY,
                        KnownContexts.canonical(directory).toString())
                .with(ContextFile.Key.LOCAL, Files.exists(directory.resolve(FOUNDED_FILE)) ? "true" : "");
    }

    /**
     * Returns the cluster or group in a directory, or throws a {@link Failure}. Reads files.
     *
     * @param name of the directory, as a failure has it
     */
    public static ClusterChoice ofDirectory(Path directory, String name) {
        return ofDirectory(Source.DIR_OPTION, directory, name, new FileVersions());
    }

    private static ClusterChoice ofAddresses(Source source, String name, String text) {
        try {
            return new ClusterChoice(source, NodeAddress.parseList(text), Optional.empty());
        } catch (IllegalArgumentException e) {
            throw Failure.usage(name + ": " + e.getMessage());
        }
    }

    private static ClusterChoice ofDirectory(Source source, Path directory, String name, FileVersions files) {
        Path group = TargetKind.GROUP.fileIn(directory);
        files.add(group);
        if (Files.exists(group)) {
            Lab.Configuration config = TargetKind.GROUP.lab(Lab.class).read(group, Overrides.NONE);
            List<NodeAddress> members = NodeAddress.parseList(config.address());
            Optional<String> title = Optional.of(title(config.name(), directory));
            return new ClusterChoice(source, members, Optional.empty(), true, title, Optional.empty());
        }
        Path file = directory.resolve(FILE);
        files.add(file);
        if (!Files.exists(file)) {
            throw Failure.configuration(name + ": there is no cluster in " + directory + " (no " + FILE
                    + "); 'ftq local start --dir " + ShellWord.of(directory) + "' makes one");
        }
        ClusterConfig config = ClusterConfigFile.read(file);
        files.add(directory.resolve(FOUNDED_FILE));
        // Which certificate is used depends on those that are in this directory.
        config.tls().flatMap(tls -> tls.files().certificate().path()).ifPresent(files::add);
        for (NodeConfig node : config.nodes()) {
            files.add(config.dataOf(node.id()).resolve(NodeIdentity.FILE));
        }
        return ofDirectory(source, directory, config).called(title(config.name(), directory));
    }

    /** The ports of a local cluster's nodes are free for another one while they are down, so only its own nodes will do. */
    public static ClusterChoice ofDirectory(Source source, Path directory, ClusterConfig config) {
        boolean local = Files.exists(directory.resolve(FOUNDED_FILE));
        return ofConfig(source, config, local ? StoredClusterId.of(config) : Optional.empty());
    }

    /** Its name or, if it has the one that most local clusters have, that of its directory. */
    private static String title(String name, Path directory) {
        Path last = directory.toAbsolutePath().normalize().getFileName();
        return name.equals(USUAL_NAME) && last != null ? last.toString() : name;
    }

    /** Whether commands to the one reach nodes of the other, as whomever. */
    public boolean meets(ClusterChoice other) {
        return !Collections.disjoint(places(), other.places());
    }

    private List<String> places() {
        return nodes.stream().map(NodeAddress::toString).toList();
    }

    /** What the nodes say it is called, unless that is what most clusters are called; otherwise an address. */
    public String title(Optional<String> answered) {
        return title.or(() -> answered.filter(name -> !name.equals(USUAL_NAME)))
                .orElseGet(() -> nodes.get(0).toString());
    }

    /** Returns its name with its first address, as in {@code prod (a.example:7201)}; the address alone if no name is known. */
    public String nameAndAddress() {
        return title.map(name -> name + " (" + nodes.get(0) + ")").orElse("at " + nodes.get(0));
    }

    /**
     * The same, reached as whom the options say. Without them the files of a cluster that has TLS do, since whoever can read them
     * may do everything; and a context has its own identity; where addresses are all that is known, the variables do. A key
     * counts more than a certificate that was named no more clearly.
     */
    public ClusterChoice as(Credentials options, Environment environment) {
        if (!hasIdentities() || (context.isPresent() && options.isEmpty())) {
            return this;
        }
        Optional<Tls> own = nodes.get(0).tls();
        Optional<PemSource> named = source(options.certificate(), CERTIFICATE_VARIABLE, environment);
        Optional<PemSource> privateKey = source(options.privateKey(), PRIVATE_KEY_VARIABLE, environment);
        Optional<PemSource> authority = source(options.authority(), AUTHORITY_VARIABLE, environment);
        Optional<TlsFiles> files = named.map(certificate -> new TlsFiles(certificate, privateKey, authority))
                .or(() -> own.map(Tls::files)
                        .map(kept -> authority.map(kept::withAuthority).orElse(kept)));
        Optional<Key> key = options.key().map(ClusterChoice::keyIn);
        if (key.isEmpty() && !options.hasPrivateKey()) {
            key = variable(KEY_VARIABLE, environment)
                    .filter(text -> !UserSecret.isOne(text))
                    .map(text -> key(text, environment))
                    .or(() -> own.flatMap(ClusterChoice::keyOf));
        }
        Optional<String> name = options.clusterName()
                .or(() -> variable(CLUSTER_NAME_VARIABLE, environment))
                .or(() -> context.flatMap(given -> given.get(ContextFile.Key.CLUSTER)));
        if (key.isPresent()) {
            TlsFiles trusted = files.or(
                            () -> authority.map(ca -> TlsFiles.of(ca).withAuthority(ca)))
                    .orElseThrow(() -> Failure.configuration("an access key needs TLS to verify the nodes; name"
                            + " their CA certificate with --authority FILE or --certificate FILE"));
            Key shown = key.get();
            return as(() -> shown.trusting(trusted), name.or(() -> config.map(ClusterConfig::name)));
        }
        if (files.isEmpty() && (privateKey.isPresent() || authority.isPresent())) {
            throw Failure.configuration(
                    "a private key or a CA is named, but neither --certificate nor --access-key says who you are");
        }
        boolean asBefore = files.equals(nodes.get(0).tls().map(Tls::files)) && name.isEmpty();
        return files.isEmpty() || asBefore ? this : as(() -> Tls.ofClient(files.get()), name);
    }

    private Optional<PemSource> source(Optional<Path> option, String variable, Environment environment) {
        return option.map(PemSource::file)
                .or(() -> variable(variable, environment)
                        .map(text -> PemSource.isText(text)
                                ? PemSource.text(variable, text)
                                : PemSource.file(HomePath.of(text, environment.variables()))));
    }

    private Optional<String> variable(String name, Environment environment) {
        return Optional.ofNullable(environment.variables().get(name))
                .filter(text -> !text.isBlank() && config.isEmpty() && context.isEmpty());
    }

    private static Key key(String text, Environment environment) {
        Path file = text.replace("\uFEFF", "").strip().startsWith(AccessKey.PREFIX)
                ? null
                : HomePath.of(text, environment.variables());
        if (file != null && !Files.exists(file)) {
            // Whatever it is, it may be a secret.
            throw Failure.configuration(KEY_VARIABLE + " is neither an access key, which begins with "
                    + AccessKey.PREFIX + ", nor a file that has one");
        }
        if (file != null) {
            return keyIn(file);
        }
        AccessKey key = Credentials.parse(text, KEY_VARIABLE);
        return authority -> Tls.ofClient(authority, key);
    }

    private static Key keyIn(Path file) {
        KeyFile key = Credentials.read(file);
        return authority -> Tls.ofKeyFile(authority, key);
    }

    private static Optional<Key> keyOf(Tls tls) {
        return tls.keyFile()
                .<Key>map(file -> authority -> Tls.ofKeyFile(authority, file))
                .or(() -> tls.key().map(key -> authority -> Tls.ofClient(authority, key)));
    }

    /** An access key, as text or in a file. */
    private interface Key {
        Tls trusting(TlsFiles authority) throws IOException;
    }

    private interface Identity {
        Tls read() throws IOException;
    }

    private ClusterChoice as(Identity identity, Optional<String> clusterName) {
        try {
            Tls read = identity.read();
            Optional<Tls> tls = Optional.of(clusterName.isPresent() ? read.inCluster(clusterName.get()) : read);
            List<NodeAddress> secured = nodes.stream().map(node -> node.as(tls)).toList();
            return new ClusterChoice(source, secured, config, allMembers, title, context);
        } catch (IOException e) {
            throw Failure.configuration(e.getMessage());
        }
    }

    private ClusterChoice called(String name) {
        return new ClusterChoice(source, nodes, config, allMembers, Optional.of(name), context);
    }

    public static ClusterChoice ofConfig(Source source, ClusterConfig config) {
        return ofConfig(source, config, Optional.empty());
    }

    private static ClusterChoice ofConfig(Source source, ClusterConfig config, Optional<UUID> clusterId) {
        List<NodeAddress> nodes = config.nodes().stream()
                .map(node -> new NodeAddress(node.host(), node.binaryPort()).inCluster(clusterId))
                .toList();
        ClusterChoice choice = new ClusterChoice(source, nodes, Optional.of(config));
        return config.tls()
                .flatMap(tls -> Stream.concat(
                                userFiles(tls).stream(), config.nodes().stream().map(node -> tls.filesOf(node.id())))
                        .filter(files ->
                                files.keySource().path().map(Files::isReadable).orElse(true))
                        .findFirst())
                .map(files -> choice.as(() -> Tls.ofClient(files), Optional.empty()))
                .orElse(choice);
    }

    private static Optional<TlsFiles> userFiles(TlsConfig tls) {
        return tls.files()
                .certificate()
                .path()
                .map(directory -> PemSource.file(directory.resolve(USER + ".pem")))
                .map(own -> new TlsFiles(own, Optional.empty(), tls.files().authority()));
    }
}
