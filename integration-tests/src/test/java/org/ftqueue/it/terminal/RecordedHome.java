package org.ftqueue.it.terminal;

import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.ftqueue.Tier;
import org.ftqueue.config.ClusterConfig;
import org.ftqueue.config.ClusterConfigFile;
import org.ftqueue.it.process.FileTree;
import org.ftqueue.it.process.FreePorts;
import org.ftqueue.it.release.Releases;
import org.ftqueue.node.FtqNode;
import org.ftqueue.node.StartMode;

/**
 * The home directory that a release has left, as {@code integration-tests/fixtures-0.10.sh} describes it. Its files get the new path and
 * free ports, and keep their formats. Its nodes run in this JVM.
 */
public final class RecordedHome implements AutoCloseable {
    /** The directory of the local cluster. */
    public static final String LOCAL = "state/ftqueue/local";

    /** The directory of the node that was installed from a bundle. */
    public static final String INSTALLED = "node";

    private static final Pattern PORT =
            Pattern.compile("(\\b(?:raft|binary|grpc|line|http|sqs): |127\\.0\\.0\\.1:)(\\d+)");
    private static final Pattern WITH_PLACES =
            Pattern.compile("cluster\\.yaml|hosts\\.txt|.*\\.context|current|clusters");

    private final Path directory;
    private final Map<String, Integer> ports = new HashMap<>();
    private final List<FtqNode> nodes = new ArrayList<>();
    private final InProcessFtq ftq;

    /** Unpacks it into an empty directory. */
    public RecordedHome(Path release, Path directory) throws IOException {
        this.directory = directory;
        this.ftq = new InProcessFtq(user());
        try (FileSystem home = FileSystems.newFileSystem(release.resolve("home.zip"))) {
            FileTree.copy(home.getPath("/"), directory);
        }
        try (Stream<Path> tree = Files.walk(directory)) {
            for (Path file : tree.toList()) {
                if (Files.isRegularFile(file)
                        && WITH_PLACES.matcher(file.getFileName().toString()).matches()) {
                    move(file);
                }
            }
        }
    }

    /** Returns the releases that have left one; with small counts, only the last. */
    public static Stream<Path> releases() {
        List<Path> all =
                Releases.files("home.zip").stream().map(Path::getParent).toList();
        return all.stream().skip(Tier.sized(all.size() - 1, 0));
    }

    /** Replaces the recorded path and ports in a file. */
    private void move(Path file) throws IOException {
        String recordedPath = Files.readString(directory.resolve("home.txt")).strip();
        String text = Files.readString(file).replace(recordedPath, directory.toString());
        Files.writeString(file, PORT.matcher(text).replaceAll(port -> port.group(1) + freePortFor(port.group(2))));
    }

    private int freePortFor(String recorded) {
        return ports.computeIfAbsent(recorded, any -> FreePorts.take(1).remove());
    }

    UserEnvironment user() {
        return UserEnvironment.at(directory);
    }

    /** Returns the commands of its user. */
    public InProcessFtq ftq() {
        return ftq;
    }

    /** Starts the node in {@link #LOCAL} or {@link #INSTALLED}. Does not wait for a leader. */
    public void start(String cluster) {
        Path file = directory.resolve(cluster).resolve("cluster.yaml");
        ftq.done("node", "readdress", "--id=n1", "--yes", "--config=" + file);
        ClusterConfig config = ClusterConfigFile.read(file);
        nodes.add(FtqNode.start(config, config.nodes().get(0).id(), StartMode.REFUSE, line -> {}));
    }

    @Override
    public void close() {
        nodes.forEach(FtqNode::close);
    }
}
