package org.ftqueue.shell.command.cluster;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.ftqueue.admin.NodeProbe;
import org.ftqueue.report.NodeDisk;
import org.ftqueue.shell.environment.ClusterView;

/**
 * The nodes that report a slow disk.
 *
 * @param fsyncMillis by the name of the node, in the order of the members
 */
record SlowDisks(Map<String, Long> fsyncMillis) {
    private static final Duration TIMEOUT = Duration.ofSeconds(1);

    /** Asks all answering nodes at once. Blocks. */
    static SlowDisks of(ClusterView view) {
        Map<String, CompletableFuture<NodeDisk>> answers = new LinkedHashMap<>();
        for (ClusterView.Member member : view.members()) {
            if (member.status().isPresent()) {
                answers.put(
                        member.name(),
                        NodeProbe.disk(member.address(), TIMEOUT).exceptionally(silent -> NodeDisk.UNKNOWN));
            }
        }
        Map<String, Long> slow = new LinkedHashMap<>();
        answers.forEach((name, answer) -> {
            NodeDisk disk = answer.join();
            if (disk.slow()) {
                slow.put(name, disk.fsyncMillis());
            }
        });
        return new SlowDisks(slow);
    }

    List<String> names() {
        return List.copyOf(fsyncMillis.keySet());
    }

    /** Returns the end of a summary, from its semicolon on; empty if no disk is slow. */
    String clause() {
        return fsyncMillis.isEmpty()
                ? ""
                : fsyncMillis.entrySet().stream()
                        .map(node -> node.getKey() + " (fsync " + node.getValue() + " ms)")
                        .collect(Collectors.joining(", ", "; the disk is slow on: ", ""));
    }
}
