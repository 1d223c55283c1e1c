package org.ftqueue.shell.command.cluster;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.ftqueue.api.Position;
import org.ftqueue.internal.cluster.Digest;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.targets.TargetView;

/** Fetches the digests of one position from every node of a Raft cluster, or every member of a sequencer group. */
final class ReplicaDigests {
    private static final Duration BETWEEN_QUESTIONS = Duration.ofMillis(50);

    /**
     * The answer of one node or member.
     *
     * @param id empty if only the address is known
     * @param reachable whether the replica answered a question for its status
     * @param digest empty if the replica is unreachable, or had no digests at the deadline
     */
    record Replica(Optional<String> id, boolean reachable, Optional<Digest> digest) {}

    private ReplicaDigests() {}

    /** Returns the replicas in the order of their ids. Blocks until the deadline while a reachable replica is behind. */
    static List<Replica> fetch(TargetView view, Position position, Invocation shell) throws InterruptedException {
        List<TargetView.Copy> copies = view.copies(shell);
        long deadlineNanos = System.nanoTime() + shell.deadline().toNanos();
        List<Replica> replicas = new ArrayList<>();
        for (TargetView.Copy copy : copies) {
            replicas.add(ask(copy, position, deadlineNanos));
        }
        return replicas;
    }

    private static Replica ask(TargetView.Copy copy, Position position, long deadlineNanos)
            throws InterruptedException {
        if (!copy.reachable()) {
            return new Replica(copy.id(), false, Optional.empty());
        }
        while (true) {
            Optional<Digest> digest = copy.digestAt()
                    .apply(position.index())
                    .exceptionally(refusal -> Optional.empty())
                    .join();
            if (digest.isPresent() || System.nanoTime() - deadlineNanos > 0) {
                return new Replica(copy.id(), true, digest);
            }
            TimeUnit.NANOSECONDS.sleep(BETWEEN_QUESTIONS.toNanos());
        }
    }
}
