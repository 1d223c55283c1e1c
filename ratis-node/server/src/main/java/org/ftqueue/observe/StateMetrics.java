package org.ftqueue.observe;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import org.ftqueue.api.NodeId;
import org.ftqueue.internal.cluster.NodeStatus;
import org.ftqueue.report.NodeSpace;

/** Where a node stands, as metrics: all of one answer come from one look. Not thread-safe. */
final class StateMetrics {
    private static final List<String> ROLES = List.of("leader", "follower", "candidate", "none");

    private final PrometheusMeterRegistry registry;
    private final MultiGauge leader;
    private final MultiGauge lag;
    private final MultiGauge lastHeard;
    private NodeState now;

    StateMetrics(PrometheusMeterRegistry registry, NodeState first, Duration patience) {
        this.registry = registry;
        this.now = first;
        NodeStatus node = first.status();
        Gauge.builder("ftqueue_node", () -> 1)
                .description("Always 1; its labels tell which node this is")
                .tags("cluster", node.cluster(), "node", node.id().value(), "version", node.version())
                .register(registry);
        gauge(
                "ftqueue_live",
                "1 while /livez says ok",
                at -> flag(Health.passed(Health.of(at, patience).live())));
        gauge(
                "ftqueue_ready",
                "1 while /readyz says ok",
                at -> flag(Health.passed(Health.of(at, patience).ready())));
        gauge(
                "ftqueue_short_of_room",
                "1 while this node, if it leads, rejects requests that add data",
                at -> flag(at.shortage().isPresent()));
        gauge(
                "ftqueue_disk_wait_seconds",
                "How long this node has been waiting for its disk",
                at -> at.progress().diskWaitMillis() / 1e3);
        gauge(
                "ftqueue_disk_fsync_seconds",
                "How long an fsync takes on this node",
                at -> at.disk().fsyncNanos() / 1e9);
        gauge(
                "ftqueue_cluster_level",
                "Level that the cluster is at",
                at -> at.status().levels().cluster().number());
        gauge(
                "ftqueue_newest_level",
                "Highest level that this node supports",
                at -> at.status().levels().node().number());
        gauge(
                "ftqueue_state_bytes",
                "Estimated heap that the replicated state takes",
                at -> at.memory().heldBytes());
        space("heap", NodeSpace::heap);
        space("disk", NodeSpace::disk);
        sessions();
        gauge("ftqueue_queues", "Queues", at -> at.status().queues());
        gauge("ftqueue_items", "Items in all queues", at -> at.status().items());
        gauge(
                "ftqueue_requests_pending",
                "Requests that wait here to be ordered",
                at -> at.status().pending());
        backlog();
        raft();
        logSync();
        this.leader = peers("ftqueue_raft_leader", "1 for the node that this one believes to lead");
        this.lag =
                peers("ftqueue_raft_follower_lag_entries", "Log entries that this leader has and the follower lacks");
        this.lastHeard = peers("ftqueue_raft_last_heard_seconds", "Time since this node last heard from the peer");
    }

    private void space(String resource, Function<NodeSpace, NodeSpace.Use> use) {
        Tags tags = Tags.of("resource", resource);
        gauge(
                "ftqueue_space_used_bytes",
                "Heap or disk that the replicated state takes",
                tags,
                at -> use.apply(at.space()).usedBytes());
        gauge(
                "ftqueue_space_limit_bytes",
                "Use from which large queues accept no pushes",
                tags,
                at -> use.apply(at.space()).limitBytes());
        gauge(
                "ftqueue_space_reserve_bytes",
                "Space beyond the limit, for consumers and small queues",
                tags,
                at -> use.apply(at.space()).reserveBytes());
    }

    private void sessions() {
        gauge("ftqueue_sessions", "Open sessions", at -> at.status().sessions());
        gauge(
                "ftqueue_sessions_of_busiest_identity",
                "Open sessions of the identity that has the most",
                at -> at.memory().mostOfOneIdentity());
        gauge(
                "ftqueue_session_bytes",
                "Estimated heap that sessions and their remembered answers take",
                at -> at.memory().sessionBytes());
        FunctionCounter.builder(
                        "ftqueue_sessions_evicted_total",
                        this,
                        metrics -> metrics.now.memory().evictedSessions())
                .description("Sessions that were evicted for a new session or to free heap")
                .register(registry);
    }

