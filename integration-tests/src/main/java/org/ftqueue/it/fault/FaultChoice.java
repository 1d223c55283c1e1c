package org.ftqueue.it.fault;

import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import org.ftqueue.api.NodeId;
import org.ftqueue.it.load.Recorder;
import org.ftqueue.it.process.TestCluster;

/**
 * A kind of fault and its victim, written {@code hang-disk:leader}.
 *
 * @param victim empty for the nodes that the kind hits by default
 */
public record FaultChoice(FaultKind kind, Optional<Victim> victim) {
    /** Throws {@link IllegalArgumentException} if the kind cannot hit the victim. */
    public FaultChoice {
        if (victim.isPresent() && !victimsOf(kind).contains(victim.get())) {
            throw new IllegalArgumentException(kind + " cannot have the victim '" + victim.get()
                    + "'; 'integration-tests/faults list' shows the victims of each kind");
        }
    }

    /** Returns these kinds, each with its default victim. */
    public static List<FaultChoice> of(List<FaultKind> kinds) {
        return kinds.stream()
                .map(kind -> new FaultChoice(kind, Optional.empty()))
                .toList();
    }

    /** Returns the victims that can be chosen for a kind; none unless it is a fault of a whole disk. */
    public static List<Victim> victimsOf(FaultKind kind) {
        return switch (kind) {
            case HANG_DISK, FULL_DISK, KILL_ON_FULL_DISK, CUT_POWER -> List.of(Victim.values());
            // No cluster outlives the loss of a majority's disks, and a candidate that writes nothing never notices a
            // failed disk.
            case FAIL_DISK, LOSE_DISK -> List.of(Victim.FOLLOWER, Victim.LEADER, Victim.CANDIDATE, Victim.JOINING);
            // These need a node that appends to its log.
            case TORN_WRITE, STOP_ON_STALLED_DISK -> List.of(Victim.FOLLOWER, Victim.LEADER);
            default -> List.of();
        };
    }

    /** Returns this kind once for each of these victims that it can hit, or this choice if it has a victim already. */
    public List<FaultChoice> against(List<Victim> victims) {
        return victim.isPresent()
                ? List.of(this)
                : victims.stream()
                        .filter(victimsOf(kind)::contains)
                        .map(each -> new FaultChoice(kind, Optional.of(each)))
                        .toList();
    }

    /** Returns the fault for the cluster as it is now. */
    public Fault on(TestCluster cluster, Recorder recorder, SplittableRandom random) {
        return victim.map(chosen -> chosen.hit(cluster, random, nodes -> onDisks(cluster, nodes, random)))
                .orElseGet(() -> kind.on(cluster, recorder, random));
    }

    private Fault onDisks(TestCluster cluster, List<NodeId> nodes, SplittableRandom random) {
        return switch (kind) {
            case HANG_DISK -> new HangDisk(cluster, nodes);
            case FULL_DISK -> new FullDisk(cluster, nodes, false);
            case KILL_ON_FULL_DISK -> new FullDisk(cluster, nodes, true);
            case CUT_POWER -> new Fault.CutPower(cluster, nodes);
            case FAIL_DISK -> new Fault.FailDisk(cluster, nodes.get(0));
            case LOSE_DISK -> new Fault.LoseDisk(cluster, nodes.get(0));
            case TORN_WRITE -> new TornWrite(cluster, nodes, random.split());
            case STOP_ON_STALLED_DISK -> new StopOnStalledDisk(cluster, nodes);
            default -> throw new IllegalStateException(kind + " has no victims");
        };
    }

    /** Returns whether no node runs while the fault is there. */
    public boolean stopsEveryNode() {
        return victim.isEmpty() && kind.stopsEveryNode();
    }

    /** Reads {@code KIND} or {@code KIND:VICTIM}, or throws {@link IllegalArgumentException}. */
    public static FaultChoice parse(String text) {
        String[] parts = text.split(":", 2);
        FaultKind kind = FaultKind.named(parts[0])
                .orElseThrow(() -> new IllegalArgumentException(
                        "'" + parts[0] + "' is no kind of fault; 'integration-tests/faults list' shows them"));
        return new FaultChoice(kind, parts.length == 1 ? Optional.empty() : Optional.of(Victim.parse(parts[1])));
    }

    @Override
    public String toString() {
        return kind + victim.map(chosen -> ":" + chosen).orElse("");
    }
}
