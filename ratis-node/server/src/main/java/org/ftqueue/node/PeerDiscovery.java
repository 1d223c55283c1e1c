package org.ftqueue.node;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Predicate;
import org.ftqueue.admin.NodeInfo;
import org.ftqueue.admin.NodeProbe;
import org.ftqueue.api.NodeId;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.config.ClusterConfig;
import org.ftqueue.config.NodeConfig;
import org.ftqueue.internal.env.Sockets;

/** Asks the other nodes of the configuration who they are, at their binary ports and all at the same time. */
final class PeerDiscovery {
    /** Long enough for a process that is just starting, or on another continent. */
    private static final Duration ANSWER_TIME = Duration.ofSeconds(2);

    private final Sockets sockets;
    private final List<NodeConfig> others;

    private PeerDiscovery(Sockets sockets, List<NodeConfig> others) {
        this.sockets = sockets;
        this.others = others;
    }

    /** All nodes of the configuration but one. */
    static PeerDiscovery of(ClusterConfig config, NodeId self, Sockets sockets) {
        return new PeerDiscovery(
                sockets,
                config.nodes().stream().filter(node -> !node.id().equals(self)).toList());
    }

    /**
     * What came back, by the id that the configuration gives to the address.
     *
     * @param silent why a node said nothing
     */
    record Answers(Map<NodeId, NodeInfo> known, Map<NodeId, String> silent) {}

    /** Answers come in after this has returned; the maps may be read at any time. */
    Answers ask() {
        return ask(new CompletableFuture<>(), answers -> false);
    }

    /** Returns when everybody has answered or was silent for too long, or as soon as the answers are enough. */
    Answers askUntil(Predicate<Answers> enough) {
        CompletableFuture<Void> done = new CompletableFuture<>();
        Answers answers = ask(done, enough);
        done.join();
        return answers;
    }

    private Answers ask(CompletableFuture<Void> done, Predicate<Answers> enough) {
        Answers answers = new Answers(new ConcurrentSkipListMap<>(), new ConcurrentSkipListMap<>());
        CompletableFuture<?>[] asked = others.stream()
                .map(node -> NodeProbe.introduction(
                                sockets, new NodeAddress(node.host(), node.binaryPort()), ANSWER_TIME)
                        .handle((who, silence) -> {
                            if (who != null) {
                                answers.known().put(node.id(), who);
                            } else {
                                answers.silent().put(node.id(), String.valueOf(silence.getMessage()));
                            }
                            if (enough.test(answers)) {
                                done.complete(null);
                            }
                            return null;
                        }))
                .toArray(CompletableFuture<?>[]::new);
        CompletableFuture.allOf(asked).whenComplete((all, never) -> done.complete(null));
        return answers;
    }
}
