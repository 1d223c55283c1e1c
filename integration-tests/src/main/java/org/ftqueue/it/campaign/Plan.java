package org.ftqueue.it.campaign;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.SplittableRandom;
import org.ftqueue.it.fault.FaultChoice;
import org.ftqueue.it.fault.FaultKind;

/**
 * What a run does. The same plan injects the same faults in the same order for at least as long each; which node leads then, and how
 * threads meet, is another matter.
 *
 * @param nodes   of the cluster
 * @param faults  how many
 * @param kinds   of which; each comes once before any comes again
 * @param clients of the queues; each has some operations on the way
 * @param users   of the chat
 * @param workers of other queues; they take items under leases
 * @param brief   every fault stays as shortly as one of its kind may, and the next one comes at once
 * @param tls     every connection is over TLS
 * @param intermediateCa with TLS, the certificates are of an intermediate CA, which is the only trusted one
 * @param heapMebibytes of each node, and the standing backlog is ten times as large; 0 for the usual heap and a small backlog
 * @param itemsInHeap items stay in the heap, as those of short queues do in production; otherwise nearly all go to disk
 * @param transport between the nodes
 */
public record Plan(
        long seed,
        int nodes,
        int faults,
        List<FaultChoice> kinds,
        int clients,
        int users,
        int workers,
        boolean brief,
        boolean tls,
        boolean intermediateCa,
        int heapMebibytes,
        boolean itemsInHeap,
        Transport transport) {
    /** One fault of a plan: it stays for so long, and the next one comes so long after it was healed. */
    public record Step(FaultChoice choice, int millis, int restMillis, SplittableRandom random) {
        /** Returns the kind of its fault. */
        public FaultKind kind() {
            return choice.kind();
        }
    }

    private static final int SHORTEST_REST_MILLIS = 500;
    private static final int LONGEST_REST_MILLIS = 2_500;

    public Plan {
        kinds = List.copyOf(kinds);
        if (nodes < 1 || faults < 0 || kinds.isEmpty() || clients < 1 || users < 0 || workers < 0) {
            throw new IllegalArgumentException("not a plan: " + nodes + " nodes, " + faults + " faults of "
                    + kinds.size() + " kinds, " + clients + " clients, " + users + " users, " + workers + " workers");
        }
    }

    public List<Step> steps() {
        SplittableRandom random = new SplittableRandom(seed);
        Deque<FaultChoice> bag = new ArrayDeque<>();
        List<Step> steps = new ArrayList<>();
        while (steps.size() < faults) {
            if (bag.isEmpty()) {
                bag.addAll(shuffled(kinds, random));
            }
            FaultChoice choice = bag.remove();
            FaultKind kind = choice.kind();
            int millis = kind.millis(random);
            int restMillis = random.nextInt(SHORTEST_REST_MILLIS, LONGEST_REST_MILLIS);
            steps.add(new Step(choice, brief ? kind.shortestMillis() : millis, brief ? 0 : restMillis, random.split()));
        }
        return steps;
    }

    private static List<FaultChoice> shuffled(List<FaultChoice> kinds, SplittableRandom random) {
        List<FaultChoice> left = new ArrayList<>(kinds);
        List<FaultChoice> shuffled = new ArrayList<>();
        while (!left.isEmpty()) {
            shuffled.add(left.remove(random.nextInt(left.size())));
        }
        return shuffled;
    }
}
