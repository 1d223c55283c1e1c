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
import org.ftqueue.config.GroupConfig;
import org.ftqueue.config.GroupConfigFile;
import org.ftqueue.config.HomePath;
import org.ftqueue.config.NodeConfig;
import org.ftqueue.config.TlsConfig;
import org.ftqueue.node.NodeIdentity;
import org.ftqueue.offline.StoredClusterId;
import org.ftqueue.text.ShellWord;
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
 * @param group  what the file says, when the choice was the directory of a sequencer group
 * @param title  what people call it, if that is known before it answers
 */
public record ClusterChoice(
        Source source,
        List<NodeAddress> nodes,
        Optional<ClusterConfig> config,
        Optional<GroupConfig> group,
        Optional<String> title) {

    /** In the order in which they are asked. */
    public enum Source {
        CONNECT_OPTION,
        DIR_OPTION,
        CONNECT_VARIABLE,
        CURRENT
    }

    /** Holds a cluster's configuration in its directory. */
    public static final String FILE = "cluster.yaml";

    /** Holds a sequencer group's. */
    public static final String GROUP_FILE = "group.yaml";

    /** Is in the directory of a cluster that {@code ftq local start} made, once a leader has served. */
    public static final String FOUNDED_FILE = "founded";

    public static final String VARIABLE = "FTQ_CONNECT";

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
        this(source, nodes, config, Optional.empty(), Optional.empty());
    }

    /** Whether it is a sequencer group. */
    public boolean isGroup() {
        return nodes.get(0).protocol() == NodeAddress.Protocol.UDP;
    }

    /**
     * @param connect addresses separated by commas
     * @param directory of a cluster that {@code ftq local start} made
     */
    public static ClusterChoice choose(Optional<String> connect, Optional<Path> directory, Environment environment) {
        return of(ClusterReference.of(connect, directory, environment), environment, new FileVersions());
    }

    /** @param files gets each file of the cluster's directory on which the result depends */
    static ClusterChoice of(ClusterReference reference, Environment environment, FileVersions files) {
        if (reference.directory().isEmpty()) {
            return ofAddresses(reference.source(), reference.sourceName(), reference.text());
        }
        Path directory = reference.directory().get();
        return ofDirectory(reference.source(), directory, reference.sourceName(), files)
                .calledAsKnown(directory, environment);
    }

    /** Whether commands that name no cluster go to the one of {@code FTQ_CONNECT}. */
    public static boolean variableDecides(Environment environment) {
        return hasVariable(environment) && !environment.state().chosenHere();
    }

    public static boolean hasVariable(Environment environment) {
        return !environment.variables().getOrDefault(VARIABLE, "").isBlank();
    }

    /** @param name of the place, as a failure has it */
    public static ClusterChoice of(Source source, ClusterPlace place, String name) {
        return place.directory()
                .map(directory -> ofDirectory(source, directory, name, new FileVersions()))
                .orElseGet(() -> ofAddresses(source, name, place.text()));
    }

    private static ClusterChoice ofAddresses(Source source, String name, String text) {
        try {
            return new ClusterChoice(source, NodeAddress.parseList(text), Optional.empty());
        } catch (IllegalArgumentException e) {
            throw Failure.usage(name + ": " + e.getMessage());
        }
    }

    private static ClusterChoice ofDirectory(Source source, Path directory, String name, FileVersions files) {
        Path group = directory.resolve(GROUP_FILE);
        files.add(group);
        if (Files.exists(group)) {
            GroupConfig config = GroupConfigFile.read(group);
            return ofGroup(source, config).called(title(config.name(), directory));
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

    /**
     * The same, reached as whom the options say. Without them the files of a cluster that has TLS do, since whoever can read them
     * may do everything; and where addresses are all that is known, the variables, or with what the cluster was chosen. A key
     * counts more than a certificate that was named no more clearly.
     */
    public ClusterChoice as(Credentials options, Environment environment) {
        if (isGroup()) {
            return this;
        }
        Credentials remembered = source == Source.CURRENT && config.isEmpty()
                ? environment.state().credentialsFor(new ClusterPlace(NodeAddress.join(nodes)))
                : Credentials.NONE;
        Optional<PemSource> named = source(options.certificate(), CERTIFICATE_VARIABLE, environment);
        // What was remembered belongs to the certificate that was remembered.
        Credentials kept = named.isPresent() ? Credentials.NONE : remembered;
        Optional<PemSource> privateKey = source(options.privateKey(), PRIVATE_KEY_VARIABLE, environment)
                .or(() -> kept.privateKey().map(PemSource::file));
        Optional<PemSource> authority = source(options.authority(), AUTHORITY_VARIABLE, environment)
                .or(() -> kept.authority().map(PemSource::file));
        Optional<TlsFiles> files = named.or(() -> kept.certificate().map(PemSource::file))
                .map(certificate -> new TlsFiles(certificate, privateKey, authority))
                .or(() -> nodes.get(0)
                        .tls()
                        .map(Tls::files)
                        .map(own -> authority.map(own::withAuthority).orElse(own)));
        Optional<Key> key = options.key().map(ClusterChoice::keyIn);
        if (key.isEmpty() && !options.hasPrivateKey()) {
            key = variable(KEY_VARIABLE, environment)
                    .map(text -> key(text, environment))
                    .or(() -> kept.key().map(ClusterChoice::keyIn));
        }
        Optional<String> name = options.clusterName()
                .or(() -> variable(CLUSTER_NAME_VARIABLE, environment))
                .or(remembered::clusterName);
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
                .filter(text -> !text.isBlank() && config.isEmpty());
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
            return new ClusterChoice(source, secured, config, group, title);
        } catch (IOException e) {
            throw Failure.configuration(e.getMessage());
        }
    }

    private ClusterChoice called(String name) {
        return new ClusterChoice(source, nodes, config, group, Optional.of(name));
    }

    /** Two clusters may have the same name, and two directories too. */
    private ClusterChoice calledAsKnown(Path directory, Environment environment) {
        return environment
                .state()
                .clusters()
                .at(ClusterPlace.of(directory))
                .map(known -> called(known.name()))
                .orElse(this);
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

    public static ClusterChoice ofGroup(Source source, GroupConfig config) {
        return new ClusterChoice(
                source,
                NodeAddress.parseList(config.address()),
                Optional.empty(),
                Optional.of(config),
                Optional.empty());
    }
}
