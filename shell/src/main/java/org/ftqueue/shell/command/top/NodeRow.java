package org.ftqueue.shell.command.top;

import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalLong;
import org.ftqueue.internal.cluster.NodeStatus;
import org.ftqueue.shell.health.NodeHealth;
import org.ftqueue.shell.health.Problem;

/**
 * One node. Numbers are empty where it does not answer.
 *
 * @param name            its id, or its address while nobody knows the id
 * @param lag             entries that another node has applied and this one has not; what is committed would count
 *                        entries that Raft writes for itself, which no node ever applies
 */
record NodeRow(
        String name,
        String role,
        String state,
        OptionalLong term,
        OptionalLong applied,
        OptionalLong lag,
        OptionalDouble appliedPerSecond,
        OptionalLong pending,
        NodeHealth health) {

    private static final double NANOS_PER_SECOND = 1e9;

    static NodeRow of(NodeHealth health, Optional<Look> before, Look now) {
        String name = health.member().name();
        if (health.has(Problem.SILENT)) {
            OptionalLong none = OptionalLong.empty();
            return new NodeRow(name, "none", "unreachable", none, none, none, OptionalDouble.empty(), none, health);
        }
        NodeStatus status = health.member().status().orElseThrow();
        long furthest = now.view().furthest().orElseThrow().appliedIndex();
        return new NodeRow(
                name,
                status.role(),
                status.state(),
                OptionalLong.of(status.term()),
                OptionalLong.of(status.appliedIndex()),
                OptionalLong.of(furthest - status.appliedIndex()),
                before.map(earlier -> appliedPerSecond(earlier, now, status)).orElse(OptionalDouble.empty()),
                OptionalLong.of(status.pending()),
                health);
    }

    /** Empty if the node has been started since: what it replays is not what clients do. */
    private static OptionalDouble appliedPerSecond(Look before, Look now, NodeStatus status) {
        double seconds = (now.nanos() - before.nanos()) / NANOS_PER_SECOND;
        return before.view().answering().stream()
                .filter(earlier -> earlier.id().equals(status.id()) && earlier.pid() == status.pid())
                .filter(earlier -> earlier.appliedIndex() <= status.appliedIndex() && seconds > 0)
                .mapToDouble(earlier -> (status.appliedIndex() - earlier.appliedIndex()) / seconds)
                .findFirst();
    }
}
