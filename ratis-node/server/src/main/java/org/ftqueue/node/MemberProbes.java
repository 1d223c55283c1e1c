package org.ftqueue.node;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.ftqueue.api.NodeId;
import org.ftqueue.internal.cluster.Member;
import org.ftqueue.internal.env.Clock;

/**
 * Finds the members that do not answer this node. Raft tells that only to the leader, so a node asks the others itself, at most once a
 * second and only while its console is read. Thread-safe.
 */
final class MemberProbes {
    private static final long PAUSE_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** An older result is from an earlier visit. */
    private static final long VALID_NANOS = TimeUnit.SECONDS.toNanos(15);

    private record Probe(boolean answered, long endedNanos) {}

    private final NodeView view;
    private final Clock clock;
    private final Map<NodeId, Probe> last = new ConcurrentHashMap<>();
    private final Set<NodeId> running = ConcurrentHashMap.newKeySet();

    MemberProbes(NodeView view, Clock clock) {
        this.view = view;
        this.clock = clock;
    }

    /** Returns the members whose last probe has failed, and begins the probes that are due. Does not block. */
    Set<NodeId> unreachable() {
        long now = clock.monotonicNanos();
        List<Member> others = view.membership().members().stream()
                .filter(member -> !member.id().equals(view.self()))
                .toList();
        last.values().removeIf(probe -> now - probe.endedNanos() > VALID_NANOS);
        for (Member member : others) {
            Probe probe = last.get(member.id());
            if ((probe == null || now - probe.endedNanos() > PAUSE_NANOS) && running.add(member.id())) {
                var unused = view.standingOf(member).whenComplete((standing, failure) -> {
                    last.put(member.id(), new Probe(failure == null, clock.monotonicNanos()));
                    running.remove(member.id());
                });
            }
        }
        return last.entrySet().stream()
                .filter(probe -> !probe.getValue().answered())
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }
}
