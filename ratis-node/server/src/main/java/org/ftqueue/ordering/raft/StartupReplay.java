package org.ftqueue.ordering.raft;

/**
 * Tells when a node has caught up for the first time since its start. Under load the end of the log keeps moving, so the node catches
 * up in rounds, as a new server does in section 4.2.1 of Ongaro's dissertation: each round ends at the entry that was the last when
 * the round began. The number of rounds is fixed, so a node that always trails a little finishes too. Thread-safe.
 */
final class StartupReplay {
    private static final int ROUNDS = 3;

    private int roundsLeft = ROUNDS;
    private long goal = Long.MAX_VALUE;

    /**
     * Notes how far the node is. Call it only while the node knows a leader.
     *
     * @param expected the last entry that the node has, or knows to be committed; it falls if a leader truncates the log
     */
    synchronized void look(long applied, long expected) {
        goal = Math.min(goal, expected);
        while (roundsLeft > 0 && applied >= goal) {
            roundsLeft--;
            goal = expected;
        }
    }

    /** Returns true from the end of the last round on. */
    synchronized boolean isDone() {
        return roundsLeft == 0;
    }
}
