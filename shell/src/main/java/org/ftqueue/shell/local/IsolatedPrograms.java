package org.ftqueue.shell.local;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.ftqueue.api.NodeId;
import org.ftqueue.internal.env.FollowedFile;
import org.ftqueue.shell.environment.Failure;

/**
 * The programs that are cut off from all nodes of a local cluster. Each node follows a file with a line {@code MARK PID} for each of
 * them, and holds back the connections of their {@linkplain ProcessTree processes}. So it does not matter which protocol a program
 * speaks, or where it has learned an address. Thread-safe.
 */
public record IsolatedPrograms(LocalDirectory directory) {

    /** Returns the file that the node with this file of links follows. */
    public static FollowedFile beside(Path links) {
        return new FollowedFile(links.resolveSibling(links.getFileName() + ".programs"));
    }

    /** Returns the inodes of the sockets that the programs in these lines have open. Reads {@code /proc}. */
    public static Set<Long> sockets(List<String> lines) {
        Set<Long> sockets = new HashSet<>();
        for (String line : lines) {
            sockets.addAll(ProcessTree.socketsOfApp(Long.parseLong(line.substring(line.indexOf(' ') + 1)), mark(line)));
        }
        return sockets;
    }

    private static String mark(String line) {
        return line.substring(0, line.indexOf(' '));
    }

    /** Returns whether {@link #add} works for this cluster, on this system. */
    public boolean isPossible() {
        return LocalCluster.existsIn(directory) && ProcessTree.seesSockets();
    }

    /** Returns whether the program with this mark is isolated. */
    public boolean has(String mark) throws IOException {
        return lines().stream().map(IsolatedPrograms::mark).anyMatch(mark::equals);
    }

    /**
     * Isolates a program, or tells the new pid of an isolated one. Returns when that holds at the nodes that run.
     *
     * @throws Failure if this cluster or system cannot do that
     */
    public void add(String mark, long pid) throws IOException, InterruptedException {
        if (!LocalCluster.existsIn(directory)) {
            throw Failure.usage("a program can be isolated only from a Raft cluster; use 'app pause' instead");
        }
        if (!ProcessTree.seesSockets()) {
            throw Failure.configuration(
                    "isolating a program needs Linux's /proc, to find its connections; use 'app pause' instead");
        }
        change(lines -> {
            lines.removeIf(line -> mark(line).equals(mark));
            lines.add(mark + " " + pid);
            return lines;
        });
    }

    /** Ends the isolation of the programs with these marks. */
    public void remove(Predicate<String> marks) throws IOException, InterruptedException {
        if (lines().stream().map(IsolatedPrograms::mark).anyMatch(marks)) {
            change(lines ->
                    lines.stream().filter(line -> !marks.test(mark(line))).toList());
        }
    }

    /** Tells a node that is about to join of the isolated programs. */
    void extendToNewNode() throws IOException, InterruptedException {
        if (!lines().isEmpty()) {
            change(lines -> lines);
        }
    }

    private List<String> lines() throws IOException {
        List<String> lines = new ArrayList<>();
        if (LocalCluster.existsIn(directory)) {
            for (NodeId node : LocalCluster.open(directory).ids()) {
                file(node).read().stream().filter(line -> !lines.contains(line)).forEach(lines::add);
            }
        }
        return lines;
    }

    private void change(UnaryOperator<List<String>> change) throws IOException, InterruptedException {
        List<NodeId> nodes = LocalCluster.open(directory).ids();
        FaultFiles.change(directory, node -> file(node).isPending(), () -> {
            List<String> lines = change.apply(lines());
            for (NodeId node : nodes) {
                Files.createDirectories(directory.pid(node).getParent());
                file(node).write(lines);
            }
        });
    }

    private FollowedFile file(NodeId node) {
        return beside(directory.links(node).path());
    }
}
