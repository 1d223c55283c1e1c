package org.ftqueue.shell.recording;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.ftqueue.admin.NodeWatch;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.QueueCommand.Query;
import org.ftqueue.client.ClientOptions;
import org.ftqueue.client.FtqClient;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.internal.cluster.NodeStatus;
import org.ftqueue.internal.env.DaemonThreads;
import org.ftqueue.internal.wire.queue.ManagementOps;
import org.ftqueue.shell.environment.ClusterChoice;
import org.ftqueue.shell.environment.QueuePages;
import org.ftqueue.shell.environment.TargetKind;
import org.ftqueue.wire.LogEnd;
import org.jspecify.annotations.Nullable;

/**
 * Asks each node of the script's cluster for its role, the end of its log and the counters of its queues. The nodes answer from their own
 * state, so nothing is added to the log. Each node has its own connections, and at most one question in flight on each, so a paused node
 * delays nothing. Thread-safe.
 */
final class ClusterSampler implements AutoCloseable {
    /** A third of the shortest default election timeout, as {@link LogComparison} needs. */
    private static final long INTERVAL_MILLIS = 100;

    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    /** How long the script waits for the first and the last answers. */
    private static final long SETTLE_MILLIS = 500;

    private final Recorder recorder;
    private final ScheduledExecutorService timer =
            Executors.newSingleThreadScheduledExecutor(DaemonThreads.named("report-sampler"));
    private final Map<String, Node> nodes = new HashMap<>();

    @SuppressWarnings("FutureReturnValueIgnored") // It ends with the timer.
    ClusterSampler(Recorder recorder) {
        this.recorder = recorder;
        timer.scheduleWithFixedDelay(this::askAll, INTERVAL_MILLIS, INTERVAL_MILLIS, TimeUnit.MILLISECONDS);
    }

    /** Samples this cluster from now on. If it is a new one, waits briefly for its first answers, from which jobs are counted. */
    void follow(ClusterChoice cluster) {
        if (choose(cluster)) {
            settle();
        }
    }

    private synchronized boolean choose(ClusterChoice cluster) {
        Map<String, NodeAddress> wanted = new LinkedHashMap<>();
        cluster.nodes().forEach(node -> wanted.put(node.hostAndPort() + " " + node.clusterId(), node));
        boolean isNew = Collections.disjoint(wanted.keySet(), nodes.keySet());
        if (isNew && !nodes.isEmpty()) {
            recorder.clusterReplaced();
        }
        nodes.forEach((key, node) -> {
            if (!wanted.containsKey(key)) {
                node.close();
            }
        });
        nodes.keySet().retainAll(wanted.keySet());
        wanted.forEach((key, address) -> nodes.computeIfAbsent(key, absent -> new Node(address, cluster.kind())));
        return isNew;
    }

    private synchronized CompletableFuture<Void> askAll() {
        List<CompletableFuture<?>> asked = new ArrayList<>();
        nodes.values().forEach(node -> asked.addAll(node.ask()));
        return CompletableFuture.allOf(asked.toArray(CompletableFuture<?>[]::new));
    }

    private void settle() {
        try {
            askAll().get(SETTLE_MILLIS, TimeUnit.MILLISECONDS);
        } catch (ExecutionException | TimeoutException silent) {
            // A node without an answer is a gap in the timeline.
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Waits briefly for the last answers, and disconnects. */
    @Override
    public void close() {
        timer.shutdownNow();
        settle();
        synchronized (this) {
            nodes.values().forEach(Node::close);
            nodes.clear();
        }
    }

    private final class Node {
        private final FtqClient client;

        /** Null for the member of a sequencer group, which has no terms. */
        private final @Nullable NodeWatch watch;

        private CompletableFuture<?> status = CompletableFuture.completedFuture(null);
        private CompletableFuture<?> queues = CompletableFuture.completedFuture(null);

        Node(NodeAddress address, TargetKind kind) {
            client = FtqClient.connect(ClientOptions.of(List.of(address))
                    .withDeadline(TIMEOUT)
                    .withFollowLeader(false)
                    .withOnlyThese());
            watch = kind == TargetKind.CLUSTER ? new NodeWatch(address, TIMEOUT) : null;
        }

        List<CompletableFuture<?>> ask() {
            if (watch != null && status.isDone()) {
                status = watch.ask().thenAccept(answer -> recorder.sampled(sample(answer)));
            }
            if (queues.isDone()) {
                queues = client.staleRead(new Query.DescribeAll(new QueuePages("*").query()))
                        .thenAccept(answer -> {
                            if (answer.outcome() instanceof Outcome.Applied applied) {
                                recorder.counted(
                                        applied.position().index(),
                                        ManagementOps.DESCRIBE_ALL.decodeReply(applied.reply()));
                            }
                        });
            }
            return List.of(status, queues);
        }

        void close() {
            client.abort();
            if (watch != null) {
                watch.close();
            }
        }
    }

    private static NodeSample sample(NodeWatch.Answer answer) {
        NodeStatus status = answer.status();
        Span.Kind role = status.role().equals("leader")
                ? Span.Kind.LEADER
                : status.role().equals("follower") && status.leader().isPresent()
                        ? Span.Kind.FOLLOWER
                        : Span.Kind.NO_LEADER;
        LogEnd end = answer.logEnd().orElse(new LogEnd(-1, -1));
        return new NodeSample(
                status.id().value(), role, status.term(), status.committedIndex(), end.index(), end.term());
    }
}
