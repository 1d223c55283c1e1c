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

    /** Returns the victims that can be chosen for a kind; none unless it is a fault of a disk or of its files. */
    public static List<Victim> victimsOf(FaultKind kind) {
        return switch (kind) {
            case HANG_DISK, FULL_DISK, KILL_ON_FULL_DISK, CUT_POWER -> List.of(Victim.values());
            // No cluster outlives the loss of a majority's disks, and a candidate that writes nothing never notices a
            // failed disk.
            case FAIL_DISK, LOSE_DISK -> List.of(Victim.FOLLOWER, Victim.LEADER, Victim.CANDIDATE, Victim.JOINING);
            // Only one of several candidates comes to its write.
            case TORN_WRITE, STOP_ON_STALLED_DISK ->
                List.of(Victim.FOLLOWER, Victim.LEADER, Victim.CANDIDATE, Victim.JOINING);
            // A joining node has no closed chunk file until its copy is complete.
            case CUT_CHUNKS, DELETE_CHUNKS -> List.of(Victim.FOLLOWER, Victim.LEADER, Victim.CANDIDATE);
            // Only a leader reads the items.
            case FLIP_CHUNKS -> List.of(Victim.LEADER);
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
            case TORN_WRITE ->
                hitsFirstWrite()
                        ? AtFirstWrite.torn(cluster, nodes.get(0), firstWrite(cluster), random.split())
                        : new TornWrite(cluster, nodes, random.split());
            case STOP_ON_STALLED_DISK ->
                hitsFirstWrite()
                        ? AtFirstWrite.stopped(cluster, nodes.get(0), firstWrite(cluster))
                        : new StopOnStalledDisk(cluster, nodes);
            case CUT_CHUNKS -> ofChunks(LoseChunks.cut(cluster, nodes.get(0), random.split()));
            case DELETE_CHUNKS -> ofChunks(LoseChunks.deleted(cluster, nodes.get(0), random.split()));
            case FLIP_CHUNKS -> new FlipChunks(cluster, nodes.get(0));
            default -> throw new IllegalStateException(kind + " has no victims");
        };
    }

    private Fault ofChunks(LoseChunks fault) {
        return hits(Victim.CANDIDATE) ? fault.ofAllFiles() : fault;
    }

    private boolean hits(Victim wanted) {
        return victim.equals(Optional.of(wanted));
    }

    private boolean hitsFirstWrite() {
        return (kind == FaultKind.TORN_WRITE || kind == FaultKind.STOP_ON_STALLED_DISK)
                && (hits(Victim.CANDIDATE) || hits(Victim.JOINING));
    }

    private AtFirstWrite.Write firstWrite(TestCluster cluster) {
        return hits(Victim.JOINING) && cluster.spec().raft().itemMemoryKibibytes() > 0
                ? AtFirstWrite.Write.CHUNKS
                : AtFirstWrite.Write.TERM_AND_VOTE;
    }

    /** Returns whether the nodes must be started with a debug port. */
    public boolean needsDebugger() {
        return kind.needsDebugger() || hitsFirstWrite();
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
