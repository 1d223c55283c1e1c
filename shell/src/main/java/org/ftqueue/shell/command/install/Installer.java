package org.ftqueue.shell.command.install;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.ftqueue.api.NodeId;
import org.ftqueue.config.ClusterConfig;
import org.ftqueue.config.NodeConfig;
import org.ftqueue.env.FileAccess;
import org.ftqueue.internal.text.ShellWord;
import org.ftqueue.internal.tls.PemContent;
import org.ftqueue.node.FoundingPermit;
import org.ftqueue.node.NodeIdentity;
import org.ftqueue.shell.environment.ClusterChoice;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.invocation.SetOption;
import org.ftqueue.tls.IdentityFile;
import org.ftqueue.tls.PemSource;

/**
 * Puts a bundle's files on a machine. A machine gets one {@link FoundingPermit} for a node, and {@link Installations} remembers that. The
 * permit is written first, then that list, and last the files without which the node cannot start. So a killed command neither loses the
 * permit, nor lets a node found a cluster that the list does not know of.
 */
final class Installer {
    /** What the node does at its next start. */
    enum Start {
        FOUNDS,
        JOINS,
        CONTINUES
    }

    private final Bundle bundle;
    private final Machine machine;
    private final ConfigurationText text;
    private final ClusterConfig config;
    private final NodeConfig node;
    private final Installations installations;

    /** The CAs that the bundle trusts; the first has issued its certificate. */
    private final List<UUID> authorities;

    private final boolean hasData;

    /**
     * Checks the bundle against the machine, and writes nothing.
     *
     * @throws Failure if it has expired, or the machine has the data of another node or cluster
     */
    Installer(Bundle bundle, Machine machine, Instant now) throws IOException {
        this.bundle = bundle;
        this.machine = machine;
        this.text = bundle.configuration().withData(machine.data());
        this.config = text.parse();
        this.node = SetOption.requireNode(config, bundle.node(), Path.of(text.source()));
        IdentityFile identity = bundle.identity();
        if (identity.end().isBefore(now)) {
            throw Failure.configuration("the certificate in " + text.source() + " expired on " + identity.end()
                    + "; 'ftq init " + ShellWord.of(config.name()) + "' writes a new bundle");
        }
        this.authorities =
                identity.authorities().stream().map(Installations::digest).toList();
        this.installations = Installations.in(machine.configuration());
        refuseOtherData();
        this.hasData = NodeIdentity.find(data(), config.name(), node.id()).isPresent();
        if (hasData && !isOfThisCluster()) {
            throw occupied(data(), "another cluster named " + config.name() + ", with another CA or none");
        }
    }

    ClusterConfig config() {
        return config;
    }

    NodeConfig node() {
        return node;
    }

    Path data() {
        return config.dataOf(node.id());
    }

    private Path file() {
        return machine.configuration().resolve(ClusterChoice.FILE);
    }

    private Path certificate(NodeId id) {
        return machine.configuration().resolve(ConfigurationText.CERTIFICATES).resolve(id + ".pem");
    }

    private void refuseOtherData() throws IOException {
        if (!Files.isDirectory(config.data())) {
            return;
        }
        try (DirectoryStream<Path> directories = Files.newDirectoryStream(config.data())) {
            for (Path directory : directories) {
                if (directory.getFileName().toString().matches("n[0-9]+")
                        && Files.exists(directory.resolve(NodeIdentity.FILE))) {
                    NodeIdentity owner = NodeIdentity.read(directory);
                    if (!owner.id().equals(node.id()) || !owner.cluster().equals(config.name())) {
                        throw occupied(directory, "node " + owner.id() + " of cluster " + owner.cluster());
                    }
                }
            }
        }
    }

    private Failure occupied(Path directory, String owner) {
        return Failure.configuration(text.source() + " is for node " + node.id() + " of cluster " + config.name()
                + ", but " + directory + " has the data of " + owner
                + "; install that node's bundle, or stop the node and move its directory away");
    }

    /** A disk that has moved to a new machine has only the cluster's name. The node compares the cluster's id at its start. */
    private boolean isOfThisCluster() throws IOException {
        Optional<Installations.Entry> current = installations.current();
        if (current.isPresent() && authorities.contains(current.get().authority())) {
            return true;
        }
        if (Files.exists(certificate(node.id()))) {
            return PemContent.read(PemSource.file(certificate(node.id()))).certificates().stream()
                    .map(Installations::digest)
                    .anyMatch(authorities::contains);
        }
        return current.isEmpty() && !Files.exists(file());
    }

    /** Returns whether the machine has a configuration, and the bundle has another one. */
    boolean changesConfiguration() throws IOException {
        return Files.exists(file()) && !OwnFiles.read(file()).equals(text.text());
    }

    /** Returns where a changed configuration is kept. */
    Path previousConfiguration() {
        return file().resolveSibling(ClusterChoice.FILE + ".previous");
    }

    Start install() throws IOException, InterruptedException {
        machine.prepare();
        Optional<Installations.Entry> earlier = installations.current().filter(entry -> !isThisNode(entry));
        if (earlier.isPresent() && !hasData) {
            NodeId old = earlier.get().node();
            machine.retire(old);
            FoundingPermit.in(config.dataOf(old)).delete();
            Files.deleteIfExists(certificate(old));
        }
        FileAccess.createDirectory(data());
        FoundingPermit permit = FoundingPermit.in(data());
        if (bundle.founder() && !hasData && installations.entries().stream().noneMatch(this::isThisNode)) {
            permit.create();
        }
        installations.add(new Installations.Entry(node.id(), authorities.get(0)));
        OwnFiles.writeSecret(certificate(node.id()), bundle.certificate());
        machine.giveToNode(certificate(node.id()));
        if (changesConfiguration()) {
            OwnFiles.writePublic(previousConfiguration(), OwnFiles.read(file()));
        }
        OwnFiles.writePublic(file(), text.text());
        return hasData ? Start.CONTINUES : permit.exists() ? Start.FOUNDS : Start.JOINS;
    }

    private boolean isThisNode(Installations.Entry entry) {
        return entry.node().equals(node.id()) && authorities.contains(entry.authority());
    }
}
