package org.ftqueue.shell.command.chaos;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * Plans the faults of a Raft cluster's nodes. The leader differs from run to run, so a single fault names its node by role, and its repair
 * names it as {@code last}. Faults of several nodes use ids: {@code last} is only one node, and without a majority no node has a role.
 */
final class NodePlanner {
    /** In the order of their repairs: a restart waits for a leader, so it comes last. */
    private enum Kind {
        PAUSE,
        ISOLATE,
        KILL;

        String fault(String node) {
            return switch (this) {
                case PAUSE -> "local pause " + node;
                case ISOLATE -> "local isolate " + node;
                case KILL -> "local kill " + node;
            };
        }

        String repair(String node) {
            return switch (this) {
                case PAUSE -> "local resume " + node;
                case ISOLATE -> "local heal";
                case KILL -> "local restart " + node;
            };
        }
    }

    private record Hit(Kind kind, String node) {}

    private final Track track;
    private final List<String> ids;
    private final List<Kind> kinds;

    /** How many nodes a majority can do without. */
    private final int spare;

    private NodePlanner(Track track, List<String> ids, boolean isolates) {
        this.track = track;
        this.ids = ids;
        this.kinds = isolates && ids.size() > 1 ? List.of(Kind.values()) : List.of(Kind.PAUSE, Kind.KILL);
        this.spare = (ids.size() - 1) / 2;
    }

    /** @param isolates whether the links of this cluster can be cut */
    static void plan(Track track, List<String> ids, boolean isolates) {
        NodePlanner planner = new NodePlanner(track, ids, isolates);
        track.lead(500, 1_500);
        while (!track.isOver()) {
            planner.round();
        }
    }

    private void round() {
        List<Runnable> faults = new ArrayList<>();
        for (Kind kind : track.shuffled(kinds)) {
            faults.add(() -> hitRole(kind, "leader"));
        }
        if (ids.size() > 1) {
            faults.add(() -> hitRole(track.oneOf(kinds), "follower"));
        }
        if (spare > 1) {
            faults.add(() -> hitAny(spare));
        }
        if (spare > 0) {
            faults.add(() -> hitAny(spare + 1));
        }
        track.round(faults.get(0), faults.subList(1, faults.size()));
    }

    private void hitRole(Kind kind, String role) {
        hit(List.of(kind.fault(role)), List.of(kind.repair("last")));
    }

    private void hitAny(int count) {
        List<Hit> hits = new ArrayList<>();
        for (String id : track.shuffled(ids).subList(0, count)) {
            hits.add(new Hit(track.oneOf(kinds), id));
        }
        hit(
                hits.stream().map(hit -> hit.kind().fault(hit.node())).toList(),
                hits.stream()
                        .sorted(Comparator.comparing(Hit::kind))
                        .map(hit -> hit.kind().repair(hit.node()))
                        .distinct()
                        .toList());
    }

    private void hit(List<String> faults, List<String> repairs) {
        if (faults.size() > spare) {
            track.outage(faults, repairs);
            return;
        }
        faults.forEach(track::add);
        // Long enough for an election, and often for a client to give up on a silent node.
        track.sleep(1_000, 3_000);
        repairs.forEach(track::add);
        track.sleep(500, 2_000);
    }
}
