package org.ftqueue.statemachine.queue.state;

/**
 * Remembers the ids of some queues that were written lately, in constant time and space. An id stays until another takes its slot. A
 * hint for the leader, and no part of the state.
 */
final class RecentQueues {
    /** Odd, so that a queue and its done items rarely share a slot. */
    private static final int SLOTS = 251;

    private final int[] ids = new int[SLOTS];

    void note(int id) {
        ids[Math.floorMod(id, SLOTS)] = id;
    }

    /** Returns a copy of the slots. An unused one has 0, which is no queue's id. */
    int[] ids() {
        return ids.clone();
    }
}
