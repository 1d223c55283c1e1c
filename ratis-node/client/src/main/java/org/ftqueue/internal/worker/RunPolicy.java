package org.ftqueue.internal.worker;

import org.ftqueue.client.WorkItem;

/**
 * What a run may assume about its surroundings. The defaults are those of a worker on a cluster, and a test kit passes in others. For
 * FTQueue's own libraries, not for applications. Any thread may call it, and it must not block.
 */
public interface RunPolicy {
    RunPolicy OF_A_WORKER = new RunPolicy() {};

    /** Returns whether others can free space while a handler waits at a checkpoint. */
    default boolean waitsAtCheckpoints() {
        return true;
    }

    /** Returns whether an interrupt ends the work. If not, a handler whose lease is lost keeps its slot until its end or its timeout. */
    default boolean isInterruptible() {
        return true;
    }

    /** Returns whether the run ends after it has stored this checkpoint or step. */
    default boolean stopsAfter(String name) {
        return false;
    }

    /** Returns the key under which once stores the effects of this job. */
    default String effectKey(WorkItem item) {
        return item.idempotencyKey();
    }

    /** Returns whether other connections see what once commits, so that they can relay and clean up its rows. */
    default boolean commitsAreShared() {
        return true;
    }
}
