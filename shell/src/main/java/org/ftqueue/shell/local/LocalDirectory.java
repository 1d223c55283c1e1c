package org.ftqueue.shell.local;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.ftqueue.api.NodeId;
import org.ftqueue.env.FileTree;
import org.ftqueue.internal.env.LinkFaultsFile;
import org.ftqueue.node.HaltFile;
import org.ftqueue.shell.environment.ClusterChoice;

/**
 * The directory of a local cluster: {@code cluster.yaml}, {@code data/nN} for the nodes' own state, {@code nN/pid},
 * {@code nN/node.log} and {@code nN/links} for what this side knows of their processes and does to them.
 *
 * @param root without symbolic links, because processes are recognised by it
 */
public record LocalDirectory(Path root) {
    private static final String DATA = "data";

    /** Makes the directory if there is none. */
    public static LocalDirectory create(Path path) throws IOException {
        return new LocalDirectory(LocalProcesses.created(path));
    }

    /** Takes the directory as it is; it need not exist. */
    public static LocalDirectory at(Path path) throws IOException {
        return new LocalDirectory(LocalProcesses.resolved(path));
    }

    public Path clusterFile() {
        return root.resolve(ClusterChoice.FILE);
    }

    /** As it stands in the file, so that the directory can be moved while nothing runs in it. */
    Path relativeData() {
        return Path.of(DATA);
    }

    /** With the files of authority, nodes and user, if the cluster has TLS. */
    public Path certificates() {
        return root.resolve("certs");
    }

    public Path log(NodeId id) {
        return root.resolve(id.value()).resolve("node.log");
    }

    public LocalProcess process(NodeId id) {
        return new LocalProcess(pid(id), log(id), List.of(clusterFile().toString(), id.value()));
    }

    /** Which of its links a node finds cut or slow. */
    LinkFaultsFile links(NodeId id) {
        return new LinkFaultsFile(root.resolve(id.value()).resolve("links"));
    }

    Path pid(NodeId id) {
        return root.resolve(id.value()).resolve("pid");
    }

    /** Whether the node has no state yet; one that waited for the others in vain has left a lock file. */
    boolean isNew(NodeId id) {
        return !Files.exists(root.resolve(DATA).resolve(id.value()).resolve("node.json"));
    }

    Path haltReport(NodeId id) {
        return root.resolve(DATA).resolve(id.value()).resolve(HaltFile.NAME);
    }

    /**
     * A cluster that once had a leader, and a directory for each node, is never founded again, even if a node has lost its
     * directory. Until then, a start that was interrupted may be repeated.
     */
    boolean founded() {
        return Files.exists(foundedMarker());
    }

    void markFounded() throws IOException {
        if (!founded()) {
            Files.writeString(foundedMarker(), "A leader has served here; nodes start without --bootstrap.\n");
        }
    }

    /** Deletes what a node has left, its log too. */
    public void delete(NodeId id) throws IOException {
        for (Path left : List.of(root.resolve(DATA).resolve(id.value()), root.resolve(id.value()))) {
            FileTree.delete(left);
        }
    }

    /** The last lines of a node's log. */
    public List<String> logTail(NodeId id, int lines) throws IOException {
        return LogTail.of(log(id), lines);
    }

    private Path foundedMarker() {
        return root.resolve(ClusterChoice.FOUNDED_FILE);
    }
}