    private void backlog() {
        gauge(
                "ftqueue_items_on_disk",
                "Items whose bodies are in chunks",
                at -> at.backlog().items());
        gauge(
                "ftqueue_items_on_disk_bytes",
                "Length of the bodies that are in chunks",
                at -> at.backlog().bytes());
        gauge(
                "ftqueue_stalled_queues",
                "Queues that wait for a chunk that no node has",
                at -> at.backlog().stalledQueues());
        gauge(
                "ftqueue_stopped_searches",
                "Queues that cannot pass their blocked groups for lack of heap or disk space",
                at -> at.backlog().stoppedSearches());
        gauge("ftqueue_chunks", "Chunks that this node keeps", at -> at.chunks().chunks());
        gauge(
                "ftqueue_chunk_needed_bytes",
                "Length of the chunks that this node keeps",
                at -> at.chunks().neededBytes());
        gauge(
                "ftqueue_chunk_file_bytes",
                "Length of the chunk files of this node",
                at -> at.chunks().fileBytes());
        gauge(
                "ftqueue_chunks_missing",
                "Chunks that this node needs and has no valid copy of",
                at -> at.chunks().missing());
        FunctionCounter.builder(
                        "ftqueue_chunks_repaired_total",
                        this,
                        metrics -> metrics.now.chunks().repaired())
                .description("Chunks that were damaged or missing, and were repaired")
                .register(registry);
        FunctionCounter.builder(
                        "ftqueue_chunk_read_bytes_total",
                        this,
                        metrics -> metrics.now.chunks().readBytes())
                .description("Bytes read from chunks for deliveries and listings")
                .register(registry);
    }

    private void raft() {
        for (String role : ROLES) {
            gauge(
                    "ftqueue_raft_role",
                    "1 for the role that this node has",
                    Tags.of("role", role),
                    at -> flag(at.status().role().equals(role)));
        }
        gauge("ftqueue_raft_term", "Current term", at -> at.status().term());
        gauge(
                "ftqueue_raft_committed_index",
                "Last entry that this node knows to be committed",
                at -> at.status().committedIndex());
        gauge(
                "ftqueue_raft_applied_index",
                "Last entry applied here",
                at -> at.status().appliedIndex());
        gauge(
                "ftqueue_raft_snapshot_index",
                "Last entry in a durable snapshot",
                at -> at.status().snapshotIndex());
    }

    private void logSync() {
        FunctionCounter.builder(
                        "ftqueue_raft_log_syncs_total",
                        this,
                        metrics -> metrics.now.raft().logSync().count())
                .description("Number of fsyncs of the log")
                .register(registry);
        registry.getPrometheusRegistry()
                .register(new LogSyncMetric(() -> now.raft().logSync()));
    }

    private void gauge(String name, String description, ToDoubleFunction<NodeState> value) {
        gauge(name, description, Tags.empty(), value);
    }

    private void gauge(String name, String description, Tags tags, ToDoubleFunction<NodeState> value) {
        Gauge.builder(name, () -> value.applyAsDouble(now))
                .description(description)
                .tags(tags)
                .register(registry);
    }

    private MultiGauge peers(String name, String description) {
        return MultiGauge.builder(name).description(description).register(registry);
    }

    /** Shows this look from now on. Who does not lead knows of no lag, and hears its leader only. */
    void update(NodeState look) {
        now = look;
        // All members of the moment: a leader may have been added after this node was started.
        leader.register(
                look.status().peers().stream()
                        .map(peer -> row(peer.id(), flag(look.status().leader().equals(Optional.of(peer.id())))))
                        .toList(),
                true);
        lag.register(
                look.raft().lagEntries().entrySet().stream()
                        .map(follower -> row(follower.getKey(), follower.getValue()))
                        .toList(),
                true);
        lastHeard.register(
                look.status().peers().stream()
                        .filter(peer -> peer.lastHeardMillis() >= 0
                                && !peer.id().equals(look.status().id()))
                        .map(peer -> row(peer.id(), peer.lastHeardMillis() / 1000.0))
                        .toList(),
                true);
    }

    private static MultiGauge.Row<Number> row(NodeId peer, Number value) {
        return MultiGauge.Row.of(Tags.of("peer", peer.value()), value);
    }

    private static int flag(boolean set) {
        return set ? 1 : 0;
    }
}
